// What the shipped puzzles tell a student besides their solution.
#include <catch2/catch_test_macros.hpp>
#include <filesystem>

#include "lab/report/stage/walkthrough.hpp"
#include "lab/teach/course/puzzle.hpp"

namespace lockstep::course {

TEST_CASE("shipped puzzles: neither length nor place gives the right fix away") {
  std::array<int, 3> by_length{}, by_place{};
  int puzzles = 0;
  for (const auto& file : std::filesystem::directory_iterator(LOCKSTEP_SOURCE_DIR "/courses/locks/puzzles")) {
    if (file.path().string().ends_with(".fixes.json")) continue;
    const std::vector<Fix> fixes = read_puzzle(file.path().string()).puzzle->fixes;
    const auto right = std::find_if(fixes.begin(), fixes.end(), [](const Fix& one) { return one.is_right; });
    const auto longer = std::count_if(fixes.begin(), fixes.end(),
                                      [&](const Fix& one) { return one.label.size() > right->label.size(); });
    ++by_length.at(static_cast<std::size_t>(longer));
    ++by_place.at(static_cast<std::size_t>(right - fixes.begin()));
    ++puzzles;
  }
  for (const int count : by_length) CHECK(2 * count < puzzles);
  for (const int count : by_place) CHECK(2 * count < puzzles);
}

TEST_CASE("shipped puzzles: a renewal of another client's key is not called a release") {
  const ReadPuzzle read = read_puzzle(LOCKSTEP_SOURCE_DIR "/courses/locks/puzzles/setnx-then-expire.json");
  const stage::Walkthrough run(picture::record(read.puzzle->fixes.at(2).scenario), stage::Telling::story);
  CHECK(run.snapshots.at(run.moments.back()).violations.at(0).starts_with("foreign renewal"));
}

}  // namespace lockstep::course
