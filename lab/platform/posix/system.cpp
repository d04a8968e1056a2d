#include "lab/platform/system.hpp"

#include <fmt/format.h>
#include <iconv.h>
#include <sys/ioctl.h>
#include <unistd.h>
#ifdef __APPLE__
#include <mach-o/dyld.h>
#endif

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "sim/kernel/random.hpp"

namespace lockstep::platform {
namespace {

std::string environment(const char* variable) {
  const char* const value = std::getenv(variable);
  return value == nullptr ? "" : value;
}

}  // namespace

std::string program_path() {
  std::error_code error;
#ifdef __APPLE__
  std::uint32_t size = 0;
  _NSGetExecutablePath(nullptr, &size);
  std::vector<char> path(size + 1);
  _NSGetExecutablePath(path.data(), &size);
  return std::filesystem::canonical(path.data(), error);
#else
  return std::filesystem::read_symlink("/proc/self/exe", error);
#endif
}

std::string program_file(const std::string& name) { return name; }

std::string replace_process(std::vector<std::string> arguments) {
  std::vector<char*> argv(arguments.size() + 1);
  std::transform(arguments.begin(), arguments.end(), argv.begin(), [](std::string& one) { return one.data(); });
  execv(arguments.front().c_str(), argv.data());
  return std::strerror(errno);
}

void on_interrupt(void (*handler)(int)) {
  struct sigaction action = {};
  action.sa_handler = handler;
  action.sa_flags = static_cast<int>(SA_RESETHAND) | SA_RESTART;
  sigaction(SIGINT, &action, nullptr);
  sigaction(SIGTERM, &action, nullptr);  // as a batch system stops a job
}

bool is_terminal(std::FILE* stream) { return isatty(fileno(stream)) == 1; }

std::size_t terminal_columns() {
  winsize size{};
  return ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

bool has_own_console() { return false; }
void close_own_console() {}
void show_error(const std::string& text) { std::fprintf(stderr, "%s\n", text.c_str()); }

std::string shell_word(std::string_view text) {
  const bool plain_word =
      !text.empty() &&
      text.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-+./=:,@%") ==
          std::string_view::npos;
  if (plain_word) return std::string(text);
  std::string word = "'";
  for (const char c : text) word += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return word + "'";
}

std::string save_command(std::string_view command) {
  const bool has_own = !environment("XDG_CACHE_HOME").empty();
  const std::filesystem::path folder = environment(has_own ? "XDG_CACHE_HOME" : "HOME");
  if (folder.empty()) return "";
  std::error_code error;
  const std::string script = fmt::format("cd {} || exit\nexec {} \"$@\"\n",
                                         shell_word(std::filesystem::current_path(error).string()), command);
  const std::string name = fmt::format("{}lockstep/{:010x}.sh", has_own ? "" : ".cache/", random::hash(script) >> 24);
  std::filesystem::create_directories((folder / name).parent_path(), error);
  std::ofstream file(folder / name);
  // The program may be in an environment that is not on the PATH.
  if (const std::filesystem::path self = program_path(); !self.empty())
    file << "PATH=$PATH:" << shell_word(self.parent_path().string()) << '\n';
  if (!(file << script << std::flush)) return "";
  return has_own ? "sh \"$XDG_CACHE_HOME/" + name + '"' : "sh ~/" + name;
}

std::string state_folder() {
  if (const std::string state = environment("XDG_STATE_HOME"); !state.empty()) return state + "/lockstep";
  const std::string home = environment("HOME");
  return home.empty() ? "" : home + "/.local/state/lockstep";
}

std::vector<std::string> font_folders() {
  std::vector<std::string> folders = {"/usr/share/fonts", "/usr/local/share/fonts", "/Library/Fonts",
                                      "/System/Library/Fonts"};
  const auto add = [&](const char* variable, const char* below) {
    std::istringstream list(environment(variable));
    for (std::string folder; std::getline(list, folder, ':');)
      if (!folder.empty() && std::find(folders.begin(), folders.end(), folder + below) == folders.end())
        folders.push_back(folder + below);
  };
  for (const char* below : {"/.local/share/fonts", "/.fonts", "/Library/Fonts"}) add("HOME", below);
  for (const char* variable : {"XDG_DATA_HOME", "XDG_DATA_DIRS", "CONDA_PREFIX"}) add(variable, "/fonts");
  return folders;
}

std::optional<std::string> to_utf8(std::string_view bytes, const std::string& encoding) {
  constexpr std::size_t growth_max = 4;
  iconv_t converter = iconv_open("UTF-8", encoding.c_str());
  if (reinterpret_cast<std::intptr_t>(converter) == -1) return std::nullopt;
  std::string text(growth_max * bytes.size(), '\0');
  std::string input(bytes);
  char *in = input.data(), *out = text.data();
  std::size_t in_left = bytes.size(), out_left = text.size();
  // The second call flushes a letter that was held back for a combining mark.
  const bool is_converted =
      iconv(converter, &in, &in_left, &out, &out_left) == 0 && iconv(converter, nullptr, nullptr, &out, &out_left) == 0;
  iconv_close(converter);
  text.resize(text.size() - out_left);
  return is_converted ? std::optional(text) : std::nullopt;
}

}  // namespace lockstep::platform
