// What differs between operating systems about this process, its terminal and its user. posix/ and windows/ each
// implement the headers of this folder. All text is UTF-8.
#pragma once

#include <cstdio>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep::platform {

/// Empty if the system does not tell.
std::string program_path();
/// The name of a program's file: "lockstep.exe" on Windows.
std::string program_file(const std::string& name);
/// Goes on as the program `arguments[0]`. It returns only if that cannot be started, with the reason.
std::string replace_process(std::vector<std::string> arguments);
/// For the first Ctrl-C or request to terminate. The second ends the process.
void on_interrupt(void (*handler)(int));

/// Whether the stream goes to a terminal that knows escape sequences.
bool is_terminal(std::FILE* stream);
/// Of standard output; 0: unknown.
std::size_t terminal_columns();
/// Whether the system opened a console just for this process, as Windows does after a double click.
bool has_own_console();
void close_own_console();
/// On standard error, or in a dialog if nobody would see that.
void show_error(const std::string& text);

/// As one argument in the user's shell: sh, or the Command Prompt.
std::string shell_word(std::string_view text);
/// What to print for a command that is longer than a line: a script that has it, or else itself. Empty: saving failed.
std::string save_command(std::string_view command);

/// For drafts and recent files; empty: there is none.
std::string state_folder();
std::vector<std::string> font_folders();

/// Nothing: the encoding is unknown, or the bytes are not valid in it.
std::optional<std::string> to_utf8(std::string_view bytes, const std::string& encoding);

}  // namespace lockstep::platform
