// The one place that reads a whole file.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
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

/// A user's file as measuring::plain_text() gives it. Nothing: it cannot be read.
std::optional<std::string> read_text(const std::string& path, std::size_t bytes_max = SIZE_MAX);

}  // namespace lockstep
