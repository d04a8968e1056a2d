// The lab praises only what `grade` would accept.
#include <catch2/catch_test_macros.hpp>
#include <thread>

#include "support.hpp"
#include "viz/panels/lab_desk.hpp"

namespace lockstep::viz {
namespace {

std::string feedback_on_gc_pause(const std::vector<std::string>& changes) {
  Viewer viewer("gc-pause");
  LabDesk desk;
  desk.pump(viewer.model());
  std::string notice;
  for (const std::string& change : changes) REQUIRE(desk.set(change, "", notice));
  for (int stage = 0; stage < 2; ++stage) {  // the run, then its review
    while (desk.is_busy()) std::this_thread::yield();
    desk.pump(viewer.model());
  }
  return desk.judgement(viewer.model()).value_or(Judgement()).sentence;
}

TEST_CASE("the lab judges a change by the exercise's rules") {
  CHECK(feedback_on_gc_pause({"/algorithm/ttl=129s"})
            .starts_with("No violation. This does not solve the exercise: /algorithm/ttl may not be changed"));
  CHECK(feedback_on_gc_pause({"/algorithm/fencing=true", "/storage/checks_fencing_token=true"})
            .starts_with("You have fixed the data corruption."));
}

}  // namespace
}  // namespace lockstep::viz
