// The one place that reads a whole file.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>

namespace lockstep {

struct FileBytes {
  std::string bytes;
  std::error_code error;
};

/// Stops after `bytes_max`, so that a huge file or an endless pipe costs nothing. To see whether a file exceeds a
/// limit, ask for one byte more.
FileBytes read_bytes(const std::string& path, std::size_t bytes_max = SIZE_MAX);

/// The same for a user's file, which no output of this command may then replace.
FileBytes read_input(const std::string& path, std::size_t bytes_max = SIZE_MAX);

/// For a limit that depends on the format: reads `head_bytes`, and then up to `bytes_max` of them. A pipe cannot be
/// opened twice.
FileBytes read_input(const std::string& path, std::size_t head_bytes,
                     const std::function<std::size_t(std::string_view head)>& bytes_max);

/// A user's text file, whether in UTF-8, UTF-16 or Latin-1, as measuring::plain_text() gives it. JSON goes to
/// parse_json() as bytes instead. Nothing: it cannot be read.
std::optional<std::string> read_text(const std::string& path, std::size_t bytes_max = SIZE_MAX);

}  // namespace lockstep
