// The bounds that a search solves for, against formulas derived on paper. T is the TTL, f the drift factor, d the
// longest delay, W the work, R the restart delay and E the time between renewals.
#include "lab/search/explore/margins.hpp"

#include <fmt/format.h>

#include <catch2/matchers/catch_matchers_string.hpp>

#include "lab/search/explore/draws.hpp"
#include "lab/search/tighten/words.hpp"
#include "tests/search/explore/support.hpp"

namespace lockstep::explore {
namespace {

std::string seconds_text(double seconds) { return fmt::format("{}us", std::llround(seconds * 1e6)); }

struct PaperBound {
  std::string name;
  Json scenario;
  std::string others;  ///< of the menu
  std::string kind;    ///< whose bound it is, with its targets
  Check check;
  double delay;
  double bound;      ///< in seconds, or as a share
  double tolerance;  ///< what 2 ms in a TTL would make
  std::size_t max_faults = 1;

  bool is_drift() const { return kind.starts_with("drift"); }

  Options options(double factor) const {
    const double value = bound * factor;
    Options options =
        with_menu(fmt::format("{}{}<={}", others, kind,
                              is_drift() ? fmt::format("{}ppm", std::llround(value * 1e6)) : seconds_text(value)),
                  max_faults);
    options.checks.set(static_cast<std::size_t>(check));
    options.timing.delays = {0s, std::chrono::microseconds(std::llround(delay * 1e6))};
    options.finishes = false;
    return options;
  }
};

Scenario scenario_from(const Json& json) {
  const ReadResult read = read_scenario_json(json, "mine.json", LOCKSTEP_SOURCE_DIR "/examples/lua");
  INFO(format_problems("mine.json", read.problems));
  REQUIRE(read.scenario);
  return read.scenario.value_or(Scenario());
}

/// Only what lies beyond the aimed search, which takes far longer.
Result beyond(const Scenario& scenario, Options options) {
  options.aims = false;
  Result result = search(scenario, options);
  look_beyond_bounds(result, scenario, options, {});
  finish(result, scenario, options);
  return result;
}

/// The holder leaves when its lease ends.
Json holder_with(int nodes, double ttl, const Json& lock) {
  Json json = Json::parse(R"({"network": {"one_way_delay": "1ms"}, "clients": {
      "alice": {"on_expiry": "abort", "does": [{"acquire": "l"}, {"work": "1s"}, {"release": "l"}]},
      "bob": {"on_expiry": "abort", "starts": "1s", "does": [{"acquire": "l"}, {"work": "1s"}, {"release": "l"}]}}})");
  json["duration"] = seconds_text(3 * ttl);
  json["nodes"]["count"] = nodes;
  json["algorithm"] = lock;
  json["algorithm"]["ttl"] = seconds_text(ttl);
  json["clients"]["alice"]["does"][1]["work"] = seconds_text(2 * ttl);
  return json;
}

/// Two workers read, work and write.
Json workers_with(int nodes, double ttl, double work, const Json& lock) {
  Json json = Json::parse(R"({"network": {"one_way_delay": "1ms"}, "storage": {"name": "db"},
      "algorithm": {"node_timeout": "2s", "retry_count": "forever", "retry_delay": "1s"},
      "populations": {"w": {"count": 2, "does": [{"acquire": "l"}, {"read": "db"}, {"work": "1s"}, {"write": "db"},
                                                 {"release": "l"}]}}})");
  json["duration"] = seconds_text(8 * ttl);
  json["nodes"]["count"] = nodes;
  json["algorithm"].update(lock);
  json["algorithm"]["ttl"] = seconds_text(ttl);
  json["populations"]["w"]["does"][2]["work"] = seconds_text(work);
  return json;
}

std::vector<PaperBound> paper_bounds(std::uint64_t seed) {
  Draws draws(seed);
  const auto between = [&draws](int least, int most) {
    return (least + static_cast<int>(draws.below(static_cast<std::uint64_t>(most - least) + 1))) / 1000.0;
  };
  const double ttl = between(8000, 20'000), f = between(10, 40), d = between(100, 400), work = between(500, 2000);
  const double validity = ttl * (1 - f), restart = validity + (ttl - validity) * between(300, 700);
  const double every = between(1000, 3000), rho = 0.01;
  const Json redlock = {{"name", "redlock"}, {"drift_factor", f}, {"drift_constant", "0s"}};
  const Json one_node = {{"name", "set-token"}}, renews = {{"extension", {{"every", seconds_text(every)}}}};

  std::vector<PaperBound> all;
  const auto drift = [&](std::string name, Json scenario, std::string kind, double bound, double share) -> PaperBound& {
    return all.emplace_back(PaperBound{std::move(name), std::move(scenario), "", std::move(kind), Check::lease_overlap,
                                       0.005, bound, 0.002 / ttl / share});
  };
  const auto pause = [&](std::string name, Json scenario, Check check, double bound) -> PaperBound& {
    return all.emplace_back(
        PaperBound{std::move(name), std::move(scenario), "", "pause@clients", check, d, bound, 0.002});
  };
  for (const int nodes : {1, 3, 5}) {
    // T(1 - f)/(1 - rho) > T/(1 + rho)
    drift(fmt::format("all clocks, {} nodes", nodes), holder_with(nodes, ttl, redlock), "drift", f / (2 - f), 2);
    // T(1 - f)/(1 - rho) > R, if a majority restarts
    Json restarts = holder_with(nodes, ttl, redlock);
    restarts["nodes"]["delayed_restart"] = seconds_text(restart);
    PaperBound& one =
        drift(fmt::format("restart delay, {} nodes", nodes), restarts, "drift@clients", 1 - validity / restart, 1);
    one.others = "crash@servers<=1ms,";
    one.max_faults = static_cast<std::size_t>(nodes) / 2 + 1;
  }
  drift("the clients' clocks", holder_with(3, ttl, redlock), "drift@clients", f, 1);
  drift("the servers' clocks", holder_with(3, ttl, redlock), "drift@servers", f / (1 - f), 1);
  const double lua_f = 0.01 + 0.002 / ttl;
  drift("Redlock in Lua", holder_with(3, ttl, {{"lua", "redlock.lua"}}), "drift", lua_f / (2 - lua_f), 2);

  // The grant, the read, its reply and the write take 4d. The critical section lasts until the write's reply.
  pause("a lost update", workers_with(1, ttl, work, one_node), Check::lost_update, ttl - work - 4 * d);
  pause("two holders", workers_with(1, ttl, work, one_node), Check::mutual_exclusion, ttl - work - 5 * d);
  pause("SET NX PX in Lua", workers_with(1, ttl, work, {{"lua", "set-nx-px.lua"}}), Check::lost_update,
        ttl - work - 4 * d);
  // The client also waits for a request that reaches a further node d later than the majority.
  pause("three nodes", workers_with(3, ttl, work, redlock), Check::lost_update, ttl - work - 5 * d);
  pause("with drift", workers_with(1, ttl, work, one_node), Check::lost_update,
        ttl / (1 + rho) - work / (1 - rho) - 4 * d)
      .others = "drift<=1%,";
  // From one renewal to the next: its reply, E, and the next request.
  Json renewing = workers_with(1, ttl, 2 * ttl, one_node);
  renewing["algorithm"].update(renews);
  pause("renewal", renewing, Check::mutual_exclusion, ttl - every - 2 * d);
  return all;
}

TEST_CASE("a margin is the bound on paper", "[explore][margins]") {
  for (std::uint64_t seed = 1; seed <= quick::or_full(1U, 3U); ++seed)
    for (const PaperBound& paper : quick::sample(paper_bounds(seed), 5)) {
      CAPTURE(paper.name, paper.scenario.dump(), paper.bound);
      const Result result = beyond(scenario_from(paper.scenario), paper.options(0.5));
      const auto margin = std::find_if(result.margins.begin(), result.margins.end(),
                                       [&paper](const Margin& one) { return paper.kind.starts_with(one.fault); });
      REQUIRE(margin != result.margins.end());
      CHECK(std::abs(static_cast<double>(margin->least.value) / 1e6 - paper.bound) <= paper.tolerance);
      CHECK(margin->least.is_solved);
      // It is an ordinary scenario, whose file fails too.
      Json saved = to_json(margin->least.scenario);
      CHECK(violated_checks(run(scenario_from(saved)))[static_cast<std::size_t>(paper.check)]);
    }
}

void check_both_sides(const PaperBound& paper, std::uint64_t seed) {
  CAPTURE(paper.name, paper.scenario.dump(), paper.bound, seed);
  Scenario scenario = scenario_from(paper.scenario);
  scenario.seed = seed;
  CHECK(beyond(scenario, paper.options(0.99)).violations() == 0);
  const Options options = paper.options(1.01);
  const Result result = beyond(scenario, options);
  REQUIRE(result.violations() > 0);
  const Scenario& found = result.findings.front().scenario;
  CHECK(violated_checks(run(found))[static_cast<std::size_t>(paper.check)]);
  for (const FaultSpec& fault : found.faults) CHECK(is_on_menu(fault, options.menu, found));
  for (const Choice& choice : found.choices)
    if (choice.stream.starts_with("link/"))
      CHECK(options.timing.delays.value_or(TimeRange()).contains(Duration(choice.value)));
}

TEST_CASE("a search fails just above a bound, and passes just below", "[explore][margins]") {
  for (const PaperBound& paper : quick::sample(paper_bounds(4), 9)) check_both_sides(paper, 1);
}

TEST_CASE("the same for other parameters and seeds", "[explore][margins][exhaustive]") {
  for (std::uint64_t seed = 1; seed <= 5; ++seed)
    for (const PaperBound& paper : paper_bounds(10 + seed)) check_both_sides(paper, seed);
}

TEST_CASE("a margin gives the inequality that decides it", "[explore][margins]") {
  const Json redlock = {{"name", "redlock"}, {"drift_factor", 0.01}, {"drift_constant", "0s"}};
  const PaperBound paper{"", holder_with(1, 10, redlock), "", "drift", Check::lease_overlap, 0.005, 0.004, 0};
  const Result result = beyond(scenario_from(paper.scenario), paper.options(1));
  REQUIRE(result.margins.size() == 1);
  CHECK(tightening::amount_text(result.margins.front().least.value, true) == "0.5026 %");
  CHECK(reason_text(result.margins.front().least, "") ==
        "From there on, alice's lease (9.9 s on a slow clock) can outlast the key on n1 (10 s on a fast clock).");
}

TEST_CASE("drift has its margin also in a process with several tasks, and with no fault allowed",
          "[explore][margins]") {
  Json json = holder_with(1, 10, {{"name", "redlock"}, {"drift_factor", 0.01}, {"drift_constant", "0s"}});
  json["clients"]["alice"]["process"] = "app";
  json["clients"]["carol"] = Json::parse(R"({"process": "app", "does": [{"sleep": "1s"}]})");
  const PaperBound paper{"", json, "", "drift", Check::lease_overlap, 0.005, 0.004, 0, 0};
  const Result result = beyond(scenario_from(json), paper.options(1));
  REQUIRE(result.margins.size() == 1);
  CHECK(result.margins.front().least.value == 5026);
}

TEST_CASE("a search says if it could not try drift on all clocks at once", "[explore][margins]") {
  Options options = with_menu("drift<=1%");
  options.timing = fixed_timing;
  options.finishes = false;
  const Result result = beyond(two_workers(), options);
  REQUIRE(result.warnings.size() == 1);
  CHECK_THAT(result.warnings.front(), Catch::Matchers::ContainsSubstring("since the timing is fixed"));
}

}  // namespace
}  // namespace lockstep::explore
