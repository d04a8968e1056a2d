// The name of an entry in a zip archive. Old packers write it in their system's code page, and do not say which.
#pragma once

#include <string>
#include <vector>

namespace lockstep::grading {

struct EntryName {
  std::vector<std::string> parts;  ///< UTF-8, without "." and "..". Of a hidden entry, up to its first hidden part
  bool is_folder = false;
  bool is_hidden = false;
  bool is_guessed = false;  ///< it is neither UTF-8 nor in the given encoding
};

bool is_known_encoding(const std::string& encoding);

/// `raw`: the stored bytes. `standard`: those as UTF-8 if they are, or else read as CP437, the format's default.
/// `encoding`: iconv's name for the encoding of names that are not UTF-8; may be empty.
EntryName read_entry_name(const std::string& raw, const std::string& standard, const std::string& encoding);

}  // namespace lockstep::grading
