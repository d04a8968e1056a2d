// Characters of UTF-8 text. The text may be malformed, since names come from files and archives.
#pragma once

#include <algorithm>
#include <boost/locale/utf.hpp>
#include <iterator>
#include <string>
#include <string_view>

namespace lockstep::utf8 {

using Traits = boost::locale::utf::utf_traits<char>;

inline constexpr char32_t replacement = 0xFFFD;

inline bool begins_character(char byte) { return !Traits::is_trail(byte); }

/// In characters.
inline std::size_t length(std::string_view text) {
  return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), begins_character));
}

/// The longest beginning of at most `bytes` that does not cut a character.
inline std::string_view head(std::string_view text, std::size_t bytes) {
  while (bytes > 0 && bytes < text.size() && !begins_character(text[bytes])) --bytes;
  return text.substr(0, bytes);
}

/// The longest end of at most `bytes` that does not cut a character.
inline std::string_view tail(std::string_view text, std::size_t bytes) {
  if (bytes >= text.size()) return text;
  while (bytes > 0 && !begins_character(text[text.size() - bytes])) --bytes;
  return text.substr(text.size() - bytes);
}

struct Character {
  char32_t code;  ///< of an invalid one: its single byte, which is its code in Latin-1
  bool is_valid;
};

/// Removes the first character of `text`, which is not empty.
inline Character take(std::string_view& text) {
  const char* next = text.data();
  const char32_t code = Traits::decode(next, text.data() + text.size());
  const bool is_valid = boost::locale::utf::is_valid_codepoint(code);
  const Character first{is_valid ? code : static_cast<unsigned char>(text.front()), is_valid};
  text.remove_prefix(is_valid ? static_cast<std::size_t>(next - text.data()) : 1);
  return first;
}

inline void append(std::string& text, char32_t code) { Traits::encode(code, std::back_inserter(text)); }

/// With U+FFFD for each byte that is not UTF-8.
inline std::string repaired(std::string_view text) {
  std::string result;
  while (!text.empty()) {
    const Character next = take(text);
    append(result, next.is_valid ? next.code : replacement);
  }
  return result;
}

inline bool is_valid(std::string_view text) { return repaired(text) == text; }

}  // namespace lockstep::utf8
