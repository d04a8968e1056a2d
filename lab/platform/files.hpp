// What differs between operating systems about writing files.
#pragma once

#include <ctime>
#include <optional>
#include <string>
#include <string_view>

namespace lockstep::platform {

/// Each of these separates the folders of a path.
extern const char* const path_separators;

/// Leaves the old content if it fails, and keeps the file's permissions. Returns the reason of a failure, or "".
std::string replace_file(const std::string& path, std::string_view bytes);
/// The reason for which that would fail now, or "". It changes nothing.
std::string try_replacing(const std::string& path);
/// Whether the path names a file that this process has open already, as /dev/stdout does.
bool is_open_stream(const std::string& path);

/// A descriptor, or -1 with errno. That is EWOULDBLOCK if another process has opened the file in this way.
int open_for_exclusive_append(const std::string& path);

/// In the user's time zone.
std::optional<std::tm> modification_time(const std::string& path);

}  // namespace lockstep::platform
