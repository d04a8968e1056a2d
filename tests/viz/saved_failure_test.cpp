// The saved failure of an application test in the viewer.
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <fstream>

#include "tests/viz/support.hpp"

namespace lockstep::viz {

TEST_CASE("a saved failure is told with its source lines, and no action changes it") {
  using Catch::Matchers::ContainsSubstring;
  const std::string file = artefact("saved-failure.json");
  std::ofstream(file) << R"json({"application_failure": 1, "test": "test_pay", "run": {
    "headline": "paid twice", "schedule": [], "processes": ["one", "two"], "servers": ["Redis", "PostgreSQL"], "steps": [
    {"kind": "command", "process": 1, "server": 3, "sent_ns": 0, "at_ns": 1000, "returns_ns": 2000, "text": "SET lock NX",
     "reply": "OK", "writes": true, "locks": [{"key": "lock", "change": "set", "expires_ns": 5000000000}]},
    {"kind": "pause", "process": 1, "at_ns": 2000},
    {"kind": "expiry", "process": 3, "at_ns": 5000000000, "key": "lock"},
    {"kind": "statement", "process": 2, "server": 4, "sent_ns": 6000000000, "at_ns": 6000001000, "returns_ns": 6000002000,
     "text": "UPDATE orders", "reply": "1 row", "writes": true, "source": "pay.py:7: order.save()"},
    {"kind": "failure", "process": 2, "at_ns": 7000000000, "text": "fails: paid twice"}]}})json";
  Viewer viewer("");
  viewer.open(file);
  REQUIRE(viewer.model().is_read_only());
  viewer.press("F2");
  std::string told;
  for (int step = 0; step < 7; ++step) {
    viewer.press("Right");
    told += viewer.app().presenter().text();
  }
  CHECK_THAT(told, ContainsSubstring("UPDATE orders") && ContainsSubstring("pay.py:7") &&
                       ContainsSubstring("one's key") && ContainsSubstring("paid twice"));
  viewer.press("Esc");

  for (const Action& action : viewer.app().actions().all()) {
    const std::string name(action.info->name);
    INFO(name);
    const RecordingPtr before = viewer.model().recording;
    const std::uint64_t openings = viewer.model().openings;
    if (name.find("save") != std::string::npos || name.find("export") != std::string::npos)
      viewer.perform(name, artefact("saved-failure.out"));
    else
      viewer.perform(name);
    viewer.settle();
    if (viewer.model().openings == openings)
      CHECK(viewer.model().recording == before);
    else
      viewer.open(file);
    viewer.model().screens.close_pages();
    viewer.model().screens.end_presentation();
  }
}

}  // namespace lockstep::viz
