// The one way in which commands write files. No output replaces a file that the command has read (input_log.hpp), or
// an existing file of another kind (file_kind.hpp). Each function returns what went wrong, or nothing.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "lab/input/json_text.hpp"
#include "lab/report/file_kind.hpp"

namespace lockstep {

struct Output {
  std::string_view option;  ///< that names it, for messages
  std::string path;         ///< empty: it was not asked for
  FileKind kind;
};

/// For after the inputs have been read and before the work begins. It also tries whether each can be written.
std::optional<std::string> check_outputs(const std::vector<Output>& outputs);

/// Creates a folder for outputs whose names depend on the result, and tries whether it can be written.
std::optional<std::string> prepare_output_folder(std::string_view option, const std::string& folder);

/// Whether outputs have been checked, so that the command has more to do than to print.
bool has_outputs();

/// Whether the path has a file that an output of this kind must not replace.
bool is_protected(const std::string& path, FileKind kind);

/// For an output that the user has not named: the path, or one beside it if the path is protected.
std::string replaceable_name(const std::string& path, FileKind kind);

/// Writes all or nothing, and keeps the mode of a file that it replaces. If the path cannot be used after all, the
/// content goes to a new file beside it, which the message names.
std::optional<std::string> write_output(const std::string& path, FileKind kind, std::string_view content);

/// Saves a scenario that was derived from the file `source`. It may be passed on, so it gets neither an exercise's
/// answer nor the content of a file from outside the source's folder.
std::optional<std::string> write_scenario(const std::string& path, Json values, const std::string& source);

/// Also if one of them does not exist yet.
bool is_same_file(const std::string& path, const std::string& other);

}  // namespace lockstep
