// A teacher names things, lets a client repeat, changes the lock and sets a puzzle, by the editor's controls.
#include "tests/viz/author.hpp"

namespace lockstep::viz {

TEST_CASE("teacher: a title and a name are typed, and saved in the open file") {
  enter_authors_folder();
  Author user;
  user.model().open_editor();
  user.tap("editor/section/names");
  for (const auto& [field, text] : {std::pair("editor/name/alice", "Ada"), std::pair("editor/title", "Week 6")}) {
    user.tap(field);
    user.key("Ctrl+A");
    ImGui::GetIO().AddInputCharactersUTF8(text);
    user.frames(2);
    user.key(field == std::string("editor/title") ? "Enter" : "Tab");
  }
  user.save_png(artefact("names.png"));
  user.act("lab.save");
  CHECK(title_of(user.model()) == "Week 6");
  const std::string expected = with_replaced(lecture_text, "Week 5: the paused holder", "Week 6");
  CHECK(Json::parse(on_disk("lecture.json")) ==
        Json::parse(with_replaced(with_replaced(expected, "alice", "Ada"), R"("pause": "alice")", R"("stop": "Ada")")));
}

TEST_CASE("teacher: Save includes the name that is being typed") {
  enter_authors_folder();
  Author user;
  user.model().open_editor();
  user.tap("editor/section/names");
  user.tap("editor/name/bob");
  user.key("Ctrl+A");
  ImGui::GetIO().AddInputCharactersUTF8("Ben");
  user.frames(2);
  user.key("Ctrl+S");
  CHECK(Json::parse(on_disk("lecture.json")) == Json::parse(with_replaced(lecture_text, "bob", "Ben")));
  CHECK_FALSE(user.model().edited.has_unsaved_edits);
}

TEST_CASE("teacher: the faults of servers outlast a lock that has fewer, which warns of them") {
  Author user(LOCKSTEP_SOURCE_DIR "/tests/program/causes/three-clocks.json");
  const std::uint64_t digest = user.model().trace().digest();
  const std::string saved = artefact("three-clocks-puzzle.json");
  std::filesystem::remove(saved);
  user.act("puzzle.save", saved);
  CHECK(user.model().notice.find("your solution has 4 moves") != std::string::npos);
  user.act("lock.set", "setnx");
  CHECK(user.model().side_effect.find("were dropped") != std::string::npos);
  user.act("scenario.title", "Another edit");
  user.act("lock.set", "etcd-mutex");
  CHECK(user.model().side_effect.empty());
  user.act("lock.set", "redlock");
  CHECK(user.model().trace().digest() == digest);
  CHECK(user.scenario().title == "Another edit");

  // With a fault of its own, the other lock's servers are the user's too. The size of the quorum stays.
  for (const char* action : {"node.add", "node.add"}) user.act(action);
  user.act("lock.set", "setnx");
  user.act("fault.place", "pause ines 1s");
  user.act("lock.set", "redlock");
  CHECK(user.scenario().nodes.size() == 7);
  CHECK(user.scenario().faults.back().kind == FaultKind::stop);
}

TEST_CASE("teacher: Save right after an edit takes its expectations from the new run") {
  enter_authors_folder(with_replaced(lecture_text, "\"faults\"", R"("expect": {"never": ["deadlock"]}, "faults")"));
  Author user;
  REQUIRE(user.perform("lab.set", "/algorithm/ttl=5s"));
  user.act("lab.save");
  CHECK(Json::parse(on_disk("lecture.json")).at("expect").value("sometimes", Json()).dump().find("lost_update") !=
        std::string::npos);
}

TEST_CASE("teacher: an expectation follows its client's new name, and is not kept for a client that is gone") {
  enter_authors_folder(
      with_replaced(lecture_text, "\"faults\"", R"("expect": {"numbers": {"first_grant.bob": "< 20s"}}, "faults")"));
  Author user;
  user.act("process.rename", "bob Ben");
  user.act("lab.save");
  CHECK_FALSE(user.is_asked());
  CHECK(Json::parse(on_disk("lecture.json")).at("expect").at("numbers").contains("first_grant.Ben"));
  user.act("client.remove", "Ben");
  user.act("lab.save");
  CHECK(user.is_asked());
  CHECK_FALSE(user.shows("confirm/keep"));
}

TEST_CASE("teacher: a client repeats its steps, and values outlast a lock that has no use for them") {
  Author user("");
  user.act("scenario.new");
  const auto grants_after = [&user](const char* control) {
    user.tap(control);
    return user.model().recording->story.holds.size();
  };
  CHECK(grants_after("editor/repeat/forever") == 6);  // 3 s of work and 2 s of sleep, for 30 s
  CHECK(grants_after("editor/repeat/2") == 2);
  REQUIRE(user.drag("lab/clients.alice.does.0.times", 0.5F, 0.75F, 47, 0));
  user.settle();
  CHECK(user.model().recording->story.holds.size() > 2);
  user.tap("editor/fencing/reads-and-writes");
  user.save_png(artefact("repeat.png"));
  CHECK(grants_after("editor/repeat/1") == 1);
  user.set_ttl("7s");
  for (const char* lock : {"setnx", "set-get-del"}) user.act("lock.set", lock);
  CHECK(user.scenario().algorithm.ttl == 7s);
  CHECK(user.scenario().algorithm.retry_delay == Distribution::constant(1s));
}

TEST_CASE("teacher: a failing run is saved as a puzzle, which a student solves") {
  enter_authors_folder();
  put_on_disk("lecture-puzzle.json", "mine");
  Author user;
  user.act("scenario.save-as");
  user.tap("lab/save-puzzle");
  CHECK(on_disk("lecture-puzzle.json") == "mine");
  user.tap("confirm/yes");
  CHECK(on_disk("lecture.json") == lecture_text);
  user.set_ttl("25s");
  user.act("puzzle.save", "none.json");
  CHECK_FALSE(std::filesystem::exists("none.json"));
  user.tap("failure/close");

  user.open("lecture-puzzle.json");
  CHECK(user.model().recording->run.violations.empty());
  user.act("cursor.set", "1s");
  user.tap("by-hand/pause/alice");
  user.save_png(artefact("puzzle.png"));
  CHECK_FALSE(user.model().by_hand.is_puzzle_solved);
  for (int i = 0; i < 3; ++i) user.act("schedule.last");
  user.tap("by-hand/resume/alice");
  for (int i = 0; i < 3; ++i) user.act("schedule.last");
  CHECK(user.model().by_hand.is_puzzle_solved);
}

}  // namespace lockstep::viz
