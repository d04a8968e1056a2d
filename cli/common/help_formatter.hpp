// One layout of --help for all versions of CLI11. Newer ones drop "Usage:", split an option's names into columns, and
// refill the footer, which runs the examples and their explanations together.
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

  std::string make_option(const CLI::Option* option, bool is_positional) const override {
    const std::string indent(get_column_width(), ' '), description = make_option_desc(option);
    std::string row = "  " + make_option_name(option, is_positional) + make_option_opts(option);
    row = row.substr(0, row.find(" " + get_label("Excludes") + ":"));  // the error names a conflict when there is one
    if (!description.empty()) row += row.size() < indent.size() ? indent.substr(row.size()) : '\n' + indent;
    for (const char c : description) row += c == '\n' ? c + indent : std::string(1, c);
    return row + '\n';
  }
};

}  // namespace lockstep
