#include "cli/extras/application.hpp"

#include <fmt/format.h>
#include <sys/prctl.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>

#include "cli/common/commands.hpp"
#include "cli/extras/real_options.hpp"
#include "extras/application/postgres/installation.hpp"
#include "extras/application/session.hpp"
#include "extras/confirm/stepped_redis.hpp"
#include "extras/spawn/process_tree.hpp"
#include "extras/spawn/shims.hpp"
#include "lab/platform/files.hpp"
#include "lab/real_run/stored_run.hpp"
#include "lab/report/exports/markup.hpp"
#include "lab/report/telling/page_html.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/variation.hpp"

namespace lockstep {

namespace {

constexpr const char* result_variable = "LOCKSTEP_RESULT_FILE";

}  // namespace

int confirm_saved_failure(const std::string& path, const std::string& runner, const Console& console) {
  if (runner.empty())
    return refuse(console, "confirm",
                  "this is the failure of an application test: add --lock-command pytest, or 'node --test'");
  const TemporaryFolder folder;
  const std::string file = folder.path() / "result.json";
  ChildProcess child(fmt::format("export LOCKSTEP_REPLAY={} LOCKSTEP_CONFIRM=1 {}={}\n({}\n) </dev/null >&2; echo",
                                 shell_word(path), result_variable, shell_word(file), runner));
  child.exchange("", 10min);
  const std::optional<Json> result = read_values_of_file(file).json;
  if (!result)
    return refuse(console, "confirm", fmt::format("`{}` has not run the test:\n{}", runner, child.error_output()));
  const std::string report = result->at("report");
  if (!result->contains("confirmed")) return refuse(console, "confirm", result->value("confirmation", report));
  console.out << result->value("confirmation", "") << report.substr(0, report.find('\n') + 1);
  return result->at("confirmed") == true ? as_expected : expectation_failed;
}

Action add_application(CLI::App& app, const CommandContext& context) {
  return [arguments = declare_application(app), context]() -> int {
    const Console& console = context.console;
    application::Session session{arguments->command, arguments->replay,       arguments->jobs,       console.out,
                                 console.err,        console.err_is_terminal, context.is_interrupted};
    prctl(PR_SET_PDEATHSIG, SIGTERM);  // if the test runner is killed
    if (arguments->confirms)
      session.start_redis = [context] { return confirm::start_stepped_redis(context.program_folder); };
    if (const auto shim = find_shim(context.program_folder, "lockstep-sockets.so"))
      session.command = fmt::format("LOCKSTEP_SOCKETS={}; {}", shell_word(shim->string()), session.command);
    application::postgres::Installation postgres(context.program_folder, context.is_interrupted);
    session.postgres = &postgres;
    session.page_of = [](const std::string& file, const std::string& path) {
      real::StoredRun stored = real::run_of_saved_failure(Json::parse(file), path);
      if (!stored.run)
        return markup::html_head(path, "") + "<pre>" + markup::xml_escaped(stored.problem) + "</pre>" +
               markup::html_foot;
      return picture::page_html({std::move(stored.scenario), std::move(*stored.run)}, picture::Occasion::page);
    };
    const std::vector<Json> results = application::run_session(session);
    if (const char* path = std::getenv(result_variable); path != nullptr && !results.empty())
      platform::replace_file(path, compact_text(results.back()));  // in confirm's temporary folder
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
