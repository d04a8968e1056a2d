// A file that somebody has handed in, on the disk or in an archive.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace lockstep::grading {

struct HandedFile {
  std::vector<std::string> place;  ///< the folders and archives that hold it, then its name; "" for a folder's entry
  std::string path;                ///< for people; of a file that is on the disk also for reading it
  std::optional<std::string> bytes{};  ///< of a file from an archive; empty for a kind that is never an answer
  std::string problem{};               ///< why it cannot be read
};
using HandedFiles = std::vector<HandedFile>;

bool is_zip_name(const std::string& name);
/// Whether a file of this name may hold a Lua lock, a scenario or a link. Documents and pictures do not.
bool may_be_text(const std::string& name);

/// As UTF-8, and trimmed. Empty: it is no regular file, or too large.
std::string text_of(const HandedFile& file);

/// Its place, without the first `skipped` folders. Its own name always stays.
std::string name_below(const HandedFile& file, std::size_t skipped);

}  // namespace lockstep::grading
