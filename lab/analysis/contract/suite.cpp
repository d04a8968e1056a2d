#include "lab/analysis/contract/suite.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>

#include "algorithms/registry.hpp"
#include "algorithms/user/user_locks.hpp"
#include "lab/analysis/contract/feature_pairs.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/user_lock.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/clock_history.hpp"

namespace lockstep::analysis {
namespace {

constexpr std::string_view suite_source = "the standard suite: ";
/// Of scenario_for_lock(), whose servers are not the user's.
constexpr std::string_view default_source = "the default scenario of a lock";

using Steps = std::vector<Step>;

Steps in_turn(std::initializer_list<Steps> parts) {
  Steps all;
  for (const Steps& part : parts) all.insert(all.end(), part.begin(), part.end());
  return all;
}

class SuiteBuilder {
 public:
  SuiteBuilder(const Scenario& scenario, const Contract& contract)
      : scenario_(scenario), contract_(contract), row_(*find_algorithm(scenario.algorithm.name)) {}

  std::vector<Program> build() {
    add(feature::three_clients, {work(20), work(20), work(20)}, 6);
    add(feature::repeats, {in_turn({work(5), work(5), sleep(120), work(20)}), in_turn({work(5), work(20)})}, 2);
    if (!row_.retries_itself) add(feature::timeout, {work(50), in_turn({attempt(), attempt()}), work(20)}, 6);
    if (contract_.renews) add(feature::long_work, long_work(), 6);
    if (!contract_.renews) add_renewed_by_program();
    if (contract_.reentrant) add(nested_acquire, {in_turn({nested(), sleep(30), work(20)}), work(20)}, 6);
    if (contract_.shared && row_.others_max == nullptr && row_.terms_are_declared)
      add(feature::readers,
          {in_turn({read(30), sleep(40), read(5)}), read(60), work(20), in_turn({sleep(10), read(20), work(5)})}, 6);
    if (!contract_.is_exclusive()) add_overlapping_holders();
    add_several_locks();
    add_late_client();
    add_colliding_tokens();
    if (contract_.voters % 2 == 1 && contract_.voters > 1 && scenario_.source == default_source) {
      std::vector<NodeSpec>& nodes = add(feature::even_nodes, {work(20), work(20)}, 6).nodes;
      nodes.push_back(nodes.back());
      nodes.back().name = fmt::format("n{}", nodes.size());
      ++programs_.back().contract.voters;
    }
    add_pairs();
    return std::move(programs_);
  }

 private:
  Duration share(std::int64_t percent) const { return std::max<Duration>(contract_.ttl * percent / 100, 1ms); }
  Steps work(std::int64_t percent) const { return job(contract_, share(percent)); }
  Steps sleep(std::int64_t percent) const {
    return {{.kind = StepKind::sleep, .duration = Distribution::constant(share(percent))}};
  }
  Steps read(std::int64_t percent) const {
    Steps steps = work(percent);
    steps.front().shared = true;
    return steps;
  }
  Steps attempt() const {
    Steps steps = work(10);
    steps.front().within = share(20);
    steps.front().if_refused = IfRefused::next_round;
    return in_turn({{{.kind = StepKind::loop, .times = 1, .body = steps}}, sleep(10)});
  }
  std::vector<Steps> long_work() const { return {in_turn({work(5), work(350)}), work(150)}; }
  Steps nested() const {
    const Steps outer = work(30);
    return in_turn({{outer[0]}, work(10), {outer[1], outer[2]}});
  }

  /// Clients stay alive, since the end of a session frees whatever they have failed to release. A semaphore gets so
  /// many more of the first that its permits run out.
  Scenario& add(std::string_view name, std::vector<Steps> programs, std::int64_t apart) {
    constexpr std::int64_t extra_clients_max = 30;
    const std::int64_t extra = std::min(contract_.permits - 1, extra_clients_max);
    programs.insert(programs.begin(), static_cast<std::size_t>(extra), Steps(programs.front()));
    for (Steps& steps : programs) steps.push_back({.kind = StepKind::sleep, .duration = Distribution::constant(720h)});
    Scenario scenario = with_programs(scenario_, std::move(programs), share(apart) / (extra + 1));
    scenario.source = fmt::format("{}{}", suite_source, name);
    scenario.duration = std::max<Duration>(4 * contract_.ttl, 10s);
    scenario.bounds = {.stuck_lock = std::chrono::ceil<std::chrono::seconds>(contract_.patience + contract_.ttl),
                       .starvation = Duration::max()};
    return programs_.emplace_back(Program{std::string(name), std::move(scenario), contract_}).scenario;
  }

  /// A feature fits the lock if it has got a program of its own, whose servers and options the pair takes over.
  void add_pairs() {
    const auto program_for = [this](std::string_view feature) {
      return std::find_if(programs_.begin(), programs_.end(),
                          [feature](const Program& one) { return one.name == feature; });
    };
    for (FeaturePair& pair :
         feature_pairs(contract_, [&](std::string_view feature) { return program_for(feature) != programs_.end(); })) {
      Scenario& scenario =
          add(fmt::format("{} with {}", pair.features[0], pair.features[1]), std::move(pair.clients), 6);
      scenario.duration = std::max(scenario.duration, pair.duration);
      programs_.back().is_pair = true;
      for (const std::string_view feature : pair.features) {
        const Program& single = *program_for(feature);
        if (single.scenario.algorithm.extension) scenario.algorithm.extension = single.scenario.algorithm.extension;
        if (single.contract.voters == contract_.voters) continue;
        scenario.nodes = single.scenario.nodes;
        programs_.back().contract = single.contract;
      }
    }
  }

  /// Whether a real library has `extend` shows only when it is called.
  void add_renewed_by_program() {
    const bool is_unknown = !contract_.can_extend && scenario_.algorithm.name == command_algorithm;
    if (!contract_.can_extend && !is_unknown) return;
    Scenario& scenario = add(feature::long_work, long_work(), 6);
    scenario.algorithm.extension = {.every = std::chrono::ceil<std::chrono::milliseconds>(contract_.ttl / 3)};
    try {
      if (is_unknown) run(scenario);
    } catch (const RunError&) {
      programs_.pop_back();
    }
  }

  /// The lock is not free for longer than a TTL, so whatever its holders share has to outlive the first of them.
  void add_overlapping_holders() {
    const bool reads = contract_.shared && row_.terms_are_declared;
    if (!reads && contract_.permits == 1) return;
    const Steps hold = reads ? read(80) : work(80);
    add(feature::overlap, {in_turn({hold, hold}), in_turn({hold, hold}), in_turn({sleep(15), work(20)})}, 45);
  }

  /// One name begins with another, and a client holds two locks, of which nobody else wants the inner one. A lock that
  /// never sends its name has only one.
  void add_several_locks() {
    const std::string other = contract_.lock_name + "2";
    const auto renamed = [](Steps steps, const std::string& name) {
      steps.front().name = steps.back().name = name;
      return steps;
    };
    const Steps outer = work(10), inner = renamed(work(contract_.renews ? 150 : 10), contract_.lock_name + "3");
    const Scenario& scenario =
        add(feature::several_locks,
            {renamed(work(80), other), work(10), in_turn({sleep(100), {outer[0]}, inner, {outer[1], outer[2]}})}, 6);
    try {
      const Trace trace = run(scenario, {.until = share(50)}).trace;
      const auto sends_name = [&](const Fact& fact) {
        return fact.kind == FactKind::message_sent && fact.outcome == Outcome::none &&
               words_of(fact.operation).has_payload &&
               trace.payload(fact.value).text().find(other) != std::string::npos;
      };
      if (std::any_of(trace.facts().begin(), trace.facts().end(), sends_name)) return;
    } catch (const RunError&) {  // NOLINT(bugprone-empty-catch): it may know only the scenario's names
    }
    programs_.pop_back();
  }

  /// A client that comes when all that the others have left behind has expired, such as a counter of tokens.
  void add_late_client() {
    if (!contract_.is_on_redis) return;
    Scenario& scenario = add("a late client", {in_turn({work(5), work(5)}), work(5)}, 0);
    try {
      const Duration expiry = last_expiry(scenario);
      scenario.clients.back().starts = Distribution::constant(expiry);
      scenario.duration += expiry;
      if (expiry > 0s) return void(run(scenario, {.events_max = 20'000}));
    } catch (const RunError&) {  // NOLINT(bugprone-empty-catch): servers that exchange heartbeats for days
    }
    programs_.pop_back();
  }

  /// Among a hundred tokens two are equal if there are only thousands. Then a seed is sought that gives both clients
  /// the same one.
  void add_colliding_tokens() {
    constexpr std::uint64_t seeds_max = 10'000;
    if (contract_.key != Contract::Key::on_each_node || lua_source_of(scenario_.algorithm) == nullptr) return;
    Scenario& scenario = add(colliding_tokens, {work(20), work(20)}, 6);
    Scenario probe = scenario;
    const auto collides = [&probe](std::uint64_t times, std::uint64_t seed) {
      for (ClientSpec& client : probe.clients) client.does.front().times = times;
      const Run done = run(probe, {.seed = seed, .events_max = 100'000});
      std::map<std::uint64_t, ProcessId> owners;
      return std::any_of(
          done.history.acquisitions().begin(), done.history.acquisitions().end(), [&](const Acquisition& one) {
            return one.granted && owners.try_emplace(one.owner.value, one.client).first->second != one.client;
          });
    };
    for (ClientSpec& client : probe.clients) client.does = {{.kind = StepKind::loop, .body = job(contract_, 1ms)}};
    try {
      if (collides(100, scenario.seed))
        for (std::uint64_t i = 0; i < seeds_max; ++i, ++scenario.seed)
          if (collides(1, scenario.seed)) return;
    } catch (const RunError&) {  // NOLINT(bugprone-empty-catch): the other programs show what is wrong
    }
    programs_.pop_back();
  }

  static Duration last_expiry(const Scenario& scenario) {
    const Run done = run(scenario);
    const ClockHistory clocks(done.trace);
    std::map<std::pair<ProcessId, Resource>, Duration> left;
    for (const std::size_t index : done.history.key_facts()) {
      const Fact& fact = done.trace.facts()[index];
      const bool expires = (fact.kind == FactKind::key_set || fact.kind == FactKind::key_retimed) && fact.value > 0;
      const TrueTime end =
          expires ? clocks.first_at(fact.process, ClockKind::wall, Duration(fact.value), fact.at) : TrueTime();
      left[{fact.process, fact.resource}] = end.since_zero() < limits::duration / 2 ? end.since_zero() : 0s;
    }
    Duration last{0};
    for (const auto& [key, end] : left) last = std::max(last, end);
    return last == 0s ? last : std::chrono::ceil<std::chrono::seconds>(last) + 1s;
  }

  const Scenario& scenario_;
  const Contract& contract_;
  const Algorithm& row_;
  std::vector<Program> programs_;
};

Json workers_for(const Contract& contract) {
  const std::string work = format_duration(std::max<Duration>(contract.ttl / 5, 1ms));
  Json steps = Json::array({{{"acquire", "job"}}, {{"work", work}}, {{"release", "job"}}});
  if (contract.permits == 1) {
    steps.insert(steps.begin() + 2, Json{{"write", "counter"}});
    steps.insert(steps.begin() + 1, Json{{"read", "counter"}});
  }
  return {{"alice", {{"does", steps}}}, {"bob", {{"starts", format_duration(contract.ttl / 20)}, {"does", steps}}}};
}

}  // namespace

std::vector<Step> job(const Contract& contract, Duration work) {
  return {{.kind = StepKind::acquire, .name = contract.lock_name},
          {.kind = StepKind::work, .duration = Distribution::constant(work)},
          {.kind = StepKind::release, .name = contract.lock_name}};
}

Scenario with_programs(Scenario scenario, std::vector<std::vector<Step>> programs, Duration apart) {
  constexpr std::array names = {"alice", "bob", "carol", "dave"};
  Scenario changed;
  static_cast<Deployment&>(changed) = scenario;
  for (NodeSpec& node : changed.nodes) node.site.clear(), node.clock = {};
  changed.file = std::move(scenario.file);
  changed.name = std::move(scenario.name);
  changed.seed = scenario.seed;
  changed.network.one_way_delay = scenario.network.one_way_delay;
  changed.algorithm = std::move(scenario.algorithm);
  changed.lock_command = std::move(scenario.lock_command);
  const Algorithm& row = *find_algorithm(changed.algorithm.name);
  if (row.uses("retry_count")) changed.algorithm.retry_count = -1;
  if (row.uses("retry_delay") && changed.algorithm.retry_delay.expected() == 0s)
    changed.algorithm.retry_delay = Distribution::constant(100ms);
  for (std::vector<Step>& steps : programs) {
    const std::size_t i = changed.clients.size();
    changed.clients.push_back(
        {.name = i < names.size() ? names.at(i) : fmt::format("client{}", i + 1),
         .starts = Distribution::constant(apart / 1us * 1us * static_cast<std::int64_t>(i)),
         .on_refused_renewal = row.loss_signal == LossSignal::never ? OnNews::by_lock : OnNews::act,
         .does = std::move(steps)});
  }
  return changed;
}

std::vector<Program> suite_for(const Scenario& scenario, const Contract& contract) {
  return contract.applies ? SuiteBuilder(scenario, contract).build() : std::vector<Program>();
}

std::string program_of(const Scenario& scenario) {
  return scenario.source.starts_with(suite_source) ? scenario.source.substr(suite_source.size()) : "";
}

Json scenario_for_lock(Json values, const LockCommand& command) {
  Json scenario = {{"source", default_source},
                   {"duration", "30s"},
                   {"network", {{"one_way_delay", "1ms"}}},
                   {"algorithm", {{"retry_delay", {{"uniform", {"500ms", "1s"}}}}}},
                   {"storage", {{"name", "counter"}}},
                   {"clients", workers_for({.ttl = 10s})}};
  if (!values["algorithm"].is_object()) return values;
  if (values["algorithm"].contains("retry_delay")) scenario.erase("algorithm");
  scenario.update(values, true);

  // Three nodes show whether it asks more than one.
  Json probe = scenario;
  const std::string_view service = service_of_lock(probe["algorithm"]);
  if (!probe.contains("nodes")) probe["nodes"] = {{"service", service}, {"count", 3}};
  if (probe["nodes"].is_object()) probe["nodes"].emplace("service", service);
  const ReadResult read = read_scenario_json(probe, "", "", command);
  if (!read.scenario) return probe;
  const Contract contract = contract_of(*read.scenario);
  scenario["clients"] = workers_for(contract);
  Json& nodes = scenario["nodes"] = probe["nodes"];
  if (values.contains("nodes") || contract.voters > 1) return scenario;
  nodes["count"] = contract.replicas + 1;
  if (contract.replicas > 0) nodes["replica_of"] = "n1";
  return scenario;
}

}  // namespace lockstep::analysis
