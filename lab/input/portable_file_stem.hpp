// A user's text, such as a student's name, as the name of a file that Linux, macOS and Windows all accept.
#pragma once

#include <algorithm>
#include <array>
#include <string>

#include "sim/kernel/ascii.hpp"
#include "sim/kernel/utf8.hpp"

namespace lockstep {

/// Without an extension, and with room for one. It is never the name of a hidden file.
inline std::string portable_file_stem(std::string text) {
  constexpr std::size_t bytes_max = 200;
  const auto is_forbidden = [](char c) {
    return static_cast<unsigned char>(c) < ' ' || std::string_view(R"(<>:"/\|?*)").find(c) != std::string_view::npos;
  };
  std::replace_if(text.begin(), text.end(), is_forbidden, '_');
  text.erase(0, text.find_first_not_of('.'));
  text.resize(utf8::head(text, bytes_max).size());
  // On Windows these are devices, whatever their extension.
  std::string first = lower(trimmed(std::string_view(text).substr(0, text.find('.'))));
  if (first.size() == 4 && first.back() >= '0' && first.back() <= '9') first.back() = '1';
  constexpr std::array<std::string_view, 7> reserved = {"", "con", "prn", "aux", "nul", "com1", "lpt1"};
  return std::find(reserved.begin(), reserved.end(), first) != reserved.end() ? '_' + text : text;
}

}  // namespace lockstep
