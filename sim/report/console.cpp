#include "sim/report/console.hpp"

#include <fmt/format.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>

#include "sim/kernel/random.hpp"
#include "sim/scenario/variation.hpp"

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

std::string save_in_cache(std::string_view command) {
  const bool has_own = is_set("XDG_CACHE_HOME");
  if (!has_own && !is_set("HOME")) return "";
  std::error_code error;
  const std::string script = fmt::format("cd {} || exit\nexec {} \"$@\"\n", shell_word(std::filesystem::current_path(error).string()), command);
  const std::string name = fmt::format("{}lockstep/{:010x}.sh", has_own ? "" : ".cache/", random::hash(script) >> 24);
  const std::filesystem::path path = std::filesystem::path(std::getenv(has_own ? "XDG_CACHE_HOME" : "HOME")) / name;
  std::filesystem::create_directories(path.parent_path(), error);
  std::ofstream file(path);
  // The program may be in an environment that is not on the PATH.
  if (const auto self = std::filesystem::read_symlink("/proc/self/exe", error); !error)
    file << "PATH=$PATH:" << shell_word(self.parent_path().string()) << '\n';
  if (!(file << script << std::flush)) return "";
  return has_own ? "sh \"$XDG_CACHE_HOME/" + name + '"' : "sh ~/" + name;
}

}  // namespace

Console standard_console() {
  Console console{.out = std::cout, .err = std::cerr, .save_command = save_in_cache};
  console.out_is_terminal = isatty(STDOUT_FILENO) == 1;
  console.err_is_terminal = isatty(STDERR_FILENO) == 1;
  console.colour = console.out_is_terminal && !is_set("NO_COLOR") && !is_dumb();
  winsize size{};
  if (console.out_is_terminal && ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 0)
    console.width = size.ws_col;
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
