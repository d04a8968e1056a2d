#include "lab/analysis/contract/contract.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "algorithms/command/requests.hpp"
#include "algorithms/registry.hpp"
#include "algorithms/user/user_locks.hpp"
#include "lab/analysis/contract/lua_code.hpp"
#include "lab/analysis/contract/suite.hpp"
#include "lab/analysis/programs.hpp"
#include "lab/analysis/waits.hpp"
#include "lab/input/limits.hpp"
#include "lab/input/units.hpp"
#include "sim/services/list/services.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/clock_history.hpp"

namespace lockstep::analysis {
namespace {

std::string first_lock_in(const std::vector<Step>& steps) {
  for (const Step& step : steps)
    if (std::string name = step.kind == StepKind::acquire ? step.name : first_lock_in(step.body); !name.empty())
      return name;
  return "";
}

/// Readers and writers of one lock count as the same.
bool has_one_kind_of_lock(const Scenario& scenario) {
  const std::string& name = scenario.algorithm.name;
  return std::all_of(scenario.clients.begin(), scenario.clients.end(), [&](const ClientSpec& client) {
    const std::string& own = scenario.algorithm_of(client).name;
    const bool splits_quorum = !client.nodes.empty() && find_algorithm(own)->majority;
    return !splits_quorum &&
           (own == name || find_algorithm(own)->excluded_by == name || find_algorithm(name)->excluded_by == own);
  });
}

/// No lock can keep apart two clients that it takes for one owner.
bool has_distinct_owners(const Scenario& scenario) {
  std::set<std::string_view> owners;
  return std::all_of(scenario.clients.begin(), scenario.clients.end(), [&owners](const ClientSpec& client) {
    return client.owner_id == OwnerId::task || client.process.empty() || owners.insert(client.process).second;
  });
}

bool is_key_write(const Fact& fact) { return fact.kind == FactKind::key_set || fact.kind == FactKind::key_retimed; }

/// Fills a contract, one probe after the other. A probe that ends in an error shows nothing; the search meets it again.
class Prober {
 public:
  explicit Prober(const Scenario& scenario)
      : scenario_(scenario),
        lock_(scenario.algorithm),
        row_(*find_algorithm(lock_.name)),
        is_external_(lua_source_of(lock_) != nullptr || lock_.name == command_algorithm),
        terms_(row_.terms) {}

  Contract learn() {
    contract_.applies = !row_.is_latch && !row_.is_election && !row_.grants_once && has_one_kind_of_lock(scenario_) &&
                        has_distinct_owners(scenario_);
    contract_.ttl = row_.uses("ttl") && lock_.ttl != LockOptions::no_ttl ? std::min<Duration>(lock_.ttl, 24h) : 10s;
    contract_.is_on_redis = row_.service == "redis";
    for (const ClientSpec& client : scenario_.clients)
      if (contract_.lock_name.empty() && !scenario_.jobs) contract_.lock_name = first_lock_in(client.does);
    if (contract_.lock_name.empty()) contract_.lock_name = "job";
    if (!contract_.applies) return contract_;
    const std::optional<Run> turns = probe({short_job(), short_job()});
    if (turns && is_external_) terms_ = turns->trace.terms();
    take_declared_terms();
    if (turns) learn_from_turns(*turns);
    learn_renewal();
    learn_reentrancy();
    learn_bounds();
    return contract_;
  }

 private:
  std::vector<Step> short_job() const { return job(contract_, std::min<Duration>(contract_.ttl / 5, 2s)); }

  Scenario probe_scenario(std::vector<std::vector<Step>> programs) const {
    Scenario scenario = with_programs(scenario_, std::move(programs), std::min<Duration>(contract_.ttl / 10, 1s));
    scenario.duration = 20s + 2 * lock_.settled_retry_delay().quantile(0.99);
    scenario.algorithm.extension.reset();
    return scenario;
  }

  static std::optional<Run> probe(const Scenario& scenario) {
    try {
      return run(scenario, {.events_max = 300'000});
    } catch (const RunError&) {
      return std::nullopt;
    }
  }
  std::optional<Run> probe(std::initializer_list<std::vector<Step>> programs) const {
    return probe(probe_scenario(programs));
  }

  void take_declared_terms() {
    contract_.permits = terms_.permits;
    contract_.shared = terms_.shared;
    for (const ClientSpec& client : scenario_.clients) {
      const LockOptions& own = scenario_.algorithm_of(client);
      const Algorithm& row = *find_algorithm(own.name);
      const std::int64_t others = row.others_max == nullptr ? 0 : row.others_max(own);
      contract_.shared = contract_.shared || others == INT64_MAX;
      if (others != INT64_MAX) contract_.permits = std::max(contract_.permits, others + 1);
    }
    contract_.fair = terms_.fair;
    contract_.replicas = std::max(terms_.replicas.value_or(0), lock_.wait ? lock_.wait->replicas : 0);
    contract_.voters =
        (row_.majority && row_.terms.quorum != false) || terms_.quorum == true ? scenario_.nodes.size() : 1;
    contract_.states_validity = contract_.is_on_redis && !is_external_ &&
                                ((row_.majority && !row_.hides_validity) || row_.factory != nullptr ||
                                 (row_.uses("check_elapsed") && (row_.defaults.check_elapsed || lock_.check_elapsed)));
    contract_.may_linger = row_.uses("at_least") || (scenario_.jobs && scenario_.jobs->lock_at_least_for);
    const LuaSource* script = lua_source_of(lock_);
    if (script != nullptr && has_lua_code(script->text, "local terms"))
      contract_.warnings.emplace_back("the script has a local named terms. To declare terms, leave out \"local\".");
    contract_.can_extend = script != nullptr ? describe_lua(*script).has_extend
                           : is_external_    ? lock_.extension.has_value()
                                             : row_.uses("extension") && lock_.ttl != LockOptions::no_ttl;
  }

  void learn_from_turns(const Run& turns) {
    const Trace& trace = turns.trace;
    if (lock_.name == command_algorithm)
      if (const std::string error = first_error_reply(trace); !error.empty())
        contract_.warnings.push_back(fmt::format(
            "without any fault, Redis answers the lock with \"{}\". LOCKSTEP_LOCK_OUTPUT=1 shows its exceptions.",
            error));
    if (is_external_ && !terms_.replicas) contract_.replicas = std::max(contract_.replicas, awaited_replicas(trace));
    if (turns.history.beliefs().empty()) return;
    if (lua_source_of(lock_) != nullptr && std::none_of(trace.facts().begin(), trace.facts().end(),
                                                        [](auto& fact) { return fact.kind == FactKind::message_sent; }))
      contract_.warnings.emplace_back(
          "the script sends no request. Clients do not share its globals, so keep the lock on a server.");
    const Acquisition& first = turns.history.acquisitions()[turns.history.beliefs().front().acquisition];
    std::set<ProcessId> masters, replicas;
    const Fact* last_write = nullptr;
    for (const Fact& fact : trace.facts().first(first.belief_ended.fact)) {
      if (!is_key_write(fact) || !fact.peer) continue;
      if (trace.role_of(fact.peer) != Role::client) replicas.insert(fact.process);
      if (fact.peer != first.client) continue;
      masters.insert(fact.process);
      if (fact.resource == first.resource && fact.at <= first.granted.at) last_write = &fact;
    }
    if (contract_.is_on_redis && (contract_.voters > 1 || (is_external_ && !terms_.quorum && masters.size() > 1)))
      contract_.voters = scenario_.nodes.size() - replicas.size();
    contract_.key_name = trace.name_of(trace.key_of(first.resource));
    if (!contract_.is_exclusive() || !each_holder_writes_key(turns) || has_several_keys(trace)) return;
    if (row_.service == "etcd" || row_.service == "zookeeper") contract_.key = Contract::Key::head_of_queue;
    if (!contract_.is_on_redis || last_write == nullptr) return;
    // It may need only some of several keys.
    const auto is_twin = [last_write](const Fact& fact) {
      return fact.kind == FactKind::key_set && fact.resource != last_write->resource && fact.peer == last_write->peer &&
             fact.token == last_write->token && fact.token != 0 && fact.value != no_deadline;
    };
    if (is_external_ && std::count_if(trace.facts().begin(), trace.facts().end(), is_twin) > 1) return;
    if (last_write->value != no_deadline)
      learn_ttl(Duration(last_write->value) -
                ClockHistory(trace).read(last_write->process, ClockKind::wall, last_write->at));
    const auto deletes = [&first](const Fact& fact) {
      return fact.kind == FactKind::key_deleted && fact.resource == first.resource;
    };
    const auto changes = [&](const Fact& fact) {
      return fact.resource == first.resource && (deletes(fact) || is_key_write(fact));
    };
    const std::span<const Fact> later = trace.facts().subspan(first.granted.fact);
    const bool keeps_others_out =
        turns.history.beliefs().size() == 1 && first.released && std::none_of(later.begin(), later.end(), changes);
    // A key without a TTL may stay, and hold a value that says "free".
    if (last_write->value != no_deadline || keeps_others_out ||
        (turns.history.beliefs().size() == 2 && std::any_of(trace.facts().begin(), trace.facts().end(), deletes) &&
         !outlives_crashed_holder()))
      contract_.key = Contract::Key::on_each_node;
  }

  /// Then nothing is judged by the one that was guessed.
  bool has_several_keys(const Trace& trace) {
    if (!is_external_) return false;
    std::set<std::string> keys;
    for (const Resource rival : trace.rival_keys())
      keys.insert({contract_.key_name, std::string(trace.name_of(rival))});
    for (const Fact& fact : trace.facts())
      if (fact.kind == FactKind::message_sent && fact.outcome == Outcome::none && words_of(fact.operation).has_payload)
        keys.insert(trace.payload(fact.value).guessed_key());
    keys.erase("");
    if (keys.size() < 2) return false;
    contract_.warnings.push_back(fmt::format(
        "several keys may be the lock's (\"{}\"), so none is judged. Declare key_prefix.", fmt::join(keys, "\", \"")));
    return true;
  }

  /// Not so if a key is handed over, or has another name for each holder.
  static bool each_holder_writes_key(const Run& turns) {
    const std::span<const std::size_t> keys = turns.history.key_facts();
    return std::all_of(turns.history.beliefs().begin(), turns.history.beliefs().end(), [&](const Holding& hold) {
      const AcquisitionId id = turns.history.acquisitions()[hold.acquisition].id;
      return std::any_of(keys.begin(), keys.end(), [&](std::size_t index) {
        const Fact& fact = turns.trace.facts()[index];
        return fact.kind == FactKind::key_set && fact.resource == hold.resource && fact.acquisition == id;
      });
    });
  }

  /// A key without a TTL may hold a timestamp instead, after which others take it over.
  bool outlives_crashed_holder() const {
    Scenario scenario = probe_scenario({short_job(), short_job()});
    scenario.clients.back().starts = Distribution::constant(4 * contract_.ttl);
    scenario.duration += 4 * contract_.ttl;
    scenario.faults = {{.when = TriggerSpec{.fact = FactKind::granted},
                        .kind = FaultKind::crash,
                        .processes = {scenario.clients.front().name}}};
    const std::optional<Run> done = probe(scenario);
    const auto expires = [](const Fact& fact) { return fact.kind == FactKind::key_expired; };
    return done && done->history.beliefs().size() == 2 &&
           std::none_of(done->trace.facts().begin(), done->trace.facts().end(), expires);
  }

  /// A lock may have a TTL of its own. One that is a thousand times the scenario's is in the wrong unit.
  void learn_ttl(Duration life) {
    constexpr std::int64_t unit_error = 500;
    if (life > 1s) life = std::chrono::round<std::chrono::duration<std::int64_t, std::deci>>(life);
    const Duration stated = contract_.ttl;
    if (life / unit_error >= stated || life <= stated / unit_error || std::chrono::abs(life - stated) <= stated / 10)
      return;
    contract_.ttl = life;
    if (is_external_)
      contract_.warnings.push_back(
          fmt::format("the lock's key has a TTL of {}, but the scenario's \"ttl\" is {}. Make them equal.",
                      format_duration(life), format_duration(stated)));
  }

  void learn_renewal() {
    // A watchdog that never starts is a mistake, and not a lock without renewal.
    if (const LuaSource* script = lua_source_of(lock_);
        script != nullptr && !terms_.renews && !contract_.can_extend && has_lua_code(script->text, "renewed("))
      terms_.renews = true;
    const bool is_users = is_external_ || row_.factory != nullptr;
    const bool is_certain =
        !is_users && !(row_.stays_alive && contract_.is_on_redis);  // there an option may turn it off
    contract_.renews = terms_.renews ? *terms_.renews : is_certain ? row_.stays_alive : renews_while_held();
    contract_.needs_no_ttl = lua_source_of(lock_) != nullptr && lock_.ttl == LockOptions::no_ttl;
    // An adapter gives a lease with an abort signal no end.
    contract_.may_be_endless = contract_.renews || contract_.needs_no_ttl || lua_source_of(lock_) == nullptr;
    contract_.loss_signal = terms_.loss_signal.value_or(row_.loss_signal != LossSignal::never);
  }

  bool renews_while_held() const {
    Scenario scenario = probe_scenario({job(contract_, 2 * contract_.ttl)});
    scenario.duration += 2 * contract_.ttl;
    const std::optional<Run> done = probe(scenario);
    if (!done || done->history.beliefs().empty()) return false;
    const Holding& hold = done->history.beliefs().front();
    return std::any_of(done->trace.facts().begin(), done->trace.facts().end(), [&](const Fact& fact) {
      return (fact.kind == FactKind::extended || is_key_write(fact)) && fact.at > hold.begin + contract_.ttl / 20 &&
             fact.at < hold.end;
    });
  }

  /// On etcd and ZooKeeper a key belongs to a session, so a second acquire may succeed without being counted.
  void learn_reentrancy() {
    contract_.reentrant = terms_.reentrant.value_or(row_.is_reentrant);
    if (terms_.reentrant || !is_external_ || !contract_.is_on_redis || contract_.permits > 1) return;
    std::vector<Step> twice = short_job();
    twice.insert(twice.begin(), twice.front());
    const std::optional<Run> done = probe({twice});
    if (!done || done->history.beliefs().size() != 2) return;
    contract_.reentrant =
        done->history.beliefs().back().begin - done->history.beliefs().front().begin < contract_.ttl / 2;
  }

  void learn_bounds() {
    Duration slowest = contract_.ttl;
    for (const ClientSpec& client : scenario_.clients)
      if (const Duration own = scenario_.algorithm_of(client).ttl; client.algorithm && own != LockOptions::no_ttl)
        slowest = std::max(slowest, own);
    if (const auto keep_alive = service_of(scenario_).tcp_keep_alive)
      contract_.tcp_keep_alive = std::min(keep_alive(scenario_.nodes.front()), limits::duration);
    contract_.grace = 500ms + 20 * delay_of_links({}, scenario_.network);
    contract_.patience = std::chrono::ceil<std::chrono::seconds>(
        2 * slowest + lock_.lock_delay + 2 * lock_.settled_retry_delay().quantile(0.99) + 4s + contract_.grace);
  }

  const Scenario& scenario_;
  const LockOptions& lock_;
  const Algorithm& row_;
  bool is_external_;
  Terms terms_;
  Contract contract_;
};

}  // namespace

std::string Contract::text() const {
  std::vector<std::string> terms = {permits == 1 ? "one holder" : fmt::format("{} permits", permits)};
  if (shared) terms.emplace_back("a shared mode");
  if (reentrant) terms.emplace_back("reentrant");
  if (fair) terms.emplace_back("fair");
  if (voters > 1) terms.push_back(fmt::format("a majority of {} nodes", voters));
  if (replicas > 0) terms.push_back(fmt::format("{} replica{}", replicas, replicas == 1 ? "" : "s"));
  if (!renews) terms.emplace_back(can_extend ? "the holder may renew it" : "no renewal");
  if (renews) terms.emplace_back(loss_signal ? "renews and signals a loss" : "renews without a loss signal");
  return fmt::format("{}", fmt::join(terms, ", "));
}

Contract contract_of(const Scenario& scenario) { return Prober(scenario).learn(); }

}  // namespace lockstep::analysis
