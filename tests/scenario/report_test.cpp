// What the program says about runs: the row, the page and the line of JSON.
#include "lab/report/report.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <nlohmann/json.hpp>
#include <sstream>

#include "lab/report/test_cases.hpp"
#include "tests/scenario/catalogue_story.hpp"
#include "tests/support/history_builder.hpp"

using namespace lockstep;
using Catch::Matchers::ContainsSubstring;

namespace {

Scenario paused_client() {
  Scenario scenario;
  scenario.file = "stories/paused-client.json";
  scenario.name = "paused-client";
  scenario.title = "A paused client outlives its lease";
  scenario.question = "Does her late write reach the disk?";
  scenario.lesson = "A lease ends whether or not its holder knows.";
  scenario.seed = 7;
  scenario.duration = 20s;
  scenario.expect.never = {Check::lease_overlap};
  scenario.expect.sometimes = {Check::mutual_exclusion};
  return scenario;
}

/// Alice's lease ends at 11 s; bob is granted at 12 s; alice leaves at 15 s.
Run overlap() {
  HistoryBuilder story;
  const ProcessId alice = story.client("alice");
  const ProcessId bob = story.client("bob");
  const Resource file = story.resource("file");
  const AcquisitionId a = story.at(1s).acquire(alice, file);
  story.at(1001ms).grant(a, {.until = 11s});
  const AcquisitionId b = story.at(2s).acquire(bob, file);
  story.at(12s).grant(b, {.until = 22s});
  story.at(15s).release(a);
  story.at(16s).release(b);
  story.at(20s).end();
  Run run;
  run.seed = 7;
  run.trace = story.trace();
  run.history = History(run.trace);
  run.violations = check_all(run.trace, run.history, {});
  run.counters = {.events = 1234, .messages = 456, .requests = 321, .timeouts = 3};
  run.servers.push_back({.name = "n1", .busy = 5s, .commands = 40, .queue_longest = 2, .queue_mean = 0.5});
  return run;
}

struct Desk {
  std::ostringstream out, err;
  Console console{.out = out, .err = err};
};

}  // namespace

TEST_CASE("a line of JSON has every field of the contract", "[report]") {
  const std::string text = json_line(summarise(paused_client(), overlap()), {});
  CHECK(text.find('\n') == std::string::npos);
  const auto line = nlohmann::json::parse(text);
  CHECK(line["scenario"] == "paused-client");
  CHECK(line["file"] == "stories/paused-client.json");
  CHECK(line["seed"] == 7);
  CHECK(line["digest"].get<std::string>() == to_hex(overlap().trace.digest()));
  CHECK(line["simulated_ns"] == 20'000'000'000);
  CHECK(line["events"] == 1234);
  CHECK(line["messages"] == 456);
  CHECK(line["requests"] == 321);
  CHECK(line["timeouts"] == 3);
  CHECK(line["acquisitions"] == 2);
  CHECK(line["refusals"] == 0);
  CHECK(line["releases"] == 2);
  for (const char* check : {"lease_overlap", "mutual_exclusion", "stale_write", "lost_update", "foreign_release",
                            "token_order", "stuck_lock", "starvation", "deadlock"}) {
    INFO(check);
    CHECK(line["violations"][check].is_number_integer());
  }
  CHECK(line["violations"]["mutual_exclusion"] == 1);
  CHECK(line["first_violation"]["check"] == "mutual_exclusion");
  CHECK(line["first_violation"]["at_ns"] == 12'000'000'000);
  CHECK(line["first_violation"]["clients"] == nlohmann::json::array({"alice", "bob"}));
  CHECK(line["first_violation"]["resource"] == "file");
  CHECK_THAT(line["first_violation"]["text"].get<std::string>(), ContainsSubstring("alice and bob"));
  CHECK(line["acquire_latency_ns"] ==
        nlohmann::json::parse(R"({"count":2,"p50":1000000,"p90":10000000000,"p99":10000000000,"max":10000000000})"));
  CHECK(line["expectations"][0]["text"] == "never lease_overlap");
  CHECK(line["expectations"][0]["held"] == true);
  CHECK(line["ok"] == true);
  CHECK(line["servers"][0]["utilisation"] == 0.25);
  CHECK_FALSE(line.contains("wall_s"));
}

TEST_CASE("numbers in JSON stay exact, and a run without violations says null", "[report]") {
  Run run = overlap();
  run.violations.clear();
  run.seed = UINT64_MAX;
  const std::string text = json_line(summarise(paused_client(), run), {});
  CHECK_THAT(text, ContainsSubstring(R"("seed":"18446744073709551615")"));
  CHECK_THAT(text, ContainsSubstring("\"simulated_ns\":20000000000,"));
  CHECK_THAT(text, ContainsSubstring("\"first_violation\":null"));
  CHECK_THAT(text, ContainsSubstring("\"ok\":false"));
}

TEST_CASE("a name that is no UTF-8 does not break the line of JSON", "[report]") {
  Scenario scenario = paused_client();
  scenario.title = "caf\xE9";
  CHECK(nlohmann::json::accept(json_line(summarise(scenario, overlap()), {})));
}

TEST_CASE("what broke is said in plain words, the worst of it", "[report]") {
  Summary summary;
  CHECK(what_broke(summary) == "none");
  summary.harm = Harm::blemish;
  summary.violation_counts[static_cast<std::size_t>(Check::foreign_release)] = 2;
  CHECK(what_broke(summary) == "foreign release");
  summary.violation_counts[static_cast<std::size_t>(Check::mutual_exclusion)] = 1;
  CHECK(what_broke(summary) == "two holders");
  summary.numbers = {{"accepted_writes", 1}, {"rejected_writes", 1}};
  CHECK(what_broke(summary) == "two holders, data intact");
  summary.harm = Harm::data;
  CHECK(what_broke(summary) == "data corrupted");
}

TEST_CASE("who never got the lock is named, with how long it waited", "[report]") {
  HistoryBuilder story;
  const ProcessId alice = story.client("alice"), bob = story.client("bob"), carol = story.client("carol");
  const Resource file = story.resource("file");
  story.at(1s).hold(alice, file);
  const AcquisitionId c = story.at(2s).acquire(carol, file);
  story.at(4s).refuse(c);
  story.at(5s).acquire(bob, file);
  story.at(20s).end();
  Run run;
  run.trace = story.trace();
  run.history = History(run.trace);
  run.violations = check_all(run.trace, run.history, {});
  Desk desk;
  const std::string page = full_report(desk.console, summarise(paused_client(), run), {});
  CHECK_THAT(page, ContainsSubstring("still waiting at the end: bob for 15 s\n"));
  CHECK_THAT(page, ContainsSubstring("gave up: carol after 2 s\n"));
  CHECK_THAT(page, !ContainsSubstring("who wants the lock gets it"));
}

TEST_CASE("the table has a row per scenario, with columns that fit them all", "[report]") {
  Desk desk;
  const VerdictTable table(desk.console, {{"paused-client", "A paused client outlives its lease"}, {"x", "y"}}, {});
  CHECK(table.heading() ==
        "          scenario       title                               grants   first at  violation");
  CHECK(table.row(summarise(paused_client(), overlap())) ==
        "ok        paused-client  A paused client outlives its lease       2   12.000 s  two holders");
}

TEST_CASE("in 80 columns a row has room for the longest name and what broke", "[report]") {
  Desk desk;
  desk.console.width = 80;
  const std::string longest(36, 'n');
  const VerdictTable table(desk.console, {{longest, "A paused client outlives its lease"}}, {});
  Scenario scenario = paused_client();
  scenario.name = longest;
  CHECK(columns_of(table.heading()) <= 80);
  CHECK(table.row(summarise(scenario, overlap())) == "ok        " + longest + "   12.000 s  two holders");
  for (std::size_t check = 0; check < check_count; ++check) CHECK(columns_of(title_of(static_cast<Check>(check))) <= 23);
}

TEST_CASE("on a terminal the title gives way, and the row fits the width", "[report]") {
  Desk desk;
  desk.console.width = 100;
  const VerdictTable table(desk.console, {{"paused-client", std::string(200, 'x')}}, {});
  Scenario scenario = paused_client();
  scenario.title = std::string(200, 'x');
  const std::string row = table.row(summarise(scenario, overlap()));
  CHECK(columns_of(row) <= 100);
  CHECK_THAT(row, ContainsSubstring("x...") && ContainsSubstring("two holders"));
}

TEST_CASE("a failed expectation becomes a sentence", "[report]") {
  Scenario scenario = paused_client();
  scenario.expect = {.never = {}, .sometimes = {Check::deadlock}, .numbers = {}};
  const Summary summary = summarise(scenario, overlap());
  CHECK_FALSE(summary.ok());
  std::vector<analysis::TestCase> failures = summary.test_verdict().cases;
  std::erase_if(failures, [](const analysis::TestCase& one) { return one.status != analysis::TestCase::Status::failed; });
  REQUIRE(failures.size() == 1);
  CHECK(failures.front().line() == "expected sometimes deadlock, but it never happened");
}

TEST_CASE("the closing line counts", "[report]") {
  using enum analysis::TestResult;
  CHECK(closing_line({held, held}, "scenario") == "2 scenarios, all as expected.");
  CHECK(closing_line({held}, "scenario") == "1 scenario, as expected.");
  CHECK(closing_line({held, failed, not_tested, failed}, "scenario") == "4 scenarios, 1 as expected, 2 NOT, 1 not tested.");
}

TEST_CASE("the page about one run tells question, settings, verdicts and lesson", "[report]") {
  Desk desk;
  const std::string page = full_report(desk.console, summarise(paused_client(), overlap()), {});
  CHECK_THAT(page, ContainsSubstring("A paused client outlives its lease\n  Does her late write reach the disk?\n"));
  CHECK_THAT(page, ContainsSubstring("  seed       7\n"));
  CHECK_THAT(page, ContainsSubstring("  duration   20s\n"));
  CHECK_THAT(page, ContainsSubstring("simulated 20 s: 1234 events, 456 messages, 321 requests, 3 timeouts"));
  CHECK(page.starts_with("Verdict\n  Mutual exclusion violated: alice and bob "));
  CHECK_THAT(page, ContainsSubstring("12.000 s  mutual_exclusion"));
  CHECK_THAT(page, ContainsSubstring("  held      never lease_overlap\n"));
  CHECK_THAT(page, ContainsSubstring("A lease ends whether or not its holder knows."));
  CHECK_THAT(page, ContainsSubstring("ok: 2 of 2 expectations held. Digest "));
  CHECK_THAT(page, !ContainsSubstring("\033"));
  CHECK_THAT(page, !ContainsSubstring("stopped before"));
}

TEST_CASE("the page gives verdict, cause, programs, numbers and settings, and only checks that apply", "[report]") {
  Desk desk;
  const Scenario pause = testing::catalogue_story("gc-pause");
  const std::string page = full_report(desk.console, summarise_with_cause(pause, run(pause)), {});
  std::size_t at = 0;
  for (const char* part : {"Verdict\n  Data corrupted", "Checked, none found: lease overlap, foreign release, lock unavailable,",
                           "\nCause\n  The holder was paused", "\nClients\n  alice  acquire region, read log, work 2s,",
                           "\nNumbers\n", "\nSettings\n", "at 1s: pause alice, for 79s"}) {
    INFO(part);
    at = page.find(part, at);
    REQUIRE(at != std::string::npos);
  }
}

TEST_CASE("a run that was cut short says so", "[report]") {
  Desk desk;
  Scenario scenario = paused_client();
  scenario.duration = 60s;
  CHECK_THAT(full_report(desk.console, summarise(scenario, overlap()), {}),
             ContainsSubstring("(stopped before the scenario's 60 s)"));
}

TEST_CASE("the page shows the first ten violations and counts the others", "[report]") {
  Desk desk;
  Run run = overlap();
  const Violation one = run.violations.front();
  run.violations.assign(25, one);
  SECTION("those that differ only in their times are one") {
    const std::string page = full_report(desk.console, summarise(paused_client(), run), {});
    CHECK_THAT(page, ContainsSubstring("own clock. (25"));
    CHECK_THAT(page, !ContainsSubstring("more"));
    return;
  }
  for (std::size_t i = 0; i < run.violations.size(); ++i) run.violations[i].clients.assign(i + 1, one.clients[0]);
  const std::string page = full_report(desk.console, summarise(paused_client(), run), {});
  CHECK_THAT(page, ContainsSubstring("... and 15 more"));
  CHECK_THAT(page, ContainsSubstring("mutual_exclusion 25"));
}

TEST_CASE("colour appears only where the console has it", "[report]") {
  Desk desk;
  const Summary summary = summarise(paused_client(), overlap());
  CHECK_THAT(full_report(desk.console, summary, {}), !ContainsSubstring("\033"));
  desk.console.colour = true;
  CHECK_THAT(full_report(desk.console, summary, {}), ContainsSubstring("\033["));
}

TEST_CASE("real time is told only when asked for", "[report]") {
  Desk desk;
  Summary summary = summarise(paused_client(), overlap());
  const std::string before = full_report(desk.console, summary, {}) + json_line(summary, {});
  summary.wall_s = 1.25;
  CHECK(full_report(desk.console, summary, {}) + json_line(summary, {}) == before);
  CHECK_THAT(full_report(desk.console, summary, {.timing = true}), ContainsSubstring("took 1.250 s of real time"));
  CHECK(nlohmann::json::parse(json_line(summary, {.timing = true}))["wall_s"] == 1.25);
}
