// A file of an output's own kind may still be somebody's work: a drawing, or a table with a column of comments. Its
// content cannot tell. So Lockstep remembers what it has written, and keeps a copy of anything else that it replaces.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace lockstep {

/// Keeps a checksum in the user's state folder. If that fails, it only costs a needless copy later.
void remember_output(const std::string& path, std::string_view content);

/// Before `content` replaces the file: copies it to "PATH.~1~" or the next free number, unless nothing would be lost.
/// Says so on standard error. Returns the reason if the copy is needed and cannot be made.
std::optional<std::string> back_up_unless_remembered(const std::string& path, std::string_view content);

}  // namespace lockstep
