#include "lab/report/junit_writer.hpp"

#include <catch2/catch_test_macros.hpp>

namespace lockstep::junit {

TEST_CASE("JUnit: tests have distinct names, and a failure's text has its reason") {
  const Case failed{"never", Case::Outcome::failure, "two holders", "replay"};
  const std::string xml =
      xml_of("all", {{"t", {failed, failed}, "a/t.json"}, {"t", {failed}, "b/t.json"}, {"u", {failed}, "u.json"}});
  for (const char* part :
       {R"x(name="never" classname="t (a/t.json)")x", R"x(name="never (2)" classname="t (a/t.json)")x",
        R"x(name="never" classname="t (b/t.json)")x", R"(name="never" classname="u")",
        ">two holders\nreplay</failure>"}) {
    INFO(part << " in " << xml);
    CHECK(xml.find(part) != std::string::npos);
  }
}

}  // namespace lockstep::junit
