// The subcommands of the program, one file each. A command declares its options and returns what it does; the
// action runs once the whole command line has been understood.
#pragma once

#include <functional>
#include <ostream>
#include <string>
#include <string_view>
#include <vector>

#include "cli/common/command_context.hpp"
#include "cli/common/exit_status.hpp"

namespace lockstep {

/// Not an exit status: the action cannot do this without sweeps. See plain_main.cpp.
inline constexpr int needs_sweeps = -1;

/// For a command line that makes no sense: says why, and gives the exit status that tells a script.
inline int refuse(const Console& console, std::string_view command, const std::string& sentence) {
  console.err << "lockstep " << command << ": " << sentence << "\n";
  return bad_input;
}

/// Goes on as the viewer, with these arguments. Returns only when that fails, with the exit status; `instead`: what works
/// without it.
int become_viewer(const CommandContext& context, std::string_view command, std::vector<std::string> arguments,
                  std::string_view instead);

/// All of them, in the order of the help page. The first program has fewer: see plain_main.cpp.
std::vector<AddCommand> all_commands();

Action add_run(CLI::App& app, const CommandContext& context);
Action add_choose(CLI::App& app, const CommandContext& context);
Action add_matrix(CLI::App& app, const CommandContext& context);
Action add_list(CLI::App& app, const CommandContext& context);
Action add_schema(CLI::App& app, const CommandContext& context);
Action add_export(CLI::App& app, const CommandContext& context);
Action add_sweep(CLI::App& app, const CommandContext& context);
Action add_merge(CLI::App& app, const CommandContext& context);
Action add_compare(CLI::App& app, const CommandContext& context);
Action add_view(CLI::App& app, const CommandContext& context);
Action add_explore(CLI::App& app, const CommandContext& context);
Action add_shrink(CLI::App& app, const CommandContext& context);
Action add_explain(CLI::App& app, const CommandContext& context);
Action add_grade(CLI::App& app, const CommandContext& context);
Action add_course(CLI::App& app, const CommandContext& context);
Action add_generate(CLI::App& app, const CommandContext& context);

}  // namespace lockstep
