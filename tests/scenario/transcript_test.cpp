// One story's transcript, whole: whatever changes a run, a fact or a phrase shows here as a difference one can read.
#include <catch2/catch_test_macros.hpp>
#include <fstream>
#include <sstream>

#include "cli/common/export_run.hpp"
#include "lab/scenario/run.hpp"
#include "tests/search/explain/scenarios.hpp"
#include "tests/scenario/scenario_text.hpp"

using namespace lockstep;
using namespace lockstep::testing;

TEST_CASE("a story is told today as it was told before", "[transcript]") {
  // When the change is meant:
  //   lockstep export slow-reply-accepted --format text > tests/scenario/files/slow-reply-accepted.txt
  const ReadResult result =
      read_scenario_file(repository_directory() + "/scenarios/3-late-clients/slow-reply-accepted.json");
  REQUIRE(said(result) == "fine");
  const std::string told = export_run(*result.scenario, run(*result.scenario), ExportFormat::text);

  std::ifstream file(files_directory() + "/slow-reply-accepted.txt");
  REQUIRE(file.is_open());
  std::istringstream lines(told);
  std::string expected, found;
  for (int number = 1; std::getline(file, expected); ++number) {
    INFO("line " << number);
    REQUIRE(std::getline(lines, found));
    REQUIRE(found == expected);
  }
  CHECK_FALSE(std::getline(lines, found));
}

TEST_CASE("a transcript names a needed fault that the trace does not point to", "[transcript]") {
  const Scenario scenario = two_writers("{}", R"({"at": "0s", "pause": "a", "for": "4s"},
                                                 {"at": "3.5s", "pause": "b", "for": "20s"})");
  CHECK(export_run(scenario, run(scenario), ExportFormat::text)
            .find("(1) at 0.000 s, a pauses for 4 s;") != std::string::npos);
}
