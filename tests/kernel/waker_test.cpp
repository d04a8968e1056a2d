#include <catch2/catch_test_macros.hpp>
#include <memory>
#include <string>

#include "sim/kernel/sleep.hpp"
#include "tests/kernel/coroutine_support.hpp"

namespace lockstep {
namespace {

Task<void> doze(Waker* waker, Strand* strand, Diary* diary, std::string name) {
  co_await waker->sleep_for(*strand, 10ms);
  diary->push_back(stamped(name, strand->simulator()));
}

TEST_CASE("a waker ends its latest sleep, and no other", "[waker]") {
  Simulator simulator;
  Strand strand(simulator);
  Diary diary;
  auto waker = std::make_unique<Waker>();
  Task<void> first = doze(waker.get(), &strand, &diary, "first");
  first.start();
  Diary expected = {"first@10"};

  SECTION("woken") {
    waker->wake();
    expected = {"first@0"};
  }
  SECTION("an earlier sleep that is cancelled leaves the latest alone") {
    strand.spawn(doze(waker.get(), &strand, &diary, "second"));
    first.reset();
    waker->wake();
    expected = {"second@0"};
  }
  SECTION("cancelled, and its frame is used by another waker's sleep") {
    first.reset();
    Waker other;
    strand.spawn(doze(&other, &strand, &diary, "other"));
    waker->wake();
    expected = {"other@10"};
  }
  SECTION("the waker is destroyed first") { waker.reset(); }

  simulator.run_until(TrueTime(1s));
  CHECK(diary == expected);
}

}  // namespace
}  // namespace lockstep
