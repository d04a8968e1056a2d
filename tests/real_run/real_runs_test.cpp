// Real runs in exports, as files, and beside their simulations.
#include <unistd.h>

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <filesystem>
#include <fstream>

#include "cli/common/export_run.hpp"
#include "lab/analysis/verdict.hpp"
#include "lab/real_run/parting.hpp"
#include "lab/real_run/run_file.hpp"
#include "lab/report/picture/recording.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/reader.hpp"
#include "tests/support/quick.hpp"
#include "tests/support/real_looking.hpp"

namespace lockstep {
namespace {

using Catch::Matchers::ContainsSubstring;
using testing::real_looking;

const char* const stories = LOCKSTEP_SOURCE_DIR "/scenarios";

Scenario scenario_in(const std::string& file) {
  ReadResult read = read_scenario_file(file);
  if (!read.scenario) throw std::runtime_error(format_problems(file, read.problems));
  return std::move(*read.scenario);
}

Scenario shipped(const std::string& name) { return scenario_in(story_named(name, stories).value_or(name)); }

real::ReadRun read_back(const std::string& text, const Scenario& scenario) {
  const std::filesystem::path file = std::filesystem::temp_directory_path() / ("real-" + std::to_string(getpid()));
  std::ofstream(file, std::ios::binary) << text;
  real::ReadRun read = real::read_run_file(file.string(), scenario);
  std::filesystem::remove(file);
  return read;
}

std::string replaced(std::string text, const std::string& from, const std::string& to) {
  return text.replace(text.find(from), from.size(), to);
}

/// The same run with each fact as `edit` leaves it.
template <class Edit>
Run edited(Run run, Edit edit) {
  run.trace.rewrite(edit);
  return run;
}

TEST_CASE("every export of a real run says that it is one, and gives no cause") {
  const Scenario scenario = shipped("gc-pause");
  const Run simulated = run(scenario);
  const Run real = real_looking(simulated, false, false);
  REQUIRE_THAT(export_run(scenario, simulated, ExportFormat::html), ContainsSubstring("How: "));
  for (const ExportFormat format : {ExportFormat::text, ExportFormat::jsonl, ExportFormat::perfetto,
                                    ExportFormat::mermaid, ExportFormat::dot, ExportFormat::svg, ExportFormat::html}) {
    const std::string text = export_run(scenario, real, format);
    CAPTURE(name_of(format));
    CHECK(text.find("Real run: ") != std::string::npos);
    for (const char* claim : {"How: ", "Cause: ", "cause: ", "with no expiry", "same file and seed"}) {
      CAPTURE(claim);
      CHECK(text.find(claim) == std::string::npos);
    }
  }
  CHECK_THAT(export_run(scenario, real, ExportFormat::mermaid), ContainsSubstring("a request about"));
  CHECK_THAT(export_run(scenario, real, ExportFormat::perfetto), ContainsSubstring("a reply about"));
  const picture::Recording recording(scenario, real);
  CHECK(std::any_of(recording.scene.notable.begin(), recording.scene.notable.end(), [&](std::uint32_t arrow) {
    return recording.story.trips[recording.scene.arrows[arrow].trip].operation == wire::op::lock_request;
  }));
}

TEST_CASE("a real library's loss signal is not told as the moment at which the lease expired") {
  const Scenario scenario = shipped("gc-pause");
  Run real = edited(real_looking(run(scenario), false, false), [acquisition = AcquisitionId()](Fact& fact) mutable {
    if (fact.kind == FactKind::granted && !acquisition) acquisition = fact.acquisition;
    if (fact.kind != FactKind::resumed) return;
    fact.kind = FactKind::extension_failed;
    fact.outcome = Outcome::no;
    fact.acquisition = acquisition;
  });
  real.history = History(real.trace);
  const std::string page = export_run(scenario, real, ExportFormat::html);
  CHECK(page.find("lock is reported lost") != std::string::npos);
  CHECK(page.find("lease expires, but") == std::string::npos);
}

TEST_CASE("a check that a real run cannot observe has not held") {
  const Scenario scenario = shipped("gc-pause");
  const auto status = [&](const Run& of, Check check) {
    return analysis::verdict_of(scenario, of).checks.at(static_cast<std::size_t>(check)).status;
  };
  const Run simulated = run(scenario);
  const Run observed = real_looking(simulated, true), unobserved = real_looking(simulated, false, false);
  for (const Check check : {Check::lease_overlap, Check::foreign_release}) {
    CHECK(status(observed, check) == analysis::CheckStatus::held);
    CHECK(status(unobserved, check) == analysis::CheckStatus::not_exercised);
  }
}

TEST_CASE("the real runs of the catalogue are drawn without the servers' state, and read back") {
  std::size_t count = 0;
  for (const std::string& file : quick::sample(scenarios_below(stories).files, 10)) {
    const Scenario scenario = scenario_in(file);
    CAPTURE(scenario.name);
    constexpr std::size_t facts_max = 600;
    const RunObserver keep_short = [](const RunProgress& now) {
      return now.trace.facts().size() < facts_max ? WatchWord::go_on : WatchWord::stop_here;
    };
    const Run real = real_looking(run(scenario, {.observers = {keep_short}}), scenario.service == "redis");
    CHECK_FALSE(picture::Recording(scenario, real).scene.has_service_state);
    const real::ReadRun back = read_back(export_run(scenario, real, ExportFormat::jsonl), scenario);
    CAPTURE(back.problem);
    CHECK((back.run &&
           export_run(scenario, *back.run, ExportFormat::html) == export_run(scenario, real, ExportFormat::html)));
    ++count;
  }
  CHECK(count > quick::or_full(5U, 50U));
}

TEST_CASE("a real run's file may be saved in any way, and has the violations that were stored") {
  Scenario scenario = shipped("gc-pause");
  const Run real = real_looking(run(scenario), true, false);
  const std::string text = export_run(scenario, real, ExportFormat::jsonl);
  REQUIRE(check_all(real.trace, real.bounds).size() > real.violations.size());
  std::string windows = "\xEF\xBB\xBF", utf16 = "\xFF\xFE";
  for (const char c : text) {
    windows += c == '\n' ? "\r\n\r\n" : std::string(1, c);
    utf16 += {c, '\0'};
  }
  scenario.title = "Another title";
  for (const std::string& saved : {text, windows, utf16, text.substr(0, text.size() - 1)}) {
    const real::ReadRun read = read_back(saved, scenario);
    CAPTURE(read.problem);
    CHECK((read.run && read.run->trace.scenario_role() == ScenarioRole::guides &&
           read.run->trace.digest() == real.trace.digest() && read.run->violations.size() == real.violations.size()));
  }
}

TEST_CASE("a damaged file of a real run is refused with place and cause") {
  const Scenario scenario = shipped("gc-pause");
  const Run simulated = run(scenario), real = real_looking(simulated, true);
  const std::string text = export_run(scenario, real, ExportFormat::jsonl);
  const auto with_kind = [&](FactKind from, FactKind to) {
    return real::run_file_text(
        {.trace = edited(real, [&](Fact& fact) { fact.kind = fact.kind == from ? to : fact.kind; }).trace,
         .history = real.history},
        scenario, real);
  };
  const std::pair<std::string, const char*> cases[] = {
      {"", "line 1: the file is empty"},
      {text.substr(0, text.size() - 9), "truncated"},
      {text.substr(0, text.rfind("{\"at_ns\"")), "truncated"},
      {text + text.substr(text.rfind("{\"at_ns\"")), "follows the end"},
      {text.substr(text.find('\n') + 1), "line 1: expected the header"},
      {export_run(scenario, simulated, ExportFormat::jsonl), "line 1: this is the trace of a simulation"},
      {replaced(text, "\"version\":1", "\"version\":2"), "later release"},
      {replaced(text, "\"process_id\":1", "\"process_id\":99"),
       "line 2: \"process_id\": expected a whole number from 0 to"},
      {replaced(text, "\"process_id\":1", "\"process_id\":2"), "line 2: \"process\": expected"},
      {replaced(text, "\"message\":0", "\"message\":99999999999"), "line 2: \"message\""},
      {replaced(text, "\"at_ns\":0,\"kind\"", "\"at_ns\":7,\"kind\""), "line 3: the event"},
      {replaced(text, "\"started\"", "\"term_begun\""), "line 2: \"kind\""},
      {replaced(text, "\"extra\":0", "\"extra\":1"), "do not match \"digest\""},
      {replaced(text, "\"mutual_exclusion\"", "\"deadlock\""), "header_digest"},
      {with_kind(FactKind::stopped, FactKind::resumed), "is not paused"},
      {with_kind(FactKind::release_started, FactKind::refused), "granted or refused before"},
      {with_kind(FactKind::acquire_started, FactKind::granted), "has not started"},
      {with_kind(FactKind::message_sent, FactKind::message_lost), "was not sent"},
  };
  for (const auto& [damaged, message] : cases)
    CHECK_THAT(read_back(damaged, scenario).problem, ContainsSubstring(message));

  Scenario longer = scenario;
  longer.duration *= 2;
  CHECK_THAT(read_back(text, longer).problem, ContainsSubstring("another scenario") && ContainsSubstring("/duration"));
  CHECK_THAT(real::read_run_file("/dev/zero", scenario).problem, ContainsSubstring("larger than 64 MiB"));
}

TEST_CASE("runs part where their programs do, not where their times or messages do") {
  const Scenario scenario = shipped("gc-pause");
  const Run simulated = run(scenario), real = real_looking(simulated, false);
  const Run later = edited(real, [](Fact& fact) { fact.at = fact.at + 3ms; });
  CHECK(real::parting_of(simulated.trace, later.trace) ==
        "The runs agree in their grants, refusals, releases and writes.");

  const Run cut_short = real_looking(run(scenario, {.until = 5s}), false);
  CHECK_THAT(real::parting_of(simulated.trace, cut_short.trace), ContainsSubstring("until the shorter one ends at 5"));

  Scenario calm = scenario;
  calm.faults.clear();
  CHECK_THAT(real::parting_of(simulated.trace, real_looking(run(calm), false).trace),
             ContainsSubstring("in the simulation log accepts bob's write") &&
                 ContainsSubstring("in the real run log accepts alice's write"));
}

}  // namespace
}  // namespace lockstep
