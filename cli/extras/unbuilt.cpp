// The help of commands that a clone builds only on their first use. Asking for help never starts a build.
#include <CLI/CLI.hpp>

#include "cli/extras/application.hpp"
#include "cli/common/commands.hpp"
#include "cli/extras/confirm.hpp"

namespace lockstep {
namespace {

Action add_unbuilt(CLI::App& app, const char* name, const char* summary, const std::string& page) {
  app.add_subcommand(name, summary)->footer("The first use builds this command. Its options are in " + page + '.');
  return [] { return static_cast<int>(defect); };  // main() hands every use over to ./lockstep
}

}  // namespace

Action add_unbuilt_confirm(CLI::App& app, const CommandContext&) {
  return add_unbuilt(app, "confirm", confirm_summary, "docs/guides/confirming.md");
}

Action add_unbuilt_application(CLI::App& app, const CommandContext&) {
  return add_unbuilt(app, "application", application_summary, "docs/reference/application-tests.md");
}

}  // namespace lockstep
