// A verdict depends neither on a scenario's title nor on what its clients are called.
#include <boost/algorithm/string/replace.hpp>

#include "lab/analysis/contract/breach_cause.hpp"
#include "lab/sweep/engine/plan.hpp"
#include "sim/kernel/random.hpp"
#include "tests/search/explore/support.hpp"

namespace lockstep::explore {
namespace {

/// Of words that reports and the search use themselves.
std::string drawn_words(std::uint64_t seed, char separator) {
  constexpr std::array words = {"the", "n1", "injected", "worker", "job", "Counterexample", "for", "alice", "zz", "A"};
  return words.at(random::mix(2 * seed) % words.size()) + std::string(1, separator) +
         words.at(random::mix(2 * seed + 1) % words.size());
}

TEST_CASE("a counterexample keeps its verdict under any title, and one without the key by its title", "[names]") {
  Options options = with_menu("step_clock");
  options.timing = fixed_timing;
  const Result result = search(two_workers(R"({"algorithm": {"name": "node-redlock"}})"), options);
  const auto found = std::find_if(result.findings.begin(), result.findings.end(),
                                  [](const Finding& one) { return one.breach && !one.is_violation; });
  REQUIRE(found != result.findings.end());
  const auto names_breach = [](const Json& json) {
    const Scenario scenario = contract::parse(to_json(contract::parse(json)));
    const Run done = run(scenario);
    const bool is_named = !summarise_with_cause(scenario, done).broken.empty();
    CHECK(analysis::verdict_with_breach(scenario, done).conclusion.starts_with("The lock breaks") == is_named);
    return is_named;
  };
  Json json = to_json(found->scenario);
  const Json released = contract::patched(json, R"({"counterexample": null})");
  CHECK(names_breach(released));
  CHECK(behaviour_key(released, "", true) == behaviour_key(json, "", true));
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    json["title"] = (seed % 2 == 0 ? "Counterexample for " : "") + drawn_words(seed, ' ');
    CHECK(names_breach(json));
    CHECK_FALSE(names_breach(contract::patched(json, R"({"counterexample": false})")));
  }
}

std::vector<std::string> verdicts_in(const std::string& text) {
  const Scenario scenario = contract::parse(Json::parse(text));
  const Run done = run(scenario);
  std::vector<std::string> verdicts;
  verdicts.reserve(done.violations.size() + 1);
  for (const Violation& one : done.violations) verdicts.emplace_back(name_of(one.check));
  if (const auto breach = first_breach(analysis::contract_of(scenario), scenario, done))
    verdicts.emplace_back(name_of(breach->obligation));
  return verdicts;
}

// Random streams are named after their clients, so these scenarios draw no delays.
TEST_CASE("renaming clients changes no violation and no broken obligation", "[names]") {
  int failing = 0;
  for (const std::string lock : {"get-then-del", "setnx-then-expire", "wall-validity", "blind-renewal", "correct-fair",
                                 "correct-watchdog", "correct-fenced", "correct-etcd-key"})
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
      Json json = two_workers_json(
          R"({"duration": "90s", "nodes": {"count": 1}, "algorithm": {"name": null, "retry_delay": "700ms"}})");
      json["algorithm"]["lua"] = text_of_lock("tests/search/explore/locks/" + lock + ".lua");
      if (lock == "correct-etcd-key") json["nodes"]["service"] = "etcd";
      const char* const victim = seed % 3 == 0 ? "bob" : "alice";
      json["faults"].push_back({{"when", {{"client", victim}, {"fact", "message_sent"}, {"nth", 1 + seed % 5}}},
                                {seed % 4 == 0 ? "crash" : "pause", victim},
                                {"for", format_duration(1ms * static_cast<int>(1 + random::mix(seed) % 30'000))}});
      std::string renamed = json.dump();
      const std::vector<std::string> verdicts = verdicts_in(renamed);
      boost::replace_all(renamed, "\"alice\"", '"' + drawn_words(seed, '-') + '"');
      boost::replace_all(renamed, "\"bob\"", '"' + drawn_words(seed + 100, '_') + '"');
      INFO(renamed);
      CHECK(verdicts_in(renamed) == verdicts);
      failing += verdicts.empty() ? 0 : 1;
    }
  CHECK(failing > 40);
}

}  // namespace
}  // namespace lockstep::explore
