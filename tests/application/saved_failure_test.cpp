#include "extras/application/saved_failure.hpp"

#include <catch2/catch_test_macros.hpp>
#include <fstream>

#include "sim/kernel/lock_error.hpp"
#include "sim/kernel/random.hpp"

namespace lockstep::application {
namespace {

class FailureGenerator {
 public:
  explicit FailureGenerator(std::uint64_t seed) : state_(seed) {}

  std::uint64_t below(std::uint64_t limit) { return random::mix(state_ += 0x9e3779b97f4a7c15) % limit; }

  /// From pieces that JSON, its pointers or UTF-8 treat specially.
  std::string text(bool is_utf8) {
    static const std::vector<std::string> pieces = {
        "a", "lock:",  "/",      "~0", "\"", "\\",   "\\xff", "ff",   "\n",           "\x1b",    std::string(1, '\0'),
        "é", "\u2028", "\uFFFD", "🔒",  "0",  "\xff", "\xfe",  "\xc3", "\xed\xa0\x80", "\xc0\xaf"};
    std::string made;
    for (std::uint64_t left = below(4); left > 0; --left) made += pieces[below(pieces.size() - (is_utf8 ? 5 : 0))];
    return made;
  }

  /// Of any magnitude.
  Duration length(Duration most) {
    return static_cast<std::int64_t>(below((static_cast<std::uint64_t>(most / 1us) >> below(53)) + 1)) * 1us;
  }

 private:
  std::uint64_t state_;
};

SavedFailure written_and_read(const std::string& text, const Test& test) {
  const std::string path = "saved-failure-" + test.name + ".json";
  std::ofstream(path) << text;
  return read_saved_failure(path, test);
}

}  // namespace

TEST_CASE("a generated failure is read as it was written", "[application]") {
  std::size_t binary = 0;
  for (std::uint64_t seed = 0; seed < 500; ++seed) {
    FailureGenerator draw(seed << 20);
    Test test;
    test.name = "generated";
    Schedule schedule{.seed = draw.below(UINT64_MAX)};
    for (std::uint64_t left = 1 + draw.below(4); left > 0; --left) {
      test.processes.push_back({.name = draw.text(true) + '-' + std::to_string(left)});
      schedule.starts.push_back(draw.length(24h * 365 * 20));
    }
    for (std::uint64_t left = draw.below(6); left > 0; --left)
      schedule.faults.push_back(
          {static_cast<Fault::Kind>(draw.below(kind_names.size())),
           {draw.below(test.processes.size()), static_cast<Point::Side>(draw.below(side_names.size())), draw.text(true),
            1 + draw.below(steps_max)},
           draw.length(24h * 365 * 20)});
    SeenLocks locks;
    for (std::uint64_t left = draw.below(5); left > 0; --left)
      locks[draw.text(false)] = {draw.length(24h * 365 * 146), draw.below(2) == 0};

    const std::string text = saved_failure_text(test, locks, schedule);
    INFO(text);
    const SavedFailure read = written_and_read(text, test);
    CHECK(read.misfit.empty());
    CHECK(read.schedule == schedule);
    CHECK(read.locks == locks);
    binary += text.find("binary_locks") == std::string::npos ? 0 : 1;
  }
  CHECK(binary > 100);
}

TEST_CASE("a saved failure whose times would overflow is refused", "[application]") {
  Test test;
  test.name = "overflow";
  test.processes = {{.name = "worker"}};
  const Fault pause{Fault::Kind::pause, {0, Point::Side::before, "GET"}, 24h * 365 * 100};
  CHECK(written_and_read(saved_failure_text(test, {}, {1, {0ns}, {pause}}), test).schedule.faults.size() == 1);
  CHECK_THROWS_AS(written_and_read(saved_failure_text(test, {}, {1, {0ns}, {pause, pause}}), test), RunError);
}

}  // namespace lockstep::application
