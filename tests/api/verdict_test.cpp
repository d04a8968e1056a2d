// All commands, formats and the library give a generated file one verdict, and a file that passes can fail.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <catch2/catch_test_macros.hpp>
#include <filesystem>
#include <fstream>
#include <lockstep/lockstep.hpp>
#include <regex>
#include <sstream>

#include "cli/common/command_line.hpp"
#include "cli/common/commands.hpp"
#include "tests/api/generated_scenario.hpp"
#include "tests/support/quick.hpp"

namespace lockstep {
namespace {

constexpr std::array<const char*, 4> forbidden_checks = {"two_holders", "lost_update", "stale_write", "stuck_lock"};
constexpr std::uint64_t experiment_runs = 3;

/// It forbids one check: of its own run, in an experiment, or both.
Json generated_test(std::uint64_t seed) {
  Json file = generated_scenario(seed);
  const std::uint64_t bits = random::mix(seed);
  const Json expect = {{"never", {forbidden_checks.at(seed % forbidden_checks.size())}}};
  if (bits % 3 == 0) file.erase("duration");
  if (bits / 3 % 4 != 0) file["expect"] = expect;
  if (bits / 3 % 4 <= 1) file["experiment"] = {{"runs", experiment_runs}};
  if (!file.contains("expect")) file["experiment"]["expect"] = expect;
  return file;
}

class VerdictFolder {
 public:
  VerdictFolder() { std::filesystem::create_directories(path_ / "files"); }
  VerdictFolder(const VerdictFolder&) = delete;
  VerdictFolder& operator=(const VerdictFolder&) = delete;
  ~VerdictFolder() { std::filesystem::remove_all(path_); }

  /// Requires that every way of asking gives it.
  TestResult verdict_of(const Json& values) {
    const std::string file = path_ / "files/test.json", junit = path_ / "report.xml";
    std::ofstream(file) << values;
    const Simulation simulation = Simulation::load(file);
    const TestResult verdict = simulation.run().verdict;
    const int status = verdict == TestResult::held ? 0 : verdict == TestResult::failed ? 1 : 2;
    if (values.contains("experiment")) CHECK(simulation.sweep({.runs = experiment_runs, .jobs = 1}).verdict == verdict);
    for (const std::string command : {"run", "sweep"}) {
      if (command == "sweep" && !values.contains("experiment")) continue;
      INFO(command);
      CHECK(status_of({command, file}) == status);
      CHECK((out_.find("Not tested:") != std::string::npos) == (status == 2));
      CHECK(status_of({command, file, "--json"}) == status);
      CHECK(Json::parse(out_).at("verdict") == std::string(name_of(verdict)));
      CHECK(status_of({command, file, "--quiet"}) == status);
      CHECK(out_.empty() == (status == 0));
      CHECK(status_of({command, path_ / "files", "--junit", junit}) == status);
      CHECK(status_in_junit() == status);
    }
    return verdict;
  }

  /// `grade` and `check` judge the file as the answer to an exercise whose goal is its expectation. They also require
  /// that the clients do their work, so they may refuse a run that has held. They accept no other.
  int grade_of(Json values, const RunResult& own) {
    const std::string file = path_ / "exercise.json";
    values["goal"] = values.at("expect");
    values["exercise"] = "Keep it so.";
    values["answer"] = "/seed=" + values.at("seed").dump();
    std::ofstream(file) << values;
    const int status = status_of({"grade", file, file, "--junit", path_ / "report.xml"});
    INFO(out_);
    CHECK(status_in_junit() == status);
    if (status == 0) CHECK(own.verdict == TestResult::held);
    CHECK(status_of({"check", file}) == status);
    return status;
  }

  /// `explore` judges the file's own run and others. So it fails if that run has, and otherwise only with a
  /// counterexample that `run` fails too.
  int search_of(const Json& values, const RunResult& own) {
    const std::string file = path_ / "searched.json", check = values.at("expect").at("never").at(0);
    const std::filesystem::path found = path_ / "found";
    std::filesystem::remove_all(found);
    std::ofstream(file) << values;
    const int status = status_of({"explore", file, "--check", check, "--max-faults", "0", "--timing", "fixed",
                                  "--first", "--out", found, "--junit", path_ / "report.xml"});
    INFO(out_);
    CHECK(status_in_junit() == status);
    CHECK((out_.find("Not tested:") != std::string::npos) == (status == 2));
    if (own.verdict == TestResult::failed) CHECK(status == 1);
    if (own.verdict == TestResult::held) CHECK(status != 2);
    if (status == 1) CHECK(status_of({"run", found, "--with", "/expect=" + values.at("expect").dump()}) == 1);
    return status;
  }

 private:
  int status_in_junit() const {
    std::ostringstream xml;
    xml << std::ifstream(path_ / "report.xml").rdbuf();
    const auto has = [&xml](const char* tag) { return xml.str().find(tag) != std::string::npos; };
    return has("<failure") ? 1 : has("<error") ? 2 : 0;
  }

  int status_of(std::vector<std::string> words) {
    if (words.front() != "check") words.insert(words.end(), {"--jobs", "1"});
    std::ostringstream out, err;
    const Console console{.out = out, .err = err};
    const int status = run_command_line(words, {.console = console, .program_folder = "", .commands = all_commands()});
    CHECK(err.str().empty());
    out_ = out.str();
    return status;
  }

  std::filesystem::path path_ = std::filesystem::temp_directory_path() / fmt::format("verdicts-{}", getpid());
  std::string out_;
};

/// With a lock that lets everybody in and a store that rejects nothing, or with a lock that lets nobody in.
Json with_broken_lock(Json file, const std::string& check) {
  const char* acquire = check == "stuck_lock" ? "redis.call('PING') return false" : "return {name = name}";
  file["algorithm"] = {{"lua", fmt::format("function acquire(name) {} end\nfunction release(lease) end", acquire)},
                       {"retry_count", "forever"}};
  file["nodes"] = {{"count", 1}};
  file["storage"] = {{"name", "db"}};
  return file;
}

/// From the facts alone: whether one client wrote between another's read and write, or entered during another's hold.
bool has_interference(const Trace& trace, const std::string& check) {
  const bool is_about_holders = check == "two_holders";
  std::map<ProcessId, bool> is_disturbed;  // of the clients that are between the two
  for (const Fact& fact : trace.facts()) {
    if (is_about_holders && fact.kind == FactKind::granted && !is_disturbed.empty()) return true;
    if (fact.kind == (is_about_holders ? FactKind::granted : FactKind::store_read))
      is_disturbed[is_about_holders ? fact.process : fact.peer] = false;
    if (fact.kind == FactKind::crashed || fact.kind == FactKind::release_started) is_disturbed.erase(fact.process);
    if (is_about_holders || fact.kind != FactKind::store_written) continue;
    if (const auto own = is_disturbed.find(fact.peer); own != is_disturbed.end() && own->second) return true;
    is_disturbed.erase(fact.peer);
    for (auto& other : is_disturbed) other.second = true;
  }
  return false;
}

void check_generated_verdicts(std::uint64_t count) {
  VerdictFolder folder;
  std::map<TestResult, std::uint64_t> verdicts, when_broken;
  for (std::uint64_t seed = 1; seed <= count; ++seed) {
    const Json file = generated_test(seed);
    INFO(file.dump());
    const TestResult verdict = folder.verdict_of(file);
    ++verdicts[verdict];
    if (verdict != TestResult::held) continue;
    const std::string check = forbidden_checks.at(seed % forbidden_checks.size());
    const Simulation broken = Simulation::parse(with_broken_lock(file, check).dump());
    const RunResult result = broken.run();
    ++when_broken[result.verdict];
    INFO(result.report);
    // A pass needs an explanation: without a lock, the clients still did not get in each other's way.
    if (result.verdict == TestResult::held && file.contains("expect")) {
      CHECK(check != "stuck_lock");
      CHECK_FALSE(has_interference(result.run.trace, check));
    }
  }
  using enum analysis::TestResult;
  fmt::print(
      "{} files: {} held, {} failed, {} not tested. Of the passes with a broken lock: {} held, {} failed, {} not "
      "tested\n",
      count, verdicts[held], verdicts[failed], verdicts[not_tested], when_broken[held], when_broken[failed],
      when_broken[not_tested]);
  CHECK(std::min({verdicts[held], verdicts[failed], verdicts[not_tested]}) > 0);
  CHECK(when_broken[failed] > 3 * verdicts[held] / 4);
}

/// Of the first so many files, and of these others.
void check_searches_and_grades(std::uint64_t count, std::vector<std::uint64_t> seeds = {}) {
  for (std::uint64_t seed = 1; seed <= count; ++seed) seeds.push_back(seed);
  VerdictFolder folder;
  // By the verdict of `run` or its reason for giving none, and by their status.
  std::map<std::string, std::array<std::uint64_t, 3>> grades, searches;
  for (const std::uint64_t seed : seeds) {
    Json file = generated_test(seed);
    if (!file.contains("expect")) file["expect"] = file["experiment"]["expect"];
    file.erase("experiment");  // these commands do not run it
    INFO(file.dump());
    const RunResult own = Simulation::parse(file.dump()).run();
    INFO(own.report);
    std::smatch reason;
    std::regex_search(own.report, reason, std::regex(R"re("caveats":\s+\["(\w+))re"));
    const std::string verdict =
        own.verdict == TestResult::not_tested ? reason.str(1) : std::string(name_of(own.verdict));
    ++grades[verdict].at(static_cast<std::size_t>(folder.grade_of(file, own)));
    ++searches[verdict].at(static_cast<std::size_t>(folder.search_of(file, own)));
  }
  for (const auto& [verdict, statuses] : grades)
    fmt::print("run: {}. Status 0, 1, 2 of grade and check: {}; of explore: {}\n", verdict, fmt::join(statuses, ", "),
               fmt::join(searches[verdict], ", "));
  CHECK(std::min({grades["held"][0], grades["failed"][1], searches["held"][0]}) > 0);
}

TEST_CASE("generated files have one verdict, and their passes can fail") {
  check_generated_verdicts(quick::or_full<std::uint64_t>(40, 200));
}
TEST_CASE("2000 generated files have one verdict", "[exhaustive]") { check_generated_verdicts(2000); }

TEST_CASE("searches and grades agree with run on generated files") {
  // In these two, only the continued run exercises the check, or violates it.
  check_searches_and_grades(quick::or_full<std::uint64_t>(6, 60), {553, 877});
}
TEST_CASE("searches and grades agree with run on 2000 files", "[exhaustive]") { check_searches_and_grades(2000); }

}  // namespace
}  // namespace lockstep
