// Locks with one wrong line: the steps of their failures lead to that line.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <fstream>
#include <regex>

#include "lab/analysis/cause/tested_cause.hpp"
#include "lab/report/cause_json.hpp"
#include "tests/analysis/cause_oracle.hpp"
#include "tests/search/explain/scenarios.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::testing {
namespace {

using Lines = std::vector<std::string>;

constexpr std::pair<const char*, const char*> rewrites[] = {{R"(, "NX")", ""},
                                                            {R"("NX")", R"("XX")"},
                                                            {R"(, "PX", \S+\))", ")"},
                                                            {R"("PX")", R"("EX")"},
                                                            {R"("PEXPIRE")", R"("EXPIRE")"},
                                                            {R"(random_token\(\))", R"("token")"},
                                                            {R"(\bif .+? then)", "if true then"},
                                                            {R"(\bif .+? then)", "if false then"},
                                                            {R"( and now\(\) < [\w.]+)", ""},
                                                            {R"(\bsent \+)", "now() +"},
                                                            {R"(\+ ttl\b)", "+ 2 * ttl"},
                                                            {R"(, ttl\))", ", 100)"},
                                                            {">= quorum", ">= quorum - 1"},
                                                            {R"(\) \+ 1$)", ")"},
                                                            {R"(\breturn false\b)", "return lease"},
                                                            {R"(^\s+(release\(|lease\.\w+ = ).*)", ""}};

bool has_match(const std::string& text, const std::string& pattern) {
  return std::regex_search(text, std::regex(pattern));
}

/// The lines by which line `wrong` can act, counted from 1. A command acts by itself, and a server's script or a
/// constant where it is used. Any other line acts by what its function returns, or by a command that it prepares.
std::set<int> effects_of(const Lines& lock, std::size_t wrong) {
  std::size_t begin = wrong;
  while (!lock[begin].starts_with("function") && !lock[begin].starts_with("local")) --begin;
  std::smatch name;
  std::set<int> lines;
  if (std::regex_search(lock[begin], name, std::regex(R"(^local (\w+))"))) {
    for (std::size_t i = wrong + 1; i < lock.size(); ++i)
      if (lock[i].starts_with("  ") && has_match(lock[i], "\\b" + name[1].str() + "\\b"))
        lines.merge(effects_of(lock, i));
    return lines;
  }
  if (has_match(lock[wrong], R"(redis\.call)")) return {static_cast<int>(wrong) + 1};
  const char* const effect = has_match(lock[wrong], "random_token") ? R"(return|lease\.token)" : "return";
  for (std::size_t i = wrong; lock[i] != "end"; ++i)
    if (has_match(lock[i], effect)) lines.insert(static_cast<int>(i) + 1);
  return lines;
}

/// Random starts, and at most one pause, crash or partition.
Scenario schedule_of(const Lines& lock, int nodes, bool renews, std::uint64_t seed) {
  std::uint64_t draws = seed * 100;
  const auto below = [&draws](std::uint64_t end) { return random::mix(++draws) % end; };
  const auto ms = [&](std::uint64_t end) { return fmt::format("{}ms", 1 + below(end)); };
  Json patch = {{"duration", "150s"},
                {"nodes", {{"count", nodes}}},
                {"algorithm",
                 {{"name", nullptr},
                  {"lua", fmt::format("{}\n", fmt::join(lock, "\n"))},
                  {"ttl", "10s"},
                  {"retry_delay", "500ms"}}},
                {"clients", {{"b", {{"starts", ms(9000)}}}}}};
  if (renews) patch["algorithm"]["extension"] = {{"every", "3s"}};
  patch["clients"]["c"] = {{"starts", ms(20'000)},
                           {"does", Json::parse(R"([{"acquire": "l"}, {"work": "4s"}, {"release": "l"}])")}};
  const std::string client = below(2) == 0 ? "a" : "b",
                    node = fmt::format("n{}", 1 + below(static_cast<std::uint64_t>(nodes)));
  const Json kinds[] = {{{"pause", client}},
                        {{"pause", node}},
                        {{"crash", client}},
                        {{"partition", Json::array({Json::array({client}), Json::array({node})})}}};
  Json fault = kinds[below(4)];
  if (below(2) == 0)
    fault["when"] = {
        {"client", client}, {"fact", "message_sent"}, {"nth", 1 + below(4 * static_cast<std::uint64_t>(nodes))}};
  else
    fault["at"] = ms(12'000);
  if (!fault.contains("crash")) fault["for"] = ms(25'000);
  Scenario scenario = two_writers(patch.dump(), below(10) == 0 ? "" : fault.dump());
  if (renews) scenario.clients[0].does[2].duration = Distribution::constant(14s);
  return scenario;
}

struct Score {
  std::size_t mutants = 0, failures = 0, found = 0;
  std::string misses;
};

void judge_mutant(const Lines& mutant, const std::set<int>& effects, int nodes, bool renews,
                  const std::vector<CheckSet>& usual, const std::string& name, Score& score) {
  const Score before = score;
  for (std::uint64_t seed = 0; seed < usual.size(); ++seed) try {
      if (usual[seed].any()) continue;
      const Scenario scenario = schedule_of(mutant, nodes, renews, seed);
      const Run done = run(scenario, {.events_max = 100'000});
      if (done.violations.empty()) continue;
      const Violation& violation = done.violations[headline_violation(done.violations).value()];
      const Cause cause = cause_of(RunAccount(done).account, violation);
      CAPTURE(name, seed, describe(cause));
      CHECK(CauseOracle(scenario, done, violation).check_events(json_of(done.trace, violation, cause)).empty());
      ++score.failures;
      if (std::any_of(cause.steps.begin(), cause.steps.end(), [&](const CauseStep& step) {
            return std::any_of(step.lines.begin(), step.lines.end(), [&](int line) { return effects.contains(line); });
          }))
        ++score.found;
      else if (score.failures - score.found == before.failures - before.found + 1)
        score.misses += fmt::format("{}, seed {}: {}\n", name, seed, describe(cause));
    } catch (const RunError&) {
      continue;  // its script fails, which has a message with the line
    }
  score.mutants += score.failures > before.failures ? 1 : 0;
}

TEST_CASE("the steps of a mutant's failure have the command or the decision of its wrong line") {
  const std::tuple<const char*, int, bool> locks[] = {{"examples/lua/set-nx-px.lua", 1, false},
                                                      {"examples/lua/set-nx-px.lua", 1, true},
                                                      {"examples/lua/redlock.lua", 3, false},
                                                      {"examples/lua/redlock.lua", 3, true},
                                                      {"assignments/solutions/5-fencing.lua", 1, false}};
  Score score;
  for (const auto& [file, nodes, renews] : locks) {
    Lines lock;
    std::ifstream in(std::string(LOCKSTEP_SOURCE_DIR "/") + file);
    for (std::string line; std::getline(in, line);) lock.push_back(line);
    std::vector<CheckSet> usual;
    while (usual.size() < quick::or_full(12U, 100U))
      usual.push_back(violated_checks(run(schedule_of(lock, nodes, renews, usual.size()))));
    for (std::size_t line = 0; line < lock.size(); ++line)
      for (const auto& [pattern, replacement] : rewrites) {
        Lines mutant = lock;
        mutant[line] =
            std::regex_replace(lock[line], std::regex(pattern), replacement, std::regex_constants::format_first_only);
        if (mutant != lock && !lock[line].starts_with("--"))
          judge_mutant(mutant, effects_of(lock, line), nodes, renews, usual,
                       fmt::format("{}:{}: {}", file, line + 1, mutant[line]), score);
      }
  }
  CAPTURE(score.mutants, score.failures, score.found);
  INFO(score.misses);
  CHECK(score.mutants >= 40);
  CHECK(score.found * 100 >= score.failures * 95);
}

TEST_CASE("nine causes in ten of the catalogue have at most eight steps") {
  std::size_t causes = 0, short_ones = 0;
  for (const std::string& file : scenarios_below(LOCKSTEP_SOURCE_DIR "/scenarios").files) {
    const Scenario scenario = read_scenario_file(file).scenario.value();
    const Run done = run(scenario);
    if (done.violations.empty()) continue;
    ++causes;
    short_ones +=
        tested_cause_of(scenario, done, done.violations[headline_violation(done.violations).value()]).steps.size() <= 8
            ? 1U
            : 0U;
  }
  CAPTURE(causes, short_ones);
  CHECK(causes > 150);
  CHECK(short_ones * 10 >= causes * 9);
}

}  // namespace
}  // namespace lockstep::testing
