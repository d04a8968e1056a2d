#include "lab/report/exports/markup.hpp"

#include <catch2/catch_test_macros.hpp>

TEST_CASE("escaped text has only characters that XML allows", "[markup]") {
  using lockstep::markup::xml_escaped;
  CHECK(xml_escaped("é\uD7FF\uE000\uFFFD🔒") == "é\uD7FF\uE000\uFFFD🔒");
  for (const std::string forbidden : {"\xEF\xBF\xBE", "\xEF\xBF\xBF", "\xFF", "\x80", "\xC3", "\xF0"}) {
    CHECK(xml_escaped("a" + forbidden) == "a\uFFFD");
    CHECK(xml_escaped(forbidden + "<b") == "\uFFFD&lt;b");
  }
  CHECK(xml_escaped("\xED\xA0\x80") == "\uFFFD\uFFFD\uFFFD");
}
