// The tested causes of generated scenarios. The oracle writes the named faults into a scenario of their own.
#include <fmt/format.h>

#include "sim/analysis/tested_cause/tested_cause.hpp"
#include "sim/check/words.hpp"
#include "tests/analysis/cause_oracle.hpp"
#include "tests/analysis/counterexamples.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::testing {
namespace {

class FaultyScenarios {
 public:
  /// Nothing: this lock cannot be used in the way that was drawn.
  std::optional<Scenario> next() {
    const LockUnderTest& lock = locks_[below(locks_.size())];
    const Scenario base = scenario_for(lock, below(10'000));
    Json json = to_json(base);
    json["duration"] = "70s";
    json["bounds"] = {{"stuck_lock", "25s"}, {"starvation", "50s"}};
    std::vector<std::string> clients = {"alice", "bob", "carol"}, servers;
    servers.reserve(base.nodes.size());
    for (const NodeSpec& node : base.nodes) servers.push_back(node.name);
    json.erase("clients");
    if (below(5) == 0) {
      clients = {"worker-1", "worker-2"};
      json["jobs"] = {{"every", "12s"}, {"takes", ms(3000, 8000)}, {"workers", 2}, {"lock", "all"}};
      json["algorithm"]["retry_count"] = 0;
    } else {
      const std::size_t rounds = 1 + below(4) / 3;
      for (const std::string& name : clients) {
        Json& client = json["clients"][name] = {{"starts", ms(2000, 5000)}};
        for (std::size_t round = 0; round < rounds; ++round)
          for (const Json& step : Json::array({{{"acquire", "job"}},
                                               {{"read", "data"}},
                                               {{"work", ms(4000, 8000)}},
                                               {{"write", "data"}},
                                               {{"release", "job"}}}))
            client["does"].push_back(step);
      }
    }
    json["faults"] = Json::array();
    for (std::size_t count = 2 + below(3); count > 0; --count) json["faults"].push_back(fault(clients, servers));
    return read_scenario_json(json, "generated.json", "").scenario;
  }

 private:
  std::size_t below(std::size_t end) { return random::mix(++draws_) % end; }
  std::string ms(std::size_t low, std::size_t high) { return fmt::format("{}ms", low + below(high - low)); }

  Json fault(const std::vector<std::string>& clients, const std::vector<std::string>& servers) {
    const std::string &client = clients[below(clients.size())], &server = servers[below(servers.size())];
    const std::string& anyone = below(2) == 0 ? client : server;
    const Json random_length = {{"exponential", "4s"}};
    const std::vector<Json> kinds = {{{"pause", client}},
                                     {{"pause", anyone}},
                                     {{"suspend", client}},
                                     {{"slow", client}, {"times", 2 + below(3)}},
                                     {{"crash", anyone}},
                                     {{"crash", server}, {"for", ms(100, 2000)}},
                                     {{"partition", Json::array({Json::array({client}), servers})}},
                                     {{"partition", Json::array({Json::array({server})})}},
                                     {{"stall", Json::array({Json::array({client}), Json::array({"data"})})}},
                                     {{"step_clock", anyone}, {"by", (below(2) == 0 ? "-" : "") + ms(1, 20'000)}},
                                     {{"pause", clients}, {"rate", "4/min"}, {"for", random_length}},
                                     {{"crash", servers}, {"every", {{"exponential", "20s"}}}, {"for", random_length}}};
    Json one = kinds[below(kinds.size())];
    if (!one.contains("rate") && !one.contains("every")) one["at"] = ms(1500, 20'000);
    if (!one.contains("for") && !one.contains("by")) one["for"] = ms(1000, 28'000);
    return one;
  }

  std::vector<LockUnderTest> locks_ = all_locks();
  std::uint64_t draws_ = 77;
};

/// A run that has only the faults of `evidence`, and its violations of this check and these clients.
Run run_with(Scenario scenario, const Run& done, const Violation& violation, const std::vector<Evidence>& evidence) {
  const std::vector<FaultSpec> original = std::exchange(scenario.faults, {});
  for (const Evidence& one : evidence) {
    if (!one.occurrence) continue;
    FaultSpec& pinned = scenario.faults.emplace_back(original.at(one.occurrence->fault));
    if (pinned.at) continue;
    pinned.rate.reset();
    pinned.every.reset();
    pinned.at = Distribution::constant(one.occurrence->at.since_zero());
    pinned.lasts = Distribution::constant(one.occurrence->lasts.value());
    pinned.processes = {std::string(done.trace.name_of(one.occurrence->processes.at(0)))};
  }
  Run found = run(scenario);
  std::erase_if(found.violations, [&violation](const Violation& one) {
    return one.check != violation.check ||
           std::any_of(violation.clients.begin(), violation.clients.end(), [&one](ProcessId client) {
             return std::count(one.clients.begin(), one.clients.end(), client) == 0;
           });
  });
  return found;
}

/// All that may have ended a key before the violation, or left one without a holder in a wait.
auto key_events_of(const Run& done, const Violation& violation) {
  const TrueTime until = violation.at + (is_liveness(violation.check) ? violation.lasted : 0s);
  using enum FactKind;
  std::vector<std::tuple<FactKind, ProcessId, TrueTime>> events;
  for (const Fact& fact : done.trace.facts())
    if (fact.at <= until &&
        (fact.kind == key_set || fact.kind == key_retimed || fact.kind == key_expired || fact.kind == key_deleted ||
         fact.kind == crashed || (fact.kind == wall_clock_set && done.trace.role_of(fact.process) == Role::node)))
      events.emplace_back(fact.kind, fact.process, fact.at);
  return events;
}

/// A pause is in the trace, and ends when the scenario says, unless a crash or the run's end comes first.
bool is_true_pause(const FaultSpec& spec, const Trace& trace, const Evidence& pause, const std::string& words) {
  const TrueTime begin = spec.at ? TrueTime(spec.at->base()) : pause.occurrence->at;
  TrueTime end = std::min(trace.end(), begin + (spec.at ? spec.lasts->base() : pause.occurrence->lasts.value()));
  bool has_begun = false;
  for (const Fact& fact : trace.facts()) {
    if (fact.process != pause.group.at(0) || fact.at < begin) continue;
    if (fact.kind == (spec.kind == FaultKind::stop ? FactKind::stopped : FactKind::suspended) && fact.at == begin)
      has_begun = true;
    if (fact.kind == FactKind::crashed) end = std::min(end, fact.at);
  }
  return has_begun && words.find(fmt::format("from {} to {}", words_of(begin), words_of(end))) != std::string::npos;
}

CauseOracle::Objections objections_to(const Cause& cause, const Scenario& scenario, const Run& done,
                                      const Violation& violation) {
  const CauseOracle oracle(scenario, done, violation);
  CauseOracle::Objections objections;
  const Run alone = run_with(scenario, done, violation, cause.evidence);
  const auto is_as_stated = [&](const Violation& one) {
    return one.at == violation.at + cause.begin_shift &&
           (!is_liveness(one.check) || one.lasted == violation.lasted + cause.wait_shift);
  };
  if (alone.violations.empty())
    objections.emplace_back("the faults do not suffice");
  else if (std::none_of(alone.violations.begin(), alone.violations.end(), is_as_stated))
    objections.emplace_back("the faults give the violation at another time");
  const std::string sentence = describe(done.trace, cause);
  for (const Fact& fact : done.trace.facts()) {
    if (fact.kind != FactKind::restarted && fact.kind != FactKind::crashed) continue;
    const std::string loss =
        fmt::format("key was gone from {} at {}", done.trace.name_of(fact.process), words_of(fact.at));
    if (sentence.find(loss) == std::string::npos) continue;
    const auto is_that_crash = [&fact](const Evidence& one) {
      return one.occurrence && (one.at == fact.at || one.until == fact.at);
    };
    if (scenario.nodes.size() == 1 && std::none_of(cause.evidence.begin(), cause.evidence.end(), is_that_crash))
      objections.emplace_back("the crash that lost the key is not named");
  }
  for (std::size_t i = 0; i < cause.evidence.size() && cause.fault_test == FaultTest::minimal; ++i) {
    if (!cause.evidence[i].occurrence) continue;
    std::vector<Evidence> fewer = cause.evidence;
    fewer[i].occurrence.reset();
    const Run without = run_with(scenario, done, violation, fewer);
    // The fault that ended or orphaned the key stays in any case.
    for (const Violation& again : without.violations)
      if (is_as_stated(again) && again.clients == violation.clients &&
          key_events_of(without, again) == key_events_of(alone, again))
        objections.push_back(fmt::format("fault {} is needless", cause.evidence[i].occurrence->fault));
  }
  for (const Cause& clause : clauses_of(cause)) {
    const Evidence& first = clause.evidence.front();
    const std::string words = describe(done.trace, clause);
    const FaultSpec* spec = first.occurrence ? &scenario.faults[first.occurrence->fault] : nullptr;
    if (spec == nullptr || (spec->kind != FaultKind::stop && spec->kind != FaultKind::suspend))
      for (const std::string& one : oracle.check_evidence("unknown", words)) objections.push_back(one);
    else if (!is_true_pause(*spec, done.trace, first, words))
      objections.push_back("false: " + words);
  }
  return objections;
}

void check_generated_causes(int runs, std::size_t mechanisms_min) {
  FaultyScenarios scenarios;
  std::set<std::string> services;
  std::set<Mechanism> mechanisms;
  int with_rates = 0, with_jobs = 0, with_several = 0;
  for (int violating = 0; violating < runs;) {
    const std::optional<Scenario> scenario = scenarios.next();
    if (!scenario) continue;
    const Run done = run(*scenario);
    if (done.violations.empty()) continue;
    ++violating;
    const Violation& violation = done.violations[headline_violation(done.violations).value()];
    const Cause cause = tested_cause_of(*scenario, done, violation);
    const CauseOracle::Objections objections = objections_to(cause, *scenario, done, violation);
    CAPTURE(objections, describe(done.trace, cause), to_json(*scenario).dump());
    CHECK(objections.empty());
    CHECK(cause.fault_test == FaultTest::minimal);
    services.emplace(service_of(*scenario).name);
    mechanisms.insert(cause.mechanism);
    const auto count = [&](auto matches) {
      return std::count_if(cause.evidence.begin(), cause.evidence.end(), matches);
    };
    with_rates += count([&](auto& one) { return one.occurrence && !scenario->faults[one.occurrence->fault].at; }) > 0;
    with_several += count([](auto& one) { return one.occurrence.has_value(); }) > 1;
    with_jobs += scenario->jobs.has_value();
  }
  CAPTURE(with_rates, with_jobs, with_several);
  CHECK(services.size() >= (runs < 1000 ? 4 : lock_services().size()));
  CHECK(mechanisms.size() >= mechanisms_min);
  CHECK(std::min({with_rates, with_jobs, with_several}) * 10 >= runs);
}

TEST_CASE("the causes of generated scenarios suffice and are true") {
  check_generated_causes(quick::or_full(80, 300), 10);
}

TEST_CASE("the causes of 3000 generated violations suffice and are true", "[exhaustive]") {
  check_generated_causes(3000, 25);
}

TEST_CASE("the oracle notices that both of two interchangeable faults are dropped, and a pause that is too long") {
  const Scenario scenario =
      two_writers("{}", R"({"at": "2s", "pause": "a", "for": "12s"}, {"at": "3s", "suspend": "a", "for": "20s"})");
  const Run done = run(scenario);
  const Violation& violation = done.violations[headline_violation(done.violations).value()];
  const Cause cause = tested_cause_of(scenario, done, violation);
  CHECK(objections_to(cause, scenario, done, violation).empty());
  Cause wrong = cause;
  REQUIRE(wrong.evidence.front().until == TrueTime(14s));
  wrong.evidence.front().until = TrueTime(23s);  // when the trace shows that it resumed
  CHECK(objections_to(wrong, scenario, done, violation).size() == 1);
  wrong.evidence.erase(wrong.evidence.begin());
  CHECK(objections_to(wrong, scenario, done, violation) == CauseOracle::Objections{"the faults do not suffice"});
}

}  // namespace
}  // namespace lockstep::testing
