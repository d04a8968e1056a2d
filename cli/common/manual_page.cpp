#include "cli/common/manual_page.hpp"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <sstream>
#include <string_view>

namespace lockstep {
namespace {

/// One line of text, in which roff takes nothing for a request and keeps what a user would type.
std::string roff_line(std::string_view text) {
  std::string line = "\\&";
  for (const char c : text) {
    if (c == '\\')
      line += "\\e";
    else if (c == '-')
      line += "\\-";
    else if (c == '\'')
      line += "\\(aq";
    else if (c == '`')
      line += "\\(ga";
    else
      line += c == '\n' ? ' ' : c;
  }
  return line;
}

std::string roff_options(const CLI::App& command) {
  std::string text;
  for (const CLI::Option* option : command.get_options()) {
    if (option->get_group().empty() || (option == command.get_help_ptr() && command.get_parent() != nullptr)) continue;
    const std::string value = option->get_items_expected_max() > 0 ? option->get_type_name() : "";
    text += fmt::format(".TP\n\\fB{}\\fR \\fI{}\\fR\n{}\n", roff_line(option->get_name(option->get_positional(), true)),
                        roff_line(value), roff_line(option->get_description()));
  }
  return text;
}

/// An indented line of a footer is a row: an example or a term, and after a gap its explanation.
std::string roff_footer(const CLI::App& command) {
  std::istringstream footer(command.get_footer());
  std::string text;
  bool starts_paragraph = true;
  for (std::string line; std::getline(footer, line);) {
    if (line.find("./lockstep") != std::string::npos) continue;  // the page is for an installation
    const std::size_t start = line.find_first_not_of(' ');
    if (start == 0) {
      text += (starts_paragraph ? ".PP\n" : "") + roff_line(line) + "\n";
    } else if (start != std::string::npos) {
      const std::size_t gap = std::min(line.find("  ", start), line.size());
      const std::size_t rest = std::min(line.find_first_not_of(' ', gap), line.size());
      text += fmt::format(".TP\n\\fB{}\\fR\n", roff_line(line.substr(start, gap - start)));
      if (rest < line.size()) text += roff_line(line.substr(rest)) + "\n";
    }
    starts_paragraph = start != 0;
  }
  return text;
}

}  // namespace

std::string manual_page(const CLI::App& app) {
  std::string page = fmt::format(
      ".TH LOCKSTEP 1 \"\" \"Lockstep {}\" \"User Commands\"\n.nh\n.ad l\n"
      ".SH NAME\nlockstep \\- deterministic simulator of distributed locks\n"
      ".SH SYNOPSIS\n.B lockstep\n.I COMMAND\n.RI [ OPTIONS ]\n.RI [ ARGUMENTS ]\n"
      ".SH DESCRIPTION\n{}\n{}.SH OPTIONS\n{}.SH COMMANDS\n",
      LOCKSTEP_VERSION, roff_line(app.get_description()), roff_footer(app), roff_options(app));
  for (const CLI::App* command : app.get_subcommands(nullptr))
    page += fmt::format(".SS lockstep {}\n{}\n{}{}", command->get_name(), roff_line(command->get_description()),
                        roff_options(*command), roff_footer(*command));
  return page +
         ".SH SEE ALSO\nThe full manual, the scenarios, the examples and the adapters are in\n.I share/lockstep\n"
         "below the installation's prefix. Begin with\n.IR README.md .\n";
}

}  // namespace lockstep
