#include "tests/bench/explore.hpp"

#include <fmt/format.h>
#include <sys/resource.h>

#include <algorithm>
#include <atomic>
#include <cmath>
#include <cstdio>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <set>

#include "lab/report/progress.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/search/explore/explore.hpp"
#include "lab/search/shrink/shrink.hpp"

namespace lockstep::bench {
namespace {

double cpu_seconds_since(std::clock_t begin) {
  return std::round(1000.0 * static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC) / 1000;
}

void print_explore_row(const Json& row, bool json) {
  std::string text;
  for (const auto& [key, value] : row.get_ref<const Json::object_t&>())
    text += text.empty() ? fmt::format("{:<38}", value.get<std::string>())
                         : fmt::format(" {} {}", key, value.is_null() ? "-" : value.dump());
  fmt::print("{}\n", json ? row.dump() : text);
  std::fflush(stdout);
}

/// Removes the faults, and searches until the scenario's own cause is found again. Null: its faults break nothing.
Json rediscover(Scenario scenario, double budget_s) {
  std::vector<Failure> failures = failures_in(run(scenario));
  const std::size_t faults = std::exchange(scenario.faults, {}).size();
  const CheckSet anyway = violated_checks(run(scenario));
  std::erase_if(failures, [&anyway](const Failure& one) { return anyway[static_cast<std::size_t>(one.check)]; });
  if (failures.empty()) return nullptr;
  const Failure& wanted = failures.front();
  Json row = {{"scenario", scenario.name},
              {"faults", faults},
              {"first_s", nullptr},
              {"same_cause_s", nullptr},
              {"cause", name_of(wanted.mechanism)}};
  const auto is_wanted = [&wanted](const explore::Finding& one) { return one.failure.mechanism == wanted.mechanism; };

  const std::clock_t begin = std::clock();
  bool is_found = false;
  explore::Options options{.checks = CheckSet().set(static_cast<std::size_t>(wanted.check)),
                           .finishes = false,
                           .timing = explore::fixed_timing,
                           .compares = false};
  options.should_stop = [&] { return is_found || cpu_seconds_since(begin) > budget_s; };
  options.progress = [&](const explore::Result& result) {
    if (result.violations() > 0 && row["first_s"].is_null()) row["first_s"] = cpu_seconds_since(begin);
    is_found = std::any_of(result.findings.begin(), result.findings.end(), is_wanted);
    if (is_found) row["same_cause_s"] = cpu_seconds_since(begin);
  };
  const explore::Result result = explore::search(scenario, options);
  row["runs"] = result.runs();
  if (!result.incidents.empty()) row["no_verdict"] = result.incidents.front().what;
  if (result.findings.empty()) return row;
  const explore::Finding& found =
      is_found ? *std::find_if(result.findings.begin(), result.findings.end(), is_wanted) : result.findings.front();
  const std::clock_t shrinking = std::clock();
  row["shrunk_faults"] = shrink(found.scenario, found.failure).scenario.faults.size();
  row["shrink_s"] = cpu_seconds_since(shrinking);
  return row;
}

/// All single faults; then the peak memory of a longer and a much longer search.
void print_two_workers(bool json) {
  const Scenario scenario = read_scenario_file(LOCKSTEP_SOURCE_DIR "/docs/examples/two-workers.json").scenario.value();
  for (const std::uint64_t runs_max : {0U, 60'000U, 240'000U}) {
    std::uint64_t runs = 0;
    explore::Options options{.max_faults = runs_max == 0 ? 1U : 3U};
    options.progress = [&runs](const explore::Result& result) { runs = result.runs(); };
    options.should_stop = [&] { return runs_max > 0 && runs >= runs_max; };
    const std::clock_t begin = std::clock();
    explore::search(scenario, options);
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    print_explore_row({{"scenario", scenario.name},
                       {"max_faults", options.max_faults},
                       {"runs", runs},
                       {"cpu_s", cpu_seconds_since(begin)},
                       {"peak_mb", usage.ru_maxrss / 1024}},
                      json);
  }
}

/// Whole searches on one node: all pairs, a crowd beside two clients, and the first race.
void print_reductions(bool json) {
  Json file = Json::parse(std::ifstream(LOCKSTEP_SOURCE_DIR "/docs/examples/two-workers.json"));
  file["nodes"]["count"] = 1;
  file["algorithm"]["name"] = "set-token";
  const auto measure = [&](const std::string& name, std::string_view menu, explore::Options options) {
    std::vector<std::string> no_problems;
    options.menu = explore::parse_menu(menu, no_problems);
    const ReadResult read = read_scenario_json(file, "bench.json", LOCKSTEP_SOURCE_DIR "/tests/search/explore/locks");
    if (!read.scenario) return;
    const std::clock_t begin = std::clock();
    const std::uint64_t runs = explore::search(*read.scenario, options).runs();
    print_explore_row({{"scenario", name}, {"runs", runs}, {"cpu_s", cpu_seconds_since(begin)}}, json);
  };
  measure("pairs, fixed timing", "pause,crash,partition", {.max_faults = 2, .timing = explore::fixed_timing});
  const Json clients = file["clients"];
  for (const int count : {2, 20}) {
    for (int i = 2; i < count; ++i) file["clients"][fmt::format("c{}", i)] = clients["bob"];
    measure(fmt::format("{} clients, fixed timing", count), "default",
            {.max_faults = 1, .timing = explore::fixed_timing});
  }
  file["clients"] = clients;
  file["algorithm"] = {{"lua", "get-then-set.lua"}, {"retry_delay", "1s"}};
  measure("first race", "default", {.stops_at_first = true});
}

/// As `lockstep explore LOCK.lua --jobs 2`, in wall time: until the first mistake, or until the races and the single
/// pauses, crashes and partitions are complete.
void print_suite(double budget_s, bool json) {
  std::set<std::filesystem::path> locks;
  for (const char* folder : {"/examples/lua", "/tests/search/explore/locks"})
    for (const auto& entry : std::filesystem::directory_iterator(std::string(LOCKSTEP_SOURCE_DIR) + folder))
      locks.insert(entry.path());
  std::vector<double> failures;
  for (const std::filesystem::path& lock : locks) {
    const Stopwatch stopwatch;
    const Json values = analysis::scenario_for_lock({{"algorithm", {{"lua", lock.string()}}}});
    const Scenario scenario = read_scenario_json(values, "bench.json", "").scenario.value();
    std::atomic<bool> is_complete = false;
    explore::Options options{.jobs = 2, .stops_at_first = true, .counts_own_only = true, .has_suite = true};
    options.random_runs = explore::usual_random_runs(scenario, options);
    options.progress = [&](const explore::Result& result) {
      is_complete = result.is_complete(0) && result.common.is_complete();
    };
    options.should_stop = [&] { return is_complete || stopwatch.seconds() > budget_s; };
    const explore::Result result = explore::search(scenario, options);
    const double seconds = std::round(100 * stopwatch.seconds()) / 100;
    if (result.own_failures() > 0) failures.push_back(seconds);
    const char* end = result.own_failures() > 0 ? "fails_s" : is_complete ? "complete_s" : "stopped_s";
    print_explore_row({{"scenario", lock.filename().string()}, {"runs", result.runs()}, {end, seconds}}, json);
  }
  std::sort(failures.begin(), failures.end());
  if (!failures.empty())
    print_explore_row({{"scenario", "median broken lock"}, {"fails_s", failures[failures.size() / 2]}}, json);
}

}  // namespace

void print_explore(const std::string& only, double budget_s, bool json) {
  if (std::string_view("two-workers").find(only) != std::string_view::npos) print_two_workers(json);
  if (std::string_view("reductions").find(only) != std::string_view::npos) print_reductions(json);
  if (std::string_view("suite").find(only) != std::string_view::npos) print_suite(budget_s, json);
  for (const std::string& file : scenarios_below(LOCKSTEP_SOURCE_DIR "/scenarios").files) {
    if (file.find(only, std::string_view(LOCKSTEP_SOURCE_DIR).size()) == std::string::npos) continue;
    const Scenario scenario = read_scenario_file(file).scenario.value();
    if (scenario.faults.empty()) continue;
    if (const Json row = rediscover(scenario, budget_s); !row.is_null()) print_explore_row(row, json);
  }
}

}  // namespace lockstep::bench
