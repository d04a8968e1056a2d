// Generated moves on the catalogue and the puzzles, against the simulator's memory and a run of the saved file.
#include "lab/teach/schedule/moves.hpp"

#include <fmt/format.h>

#include <boost/algorithm/string/replace.hpp>
#include <catch2/catch_test_macros.hpp>

#include "lab/report/stage/walkthrough.hpp"
#include "lab/scenario/format/lessons.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/teach/course/course.hpp"
#include "lab/teach/grade/grade.hpp"
#include "lab/teach/schedule/client_code.hpp"
#include "lab/teach/schedule/events.hpp"
#include "sim/kernel/random.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/store_operations.hpp"
#include "tests/support/quick.hpp"
#include "tests/teach/schedule/network_truth.hpp"

namespace lockstep::schedule {
namespace {

struct Played {
  explicit Played(const Scenario& scenario) : run(picture::record(scenario), stage::Telling::story) {}

  /// What the screen says has happened. Other notes, the order and name of keys, a token's digits, the grouping of cut
  /// links by their ends, and the tally of an attempt that is still undecided depend on the whole run.
  std::string picture_at(TrueTime at) const {
    std::string text;
    for (const Sentence& sentence : events.sentences(at, 1)) {
      // A request that has only just arrived is told with its reply, if that comes.
      const bool is_pending = sentence.text.ends_with("arrives.");
      if (sentence.text.starts_with("A network partition")) continue;
      if (!sentence.text.ends_with("is lost.") && !sentence.is_violation && !is_pending && sentence.at == at)
        text += sentence.text + '\n';
    }
    for (const Fact& fact : recording.trace().facts().first(recording.fact_at(at) + 1))
      if (fact.kind == FactKind::link_cut && fact.value == 0)
        text += fmt::format("cut {}-{} at {}\n", fact.process.value, fact.peer.value, fact.at.ns());
    stage::Snapshot snapshot = run.snapshots.at({at, recording.fact_at(at)});
    for (std::size_t i = 0; i < snapshot.boxes.size(); ++i) {
      const ClientCode code = code_of(recording, run.cast.boxes[i].members.front(), at);
      text += fmt::format("{}:{} ", code.steps.current, code.lua.current);
      if (snapshot.boxes[i].votes.outcome.text.empty()) snapshot.boxes[i].votes = {};
      std::vector<stage::Badge>& badges = snapshot.boxes[i].badges;
      std::sort(badges.begin(), badges.end(), [](auto& a, auto& b) { return a.title < b.title; });
      std::erase_if(snapshot.boxes[i].notes,
                    [](auto& note) { return note.text.front().find("'s ") == std::string::npos; });
    }
    for (std::size_t sign = text.find('#'); sign != std::string::npos; sign = text.find('#'))
      text.erase(sign, text.find(' ', sign) - sign);
    snapshot.violations.clear();  // a wait is judged by how it ends
    return boost::replace_all_copy(text + description_of(snapshot), "Lease", "key");
  }

  const stage::Walkthrough run;
  const picture::Recording& recording = *run.recording;
  const Events events{recording};
};

struct MoveCounts {
  std::map<Move::Kind, int> made;
  int refused = 0, flights = 0, held = 0, lua_lines = 0, steps = 0;
};

void check_lines(const picture::Recording& recording, const exports::Trip& trip, TrueTime now, MoveCounts& counts) {
  if (trip.sent != now || recording.trace().role_of(trip.from) != Role::client || recording.scenario.jobs) return;
  if (recording.fact(recording.fact_at(now)).kind == FactKind::crashed) return;
  const ClientCode code = code_of(recording, trip.from, now);
  const auto current = [](const Listing& listing) {
    return listing.lines.at(static_cast<std::size_t>(listing.current - 1));
  };
  if (trip.operation == store::op::read) {
    CHECK(current(code.steps).find("read ") != std::string::npos);
    ++counts.steps;
  }
  if (!words_of(trip.operation).has_payload || code.lua.lines.size() > 15) return;
  const std::string text = recording.trace().payload(trip.value).text();
  CHECK(current(code.lua).find('"' + text.substr(0, text.find(' ')) + '"') != std::string::npos);
  ++counts.lua_lines;
}

void check_flights(const picture::Recording& recording, TrueTime now, MoveCounts& counts) {
  NetworkTruth truth = network_at(recording.scenario, now);
  NetworkTruth::Messages sent;
  for (const Fact& fact : recording.trace().facts().first(recording.fact_at(now) + 1)) {
    if (fact.kind == FactKind::message_delivered) truth.existing.erase({fact.message, fact.peer});
    if (fact.kind == FactKind::message_sent) sent.insert({fact.message, fact.process});
  }
  for (const Flight& flight : flights_at(recording, now)) {
    const std::pair key(flight.trip->message, flight.trip->from);
    CAPTURE(key.first.value, flight.state);
    CHECK(truth.existing.erase(key) == 1);
    const bool is_held = flight.state == Flight::State::held || flight.state == Flight::State::held_behind;
    // One that waits for an earlier one to be sent again has not reached the stall yet.
    if (truth.kept.contains(key)) continue;
    if (truth.lost.empty()) CHECK(is_held == truth.held.contains(key));
    if (!is_held)
      CHECK((flight.state == Flight::State::lost || flight.state == Flight::State::resent) == truth.lost.contains(key));
    check_lines(recording, *flight.trip, now, counts);
    ++counts.flights;
    counts.held += is_held ? 1 : 0;
  }
  for (const auto& unshown : truth.existing) CHECK(!sent.contains(unshown));
}

std::vector<Move> offered_moves(const Played& played, const Moves& moves, std::uint64_t draw) {
  std::vector<Move> all;
  const auto add = [&all](const std::vector<Move>& some) { all.insert(all.end(), some.begin(), some.end()); };
  for (const std::vector<Flight>& group : grouped(played.recording.story, moves.flights()))
    add(moves.of_flights(draw % 2 == 0 ? group : std::vector{group[draw / 2 % group.size()]}));
  if (all.empty() || draw % 3 == 0)
    for (const stage::Box& box : played.run.cast.boxes) add(moves.of_process(box.members.front()));
  return all;
}

/// Returns the scenario with the moves.
Scenario play_at_random(const Scenario& start, std::uint64_t seed, const explore::Menu* menu, MoveCounts& counts) {
  auto draw = [count = seed << 16]() mutable { return random::mix(++count); };
  auto played = std::make_unique<Played>(start);
  TrueTime now;
  for (int turn = 0; turn < 8; ++turn) {
    for (std::uint64_t steps = draw() % 5; steps > 0; --steps)
      now = draw() % 8 == 0 ? played->events.previous(now) : played->events.next(now).value_or(now);
    CAPTURE(start.name, seed, turn, now.ns(),
            compact_text(to_json(played->recording.scenario).value("faults", Json())));
    check_flights(played->recording, now, counts);
    const Moves moves(played->recording, now, menu);
    const std::vector<Move> all = offered_moves(*played, moves, draw());
    if (all.empty()) continue;
    const Move& move = all[draw() % all.size()];
    CAPTURE(title_of_move(move.kind));
    const Moved moved = moves.make(move);
    ++(moved.scenario ? counts.made[move.kind] : counts.refused);
    if (!moved.scenario) continue;
    auto next = std::make_unique<Played>(*moved.scenario);
    if (start.clients.size() <= 6) CHECK(next->picture_at(now) == played->picture_at(now));
    for (std::size_t i = 0; i < moved.scenario->faults.size(); ++i)
      if (is_move(moved.scenario->faults[i])) CHECK(next->recording.run.fault_begins[i] <= moved.at);
    for (const Flight& after : flights_at(next->recording, moved.at))
      for (const Flight& chosen : move.flights) {
        if (after.trip->message != chosen.trip->message || after.trip->from != chosen.trip->from) continue;
        if (move.kind == Move::Kind::hold) CHECK(after.state == Flight::State::held);
        if (move.kind == Move::Kind::drop) CHECK(after.state == Flight::State::lost);
        if (move.kind == Move::Kind::deliver) CHECK(moved.note.find("cannot arrive") != std::string::npos);
      }
    const ReadResult saved = read_scenario_text(file_text(to_json(*moved.scenario)), "saved.json", "");
    CAPTURE(format_problems("saved.json", saved.problems));
    CHECK(run(saved.scenario.value()).trace.digest() == next->recording.trace().digest());
    played = std::move(next);
    now = moved.at;
  }
  return played->recording.scenario;
}

const course::Course& course_with_puzzles() {
  static const course::Course read = course::read_course(LOCKSTEP_SOURCE_DIR "/courses/locks").course.value();
  return read;
}

grading::Grade grade_of_faults(const course::Puzzle& puzzle, const Json& faults) {
  Json values = puzzle.exercise.values;
  values["faults"] = faults;
  return grading::grade(puzzle.exercise, grading::submission_from_values(puzzle.exercise, values, "mine.json"));
}

}  // namespace

TEST_CASE("generated moves keep the past, show the simulator's messages, and are saved", "[schedule]") {
  std::vector<std::string> files;
  for (const Topic& topic : topics_of(LOCKSTEP_SOURCE_DIR "/scenarios"))
    files.insert(files.end(), topic.files.begin(), topic.files.end());
  MoveCounts counts;
  for (const std::string& file : quick::sample(files, 8))
    if (const Scenario scenario = read_scenario_file(file).scenario.value();
        run(scenario).counters.events < quick::or_full(2000U, 10'000U))
      play_at_random(scenario, random::hash(scenario.name), nullptr, counts);
  for (const auto& puzzle : course_with_puzzles().puzzles)
    for (std::uint64_t seed = 0; seed < quick::or_full(3U, 20U); ++seed)
      play_at_random(puzzle->exercise.scenario, seed + random::hash(puzzle->name()), nullptr, counts);
  int made = 0;
  for (const auto& kind : counts.made) made += kind.second;
  fmt::print("{} moves, {} refused; {} messages, {} held; {} Lua lines, {} steps\n", made, counts.refused,
             counts.flights, counts.held, counts.lua_lines, counts.steps);
  CHECK(counts.made.size() == 11);
  CHECK(counts.refused * 50 < made);
  CHECK(std::min({counts.held, counts.lua_lines, counts.steps}) > 0);
}

TEST_CASE("grade agrees with a puzzle's screen on generated moves", "[schedule]") {
  MoveCounts counts;
  std::set<bool> outcomes;
  for (const auto& puzzle : course_with_puzzles().puzzles)
    for (std::uint64_t seed = 0; seed < quick::or_full(3U, 20U); ++seed) {
      const Scenario played = play_at_random(puzzle->exercise.scenario, seed, &puzzle->moves, counts);
      const grading::Grade grade = grade_of_faults(*puzzle, to_json(played).value("faults", Json::array()));
      CAPTURE(puzzle->name(), seed, grade.reason);
      const bool is_won = puzzle->reached_at(*picture::record(played)).has_value();
      CHECK((grade.result == grading::Grade::Result::pass) == is_won);
      outcomes.insert(is_won);
    }
  CHECK(outcomes.size() == 2);
}

TEST_CASE("the log quotes a reply only as the server sends it", "[schedule]") {
  const auto log_of = [](const std::string& puzzle) {
    const Played played(read_scenario_file(LOCKSTEP_SOURCE_DIR "/courses/locks/puzzles/" + puzzle).scenario.value());
    std::string log;
    for (auto at = played.events.next({}); at; at = played.events.next(*at))
      for (const Sentence& sentence : played.events.sentences(*at, 1)) log += sentence.text + '\n';
    return log;
  };
  const std::string log = log_of("get-then-del.json");
  CAPTURE(log);
  CHECK(log.find("The reply +OK from Redis to Alice arrives.") != std::string::npos);
  CHECK(log.find("The reply (integer) 1 from Redis to Alice arrives.") != std::string::npos);
  CHECK(log_of("setnx-then-expire.json").find("OK") == std::string::npos);  // both commands answer 1
}

TEST_CASE("a paused client has not read a reply that waits for it", "[schedule]") {
  for (const TrueTime paused : {TrueTime(1500ms), TrueTime(2500ms)}) {
    Json json = Json::parse(R"({"algorithm": {"name": "set-token", "node_timeout": "1s"},
      "storage": {"name": "db"}, "network": {"one_way_delay": "200ms"},
      "clients": {"alice": {"starts": "800ms", "does": [{"acquire": "job"}, {"read": "db"}, {"work": "9s"}]}},
      "faults": [{"pause": "alice", "for": "2s"}]})");
    json["faults"][0]["at"] = fmt::format("{}ns", paused.ns());
    const Played played(read_scenario_json(json, "paused", "").scenario.value());
    const auto has_read = [&played](TrueTime at) {
      const stage::Moment moment = played.run.still({at, played.recording.fact_at(at)}).to;
      return description_of(played.run.snapshots.at(moment)).find("has read") != std::string::npos;
    };
    CHECK(has_read(TrueTime(3s)) == (paused > TrueTime(1600ms)));  // when the reply arrives
    CHECK(has_read(TrueTime(5s)));
  }
}

TEST_CASE("a jump forward stops at the first violation on its way", "[schedule]") {
  const Played played(read_scenario_file(LOCKSTEP_SOURCE_DIR "/scenarios/4-fencing/fencing.json").scenario.value());
  const TrueTime violated = played.recording.run.violations.at(0).at, end = played.recording.trace().end();
  CHECK(played.events.up_to({}, end) == violated);
  CHECK(played.events.up_to(violated, end) == end);
}

TEST_CASE("a puzzle is not solved by a fault that it does not allow", "[schedule]") {
  const auto puzzle = course::read_puzzle(LOCKSTEP_SOURCE_DIR "/courses/locks/puzzles/plain-del.json").puzzle;
  const auto reason_for = [&](const char* fault) {
    return grade_of_faults(*puzzle, Json::array({Json::parse(fault)})).reason;
  };
  CHECK(reason_for(R"({"at": "1s", "pause": "Alice", "for": "6s"})").empty());
  for (const char* fault : {R"({"at": "1s", "suspend": "Alice", "for": "6s"})",
                            R"({"at": "1s", "pause": ["Alice", "Redis"], "for": "6s"})"})
    CHECK(reason_for(fault) == "fault 1 is not among the allowed ones: pause@clients");
}

TEST_CASE("the search solves each puzzle, and finds no solution for its right fix", "[schedule][long]") {
  for (const auto& puzzle : course_with_puzzles().puzzles) CHECK(mistakes_of(*puzzle).empty());
}

TEST_CASE("a fix with the wrong label is a mistake of its puzzle", "[schedule]") {
  course::Puzzle puzzle = *course_with_puzzles().puzzles.front();
  puzzle.exercise.max_faults = 1;
  for (course::Fix& fix : puzzle.fixes) fix.is_right = !fix.is_right;
  const std::string mistakes = mistakes_of(puzzle);
  CHECK(std::count(mistakes.begin(), mistakes.end(), '\n') == std::ssize(puzzle.fixes));
}

}  // namespace lockstep::schedule
