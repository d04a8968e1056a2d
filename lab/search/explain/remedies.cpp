#include "lab/search/explain/remedies.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "algorithms/library_terms.hpp"
#include "algorithms/registry.hpp"
#include "lab/analysis/index/wording.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/warnings.hpp"
#include "sim/services/list/services.hpp"

namespace lockstep {
namespace {

/// A `raise_fence` before each read that is made under a lock.
Json with_fenced_reads(const Json& steps, int locks_held) {
  Json fenced = Json::array();
  for (Json step : steps) {
    if (step.contains("raise_fence")) return steps;
    for (const auto& [key, change] : {std::pair("acquire", 1), {"release", -1}})
      if (step.contains(key)) locks_held += change * (step[key].is_array() ? static_cast<int>(step[key].size()) : 1);
    if (step.contains("loop")) step["loop"] = with_fenced_reads(step["loop"], locks_held);
    if (step.contains("read") && locks_held > 0) fenced.push_back(Json{{"raise_fence", step["read"]}});
    fenced.push_back(std::move(step));
  }
  return fenced;
}

/// Sets `flag` on each step of this kind whose register the client has read before.
void flag_updates(Json& steps, const std::string& kind, const std::string& flag, std::set<Json>& read) {
  for (Json& step : steps) {
    if (step.contains("loop")) flag_updates(step["loop"], kind, flag, read);
    if (step.contains("read")) read.insert(step["read"]);
    if (step.contains(kind) && read.contains(step[kind])) {
      step.erase("overwrite");
      step[flag] = true;
    }
  }
}

/// Moves each release behind the writes that follow it before the client's next acquire.
void release_after_writes(Json& steps) {
  Json edited = Json::array(), releases = Json::array();
  const auto add_releases = [&] {
    edited.insert(edited.end(), releases.begin(), releases.end());
    releases.clear();
  };
  const auto writes = [](const Json& step) { return step.contains("write") || step.contains("take"); };
  const auto decides = [&](const Json& step) {
    return writes(step) || step.contains("acquire") || step.contains("loop");
  };
  for (auto step = steps.begin(); step != steps.end(); ++step) {
    if (const auto next = std::find_if(step, steps.end(), decides); next == steps.end() || !writes(*next))
      add_releases();
    if (step->contains("loop")) release_after_writes((*step)["loop"]);
    (step->contains("release") ? releases : edited).push_back(*step);
  }
  add_releases();
  steps = std::move(edited);
}

class RemedyList {
 public:
  RemedyList(const Scenario& scenario, const Json& source, const Failure& failure)
      : scenario_(scenario),
        source_(source),
        failure_(failure),
        lock_(scenario.algorithm),
        algorithm_(*find_algorithm(lock_.name)) {}

  std::vector<std::vector<Experiment>> take() {
    if (is({Mechanism::uncaught_exception})) return {};  // no setting catches an exception
    if (corrupts_data(failure_.checks)) add_fencing();
    if (is({Mechanism::unprotected_access})) {
      add_edit("with the release after the last write", release_after_writes);
      add_atomic_updates();
    }
    if (algorithm_.uses("ttl")) add_ttl();
    if (!is_liveness(failure_.check)) add_holder_remedies();
    add_lock_remedies();
    add_defaults();
    add_database_time();
    add_server_remedies();
    add_more_nodes();
    return std::move(remedies_);
  }

 private:
  using Changes = std::vector<Change>;

  void add(std::string what, Changes changes) { remedies_.push_back({{std::move(what), std::move(changes)}}); }
  bool has_ttl() const { return algorithm_.uses("ttl") && lock_.ttl != LockOptions::no_ttl; }
  bool is(std::initializer_list<Mechanism> mechanisms) const {
    return std::count(mechanisms.begin(), mechanisms.end(), failure_.mechanism) > 0;
  }
  std::ptrdiff_t replicas() const {
    return std::count_if(scenario_.nodes.begin(), scenario_.nodes.end(),
                         [this](const NodeSpec& node) { return !original_of(scenario_, node).empty(); });
  }

  Changes on_every_client(const std::string& key, const Json& value) const {
    Changes changes;
    for (const std::string& client : client_pointers(source_)) changes.push_back({client + '/' + key, value});
    if (scenario_.jobs) changes.push_back({"/jobs/" + key, value});
    return changes;
  }

  Changes on_every_node(const std::string& key, const Json& value) const {
    return lockstep::on_every_node(scenario_, source_, key, value);
  }

  void add_fencing() {
    Changes changes;
    if (!algorithm_.has_tokens && !lock_.fencing) changes.push_back({"/algorithm/fencing", true});
    for (std::size_t i = 0; i < scenario_.stores.size(); ++i)
      changes.push_back(
          {(source_.contains("stores") ? pointer_to("/stores", i) : "/storage") + "/checks_fencing_token", true});
    add("with fencing tokens checked by the store", changes);
    for (const std::string& client : client_pointers(source_))
      if (const Json::json_pointer does(client + "/does"); source_.contains(does))
        changes.push_back({client + "/does", with_fenced_reads(source_.at(does), 0)});
    if (scenario_.jobs) changes.push_back({"/jobs/shows_token", true});
    remedies_.back().push_back({"with fencing tokens checked on reads and writes", changes});
  }

  /// Applies `edit` to the steps of every client.
  template <class Edit>
  void add_edit(std::string what, Edit edit) {
    Changes changes;
    for (const std::string& client : client_pointers(source_)) {
      const Json::json_pointer does(client + "/does");
      if (!source_.contains(does)) continue;
      Json steps = source_.at(does);
      edit(steps);
      if (steps != source_.at(does)) changes.push_back({client + "/does", steps});
    }
    if (!changes.empty()) add(std::move(what), changes);
  }

  void add_atomic_updates() {
    const auto add_flag = [this](std::string what, const std::string& kind, const std::string& flag) {
      add_edit(std::move(what), [&](Json& steps) {
        std::set<Json> read;
        flag_updates(steps, kind, flag, read);
      });
    };
    add_flag("with an atomic decrement", "take", "atomic");
    add_flag("with compare-and-set writes (your program must retry a rejected one)", "write", "if_version");
  }

  /// Short enough that a lock which expires after it is not reported as unavailable.
  Duration within_bound() const {
    return std::chrono::ceil<std::chrono::milliseconds>(scenario_.bounds.stuck_lock / 2);
  }

  void add_ttl() {
    std::vector<Duration> ttls;
    if (has_ttl())
      for (const int factor : {2, 4, 10})
        ttls.push_back(is_liveness(failure_.check) ? std::chrono::ceil<std::chrono::milliseconds>(lock_.ttl / factor)
                                                   : lock_.ttl * factor);
    if (!is_liveness(failure_.check) && !replaced_options(scenario_).empty()) ttls.insert(ttls.begin(), lock_.ttl);
    if (failure_.check == Check::stuck_lock && (ttls.empty() || within_bound() < ttls.back()))
      ttls.push_back(within_bound());
    std::vector<Experiment>& variants = remedies_.emplace_back();
    for (Duration& ttl : ttls) {
      ttl = std::clamp(ttl, algorithm_.ttl_min, algorithm_.ttl_max);
      variants.push_back({"with a TTL of " + exports::exact_length(ttl), {{"/algorithm/ttl", format_duration(ttl)}}});
      if (scenario_.service == "zookeeper" && ttl > 40s) {  // which grants at most 20 ticks
        variants.push_back(variants.back());
        variants.back().what += " and a maxSessionTimeout as long";
        variants.back().changes.push_back({"/nodes/max_session_timeout", format_duration(ttl)});
      }
    }
    const bool is_orphaned = is({Mechanism::crashed_holder, Mechanism::lost_reply, Mechanism::lost_release,
                                 Mechanism::late_request, Mechanism::orphaned_key});
    if (failure_.check != Check::stuck_lock || !is_orphaned || lock_.extension || !algorithm_.uses("extension")) return;
    const Duration ttl = ttls.back(), every = std::chrono::ceil<std::chrono::milliseconds>(ttl / 3);
    variants.push_back(
        {fmt::format("with a TTL of {}, renewed every {}", exports::exact_length(ttl), exports::exact_length(every)),
         {{"/algorithm/ttl", format_duration(ttl)},
          {"/algorithm/extension", Json{{"every", format_duration(every)}}}}});
  }

  /// The lock's version that takes the time from its database. It keeps the options that it has too.
  void add_database_time() {
    const Algorithm* const version = find_algorithm(lock_.name + "-db-time");
    if (version == nullptr) return;
    const Json own = source_.value("algorithm", Json()).is_object() ? source_.at("algorithm") : Json::object();
    Json lock = {{"name", version->name}};
    for (const auto& option : own.items())
      if (version->uses(option.key())) lock[option.key()] = option.value();
    if (has_ttl()) lock["ttl"] = format_duration(lock_.ttl);
    add(fmt::format("with the lock {}", version->name), {{"/algorithm", lock}});
  }

  /// Each option of the lock that the scenario sets.
  void add_defaults() {
    // These say what the lock is for, or have remedies of their own.
    static const std::set<std::string_view> general = {
        "name",      "permits", "count", "place", "node_timeout",  "retry_count",   "retry_delay", "ttl",     "fencing",
        "extension", "renewal", "wait",  "clock", "check_elapsed", "validity_from", "lua",         "lua_name"};
    if (!source_.contains("algorithm") || !source_.at("algorithm").is_object()) return;
    for (const auto& option : source_.at("algorithm").items()) {
      if (general.contains(option.key())) continue;
      Json without = source_.at("algorithm");
      without.erase(option.key());
      add("with the lock's default for " + option.key(), {{"/algorithm", without}});
    }
  }

  void add_holder_remedies() {
    if (has_ttl() && (!lock_.extension || lock_.extension->limit >= 0)) {
      const Duration unit = lock_.ttl >= 3s ? Duration(1s) : Duration(1ms);
      const Duration every = lock_.ttl / 3 / unit * unit;
      add("with a renewal every " + exports::exact_length(every),
          {{"/algorithm/extension", Json{{"every", format_duration(every)}}}});
    }
    if (algorithm_.loss_signal == LossSignal::watchable && (lock_.extension || !algorithm_.loss_signal_name.empty()))
      add("with holders that watch for lock loss", on_every_client("on_refused_renewal", "leave"));
    if (algorithm_.loss_signal == LossSignal::watchable && (lock_.extension || algorithm_.stays_alive))
      add("with holders that leave when a renewal fails", on_every_client("on_failed_renewal", "leave"));
    if (has_ttl())
      add("with holders that stop at expiry and leave their work unfinished", on_every_client("on_expiry", "abort"));
  }

  void add_lock_remedies() {
    if (lock_.name.starts_with("set") &&
        is({Mechanism::foreign_delete, Mechanism::foreign_overwrite, Mechanism::foreign_renewal}))
      add("with an atomic owner check (set-token)", {{"/algorithm/name", "set-token"}});
    else if (is_liveness(failure_.check) && lock_.name.starts_with("setnx"))
      remedies_.push_back({{"with key and TTL set atomically (set-token)", {{"/algorithm/name", "set-token"}}},
                           {"with set-token and a TTL of " + exports::exact_length(within_bound()),
                            {{"/algorithm/name", "set-token"}, {"/algorithm/ttl", format_duration(within_bound())}}}});
    if (const Duration deadline = lock_.ttl * 2 / 3 / 1s * 1s; algorithm_.uses("renew_deadline"))
      add("with a renew deadline of " + exports::exact_length(deadline),
          {{"/algorithm/renew_deadline", format_duration(deadline)}});
    if (is_liveness(failure_.check) && algorithm_.uses("lock_delay"))
      remedies_.push_back(
          {{"with a lock-delay of 1 s", {{"/algorithm/lock_delay", "1s"}}},
           {"with a lock-delay of 1 s and a TTL of " + exports::exact_length(algorithm_.ttl_min),
            {{"/algorithm/lock_delay", "1s"}, {"/algorithm/ttl", format_duration(algorithm_.ttl_min)}}}});
    if (const std::string key(terms_of(algorithm_).hold_key);
        !key.empty() && has_ttl() && is({Mechanism::unprotected_access}))
      add("with the lock held for at least " + exports::exact_length(lock_.ttl / 2),
          {{"/algorithm/" + key, format_duration(lock_.ttl / 2)}});
    if (lock_.renewal == Renewal::set_any) add("with an owner check on renewal", {{"/algorithm/renewal", "set"}});
    if (is({Mechanism::client_clock})) add("with the monotonic clock", {{"/algorithm/clock", "monotonic"}});
    if (is({Mechanism::expired_when_granted, Mechanism::lease_overestimated})) {
      Changes changes{{"/algorithm/check_elapsed", true}};
      if (lock_.validity_from == ValidityFrom::reply) changes.push_back({"/algorithm/validity_from", "send"});
      add("with a validity check after the acquire", changes);
    }
    if (is({Mechanism::discarded_grant}) && lock_.validity_from == ValidityFrom::first_attempt)
      add("with the validity counted from each attempt", {{"/algorithm/validity_from", "send"}});
    if (is({Mechanism::hung_request, Mechanism::hung_release}) && algorithm_.uses("node_timeout"))
      add("with a request timeout of 1 s", {{"/algorithm/node_timeout", "1s"}});
    if (is({Mechanism::livelock}))
      add("with a random retry delay", {{"/algorithm/retry_delay", Json{{"uniform", {"100ms", "1s"}}}}});
    if (is({Mechanism::without_lock})) add_stop_on_refusal();
    if (is({Mechanism::without_lock, Mechanism::no_retry}))
      add("with unlimited retries", {{"/algorithm/retry_count", "forever"}});
    if (is({Mechanism::rerun_after_release}) && scenario_.jobs && scenario_.jobs->every) {
      const Duration held = *scenario_.jobs->every / 2;
      add("with the lock held for at least " + exports::exact_length(held),
          {{"/jobs/lock_at_least_for", format_duration(held)}});
    }
  }

  void add_stop_on_refusal() {
    Changes changes;
    for (const std::string& client : client_pointers(source_)) {
      const Json steps = source_.value(Json::json_pointer(client + "/does"), Json()).flatten();
      for (const auto& [pointer, value] : steps.items())
        if (const std::string step = pointer.substr(0, pointer.rfind('/'));
            pointer.ends_with("/if_refused") && value == "continue" && steps.contains(step + "/acquire"))
          changes.push_back({client + "/does" + pointer, "stop"});
    }
    if (scenario_.jobs) changes.push_back({"/jobs/if_refused", "skip"});
    if (!changes.empty()) add("with clients that stop when they are refused", changes);
  }

  void add_server_remedies() {
    if (is({Mechanism::session_ended}))
      for (const std::string key : {"idle_timeout", "idle_in_transaction_timeout"})
        if (source_.contains(Json::json_pointer("/nodes/" + key)))
          add("without the server's " + key, on_every_node(key, "never"));
    if (is({Mechanism::lost_in_restart, Mechanism::key_restored, Mechanism::raft_state_lost})) {
      const Changes persistence = on_every_node("persistence", Json{{"mode", "aof"}, {"fsync", "always"}});
      Changes kept;  // a fault that says "data": "lost" overrides any persistence
      for (std::size_t i = 0; i < scenario_.faults.size(); ++i)
        if (!scenario_.faults[i].data_kept.value_or(true)) kept.push_back({pointer_to("/faults", i) + "/data", "kept"});
      if (kept.empty())
        add("with an fsync on every write", persistence);
      else
        add("with data that survives the restart", kept);
      if (const Duration delay = lock_.ttl + lock_.ttl / 10; has_ttl())
        add("with restarts delayed by " + exports::exact_length(delay),
            on_every_node("delayed_restart", format_duration(delay)));
    }
    if (is({Mechanism::crashed_holder}) && failure_.check == Check::stuck_lock)  // where the service has it
      add("with a TCP keepalive of " + exports::exact_length(within_bound()),
          on_every_node("keep_alive", format_duration(within_bound())));
    if (is({Mechanism::evicted})) add("with the policy noeviction", on_every_node("maxmemory/policy", "noeviction"));
    if (replicas() == 0 || is_liveness(failure_.check)) return;
    const std::ptrdiff_t each = replicas() / (std::ssize(scenario_.nodes) - replicas());
    std::vector<Experiment>& waits = remedies_.emplace_back();
    for (std::ptrdiff_t count = 1; count <= each; ++count)
      waits.push_back({fmt::format("with WAIT for {} replica{}", count, count == 1 ? "" : "s"),
                       {{"/algorithm/wait", Json{{"replicas", count}, {"timeout", "100ms"}}}}});
    add("with min-replicas-to-write 1", on_every_node("min_replicas_to_write", 1));
    Changes soon = on_every_node("min_replicas_max_lag", "2s");
    for (Change& change : on_every_node("min_replicas_to_write", 1)) soon.push_back(std::move(change));
    add("with min-replicas-to-write 1 and min-replicas-max-lag 2", soon);
  }

  void add_more_nodes() {
    const bool has_consensus = &service_of(scenario_) != lock_services().front() && scenario_.nodes.size() > 1;
    if (!algorithm_.majority && !has_consensus) return;
    const std::size_t count = (scenario_.nodes.size() + 1) | 1U;  // an even number tolerates no more than one fewer
    Change change{"/nodes/count", count};
    if (const Json::json_pointer names("/nodes/names"); source_.contains(names)) {
      change = {"/nodes/names", source_.at(names)};
      for (std::size_t number = scenario_.nodes.size() + 1; number <= count; ++number)
        change.value.push_back(fmt::format("node-{}", number));
    }
    add(fmt::format("with {} nodes", count), {change});
  }

  const Scenario& scenario_;
  const Json& source_;
  const Failure& failure_;
  const LockOptions& lock_;
  const Algorithm& algorithm_;
  std::vector<std::vector<Experiment>> remedies_;
};

}  // namespace

std::vector<Change> on_every_node(const Scenario& scenario, const Json& source, const std::string& key,
                                  const Json& value) {
  std::vector<Change> changes{{"/nodes/" + key, value}};
  for (const NodeSpec& node : scenario.nodes) {
    const std::string own = pointer_to("/nodes/override", node.name) + '/' + key;
    if (source.contains(Json::json_pointer(own))) changes.push_back({own, value});
  }
  return changes;
}

std::vector<std::string> client_pointers(const Json& source) {
  std::vector<std::string> pointers;
  for (const char* key : {"clients", "populations"})
    if (source.contains(key))
      for (const auto& member : source.at(key).items())
        pointers.push_back(pointer_to(pointer_to("", key), member.key()));
  return pointers;
}

std::vector<std::vector<Experiment>> candidate_remedies(const Scenario& scenario, const Json& source,
                                                        const Failure& failure) {
  return RemedyList(scenario, source, failure).take();
}

}  // namespace lockstep
