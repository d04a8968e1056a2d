// The parts of --help that newer versions of CLI11 change: they drop "Usage:", capitalise the headings, and refill the
// footer, which runs the examples and their explanations together.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <string_view>

#include "sim/kernel/ascii.hpp"

namespace lockstep {

class HelpFormatter final : public CLI::Formatter {
 public:
  std::string make_help(const CLI::App* app, std::string name, CLI::AppFormatMode mode) const override {
    if (mode == CLI::AppFormatMode::Sub) return CLI::Formatter::make_help(app, name, mode);
    std::string usage = make_usage(app, name);
    usage.erase(usage.find_last_not_of('\n') + 1).erase(0, usage.find_first_not_of('\n'));
    if (!usage.starts_with("Usage:")) usage.insert(0, "Usage: ");

    std::string lists = make_positionals(app) + make_groups(app, mode) + make_subcommands(app, mode);
    for (const std::string_view heading : {"\nPOSITIONALS:", "\nOPTIONS:", "\nSUBCOMMANDS:"})
      if (const std::size_t at = lists.find(heading); at != std::string::npos)
        lists.replace(at + 2, heading.size() - 2, lower(heading.substr(2)));

    const std::string footer = app->get_footer();
    return app->get_description() + '\n' + usage + '\n' + lists + '\n' + footer + (footer.empty() ? "" : "\n");
  }
};

}  // namespace lockstep
