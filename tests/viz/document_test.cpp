// Save, exports and reloading, through the controls.
#include <sys/resource.h>

#include <csignal>

#include "lab/scenario/format/reader.hpp"
#include "tests/viz/author.hpp"
#include "viz/editor/lock_edits.hpp"

namespace lockstep::viz {
namespace {

Json values_on_disk(const std::string& path) { return Json::parse(on_disk(path), nullptr, true, true); }
Json ttl_on_disk(const std::string& path) { return values_on_disk(path)["algorithm"]["ttl"]; }
std::string lecture_with(const std::string& keys) {
  return with_replaced(lecture_text, R"("duration")", keys + R"( "duration")");
}

/// Writes fail after some bytes, as on a full disk.
class FullDisk {
 public:
  FullDisk() : handler_(std::signal(SIGXFSZ, SIG_IGN)) {
    getrlimit(RLIMIT_FSIZE, &before_);
    const rlimit small{lecture_text.size() + 5, before_.rlim_max};
    setrlimit(RLIMIT_FSIZE, &small);
  }
  ~FullDisk() {
    setrlimit(RLIMIT_FSIZE, &before_);
    std::signal(SIGXFSZ, handler_);
  }

 private:
  void (*handler_)(int);
  rlimit before_{};
};

}  // namespace

TEST_CASE("documents: Save changes only the edit in the open file, and keeps its link and permissions") {
  namespace fs = std::filesystem;
  const std::string text =
      lecture_with(R"("exercise": "Fix it.", "answer": "/algorithm/ttl=20s", "may_change": ["/algorithm/ttl"],)");
  enter_authors_folder(text);
  const fs::perms mode = fs::perms::owner_read | fs::perms::owner_write | fs::perms::group_read;
  fs::permissions("lecture.json", mode);
  fs::create_symlink("lecture.json", "link.json");
  Author user("link.json");
  user.set_ttl("7s");
  user.key("Ctrl+S");
  CHECK(values_on_disk("lecture.json") == Json::parse(with_replaced(text, "10s", "7s")));
  CHECK(fs::is_symlink("link.json"));
  CHECK(fs::status("lecture.json").permissions() == mode);
  CHECK(title_of(user.model()) == "Week 5: the paused holder");
  user.act("lab.undo");
  CHECK(user.model().edited.has_unsaved_edits);
  user.tap("save");
  CHECK(on_disk("lecture.json") == text);
  CHECK(title_of(user.model()) == "Week 5: the paused holder");
  user.set_ttl("8s");
  CHECK(title_of(user.model()) == "Week 5: the paused holder (edited)");
}

TEST_CASE("documents: a changed Lua file is reported by its own name, after the notice of a save") {
  enter_authors_folder(with_replaced(lecture_text, R"("name": "set-token")", R"("lua": "my.lua")"));
  put_on_disk("my.lua", starter_lua_lock().text);
  Author user;
  user.set_ttl("7s");
  put_on_disk("my.lua", starter_lua_lock().text + "-- one\n");
  user.settle();
  CHECK(user.model().notice.starts_with("my.lua has changed on disk"));
  user.act("lab.save");
  CHECK(user.model().notice == "saved lecture.json; reloaded my.lua, which has changed on disk");
  CHECK(title_of(user.model()) == "Week 5: the paused holder");
}

TEST_CASE("documents: a file in UTF-16 is saved with the edit, and an export's notice names its folder") {
  std::string wide = "\xFF\xFE";
  for (const char c : std::string_view(lecture_text)) wide += {c, '\0'};
  enter_authors_folder(wide);
  Author user;
  user.set_ttl("7s");
  user.key("Ctrl+S");
  CHECK(values_on_disk("lecture.json") == Json::parse(with_replaced(lecture_text, "10s", "7s")));
  user.act("export.svg");
  CHECK(user.model().notice == "saved " + std::filesystem::absolute("lecture.svg").string());
}

TEST_CASE("documents: a view from another machine finds its scenario") {
  enter_authors_folder();
  for (const auto& [named, found] : {std::pair(R"(share\lockstep\courses\locks\puzzles\pause.json)", "pause"),
                                     {"/opt/other/share/lockstep/assignments/1-setnx/exercise.json", "exercise"},
                                     {R"(C:\Users\vera\fencing.json)", "fencing"},
                                     {R"(C:\Users\vera\lecture.json)", "lecture"}}) {
    CAPTURE(named);
    put_on_disk("sent.view.json", Json{{"lockstep_view", 1}, {"scenario", named}}.dump());
    Author user;
    user.model().host.catalogue = LOCKSTEP_SOURCE_DIR "/scenarios";
    user.open("sent.view.json");
    REQUIRE(user.model().status == Status::showing);
    CHECK(user.scenario().name == found);
  }
}

TEST_CASE("documents: the other forms of Save as take the name that was typed") {
  enter_authors_folder();
  Author user;
  for (const auto& [typed, written] :
       {std::pair("for class.SVG", "for class.SVG"), {"week 5", "week 5.svg"}, {"copy.json", "lecture.svg"}}) {
    user.act("scenario.save-as");
    user.model().open_palette(&action::save, typed);
    user.settle();
    user.tap("lab/save-svg");
    CHECK(on_disk(written).find("<svg") != std::string::npos);
  }
}

TEST_CASE("documents: the tour waits for the answer to a question") {
  enter_authors_folder();
  Author user;
  user.act("tour.start");
  user.act("export.svg", "lecture.json");
  CHECK_FALSE(user.shows("tour/card"));
  user.tap("confirm/cancel");
  CHECK(user.shows("tour/card"));
}

TEST_CASE("documents: a change on disk is reloaded, or else Save asks, and again after a further change") {
  enter_authors_folder();
  Author user;
  user.act("cursor.set", "2s");
  put_on_disk("lecture.json", "{");
  user.settle();
  CHECK(user.model().status == Status::failed);
  put_on_disk("lecture.json", with_replaced(lecture_text, "Week 5", "Week six"));
  user.settle();
  CHECK(user.scenario().title.starts_with("Week six"));
  CHECK(user.model().cursor.at == TrueTime(2s));

  user.set_ttl("7s");
  put_on_disk("lecture.json", lecture_text);
  user.key("Ctrl+S");
  REQUIRE(user.is_asked());
  user.key("Esc");
  CHECK_FALSE(user.is_asked());
  CHECK(on_disk("lecture.json") == lecture_text);
  user.key("Ctrl+S");
  put_on_disk("lecture.json", "later");
  user.tap("confirm/yes");
  CHECK(on_disk("lecture.json") == "later");
  user.tap("confirm/yes");
  CHECK(ttl_on_disk("lecture.json") == "7s");
}

TEST_CASE("documents: a shipped scenario asks for a name, and before replacing a file that was never read") {
  enter_authors_folder();
  std::filesystem::create_directory("shipped");
  put_on_disk("shipped/week.json", lecture_text);
  put_on_disk("week-edited.json", "earlier");
  Author user;
  user.model().host.catalogue = "shipped";
  user.open("shipped/week.json");
  user.set_ttl("7s");
  user.key("Ctrl+S");
  user.key("Enter");
  REQUIRE(on_disk("week-edited.json") == "earlier");
  user.tap("confirm/other");
  user.key("Enter");
  user.set_ttl("8s");
  user.key("Ctrl+S");
  CHECK(ttl_on_disk("week-edited-2.json") == "8s");
  CHECK(values_on_disk("week-edited-2.json").contains("lesson"));
  CHECK(on_disk("shipped/week.json") == lecture_text);
}

TEST_CASE("documents: comments and false expectations go only after a question, and line ends stay") {
  const std::string text =
      "\xEF\xBB\xBF// mine\r\n" + lecture_with(R"("expect": {"sometimes": ["mutual_exclusion"]},)");
  enter_authors_folder(text);
  Author user;
  user.key("Ctrl+S");
  CHECK_FALSE(user.is_asked());
  user.set_ttl("9s");
  user.key("Ctrl+S");
  CHECK(on_disk("lecture.json") == text);
  user.tap("confirm/yes");
  CHECK(on_disk("lecture.json").starts_with("\xEF\xBB\xBF{\r\n"));
  user.set_ttl("20s");
  for (const bool keeps : {true, false}) {
    user.key("Ctrl+S");
    user.tap(keeps ? "confirm/keep" : "confirm/yes");
    CHECK(ttl_on_disk("lecture.json") == "20s");
    CHECK(values_on_disk("lecture.json")["expect"].contains("sometimes") == keeps);
  }
}

TEST_CASE("documents: Lua and measurements stay in their files, and a copy elsewhere holds them") {
  const std::string script = starter_lua_lock().text;
  const std::string text = with_replaced(with_replaced(lecture_text, R"("name": "set-token")", R"("lua": "my.lua")"),
                                         R"("3s")", R"({"empirical": {"file": "work.csv", "unit": "ms"}})");
  enter_authors_folder(text);
  put_on_disk("my.lua", script);
  put_on_disk("work.csv", "2000\n2500\n3000\n");
  Author user;
  user.set_ttl("7s");
  user.act("lua.set", script + "-- one\n");
  user.act("lab.save");
  user.tap("confirm/yes");
  CHECK(values_on_disk("lecture.json") == Json::parse(with_replaced(text, "10s", "7s")));
  CHECK(on_disk("my.lua") == script + "-- one\n");
  const std::uint64_t digest = user.model().trace().digest();
  put_on_disk("work.csv", "1500\n1600\n");
  user.settle();
  CHECK(user.model().trace().digest() != digest);
  std::filesystem::create_directory("other");
  user.act("lab.save", "other/copy.json");
  CHECK(run(read_scenario_file("other/copy.json").scenario.value()).trace.digest() == user.model().trace().digest());

  user.act("recent.open", "my.lua");
  user.act("lua.set", script + "-- two\n");
  user.act("lab.save");
  CHECK(on_disk("my.lua") == script + "-- two\n");
}

TEST_CASE("documents: a file keeps its texts when it gets an experiment, and its view is not edited twice") {
  enter_authors_folder();
  Author user;
  user.act("fault.place", "pause bob 20s");
  user.act("view.save", "before.view.json");
  user.act("lab.save", "lecture.json");
  user.act("view.save", "after.view.json");
  for (const char* view : {"before.view.json", "after.view.json"}) {
    user.open(view);
    CHECK(user.scenario().faults.size() == 2);
  }
  user.open("lecture.json");
  user.act("experiment.open");
  user.act("lab.save");
  Json saved = values_on_disk("lecture.json");
  CHECK(saved.contains("experiment"));
  for (const char* key : {"title", "question", "lesson"}) CHECK(saved[key] == Json::parse(lecture_text)[key]);
}

TEST_CASE("documents: an export has the document's name, and asks before it replaces another file") {
  enter_authors_folder();
  Author user;
  user.act("scenario.new");
  for (const auto& [action, ending] :
       {std::pair("export.svg", ".svg"), {"view.save", ".view.json"}, {"page.save", ".html"}}) {
    put_on_disk(std::string("untitled") + ending, "earlier");
    user.act(action);
    REQUIRE(on_disk(std::string("untitled") + ending) == "earlier");
    user.tap("confirm/other");
    CHECK(std::filesystem::exists(std::string("untitled-2") + ending));
  }
  user.act("lab.save", "race.json");
  user.key("Ctrl+Shift+E");
  user.act("client.add");
  user.key("Ctrl+Shift+E");
  user.tap("confirm/yes");
  CHECK(on_disk("race.svg").find("bob") != std::string::npos);
  user.act("export.svg", "race.json");
  CHECK(user.is_asked());
}

TEST_CASE("documents: a save that fails half way leaves the file whole, and its reason on the screen") {
  for (const bool has_hard_link : {false, true}) {
    enter_authors_folder();
    if (has_hard_link) std::filesystem::create_hard_link("lecture.json", "same.json");
    Author user;
    user.act("client.add");
    {
      const FullDisk full;
      user.perform("lab.save", "lecture.json");
    }
    user.key("Home");
    CHECK(on_disk("lecture.json") == lecture_text);
    CHECK(user.shows("failure/save-as"));
    CHECK(probe(user, "write-error").value_or("").ends_with("lecture.json: File too large."));
    CHECK(user.model().edited.has_unsaved_edits);
    user.key("Ctrl+S");
    CHECK_FALSE(user.shows("failure/close"));
    CHECK(values_on_disk(has_hard_link ? "same.json" : "lecture.json")["clients"].size() == 3);
  }
}

TEST_CASE("documents: New goes on after saving first, but not after that was cancelled") {
  enter_authors_folder();
  Author user;
  for (const char* answer : {"", "palette/Save as untitled.json", "palette/cancel"}) {
    user.set_ttl("7s");
    user.tap("new");
    user.key("Enter");
    if (*answer != '\0') user.tap(answer);
    if (std::string(answer) != "palette/cancel") REQUIRE(user.scenario().algorithm.ttl == 10s);
  }
  user.act("lab.save", "third.json");
  CHECK(user.scenario().algorithm.ttl == 7s);
  CHECK(ttl_on_disk("lecture.json") == "7s");
  CHECK(ttl_on_disk("untitled.json") == "7s");
  CHECK(user.model().drafts.earlier.empty());
}

}  // namespace lockstep::viz
