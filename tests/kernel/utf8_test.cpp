#include "sim/kernel/utf8.hpp"

#include <catch2/catch_test_macros.hpp>
#include <vector>

namespace lockstep {

TEST_CASE("UTF-8 text is counted and cut between characters", "[utf8]") {
  const std::vector<std::string> characters = {"\u20AC", "a", "\U0001F512", "\u00E9", "\u00E9", "z", "\u9501"};
  std::string text;
  std::vector<std::size_t> boundaries = {0};
  for (const std::string& character : characters) boundaries.push_back((text += character).size());
  CHECK(utf8::length(text) == characters.size());
  for (std::size_t bytes = 0; bytes <= text.size() + 1; ++bytes) {
    std::size_t head = 0, tail = 0;
    for (const std::size_t at : boundaries) {
      if (at <= bytes) head = at;
      if (text.size() - at <= bytes) tail = std::max(tail, text.size() - at);
    }
    CHECK(utf8::head(text, bytes) == text.substr(0, head));
    CHECK(utf8::tail(text, bytes) == text.substr(text.size() - tail));
  }
  CHECK(utf8::is_valid(text));
}

TEST_CASE("a byte that is not UTF-8 is taken alone", "[utf8]") {
  CHECK(utf8::repaired("Ren\xE9 M") == "Ren\uFFFD M");
  CHECK(utf8::repaired("\xE2\x82") == "\uFFFD\uFFFD");
  for (const char* malformed : {"\xC0\xAF", "\xED\xA0\x80", "\xF4\x90\x80\x80", "\x80"})
    CHECK_FALSE(utf8::is_valid(malformed));
  std::string_view latin1 = "\xB5s";
  CHECK(utf8::take(latin1).code == U'\u00B5');
  CHECK(latin1 == "s");
}

}  // namespace lockstep
