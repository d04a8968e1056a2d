#include "lab/analysis/contract/lua_code.hpp"

#include <algorithm>
#include <string>

namespace lockstep::analysis {
namespace {

/// Of the `[==[ ... ]==]` that the text begins with; zero if it has none.
std::size_t long_bracket_size(std::string_view text) {
  const std::size_t second = text.find_first_not_of('=', 1);
  if (!text.starts_with('[') || second >= text.size() || text[second] != '[') return 0;
  const std::string closing = std::string(second + 1, ']').replace(1, second - 1, second - 1, '=');
  return std::min(text.find(closing, second), text.size()) + closing.size();
}

std::size_t comment_or_string_size(std::string_view text) {
  if (text.starts_with("--")) {
    const std::size_t block = long_bracket_size(text.substr(2));
    return block > 0 ? 2 + block : text.find_first_of("\r\n");
  }
  if (text[0] != '"' && text[0] != '\'') return long_bracket_size(text);
  std::size_t end = 1;
  while (end < text.size() && text[end] != text[0]) end += text[end] == '\\' ? 2U : 1U;
  return end + 1;
}

std::string bare_lua_code(std::string_view text) {
  std::string code;
  while (!text.empty()) {
    const std::size_t skipped = comment_or_string_size(text);
    if (skipped == 0 && static_cast<unsigned char>(text[0]) > ' ') code += text[0];
    text.remove_prefix(std::clamp<std::size_t>(skipped, 1, text.size()));
  }
  return code;
}

}  // namespace

bool has_lua_code(std::string_view script, std::string_view code) {
  return bare_lua_code(script).find(bare_lua_code(code)) != std::string::npos;
}

}  // namespace lockstep::analysis
