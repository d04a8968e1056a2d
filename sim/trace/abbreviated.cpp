#include "sim/trace/abbreviated.hpp"

namespace lockstep {

std::string abbreviated(std::string_view text, std::size_t length_max) {
  std::string line;
  for (const char c : text) {
    const bool is_space = c == ' ' || c == '\n' || c == '\r' || c == '\t';
    if (is_space && (line.empty() || line.back() == ' ')) continue;
    if (line.size() == length_max) return line + "...";
    line += is_space ? ' ' : c >= ' ' && c <= '~' ? c : '?';
  }
  return line;
}

}  // namespace lockstep
