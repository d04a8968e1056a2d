// `run`, a `sweep` of that one seed, the library and the viewer's recording agree on verdict and caveats.
#include <fmt/format.h>
#include <unistd.h>

#include <catch2/catch_test_macros.hpp>
#include <filesystem>
#include <fstream>
#include <lockstep/lockstep.hpp>
#include <sstream>

#include "cli/common/command_line.hpp"
#include "cli/common/commands.hpp"
#include "lab/report/caveat_lines.hpp"
#include "lab/report/picture/recording.hpp"
#include "lab/sweep/engine/seeds.hpp"
#include "tests/api/generated_scenario.hpp"
#include "tests/support/quick.hpp"

namespace lockstep {
namespace {

using CaveatNames = std::set<std::string>;

struct Printed {
  int status = 0;
  Json line;
};

Printed printed_for(const Json& file, std::vector<std::string> words) {
  const std::filesystem::path path =
      std::filesystem::temp_directory_path() / fmt::format("agreement-{}.json", getpid());
  std::ofstream(path) << file;
  words.insert(words.end(), {path.string(), "--json", "--jobs", "1"});
  std::stringstream out, err;
  const Console console{.out = out, .err = err};
  const int status = run_command_line(words, {.console = console, .program_folder = "", .commands = all_commands()});
  std::filesystem::remove(path);
  INFO(err.str());
  REQUIRE((status <= 1 || Json::parse(out.str()).at("verdict") == "not tested"));
  return {status, Json::parse(out.str())};
}

CaveatNames names_in(const Json& caveats) {
  CaveatNames names;
  for (const Json& one : caveats) {
    if (one.at("intended") == true) continue;
    const std::string kind = one.at("kind");
    if (one.at("subjects").empty()) names.insert(kind);
    for (const Json& subject : one.at("subjects")) names.insert(kind + ':' + subject.get<std::string>());
  }
  return names;
}

CaveatNames names_in(const Caveats& caveats) {
  CaveatNames names;
  for (const auto& [name, text] : caveats) names.insert(name);
  return names;
}

/// Returns the caveats.
CaveatNames require_agreement(const Json& file) {
  INFO(file.dump());
  const std::uint64_t seed = replication_seed(file.at("seed"), 0);
  const Printed single = printed_for(file, {"run", "--strict", "--seed", std::to_string(seed)});
  CaveatNames caveats = names_in(single.line.at("caveats"));
  const bool is_violated = !single.line.at("first_violation").is_null();
  const bool is_as_expected = printed_for(file, {"run", "--seed", std::to_string(seed)}).status == 0;

  // A sweep would also judge the file's own run, which has another seed.
  Json experiment = file;
  experiment["expect"] = {{"caveats", file.at("expect").value("caveats", Json::array())}};
  const Printed sweep = printed_for(experiment, {"sweep", "--strict"});
  CaveatNames of_sweep = names_in(sweep.line.at("caveats"));
  if (const Json& never = sweep.line.at("expectations").at(0);
      never.at("result") == "not exercised" && never.at("intended") == false)
    of_sweep.insert(never.at("caveat").get<std::string>());
  CHECK(of_sweep == caveats);
  CHECK(sweep.status == single.status);
  CHECK((sweep.line.at("checks").at("any").at("runs") == 1) == is_violated);

  const Simulation simulation = Simulation::parse(file.dump());
  const RunResult run = simulation.run(seed);
  CHECK(names_in(run.caveats) == caveats);
  CHECK(run.meets_expectations == is_as_expected);
  CHECK(run.passed == !is_violated);
  const SweepResult swept = Simulation::parse(experiment.dump()).sweep({.runs = 1, .jobs = 1});
  CHECK(names_in(swept.caveats) == caveats);
  CHECK(swept.meets_expectations == (printed_for(experiment, {"sweep"}).status == 0));

  const picture::RecordingPtr shown = picture::record(simulation.scenario(), {.seed = seed});
  CaveatNames of_run = caveats;
  of_run.erase("unexpected_violation");  // the viewer shows each violation
  CHECK(names_in(json_of_caveats(shown->caveats())) == of_run);
  CHECK(shown->conclusion == single.line.at("conclusion").get<std::string>());
  return caveats;
}

/// Returns the kinds of caveat that occurred, and "" for none.
CaveatNames agree_on_generated_files(std::uint64_t count) {
  CaveatNames kinds;
  std::set<std::uint64_t> seeds = {235, 480, 1449};  // these end just before two holders
  for (std::uint64_t seed = 1; seed <= count; ++seed) seeds.insert(seed);
  for (const std::uint64_t seed : seeds) {
    Json file = generated_scenario(seed);
    file["expect"] = {{"never", {"two_holders"}}, {"numbers", {{"acquire_latency.max", "< 15s"}}}};
    file["experiment"] = {{"runs", 1}, {"expect", file["expect"]}};
    const CaveatNames caveats = require_agreement(file);
    if (caveats.empty()) kinds.emplace();
    for (const std::string& name : caveats) kinds.insert(name.substr(0, name.find(':')));
    if (caveats.empty() || seed % 3 != 0) continue;
    file["expect"]["caveats"] = caveats;
    CHECK(require_agreement(file).empty());
  }
  return kinds;
}

TEST_CASE("run, sweep, the library and the viewer agree on generated files") {
  const CaveatNames kinds = agree_on_generated_files(quick::or_full<std::uint64_t>(50, 1500));
  for (const char* kind : {"", "idle_fault", "unused_part", "outage", "still_waiting", "late_fault", "not_exercised"}) {
    INFO(kind);
    CHECK(kinds.contains(kind));
  }
}

TEST_CASE("the library's sweep runs the scenario's experiment") {
  const Simulation simulation = Simulation::parse(R"({
    "algorithm": {"name": "set-token", "ttl": "10s"},
    "populations": {"w": {"count": 2, "does": [{"acquire": "job"}, {"work": "2s"}, {"release": "job"}]}},
    "experiment": {"parameters": {"/algorithm/ttl": ["1s", "10s"]}, "expect": {"never": ["two_holders"]}}})");
  const SweepResult result = simulation.sweep({.runs = 5});
  REQUIRE(result.points.size() == 2);
  CHECK(result.points[0].checks.at("mutual_exclusion").runs == 5);
  CHECK(result.points[1].checks.at("mutual_exclusion").runs == 0);
  CHECK_FALSE(result.passed);
  CHECK_FALSE(result.meets_expectations);

  const Simulation fixed = simulation.with("/algorithm/ttl=10s");
  CHECK(fixed.sweep({.runs = 5}).passed);
  CHECK_FALSE(fixed.with(R"(/experiment/expect/numbers={"acquisitions": "== 3"})").sweep({.runs = 5}).passed);
  CHECK_FALSE(fixed.with(R"(/expect={"probability": {"two_holders": "> 50%"}})").run().meets_expectations);
}

}  // namespace
}  // namespace lockstep
