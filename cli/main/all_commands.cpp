#include "cli/check.hpp"
#include "cli/common/commands.hpp"
#include "cli/run.hpp"
#include "lab/sweep/experiment/whole_file.hpp"

namespace lockstep {

Action add_run(CLI::App& app, const CommandContext& context) { return add_run_with(app, context, experiment::add_many_runs); }

std::vector<AddCommand> all_commands() {
  return {add_view, add_run, add_explain, add_export, add_list,
          add_sweep, add_merge, add_compare, add_matrix, add_check_with_search, add_schema,
          add_course, add_grade,
#ifdef LOCKSTEP_HAS_CHOOSE
          add_choose,
#endif
          add_explore, add_shrink, add_generate};
}

}  // namespace lockstep
