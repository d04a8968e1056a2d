// The bounds that a search solves for, against formulas derived on paper and against random runs.
#include "lab/search/explore/margins.hpp"

#include <catch2/matchers/catch_matchers_string.hpp>

#include "lab/search/explore/bound_search.hpp"
#include "lab/search/explore/report.hpp"
#include "tests/search/explore/paper_bounds.hpp"
#include "tests/search/explore/random_corners.hpp"

namespace lockstep::explore::paper {
namespace {

/// Only what lies beyond the aimed search, which takes far longer.
Result beyond(const Scenario& scenario, Options options) {
  options.aims = false;
  Result result = search(scenario, options);
  look_beyond_bounds(result, scenario, options, {});
  finish(result, scenario, options);
  return result;
}

Margin margin_at(const PaperBound& paper, double value) {
  const Result result = beyond(scenario_from(paper.scenario), paper.options_at(value));
  const auto margin =
      std::ranges::find_if(result.margins, [&paper](const Margin& one) { return paper.kind.starts_with(one.subject); });
  REQUIRE(margin != result.margins.end());
  REQUIRE(margin->nearest);
  return *margin;
}

double nearest_of(const Margin& margin) {
  return static_cast<double>(margin.nearest.value_or(tightening::Tightened()).run.value) / 1e6;
}

void check_margin(const PaperBound& paper) {
  CAPTURE(paper.name, paper.scenario.dump(), paper.bound);
  const Margin margin = margin_at(paper, paper.bound / 2);
  const tightening::Tightened nearest = margin.nearest.value_or(tightening::Tightened());
  CAPTURE(text_of(margin));
  CHECK(std::abs(nearest_of(margin) - paper.bound) <= paper.tolerance);
  CHECK(nearest.is_solved);
  // It is an ordinary scenario, whose file fails too.
  CHECK(violated_checks(run(scenario_from(to_json(nearest.run.scenario))))[static_cast<std::size_t>(paper.check)]);
}

TEST_CASE("a margin is the bound on paper", "[explore][margins]") {
  for (std::uint64_t seed = 1; seed <= quick::or_full(1U, 3U); ++seed)
    for (const PaperBound& paper : quick::sample(paper_bounds(seed), 6)) check_margin(paper);
}

TEST_CASE("a Lua copy of each lock has the same bounds", "[explore][margins][exhaustive]") {
  for (const PaperBound& paper : quick::sample(paper_bounds(1, true), 4)) check_margin(paper);
}

void check_both_sides(const PaperBound& paper, std::uint64_t seed, Result (*explored)(const Scenario&, Options)) {
  CAPTURE(paper.name, paper.scenario.dump(), paper.bound, seed);
  Scenario scenario = scenario_from(paper.scenario);
  scenario.seed = seed;
  CHECK(explored(scenario, paper.options(0.99)).violations() == 0);
  const Options options = paper.options(1.01);
  const Result result = explored(scenario, options);
  REQUIRE(result.violations() > 0);
  const Scenario& found = result.findings.front().scenario;
  CHECK(violated_checks(run(found))[static_cast<std::size_t>(paper.check)]);
  for (const FaultSpec& fault : found.faults) CHECK(is_on_menu(fault, options.menu, found));
  for (const Choice& choice : found.choices)
    if (choice.stream.starts_with("link/"))
      CHECK(options.timing.delays.value_or(TimeRange()).contains(Duration(choice.value)));
}

TEST_CASE("a search fails just above a bound, and passes just below", "[explore][margins]") {
  for (const PaperBound& paper : quick::sample(paper_bounds(4), 11)) check_both_sides(paper, 1, beyond);
}

TEST_CASE("a search that is stopped before it has found the worst timing is no pass", "[explore][margins]") {
  const PaperBound paper = paper_bounds(4).front();
  const Scenario scenario = scenario_from(paper.scenario);
  Options options = paper.options(0.5);
  options.max_faults = 0;
  options.finishes = false;
  Result result = search(scenario, options);
  REQUIRE(verdict_of(scenario, options, result).passed());
  look_beyond_bounds(result, scenario, options, [] { return true; });
  CHECK(verdict_of(scenario, options, result).result == analysis::TestResult::not_tested);
}

TEST_CASE("the same for whole searches, other parameters and five seeds", "[explore][margins][exhaustive]") {
  const auto whole = [](const Scenario& scenario, Options options) {
    options.random_runs = usual_random_runs(scenario, options);
    options.is_enough = [](const Result& so_far) { return so_far.runs() > 30'000 && so_far.is_complete(1); };
    Result result = search(scenario, options);
    look_beyond_bounds(result, scenario, options, {});
    finish(result, scenario, options);
    return result;
  };
  for (std::uint64_t seed = 1; seed <= 5; ++seed)
    for (const PaperBound& paper : paper_bounds(10 + seed)) check_both_sides(paper, seed, whole);
}

/// These locks or their servers compare times that no constraint shows. `bound`: a value that is known to fail.
std::vector<PaperBound> other_services() {
  const auto of = [](const char* service, int nodes, const char* lock, double ttl, const char* work) {
    Json json = holder_with(nodes, ttl, {{"name", lock}});
    json["nodes"]["service"] = service;
    json["duration"] = "80s";
    for (Json& client : json["clients"]) {
      client.erase("on_expiry");
      client["does"][1]["work"] = work;
    }
    return json;
  };
  constexpr Check two_holders = Check::mutual_exclusion;
  return {{"ShedLock", of("sql", 1, "shedlock", 10, "8s"), "", "drift", two_holders, 0.005, 0.03, 0},
          {"Curator", of("zookeeper", 1, "curator-mutex", 10, "20s"), "", "pause@clients", two_holders, 0.005, 4.6, 0},
          {"etcd", of("etcd", 3, "etcd-mutex", 10, "20s"), "", "pause@clients", two_holders, 0.005, 6.482, 0},
          {"Kubernetes", of("etcd", 3, "kubernetes-election", 15, "30s"), "partition,", "drift", two_holders, 0.005,
           0.112, 0}};
}

TEST_CASE("where a replay disagrees with the constraints, runs find the corner", "[explore][margins][exhaustive]") {
  for (const PaperBound& known : other_services()) {
    CAPTURE(known.name);
    const Margin margin = margin_at(known, known.bound / 3);
    CHECK(nearest_of(margin) <= known.bound);
    CHECK_THAT(text_of(margin), Catch::Matchers::ContainsSubstring("bisection"));
    CHECK(beyond(scenario_from(known.scenario), known.options(1)).violations() > 0);
  }
}

void check_safe_side(const PaperBound& paper, int runs) {
  CAPTURE(paper.name, paper.scenario.dump());
  const Margin margin = margin_at(paper, paper.bound / 3);
  const Amount safe = safe_side_of({.quantity = margin.quantity}, margin.nearest.value_or(tightening::Tightened()));
  CAPTURE(text_of(margin), safe);
  const Scenario scenario = scenario_from(paper.scenario);
  CHECK_FALSE(RandomCorners(scenario, paper.options_at(static_cast<double>(safe) / 1e6)).fail_within(runs));
  // They do find the failure, a little further on.
  CHECK(RandomCorners(scenario, paper.options_at(nearest_of(margin) * 1.15)).fail_within(4 * runs));
}

TEST_CASE("random runs find nothing on the safe side of a margin", "[explore][margins][long]") {
  for (const PaperBound& paper : quick::sample(paper_bounds(6), 7)) check_safe_side(paper, 5000);
}

TEST_CASE("nor do 100 000, for any bound", "[explore][margins][exhaustive]") {
  for (const std::vector<PaperBound>& all : {other_services(), paper_bounds(7)})
    for (const PaperBound& paper : all) check_safe_side(paper, 100'000);
}

PaperBound one_node_redlock() {
  return {"", holder_with(1, 10, redlock_with(0.01, false)), "", "drift", Check::lease_overlap, 0.005, 0.004, 0};
}

TEST_CASE("a margin gives the inequality that decides it", "[explore][margins]") {
  CHECK(text_of(margin_at(one_node_redlock(), 0.004)) ==
        "Nothing found with drift up to 0.4 %. The nearest failure found is at 0.5026 %: lease overlap. There, alice's "
        "lease (9.9 s on a slow clock) outlasts the key on n1 (10 s on a fast clock).");
}

TEST_CASE("drift has its margin also in a process with several tasks, and with no fault allowed",
          "[explore][margins]") {
  PaperBound paper = one_node_redlock();
  paper.scenario["clients"]["alice"]["process"] = "app";
  paper.scenario["clients"]["carol"] = Json::parse(R"({"process": "app", "does": [{"sleep": "1s"}]})");
  paper.max_faults = 0;
  CHECK(nearest_of(margin_at(paper, 0.004)) == 0.005026);
}

TEST_CASE("any client can be the slow holder, and a small drift of a clock's own does not exempt it",
          "[explore][margins]") {
  PaperBound paper = one_node_redlock();
  Json& clients = paper.scenario["clients"];
  clients["carol"] = std::exchange(clients["alice"], clients["bob"]);
  clients["carol"]["monotonic_clock"]["drift_ppm"] = 20;
  paper.scenario["nodes"]["wall_clock"]["drift_ppm"] = Json::parse(R"({"uniform": [-20, 20]})");
  CHECK(nearest_of(margin_at(paper, 0.004)) == 0.005026);

  clients["carol"]["monotonic_clock"]["drift_ppm"] = 5000;
  CHECK_THAT(beyond(scenario_from(paper.scenario), paper.options(1)).warnings.at(0),
             Catch::Matchers::ContainsSubstring("leaves out carol"));
}

TEST_CASE("two pauses have half the margin of one, however many clients there are", "[explore][margins][long]") {
  Json json = workers_with(1, 4, 2.5, {{"name", "set-token"}});
  json["populations"]["short"] =
      Json::parse(R"({"count": 3, "does": [{"acquire": "l"}, {"work": "100ms"}, {"release": "l"}]})");
  const PaperBound paper{"",    json, "", "pause@clients", Check::mutual_exclusion, 0.002, (4 - 2.5 - 5 * 0.002) / 2,
                         0.002, 2};
  const Margin margin = margin_at(paper, 0.3);
  CHECK(std::abs(nearest_of(margin) - paper.bound) <= paper.tolerance);
  CHECK_THAT(text_of(margin), Catch::Matchers::ContainsSubstring("with 2 faults"));
}

TEST_CASE("a margin may need two faults", "[explore][margins][long]") {
  // One partition has to last 2.2 s. Two shorter ones can postpone the retransmissions of a renewal as far.
  Json json = workers_with(1, 6, 9, {{"name", "set-token"}, {"extension", {{"every", "2s"}}}});
  json["algorithm"].erase("node_timeout");
  const PaperBound paper{"", json, "", "partition", Check::mutual_exclusion, 0.005, 1.41, 0, 2};
  CHECK(nearest_of(margin_at(paper, 0.5)) <= paper.bound);
}

TEST_CASE("a bound on drift holds for all clocks at once and is no fault, also at a fixed timing",
          "[explore][margins]") {
  // One clock that is 0.9 % wrong is within the allowance.
  Json json = holder_with(5, 10, redlock_with(0.01, false));
  json["clients"]["bob"]["starts"] = "10.05s";
  Exploration done{scenario_from(json), with_menu("drift<=0.9%", 0)};
  done.options.timing = fixed_timing;
  done.result = search(done.scenario, done.options);
  REQUIRE(done.result.violations() == 1);
  CHECK(done.result.findings.front().size.front() == 0);
  CHECK_THAT(Report{done}.summary().front(), Catch::Matchers::ContainsSubstring("fails with drift: "));
}

TEST_CASE("a complete search is the same for any seed, but for the scenario's own run", "[explore][margins]") {
  Json json = workers_with(1, 10, 2, {{"name", "set-token"}});
  json["network"]["one_way_delay"] = Json::parse(R"({"uniform": ["0s", "500ms"]})");
  Scenario scenario = scenario_from(json);
  Options options = with_menu("pause@clients<=6.3s");
  options.finishes = false;
  const Result first = search(scenario, options);
  scenario.seed = 2;
  const Result second = search(scenario, options);
  CHECK(first.runs() == second.runs());
  CHECK(first.violated() == second.violated());

  json["populations"]["w"]["does"][2]["work"] = Json::parse(R"({"uniform": ["1s", "12s"]})");
  scenario = scenario_from(json);
  REQUIRE(run(scenario).violations.empty());
  while (run(scenario).violations.empty()) ++scenario.seed;
  options.aims = false;
  CHECK(search(scenario, options).violations() > 0);
}

}  // namespace
}  // namespace lockstep::explore::paper
