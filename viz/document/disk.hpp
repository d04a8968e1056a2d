// Whole files: reading one, telling whether it has changed, and replacing it without a half-written state.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace lockstep::viz {

/// Nothing unless it is a readable regular file: a pipe cannot be read twice.
std::optional<std::string> bytes_of_file(const std::string& path);

std::string fingerprint_of_bytes(std::string_view bytes);
/// Empty if there is no regular file, and so nothing that a write could destroy.
std::string fingerprint_of_file(const std::string& path);

/// Keeps symbolic and hard links, owner and permissions, and refuses a read-only file. Returns the system's reason for
/// a failure, after which the old content is still there; empty: it is written.
std::string replace_file(const std::string& path, std::string_view bytes);

/// Symbolic links stay, since a scenario's own files are looked for beside the name that was opened.
std::string absolute_path(const std::string& path);
/// Neither has to exist. False if one is empty.
bool is_same_path(const std::string& one, const std::string& other);
bool is_in_folder(const std::string& path, const std::string& folder);
/// The relative path, with slashes. On another drive there is none, and it is the file's name.
std::string path_from_folder_of(const std::string& file, const std::string& path);
std::string file_name_in(const std::string& path);
/// "chart.svg", or else "chart-2.svg" and so on.
std::string unused_path(const std::string& wanted);

}  // namespace lockstep::viz
