#include "lab/report/console.hpp"

#include <cstdlib>
#include <iostream>

#include "lab/platform/system.hpp"

namespace lockstep {
namespace {

bool is_set(const char* variable) {
  const char* value = std::getenv(variable);
  return value != nullptr && *value != '\0';
}

bool is_dumb() {
  const char* term = std::getenv("TERM");
  return term != nullptr && std::string_view(term) == "dumb";
}

std::string_view code_of(Style style) {
  switch (style) {
    case Style::good:
      return "\033[32m";
    case Style::bad:
      return "\033[1;31m";
    case Style::strong:
      return "\033[1m";
    case Style::faint:
      return "\033[2m";
    case Style::plain:
      break;
  }
  return "";
}

}  // namespace

Console standard_console() {
  Console console{.out = std::cout, .err = std::cerr, .save_command = platform::save_command};
  console.out_is_terminal = platform::is_terminal(stdout);
  console.err_is_terminal = platform::is_terminal(stderr);
  console.colour = console.out_is_terminal && !is_set("NO_COLOR") && !is_dumb();
  if (const std::size_t columns = platform::terminal_columns(); columns > 0) console.width = columns;
  if (is_set("COLUMNS"))
    if (const long columns = std::strtol(std::getenv("COLUMNS"), nullptr, 10); columns > 0 && columns < 10'000)
      console.width = static_cast<std::size_t>(columns);
  return console;
}

std::string styled(const Console& console, Style style, std::string_view text) {
  if (!console.colour || style == Style::plain) return std::string(text);
  return std::string(code_of(style)) + std::string(text) + "\033[0m";
}

}  // namespace lockstep
