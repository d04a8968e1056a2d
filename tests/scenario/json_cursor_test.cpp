#include "lab/scenario/format/json_cursor.hpp"

#include <catch2/catch_test_macros.hpp>

namespace lockstep {

TEST_CASE("a cursor reports a missing or wrong value at its place", "[json_cursor]") {
  const Json json = Json::parse(R"({"a/b": [1, null, {"n": 7}], "unknown": 0})");
  Problems problems;
  const JsonCursor list = JsonCursor(json, "", problems)["a/b"];
  CHECK(list[2]["n"].natural(0, 9) == 7);
  CHECK(list.has_elements(3));
  CHECK_FALSE(list[1].is_given());
  CHECK(problems.empty());

  CHECK_FALSE(list[1].text());
  CHECK_FALSE(list[3]["n"].boolean());
  CHECK(list[0].each_element().empty());
  CHECK(list.each_member().empty());
  CHECK_FALSE(list.has_elements(2));
  CHECK(problems.take() == std::vector<Problem>{{"/a~1b/1", "a string", "null", ""},
                                                {"/a~1b/3/n", "true or false", "nothing", ""},
                                                {"/a~1b/0", "an array", "the number 1", ""},
                                                {"/a~1b", "an object", "an array of 3", ""},
                                                {"/a~1b", "an array of 2", "an array of 3", ""}});
}

}  // namespace lockstep
