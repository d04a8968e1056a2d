// Small steps for reading text that people or other programs wrote.
#pragma once

#include <algorithm>
#include <initializer_list>
#include <string_view>

namespace lockstep::scanning {

inline constexpr std::string_view digits = "0123456789";
inline constexpr std::string_view letters = "abcdefghijklmnopqrstuvwxyz";
inline constexpr std::string_view blanks = " \t\n";

inline bool contains(std::string_view text, std::string_view part) { return text.find(part) != text.npos; }

inline bool is_among(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

/// False for an empty text.
inline bool consists_of(std::string_view text, std::string_view characters) {
  return !text.empty() && text.find_first_not_of(characters) == text.npos;
}

/// Removes `prefix` from the front of `text`, if it is there.
inline bool skip(std::string_view& text, std::string_view prefix) {
  if (!text.starts_with(prefix)) return false;
  text.remove_prefix(prefix.size());
  return true;
}

/// Removes the leading run of these characters, and returns it.
inline std::string_view take_while(std::string_view& text, std::string_view characters) {
  const std::string_view run = text.substr(0, text.find_first_not_of(characters));
  text.remove_prefix(run.size());
  return run;
}

/// Removes everything before the first of these characters, and returns it.
inline std::string_view take_until(std::string_view& text, std::string_view characters) {
  const std::string_view run = text.substr(0, text.find_first_of(characters));
  text.remove_prefix(run.size());
  return run;
}

/// Removes the first line with its LF, and returns it without.
inline std::string_view take_line(std::string_view& text) {
  const std::string_view line = text.substr(0, text.find('\n'));
  text.remove_prefix(std::min(line.size() + 1, text.size()));
  return line;
}

inline std::string_view stripped(std::string_view text, std::string_view characters = blanks) {
  take_while(text, characters);
  return text.substr(0, text.find_last_not_of(characters) + 1);
}

}  // namespace lockstep::scanning
