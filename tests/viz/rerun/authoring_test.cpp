// Fencing, another lock, names, repetition and puzzles, on the whole catalogue where that can be.
#include <catch2/catch_test_macros.hpp>

#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/variant.hpp"
#include "lab/teach/course/puzzle.hpp"
#include "tests/support/quick.hpp"
#include "viz/editor/experiment/file_form.hpp"
#include "viz/editor/experiment/variants.hpp"
#include "viz/editor/lock_edits.hpp"
#include "viz/editor/name_edits.hpp"
#include "viz/editor/process_edits.hpp"
#include "viz/editor/puzzle_file.hpp"
#include "viz/editor/saved_forms.hpp"

namespace lockstep::viz {
namespace {

Scenario authored(const Json& json) { return read_scenario_json(json, "authored", "").scenario.value(); }

Json made_by(const Edit& edit) {
  INFO(edit.note);
  REQUIRE(edit.scenario);
  return edit.scenario.value();
}

std::vector<std::string> shipped_scenarios() {
  return quick::sample(scenarios_below(LOCKSTEP_SOURCE_DIR "/scenarios").files, 8);
}

/// Alice's late write comes between Bob's read and his write.
Json write_after_read() {
  Json json = made_by(with_client(new_scenario()));
  json["faults"] = Json::parse(R"([{"at": "1s", "pause": "alice", "for": "9s"}])");
  return to_json(authored(json));
}

bool loses_update(const Json& json) {
  const std::vector<Violation> all = run(authored(json)).violations;
  return std::any_of(all.begin(), all.end(), [](const Violation& one) { return one.check == Check::lost_update; });
}

}  // namespace

TEST_CASE("authoring: each choice of fencing gives one run, in the editor and as a variant, whatever came before") {
  for (const Json& plain : {write_after_read(), made_by(with_repetition(write_after_read(), "bob", "2"))})
    for (const FencingChoice& before : fencing_choices)
      for (const FencingChoice& choice : fencing_choices) {
        CAPTURE(before.name, choice.name);
        Json start = made_by(with_fencing_chosen(plain, before.fencing));
        const Json chosen = made_by(with_fencing_chosen(start, choice.fencing));
        CHECK(chosen == made_by(with_fencing_chosen(plain, choice.fencing)));
        CHECK(fencing_in(chosen) == choice.fencing);
        CHECK(loses_update(chosen) == (choice.fencing != Fencing::reads_and_writes));
        const VariantMaker maker(start, "authored");
        CHECK(maker.first_variants().contains(std::string("set-token") + before.ending));
        REQUIRE(apply_variant(maker.make(std::string("set-token") + choice.ending).overrides, start).problems.empty());
        CHECK(run(authored(start)).trace.digest() == run(authored(chosen)).trace.digest());
      }
}

TEST_CASE("authoring: another lock keeps the user's values, and takes its own defaults for the rest") {
  const Json mine = made_by(with_renewal(write_after_read(), true));
  const Scenario redlock = authored(made_by(with_lock(mine, "redlock")));
  CHECK(redlock.algorithm.retry_delay == Distribution::constant(1s));
  CHECK(redlock.algorithm.extension == authored(mine).algorithm.extension);
  CHECK(redlock.algorithm.node_timeout == 50ms);
  CHECK(to_json(authored(made_by(with_lock(to_json(redlock), "set-token")))) == to_json(authored(mine)));
  CHECK(authored(made_by(with_lock(mine, "etcd-mutex"))).algorithm.ttl == 10s);
  CHECK(authored(made_by(with_lock(mine, "etcd-mutex"))).duration == 30s);

  Json brief = mine;
  brief["algorithm"]["ttl"] = "4s";
  CHECK(with_lock(brief, "consul-lock").note.find("it does not accept ttl 4s") != std::string::npos);
}

TEST_CASE("authoring: every process of the catalogue can be renamed, and renamed back") {
  for (const std::string& file : shipped_scenarios()) {
    const Json original = to_json(read_scenario_file(file).scenario.value());
    std::vector<std::string> names = names_to_edit(original);
    if (names.size() > 6) names.erase(names.begin() + 3, names.end() - 3);
    for (const std::string& name : names) {
      const Edit edit = with_name(original, name, "Zoe");
      CAPTURE(file, name, edit.note);
      CHECK(edit.scenario);
      if (!edit.scenario) continue;
      std::vector<std::string> expected = names_to_edit(original);
      std::replace(expected.begin(), expected.end(), name, std::string("Zoe"));
      CHECK(names_to_edit(*edit.scenario) == expected);
      CHECK(Json::diff(to_json(authored(made_by(with_name(*edit.scenario, "Zoe", name)))), original) == Json::array());
    }
  }
}

TEST_CASE("authoring: a name may be a word of the format, and an experiment follows names and loops") {
  Json json = write_after_read();
  json["experiment"]["parameters"]["/clients/alice/does/2/work"] = Json::array({"1s", "2s"});
  std::string last = "alice";
  for (const char* name : {"file", "pause", "set-token", "Ann"}) {
    json = made_by(with_name(json, std::exchange(last, name), name));
    CHECK(loses_update(json));
    CHECK(json["clients"][name] == write_after_read()["clients"]["alice"]);
  }
  for (const char* name : {"bob", "n1", "disk", "", "a/b"}) CHECK_FALSE(with_name(json, "Ann", name).scenario);
  json = made_by(with_repetition(json, "Ann", "forever"));
  CHECK(json["experiment"]["parameters"].contains("/clients/Ann/does/0/loop/2/work"));
  CHECK(made_by(with_repetition(json, "Ann", "1"))["experiment"]["parameters"].contains("/clients/Ann/does/2/work"));
  for (const char* times : {"0", "-1", "often", "", "2.5"}) CHECK_FALSE(with_repetition(json, "Ann", times).scenario);
}

TEST_CASE("authoring: a renamed client keeps its place in a link and in its author's file") {
  const Json filed = made_by(with_client(new_scenario())), original = to_json(authored(filed));
  const Json renamed = made_by(with_name(original, "alice", "Zoe"));
  CHECK(original.patch(view_patch(&original, renamed)) == renamed);
  CHECK(authors_form(filed, original, renamed, "authored") == made_by(with_name(filed, "alice", "Zoe")));
}

TEST_CASE("authoring: puzzles from the small failures of the catalogue need a move, and the search solves them") {
  int puzzles = 0, refused = 0;
  for (const std::string& file : shipped_scenarios()) {
    const Scenario scenario = read_scenario_file(file).scenario.value();
    if (scenario.clients.size() > 3 || scenario.nodes.size() > 1 || run(scenario).counters.events > 2000) continue;
    const Edit edit = puzzle_from(*picture::record(scenario), "Mine");
    ++(edit.scenario ? puzzles : refused);
    if (!edit.scenario) continue;
    CAPTURE(file, edit.scenario->dump());
    CHECK_FALSE(edit.scenario->contains("lesson"));
    course::Puzzle puzzle{.exercise = grading::read_exercise(*edit.scenario, "mine.json").exercise.value()};
    std::vector<std::string> problems;
    puzzle.moves = explore::parse_menu(puzzle.exercise.fault_model, problems);
    CHECK(problems.empty());
    const std::string mistakes = mistakes_of(puzzle);
    INFO(mistakes);
    CHECK(mistakes.empty());
  }
  CHECK(puzzles > 0);
  CHECK(refused > 0);
}

}  // namespace lockstep::viz
