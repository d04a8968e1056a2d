#include "lab/input/json_text.hpp"
#include "tests/measurements/support.hpp"

namespace lockstep::testing {

TEST_CASE("JSON typed by hand gives the clean file's values") {
  const std::vector<std::pair<std::string, std::string>> texts = {
      {"// \"notes\n{\"a\": /* one, ] */ 1} // end", R"({"a":1})"},
      {"{\"a\": [1, {\"b\": 2,}, // last\r\n ], /**/ }", R"({"a":[1,{"b":2}]})"},
      {"[3.0, -3.00, 0.0, 18446744073709551615.0, 3.05, 10, 2.0e1]", "[3,-3,0,18446744073709551615,3.05,10,20.0]"},
      {R"(["http://a/*b*/", "1,]", "3.0", "\"//", "\\", /**/])", R"(["http://a/*b*/","1,]","3.0","\"//","\\"])"}};
  for (const auto& [typed, clean] : texts) {
    CAPTURE(typed);
    Problems problems;
    CHECK(compact_text(parse_json(typed, problems).value()) == clean);
  }
  for (const char* text : {"[,]", "[1,,]", "[1/**/2]", "[3.]", "[1.2.0]", "[1] /*/", "[1 / 2]", "[\"\\"}) {
    CAPTURE(text);
    Problems problems;
    CHECK_FALSE(parse_json(text, problems));
  }
}

}  // namespace lockstep::testing
