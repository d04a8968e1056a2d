// `lockstep generate`: shell completions and the manual page, derived from the command line's own definition.
#include <CLI/CLI.hpp>
#include <memory>
#include <ostream>

#include "cli/common/commands.hpp"
#include "cli/common/completions.hpp"
#include "cli/common/manual_page.hpp"

namespace lockstep {

Action add_generate(CLI::App& app, const CommandContext& context) {
  CLI::App* command = app.add_subcommand("generate", "Print the completions for a shell, or the manual page");
  command->footer(
      "Examples:\n"
      "  source <(lockstep generate bash)\n"
      "  lockstep generate man | man -l -");
  auto what = std::make_shared<std::string>();
  command->add_option("WHAT", *what, "What to print")
      ->required()
      ->type_name("bash|zsh|man")
      ->check(CLI::IsMember({"bash", "zsh", "man"}).description(""));
  return [&app, context, what] {
    const auto generate = *what == "bash" ? bash_completion : *what == "zsh" ? zsh_completion : manual_page;
    context.console.out << generate(app);
    return static_cast<int>(as_expected);
  };
}

}  // namespace lockstep
