// The README's scenario and menus, for the tests of the search.
#pragma once

#include <fstream>

#include "lab/scenario/format/write.hpp"
#include "lab/search/explore/explore.hpp"
#include "tests/analysis/contract/support.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::explore {

inline Json two_workers_json(std::string_view patch = "{}") {
  return contract::patched(Json::parse(std::ifstream(LOCKSTEP_SOURCE_DIR "/docs/examples/two-workers.json")), patch);
}

inline Scenario two_workers(std::string_view patch = "{}") { return contract::parse(two_workers_json(patch)); }

/// With a lock of tests/search/explore/locks.
inline Scenario with_lua(const std::string& lock, std::string_view patch = R"({"nodes": {"count": 1}})") {
  Json json = two_workers_json(patch);
  json["algorithm"].erase("name");
  json["algorithm"]["lua"] = lock + ".lua";
  const ReadResult read = read_scenario_json(json, "mine.json", LOCKSTEP_SOURCE_DIR "/tests/search/explore/locks");
  INFO(format_problems(lock, read.problems));
  REQUIRE(read.scenario);
  return read.scenario.value_or(Scenario());
}

/// `path`: from the repository's root.
inline std::string text_of_lock(const std::string& path) {
  std::ifstream file(LOCKSTEP_SOURCE_DIR "/" + path);
  REQUIRE(file);
  return {std::istreambuf_iterator<char>(file), {}};
}

/// As `lockstep explore my-lock.lua` has it; nothing: the script is refused.
inline std::optional<Scenario> scenario_of_script(const std::string& script) {
  const Json values = analysis::scenario_for_lock({{"algorithm", {{"lua", script}, {"lua_name", "my-lock.lua"}}}});
  return read_scenario_json(values, "my-lock.lua", "").scenario;
}

/// The search of `lockstep explore my-lock.lua`, which ends after so many runs instead of at a budget.
inline Result search_suite(const Scenario& scenario, Options options, std::uint64_t runs_max) {
  std::uint64_t runs = 0;
  options.has_suite = options.counts_own_only = options.stops_at_first = true;
  options.random_runs = usual_random_runs(scenario, options);
  options.progress = [&runs](const Result& so_far) { runs = so_far.runs(); };
  options.should_stop = [&] { return runs >= runs_max; };
  return search(scenario, options);
}

inline Options with_menu(std::string_view menu, std::size_t max_faults = 1) {
  std::vector<std::string> problems;
  Options options{.menu = parse_menu(menu, problems), .max_faults = max_faults};
  REQUIRE(problems.empty());
  return options;
}

/// For what does not depend on the timing: a quick run searches only the scenario's own.
inline Options fixed_if_quick(Options options) {
  if (quick::is_on()) options.timing = fixed_timing;
  return options;
}

}  // namespace lockstep::explore
