// Drafts and recent files, through the controls.
#include "tests/viz/author.hpp"

#include <fstream>
#include <sstream>

#include <boost/algorithm/string/replace.hpp>
#include <catch2/generators/catch_generators.hpp>

namespace lockstep::viz {

TEST_CASE("recent work: the first screen has each window's draft and the file, which a draft saves to") {
  enter_authors_folder();
  {
    Author one, other;
    one.set_ttl("7s");
    other.set_ttl("8s");
  }
  Author user("");
  REQUIRE(user.model().drafts.earlier.size() == 2);
  CHECK(user.shows("draft/time/2"));
  CHECK(user.shows("draft/folder/2"));
  user.tap("draft/restore/2");
  CHECK(user.scenario().algorithm.ttl == 7s);
  user.key("Ctrl+S");
  user.act("start.open");
  user.tap("recent/file/1");
  CHECK(user.scenario().algorithm.ttl == 7s);
  user.tap("draft/restore");
  CHECK(user.scenario().algorithm.ttl == 8s);
  user.key("Ctrl+S");
  CHECK(user.is_asked());
}

TEST_CASE("recent work: quitting asks if the open file has been deleted") {
  enter_authors_folder();
  Author user;
  std::filesystem::remove("lecture.json");
  user.act("quit");
  CHECK(user.is_asked());
}

TEST_CASE("recent work: an untouched starter lock is no draft") {
  enter_authors_folder();
  Author user("");
  user.tap("start/test");
  user.act("start.open");
  CHECK(user.model().drafts.earlier.empty());
}

TEST_CASE("recent work: the way back from a puzzle leads to the drafts, and the puzzle's has its fixes") {
  enter_authors_folder();
  Author user;
  user.set_ttl("7s");
  for (const char* control : {"course", "course/puzzle/setnx-then-expire", "by-hand/next", "by-hand/crash/Alice"})
    user.tap(control);
  user.act("schedule.last");
  for (const char* control : {"puzzle/fix/2", "course", "course/viewer"}) user.tap(control);
  CHECK(user.shows("draft/restore/2"));
  user.act("start.open");
  user.tap("draft/restore");
  user.tap("puzzle/fix/1");
  CHECK(user.model().by_hand.is_puzzle_solved);
  user.act("lab.save", "solution.json");
  user.tap("recent");
  user.tap("draft/restore");
  CHECK(user.scenario().algorithm.ttl == 7s);
  user.open("solution.json");
  CHECK(user.model().status == Status::showing);
}

TEST_CASE("recent work: no draft is dropped for being old, for not opening, or with its file") {
  enter_authors_folder();
  Author user;
  user.set_ttl("7s");
  user.act("start.open");
  std::filesystem::remove("lecture.json");
  for (int i = 0; i < 25; ++i) user.model().keep_draft("#v1.damaged" + std::to_string(i));
  user.act("draft.restore");
  REQUIRE(user.model().drafts.earlier.size() == 26);
  user.act("recent.open");
  REQUIRE(user.double_click("draft/discard"));
  user.act("draft.restore", "25");
  user.key("Ctrl+S");
  CHECK(Json::parse(on_disk("lecture.json")) == Json::parse(with_replaced(lecture_text, "10s", "7s")));
}

TEST_CASE("recent work: Quit asks if the draft cannot be kept") {
  enter_authors_folder();
  put_on_disk("state", "no folder");
  Author user;
  user.set_ttl("7s");
  user.key("Ctrl+Q");
  CHECK_FALSE(user.session().wants_to_quit());
  user.tap("confirm/yes");
  CHECK(user.session().wants_to_quit());
}

TEST_CASE("recent work: every way of leaving asks if the draft cannot be kept") {
  enter_authors_folder();
  put_on_disk("state", "no folder");
  Author user;
  user.set_ttl("7s");
  for (const auto& [action, argument] : {std::pair("file.reload", ""),
                                         {"file.open", "lecture.json"},
                                         {"recent.open", "lecture.json"},
                                         {"lessons.next", ""},
                                         {"experiment.example", ""},
                                         {"start.open", ""}}) {
    CAPTURE(action);
    user.act(action, argument);
    user.tap("confirm/cancel");
    REQUIRE(user.scenario().algorithm.ttl == 7s);
  }
  user.act("file.reload");
  user.tap("confirm/yes");
  CHECK(user.scenario().algorithm.ttl == 10s);
  user.act("draft.restore");
  CHECK(user.scenario().algorithm.ttl == 7s);

  user.act("compare.seed");
  user.act("compare.open", "1");
  user.set_ttl("8s");
  user.act("panel.compare");
  CHECK(user.scenario().algorithm.ttl == 8s);
  user.tap("confirm/yes");
  CHECK(user.model().screens.is_on_comparison());
}

TEST_CASE("recent work: the drafts of 0.7.0 and 0.8.0 open whole") {
  const std::string release = GENERATE("ebdd6373", "b55d6e53");
  enter_authors_folder();
  std::filesystem::create_directory("state");
  // From 0.8.0 on a draft names its file, beside which a puzzle has its fixes.
  std::stringstream drafts;
  drafts << std::ifstream(LOCKSTEP_SOURCE_DIR "/tests/released/" + release + "/drafts-v1.txt").rdbuf();
  std::ofstream("state/drafts-v1.txt") << boost::replace_all_copy(drafts.str(), "/recorded/viewer",
                                                                  LOCKSTEP_SOURCE_DIR "/courses/locks/puzzles");
  CHECK(Author("").model().drafts.earlier.size() == 4);
  Author user("");
  REQUIRE(user.model().drafts.earlier.size() == 4);
  user.act("draft.restore");
  CHECK(user.scenario().algorithm.ttl == 20s);
  user.act("draft.restore");
  CHECK(user.model().screens.is_on_experiment());
  CHECK(user.model().experiment.answer.find("fencing") != std::string::npos);
  user.act("draft.restore");
  user.act("schedule.last");
  CHECK(user.shows("puzzle/fix/1"));
  user.act("draft.restore");
  CHECK(user.scenario().faults.size() == 2);
}

}  // namespace lockstep::viz
