#include "sim/program/application.hpp"

#include <CLI/CLI.hpp>
#include <algorithm>

#include "sim/application/session.hpp"
#include "sim/confirm/stepped_redis.hpp"
#include "sim/program/common/commands.hpp"
#include "sim/program/common/output_file.hpp"
#include "sim/scenario/batch.hpp"

namespace lockstep {

Action add_application(CLI::App& app, const CommandContext& context) {
  CLI::App* command =
      app.add_subcommand("application", "Search an application test; pytest and node --test start this");
  command->footer("Examples:\n  pytest examples/python/application");
  const Console& console = context.console;
  const auto session = std::make_shared<application::Session>(application::Session{
      "", "", default_jobs(), console.out, console.err, console.err_is_terminal, context.is_interrupted, write_file});
  command->add_option("COMMAND", session->command, "Starts the test under an adapter")->type_name("")->required();
  command->add_option("--replay", session->replay, "Run only this saved failure")->type_name("FILE");
  command->add_option("--jobs", session->jobs, "Threads (default: one per core)")
      ->type_name("N")
      ->check(CLI::Range(1, 1024).description(""));
  const CLI::Option* confirms = command->add_flag("--confirm")->description("Repeat a failure on a real redis-server");
  return [session, confirms, context]() -> int {
    if (confirms->count() > 0)
      session->start_redis = [context] { return confirm::start_stepped_redis(context.program_folder); };
    const std::vector<Json> results = application::run_session(*session);
    const auto has = [&](const char* outcome) {
      return std::any_of(results.begin(), results.end(),
                         [&](const Json& result) { return result["outcome"] == outcome; });
    };
    return context.is_interrupted() ? interrupted
           : has("error")           ? bad_input
           : has("failed")          ? expectation_failed
                                    : as_expected;
  };
}

}  // namespace lockstep
