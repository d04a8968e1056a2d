#include "lab/report/state/process_log.hpp"

#include <algorithm>
#include <utility>

#include "sim/services/list/services.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/raft_facts.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep::picture {
namespace {

constexpr std::size_t checkpoint_every = 8, ended_keys_max = 3;
/// Each checkpoint copies them, and jobs have a row each.
constexpr std::size_t freed_rows_max = 16;

std::optional<Timer> timer_of(const ProcessState& state, const Fact& fact, ClockKind clock, std::int64_t endless) {
  if (fact.value == endless) return std::nullopt;
  return Timer{clock, Duration(fact.value), Duration(fact.value) - state.read_clock(clock, fact.at)};
}

std::optional<Timer> ttl_of(const ProcessState& state, const Fact& fact, ClockKind clock) {
  const std::optional<Timer> on_wall_clock = timer_of(state, fact, ClockKind::wall, no_deadline);
  if (!on_wall_clock) return std::nullopt;
  return Timer{clock, state.read_clock(clock, fact.at) + on_wall_clock->length, on_wall_clock->length};
}

void apply_to_claims(const Fact& fact, std::size_t index, ProcessState& state) {
  using Claim = ProcessState::Claim;
  auto claim = std::find_if(state.claims.begin(), state.claims.end(),
                            [&fact](const Claim& one) { return one.acquisition == fact.acquisition; });
  const bool begins = fact.kind == FactKind::acquire_started || fact.kind == FactKind::entered_without_lock;
  if (begins && state.claims.empty()) state.read.reset();
  if ((begins || fact.kind == FactKind::release_started) && claim == state.claims.end())
    claim = state.claims.insert(claim, {.acquisition = fact.acquisition, .lock = fact.resource, .asked = fact.at});
  if (claim == state.claims.end()) return;
  const auto end = [&](ClaimEnd how) {
    state.claims.erase(claim);
    state.claim_end = how;
  };
  switch (fact.kind) {
    case FactKind::granted:
      claim->phase = Phase::inside;
      claim->granted_fact = index;
      claim->token = fact.extra;
      [[fallthrough]];
    case FactKind::extended:
      claim->lease = timer_of(state, fact, fact.clock, never_ends);
      break;
    case FactKind::extension_failed:
      claim->is_lost = claim->is_lost || fact.outcome == Outcome::no;
      break;
    case FactKind::entered_without_lock:
      claim->phase = Phase::inside;
      claim->lacks_lock = true;
      break;
    case FactKind::refused:
    case FactKind::lease_abandoned:
      return end(ClaimEnd::gave_up);
    case FactKind::left_without_lock:
      return end(ClaimEnd::done);
    case FactKind::release_started:
      claim->phase = Phase::releasing;
      break;
    case FactKind::released:
      return end(fact.outcome == Outcome::yes  ? ClaimEnd::released
                 : fact.outcome == Outcome::no ? ClaimEnd::not_found
                                               : ClaimEnd::unanswered);
    default:
      break;
  }
}

void apply_write(const Fact& fact, ProcessState& state) {
  state.rejected = {};
  auto written = std::find_if(state.registers.begin(), state.registers.end(),
                              [&fact](const auto& one) { return one.resource == fact.resource; });
  if (written == state.registers.end()) written = state.registers.insert(written, {fact.resource});
  written->token = std::max(written->token, fact.token);
  if (fact.operation == store::op::raise_fence) return;
  written->value = fact.value;
  written->writer = fact.peer;
}

void apply_detail(const Recording& recording, const Detail& detail, ProcessState& state) {
  const Duration value(detail.value);
  switch (detail.kind) {
    case Detail::Kind::ttl:
      for (ProcessState::Key& key : state.keys)
        if (key.name == detail.lock)
          key.ttl = {ClockKind::monotonic, state.read_clock(ClockKind::monotonic, detail.at) + value, value};
      break;
    case Detail::Kind::queue:
      std::erase_if(state.queues, [&detail](const Detail* queue) { return queue->lock == detail.lock; });
      if (detail.value > 0) state.queues.push_back(&detail);
      break;
    case Detail::Kind::election_timer:
      state.election_timer = {ClockKind::monotonic, value, Duration(detail.extra)};
      break;
    case Detail::Kind::kept_row:
    case Detail::Kind::freed_row:
      if (state.ended_keys.empty() || recording.story.keys[state.ended_keys.back()].resource != detail.lock) break;
      std::erase_if(state.freed_rows, [&detail](const ProcessState::Key& row) { return row.name == detail.lock; });
      (detail.kind == Detail::Kind::kept_row ? state.keys : state.freed_rows)
          .push_back({detail.lock, recording.scene.key_owners[state.ended_keys.back()],
                      recording.story.keys[state.ended_keys.back()].token,
                      Timer{ClockKind::wall, value, value - state.read_clock(ClockKind::wall, detail.at)},
                      state.ended_keys.back()});
      if (state.freed_rows.size() > freed_rows_max) state.freed_rows.erase(state.freed_rows.begin());
      break;
    case Detail::Kind::votes:  // part of its role: sim/services/raft/state
      break;
  }
}

template <class Predicate>
void end_keys(ProcessState& state, Predicate has_ended) {
  std::erase_if(state.keys, [&](const ProcessState::Key& key) {
    if (!has_ended(key)) return false;
    if (key.index) state.ended_keys.push_back(*key.index);
    if (state.ended_keys.size() > ended_keys_max) state.ended_keys.erase(state.ended_keys.begin());
    return true;
  });
}

bool ends_leadership(FactKind kind) {
  return kind == raft::fact::term_begun || kind == raft::fact::leadership_given_up;
}

bool is_traffic(FactKind kind) {
  return (kind >= FactKind::message_sent && kind <= FactKind::command_executed) || kind > FactKind::cancelled;
}

bool is_failure(const Fact& fact) {
  return fact.kind == FactKind::request_timed_out || fact.kind == FactKind::connection_failed ||
         words_of(fact.kind).hinders == Hindrance::requests;
}

}  // namespace

bool ProcessState::has_claim(Phase phase) const {
  return std::any_of(claims.begin(), claims.end(), [phase](const Claim& claim) { return claim.phase == phase; });
}

ProcessLog::ProcessLog(const Recording& recording)
    : recording_(recording),
      service_(*service_of(recording.scenario).words),
      changes_(recording.trace().processes().size() + 1),
      checkpoints_(changes_.size(), {ProcessState()}) {
  add_first_registers();
  find_full_ttls();
  for (const Fact& fact : recording.trace().facts())
    if (not_serving_.empty()) not_serving_ = words_of(fact.kind).not_serving;
  for (const exports::KeyLease& key : recording.story.keys)
    if (const Acquisition* const by = recording.run.history.find(recording.fact(key.fact).acquisition))
      is_shared_[{key.resource, key.token}] = by->others_max > 0;
  for (const exports::Hold& hold : recording.story.holds)
    if (hold.others_max > 0) shared_locks_.insert(hold.resource);
  std::vector<ProcessState> states;
  states.reserve(checkpoints_.size());
  for (const std::vector<ProcessState>& first : checkpoints_) states.push_back(first.front());
  const auto add = [&](ProcessId process, const Change& change) {
    ProcessState& state = states[process.value];
    apply(change, state);
    changes_[process.value].push_back(change);
    if (changes_[process.value].size() % checkpoint_every == 0) checkpoints_[process.value].push_back(state);
    has_several_locks_ =
        has_several_locks_ || state.claims.size() > 1 ||
        std::count_if(state.keys.begin(), state.keys.end(), [](auto& key) { return key.index.has_value(); }) > 1;
  };
  std::span<const Detail> details = recording.trace().details();
  for (std::uint32_t i = 0; i < recording.fact_count(); ++i) {
    const Fact& fact = recording.fact(i);
    if (fact.kind == FactKind::message_sent && fact.outcome != Outcome::none && fact.extra != 0)
      errors_[{fact.peer, fact.message}] = i;
    const bool is_reply = fact.kind == FactKind::message_delivered && fact.outcome != Outcome::none;
    const ProcessId process = fact.kind == FactKind::store_read ? fact.peer : fact.process;
    if (!is_traffic(fact.kind) || ends_leadership(fact.kind) || is_failure(fact) ||
        !words_of(fact.kind).not_serving.empty() ||
        (is_reply && (states[process.value].failure || errors_.contains({process, fact.message}))))
      add(process, {i});
    for (; !details.empty() && details.front().fact <= i; details = details.subspan(1))
      add(details.front().server, {i, details.data()});
  }
}

void ProcessLog::add_first_registers() {
  const Trace& trace = recording_.trace();
  std::map<std::string_view, Resource> resources;
  for (std::uint32_t id = 1; id <= trace.resource_count(); ++id) resources[trace.name_of(Resource(id))] = Resource(id);
  for (const StoreSpec& store : recording_.scenario.stores)
    for (std::uint32_t id = 1; id < checkpoints_.size(); ++id) {
      if (trace.name_of(ProcessId(id)) != store.name) continue;
      for (const auto& [name, value] : store.registers) {
        auto found = resources.find(store.name + '/' + name);
        if (found == resources.end()) found = resources.find(store.name);
        if (found != resources.end()) checkpoints_[id].front().registers.push_back({found->second, value});
      }
    }
}

void ProcessLog::find_full_ttls() {
  std::map<std::pair<Resource, std::uint64_t>, Duration> by_value;
  for (const exports::KeyLease& key : recording_.story.keys) {
    const Fact& set = recording_.fact(key.fact);
    Duration& ttl = by_value[{key.resource, key.token}];
    if (set.peer && recording_.trace().role_of(set.peer) == Role::client && set.value != no_deadline)
      ttl = Duration(set.value) - recording_.story.clocks.read(key.node, ClockKind::wall, set.at);
    full_ttls_.push_back(ttl);
  }
}

ProcessState ProcessLog::after(ProcessId process, std::size_t fact, TrueTime at) const {
  const std::vector<Change>& changes = changes_[process.value];
  const auto count = static_cast<std::size_t>(
      std::partition_point(changes.begin(), changes.end(), [fact](const Change& one) { return one.fact <= fact; }) -
      changes.begin());
  ProcessState state = checkpoints_[process.value][count / checkpoint_every];
  for (std::size_t i = count - count % checkpoint_every; i < count; ++i) apply(changes[i], state);
  // No event marks the end of a waiter's record.
  for (const Change& next : std::span(changes).subspan(count)) {
    if (next.detail == nullptr || next.detail->at > at || next.detail->at == recording_.fact(next.fact).at) break;
    apply(next, state);
  }
  // In the very millisecond of its deadline a key still exists.
  if (service_.expiry == RecordExpiry::removed)
    end_keys(state, [&](const ProcessState::Key& key) {
      return key.ttl && state.left_of(*key.ttl, state.halt == Halt::crashed ? state.halted_at : at) <= -1ms;
    });
  return state;
}

TrueTime ProcessLog::next_change(ProcessId server, Resource resource, std::size_t fact, TrueTime latest) const {
  using enum FactKind;
  const TrueTime now = recording_.fact(fact).at;
  if (service_.expiry == RecordExpiry::removed) {
    const ProcessState state = after(server, fact, now);
    for (const ProcessState::Key& key : state.keys)
      if (key.name == resource && key.ttl) latest = now + std::clamp(state.left_of(*key.ttl, now), 1ns, latest - now);
  }
  const std::vector<Change>& changes = changes_[server.value];
  for (auto change =
           std::partition_point(changes.begin(), changes.end(), [fact](auto& one) { return one.fact <= fact; });
       change != changes.end() && recording_.fact(change->fact).at < latest; ++change)
    if (const Fact& next = recording_.fact(change->fact);
        next.at > now &&
        (next.kind == crashed || ((!resource || next.resource == resource) &&
                                  (next.kind == key_set || next.kind == key_deleted || next.kind == key_expired ||
                                   next.kind == key_evicted || next.kind == key_lost || next.kind == store_written))))
      return next.at;
  return latest;
}

ProcessState::Key ProcessLog::key_of(std::size_t index, const ProcessState& state) const {
  const Fact& fact = recording_.fact(index);
  ProcessState::Key key{fact.resource, fact.peer, fact.token, ttl_of(state, fact, service_.ttl_clock)};
  const std::vector<exports::KeyLease>& all = recording_.story.keys;
  const auto lease =
      std::partition_point(all.begin(), all.end(), [index](const auto& one) { return one.fact < index; });
  if (lease != all.end() && lease->fact == index) {
    key.index = static_cast<std::uint32_t>(lease - all.begin());
    key.owner = recording_.scene.key_owners[*key.index];
    if (key.ttl) key.ttl->length = std::max(key.ttl->length, full_ttls_[*key.index]);
  }
  // With a queue, each holder has a record of its own.
  if (const auto shared = is_shared_.find({key.name, key.token}); shared != is_shared_.end() && shared->second)
    key.owner = {};
  for (const Detail* const queue : state.queues)
    if (queue->lock == key.name && queue->queue.front().client) key.owner = queue->queue.front().client;
  if (key.owner && recording_.trace().role_of(key.owner) != Role::client) key.owner = {};
  return key;
}

void ProcessLog::apply_to_keys(std::size_t index, ProcessState& state) const {
  const Fact& fact = recording_.fact(index);
  if (fact.kind == FactKind::key_retimed) {
    for (ProcessState::Key& key : state.keys)
      if (key.name == fact.resource) key.ttl = ttl_of(state, fact, service_.ttl_clock);
    return;
  }
  const auto is_replaced = [&fact](const ProcessState::Key& key) {
    return key.name == fact.resource || fact.kind == FactKind::memory_lost;
  };
  end_keys(state, is_replaced);
  std::erase_if(state.freed_rows, is_replaced);
  if (fact.kind == FactKind::key_set) state.keys.push_back(key_of(index, state));
}

void ProcessLog::apply(const Change& change, ProcessState& state) const {
  change.detail != nullptr ? apply_detail(recording_, *change.detail, state) : apply_fact(change.fact, state);
}

void ProcessLog::apply_fact(std::size_t index, ProcessState& state) const {
  const Fact& fact = recording_.fact(index);
  // Only a leader counts sessions down.
  if (ends_leadership(fact.kind) && service_.ttl_clock == ClockKind::monotonic)
    for (ProcessState::Key& key : state.keys) key.ttl.reset();
  if (const std::string_view name = words_of(fact.kind).not_serving; !name.empty() || fact.kind == FactKind::crashed)
    state.not_serving = fact.outcome == Outcome::no ? name : "";
  if (fact.kind == FactKind::restarted && recording_.trace().role_of(fact.process) == Role::node)
    state.not_serving = not_serving_;
  if (is_failure(fact)) {
    state.failure = index;
    return;
  }
  if (fact.kind == FactKind::key_set || fact.kind == FactKind::granted || fact.kind == FactKind::crashed)
    state.failure.reset();
  switch (fact.kind) {
    case FactKind::message_delivered:
      if (index + 1 < recording_.fact_count() && recording_.fact(index + 1).kind == FactKind::message_ignored) break;
      if (const auto error = errors_.find({fact.process, fact.message});
          error != errors_.end() && error->second < index)
        state.failure = error->second;
      else if (const Fact& failure = recording_.fact(*state.failure);
               fact.peer == failure.process || fact.peer == failure.peer || fact.at - failure.at > 1s)
        state.failure.reset();
      break;
    case FactKind::wall_clock_set:
      if (const Duration jump = Duration(fact.value) - state.read_clock(ClockKind::wall, fact.at);
          std::exchange(state.has_wall_clock, true) && std::chrono::abs(jump) > 1ms)
        state.last_jump = jump;
      [[fallthrough]];
    case FactKind::monotonic_clock_set:
      state.clocks[fact.kind == FactKind::wall_clock_set ? 1 : 0] = {fact.at, Duration(fact.value), fact.extra};
      std::erase_if(state.freed_rows, [&](ProcessState::Key row) {
        Timer& ttl = row.ttl.value();
        ttl.length = state.left_of(ttl, fact.at);
        if (ttl.length > 0ns) state.keys.push_back(row);
        return ttl.length > 0ns;
      });
      break;
    case FactKind::stopped:
    case FactKind::suspended:
      if (state.halt == Halt::none) state.halted_at = fact.at;
      state.halt = Halt::paused;
      state.is_suspended = fact.kind == FactKind::suspended;
      break;
    case FactKind::resumed:
      state.resumed_at = fact.at;
      state.halt = Halt::none;
      break;
    case FactKind::crashed:
      state.halt = Halt::crashed;
      state.has_shut_down = fact.value == 2;
      state.halted_at = fact.at;
      state.claim_end = state.has_claim(Phase::inside) ? ClaimEnd::crashed_inside : ClaimEnd::none;
      state.claims.clear();
      state.read.reset();
      state.runs_job = false;
      state.job = 0;
      break;
    case FactKind::restarted:
      state.halt = Halt::none;
      state.claim_end = ClaimEnd::none;
      state.restarted_at = fact.at;
      state.has_lost_memory = false;
      break;
    case FactKind::memory_lost:
      state.has_lost_memory = state.restarted_at == fact.at;
      state.queues.clear();
      state.registers = checkpoints_[fact.process.value].front().registers;
      [[fallthrough]];
    case FactKind::key_set:
    case FactKind::key_retimed:
    case FactKind::key_deleted:
    case FactKind::key_expired:
    case FactKind::key_evicted:
    case FactKind::key_lost:
      return apply_to_keys(index, state);
    case FactKind::job_begun:
    case FactKind::job_ended:
      state.runs_job = fact.kind == FactKind::job_begun;
      state.job = state.runs_job || fact.outcome == Outcome::yes ? fact.value : 0;
      break;
    case FactKind::store_read:
      state.read = fact.value;
      break;
    case FactKind::store_written:
      return apply_write(fact, state);
    case FactKind::store_rejected:
      state.rejected = fact.peer;
      break;
    default:
      if (fact.acquisition) apply_to_claims(fact, index, state);
  }
}

}  // namespace lockstep::picture
