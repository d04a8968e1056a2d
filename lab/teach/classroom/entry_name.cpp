#include "lab/teach/classroom/entry_name.hpp"

#include <algorithm>
#include <optional>

#include "lab/platform/system.hpp"

namespace lockstep::grading {
namespace {

bool is_ascii(char c) { return static_cast<unsigned char>(c) < 0x80; }

/// PowerShell 5 separates folders by backslashes. But in Shift-JIS, GBK and Big5 that byte may be the second of a
/// character, and students whose names begin with it would share a folder.
std::string with_slashes(std::string name, bool is_guessed) {
  for (std::size_t i = 0; i < name.size(); ++i)
    if (name[i] == '\\' && (!is_guessed || i == 0 || is_ascii(name[i - 1]))) name[i] = '/';
  return name;
}

}  // namespace

bool is_known_encoding(const std::string& encoding) { return platform::to_utf8("", encoding).has_value(); }

EntryName read_entry_name(const std::string& raw, const std::string& standard, const std::string& encoding) {
  const bool is_legacy = raw != standard && !std::all_of(raw.begin(), raw.end(), is_ascii);
  const std::optional<std::string> converted =
      is_legacy && !encoding.empty() ? platform::to_utf8(raw, encoding) : std::nullopt;
  EntryName entry{.is_guessed = is_legacy && !converted};
  const std::string name = with_slashes(converted.value_or(standard), entry.is_guessed);
  entry.is_folder = name.ends_with('/');
  for (std::size_t begin = 0, end = 0; begin < name.size() && !entry.is_hidden; begin = end + 1) {
    end = std::min(name.find('/', begin), name.size());
    std::string part = name.substr(begin, end - begin);
    if (part.empty() || part == "." || part == "..") continue;
    entry.is_hidden = part.starts_with('.') || part == "__MACOSX";
    entry.parts.push_back(std::move(part));
  }
  return entry;
}

}  // namespace lockstep::grading
