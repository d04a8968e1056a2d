#include "lab/platform/system.hpp"

#include <windows.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <map>

namespace lockstep::platform {
namespace {

/// Empty if the variable is not set.
std::string below_variable(const wchar_t* variable, const char* below) {
  const wchar_t* const value = _wgetenv(variable);
  return value == nullptr ? "" : (std::filesystem::path(value) / below).string();
}

/// As the C runtime splits a command line: backslashes are special only before a quote.
std::string quoted_argument(std::string_view text) {
  std::string word = "\"";
  std::size_t backslashes = 0;
  for (const char c : text) {
    if (c == '"') word.append(backslashes + 1, '\\');
    backslashes = c == '\\' ? backslashes + 1 : 0;
    word += c;
  }
  return word.append(backslashes, '\\') + '"';
}

/// Of one of iconv's names; 0: unknown.
UINT code_page_of(std::string name) {
  std::erase_if(name, [](char c) { return c == '-' || c == '_'; });
  CharUpperA(name.data());
  const std::map<std::string_view, UINT> named = {{"UTF8", CP_UTF8}, {"SHIFTJIS", 932}, {"SJIS", 932}, {"GBK", 936},
                                                  {"GB2312", 936},   {"EUCKR", 949},    {"BIG5", 950}, {"KOI8R", 20866},
                                                  {"LATIN1", 28591}, {"GB18030", 54936}};
  if (const auto found = named.find(name); found != named.end()) return found->second;
  for (const auto& [prefix, first] :
       std::map<std::string_view, UINT>{{"CP", 0}, {"IBM", 0}, {"WINDOWS", 0}, {"ISO8859", 28590}})
    if (name.starts_with(prefix)) return first + std::strtoul(name.c_str() + prefix.size(), nullptr, 10);
  return 0;
}

}  // namespace

std::string program_path() {
  std::wstring path(UNICODE_STRING_MAX_CHARS, L'\0');
  path.resize(GetModuleFileNameW(nullptr, path.data(), UNICODE_STRING_MAX_CHARS));
  return std::filesystem::path(path).string();
}

std::string program_file(const std::string& name) { return name + ".exe"; }

// Windows cannot replace a process, so this one waits for the other and takes its exit status.
std::string replace_process(std::vector<std::string> arguments) {
  std::string line;
  for (const std::string& argument : arguments) line += quoted_argument(argument) + ' ';
  STARTUPINFOA startup{.cb = sizeof startup,
                       .dwFlags = STARTF_USESTDHANDLES,
                       .hStdInput = GetStdHandle(STD_INPUT_HANDLE),
                       .hStdOutput = GetStdHandle(STD_OUTPUT_HANDLE),
                       .hStdError = GetStdHandle(STD_ERROR_HANDLE)};
  PROCESS_INFORMATION child{};
  const bool is_alone = has_own_console();
  if (CreateProcessA(arguments.front().c_str(), line.data(), nullptr, nullptr, TRUE, is_alone ? DETACHED_PROCESS : 0,
                     nullptr, nullptr, &startup, &child) == 0)
    return std::system_category().message(static_cast<int>(GetLastError()));
  if (is_alone) FreeConsole();
  DWORD status = 0;
  WaitForSingleObject(child.hProcess, INFINITE);
  GetExitCodeProcess(child.hProcess, &status);
  std::exit(static_cast<int>(status));
}

void on_interrupt(void (*handler)(int)) { std::signal(SIGINT, handler); }

bool is_terminal(std::FILE* stream) {
  // Wine's console accepts the mode below, but prints the sequences.
  if (GetProcAddress(GetModuleHandleW(L"ntdll.dll"), "wine_get_version") != nullptr) return false;
  HANDLE console = GetStdHandle(stream == stdout ? STD_OUTPUT_HANDLE : STD_ERROR_HANDLE);
  DWORD mode = 0;
  return GetConsoleMode(console, &mode) != 0 && SetConsoleMode(console, mode | ENABLE_VIRTUAL_TERMINAL_PROCESSING) != 0;
}

std::size_t terminal_columns() {
  CONSOLE_SCREEN_BUFFER_INFO screen{};
  if (GetConsoleScreenBufferInfo(GetStdHandle(STD_OUTPUT_HANDLE), &screen) == 0) return 0;
  return static_cast<std::size_t>(screen.srWindow.Right - screen.srWindow.Left) + 1;
}

bool has_own_console() {
  std::array<DWORD, 2> processes{};
  DWORD mode = 0;
  return GetConsoleMode(GetStdHandle(STD_ERROR_HANDLE), &mode) != 0 &&
         GetConsoleProcessList(processes.data(), processes.size()) == 1;
}

void close_own_console() {
  if (has_own_console()) FreeConsole();
}

void show_error(const std::string& text) {
  if (has_own_console() || std::fprintf(stderr, "%s\n", text.c_str()) < 0 || std::fflush(stderr) != 0)
    MessageBoxA(nullptr, text.c_str(), "Lockstep", MB_ICONERROR);
}

std::string shell_word(std::string_view text) {
  constexpr std::string_view plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-+./\\=:,@";
  if (!text.empty() && text.find_first_not_of(plain) == std::string_view::npos) return std::string(text);
  std::string argument = quoted_argument(text);
  std::replace_if(
      argument.begin(), argument.end(), [](char c) { return c == '\n' || c == '\r'; }, ' ');
  if (text.find_first_of("\"%") == std::string_view::npos) return argument;
  // The Command Prompt takes \" for the end of the quotes, and expands %NAME% within them. So it gets to see no quotes.
  std::string word;
  for (const char c : argument) {
    if (std::string_view("\"%^&|<>()").find(c) != std::string_view::npos) word += '^';
    word += c;
  }
  return word;
}

// A batch file would be read in the code page of the console, which garbles names outside ASCII.
std::string save_command(std::string_view command) { return std::string(command); }

std::string state_folder() { return below_variable(L"LOCALAPPDATA", "Lockstep"); }

std::vector<std::string> font_folders() {
  return {below_variable(L"WINDIR", "Fonts"), below_variable(L"LOCALAPPDATA", "Microsoft/Windows/Fonts")};
}

std::optional<std::string> to_utf8(std::string_view bytes, const std::string& encoding) {
  const UINT page = code_page_of(encoding);
  if (IsValidCodePage(page) == 0) return std::nullopt;
  std::wstring wide(bytes.size(), L'\0');
  const auto size = static_cast<int>(bytes.size());
  const char* const first = bytes.data();
  wide.resize(
      static_cast<std::size_t>(MultiByteToWideChar(page, MB_ERR_INVALID_CHARS, first, size, wide.data(), size)));
  return wide.empty() && !bytes.empty() ? std::nullopt : std::optional(std::filesystem::path(wide).string());
}

}  // namespace lockstep::platform
