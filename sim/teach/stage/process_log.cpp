#include "sim/teach/stage/process_log.hpp"

#include <algorithm>
#include <utility>

#include "sim/services/list/words.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep::stage {
namespace {

constexpr std::size_t checkpoint_every = 64, ended_keys_max = 3;

std::optional<Timer> timer_of(const ProcessState& state, const Fact& fact, ClockKind clock, std::int64_t endless) {
  if (fact.value == endless) return std::nullopt;
  return Timer{clock, Duration(fact.value), Duration(fact.value) - state.read_clock(clock, fact.at)};
}

std::optional<Timer> ttl_of(const ProcessState& state, const Fact& fact, ClockKind clock) {
  const std::optional<Timer> on_wall_clock = timer_of(state, fact, ClockKind::wall, no_deadline);
  if (!on_wall_clock) return std::nullopt;
  return Timer{clock, state.read_clock(clock, fact.at) + on_wall_clock->length, on_wall_clock->length};
}

void apply_to_claims(const Fact& fact, ProcessState& state) {
  using Claim = ProcessState::Claim;
  auto claim = std::find_if(state.claims.begin(), state.claims.end(),
                            [&fact](const Claim& one) { return one.acquisition == fact.acquisition; });
  const bool begins = fact.kind == FactKind::acquire_started || fact.kind == FactKind::entered_without_lock;
  if (begins && claim == state.claims.end()) {
    if (state.claims.empty()) state.read.reset();
    claim = state.claims.insert(claim, {.acquisition = fact.acquisition, .lock = fact.resource});
  }
  if (fact.kind == FactKind::released && state.outcome == "releasing")
    state.outcome = fact.outcome == Outcome::yes  ? "released"
                    : fact.outcome == Outcome::no ? "nothing to release"
                                                  : "release unanswered";
  if (claim == state.claims.end()) return;
  const auto end = [&](std::string_view outcome) {
    state.claims.erase(claim);
    state.outcome = outcome;
  };
  switch (fact.kind) {
    case FactKind::granted:
      claim->is_inside = true;
      claim->token = fact.extra;
      [[fallthrough]];
    case FactKind::extended:
      claim->lease = timer_of(state, fact, fact.clock, never_ends);
      break;
    case FactKind::entered_without_lock:
      claim->is_inside = claim->lacks_lock = true;
      break;
    case FactKind::refused:
    case FactKind::lease_abandoned:
      return end("gave up");
    case FactKind::left_without_lock:
      return end("done");
    case FactKind::release_started:
      return end("releasing");
    default:
      break;
  }
}

void apply_write(const Fact& fact, ProcessState& state) {
  state.rejected = {};
  state.highest_token = std::max(state.highest_token, fact.token);
  if (fact.operation == store::op::raise_fence) return;
  std::erase_if(state.registers, [&fact](const auto& one) { return one.resource == fact.resource; });
  state.registers.push_back({fact.resource, fact.value, fact.peer});
}

bool is_traffic(FactKind kind) {
  return (kind >= FactKind::message_sent && kind <= FactKind::command_executed) || kind > FactKind::write_started;
}

bool is_failure(const Fact& fact) {
  return fact.kind == FactKind::request_timed_out || fact.kind == FactKind::connection_failed ||
         (fact.kind == FactKind::message_sent && fact.outcome != Outcome::none && fact.extra != 0) ||
         words_of(fact.kind).hinders == Hindrance::requests;
}

}  // namespace

ProcessLog::ProcessLog(const picture::Recording& recording)
    : recording_(recording),
      ttl_clock_(ttl_clock_of(recording.trace())),
      facts_(recording.trace().processes().size() + 1),
      checkpoints_(facts_.size()) {
  std::vector<ProcessState> states(facts_.size());
  for (std::size_t i = 0; i < recording.fact_count(); ++i) {
    const Fact& fact = recording.fact(i);
    const bool is_reply = fact.kind == FactKind::message_sent && fact.outcome != Outcome::none;
    const ProcessId process = fact.kind == FactKind::store_read || is_reply ? fact.peer : fact.process;
    ProcessState& state = states[process.value];
    if (is_traffic(fact.kind) && !is_failure(fact) && !(is_reply && state.failure)) continue;
    apply(i, state);
    facts_[process.value].push_back(static_cast<std::uint32_t>(i));
    if (facts_[process.value].size() % checkpoint_every == 0) checkpoints_[process.value].push_back(state);
    has_several_locks_ = has_several_locks_ || state.keys.size() > 1 || state.claims.size() > 1;
  }
}

ProcessState ProcessLog::after(ProcessId process, std::size_t fact) const {
  const std::vector<std::uint32_t>& facts = facts_[process.value];
  const auto count = static_cast<std::size_t>(std::upper_bound(facts.begin(), facts.end(), fact) - facts.begin());
  const std::size_t checkpoints = count / checkpoint_every;
  ProcessState state = checkpoints == 0 ? ProcessState() : checkpoints_[process.value][checkpoints - 1];
  for (std::size_t i = checkpoints * checkpoint_every; i < count; ++i) apply(facts[i], state);
  return state;
}

void ProcessLog::apply_to_keys(std::size_t index, ProcessState& state) const {
  const Fact& fact = recording_.fact(index);
  const auto is_meant = [&fact](const ProcessState::Key& key) {
    return key.lock == fact.resource || fact.kind == FactKind::memory_lost;
  };
  for (ProcessState::Key& key : state.keys) {
    if (!is_meant(key)) continue;
    if (fact.kind == FactKind::key_retimed) {
      key.ttl = ttl_of(state, fact, ttl_clock_);
      return;
    }
    if (state.ended_keys.size() == ended_keys_max) state.ended_keys.erase(state.ended_keys.begin());
    state.ended_keys.push_back(key.index);
  }
  std::erase_if(state.keys, is_meant);
  if (fact.kind != FactKind::key_set) return;
  const std::vector<exports::KeyLease>& all = recording_.story.keys;
  const auto key = std::partition_point(all.begin(), all.end(), [index](const auto& one) { return one.fact < index; });
  if (key != all.end() && key->fact == index)
    state.keys.push_back(
        {static_cast<std::uint32_t>(key - all.begin()), fact.resource, ttl_of(state, fact, ttl_clock_)});
}

void ProcessLog::apply(std::size_t index, ProcessState& state) const {
  const Fact& fact = recording_.fact(index);
  if (is_failure(fact)) {
    state.failure = index;
    return;
  }
  if (fact.kind == FactKind::key_set || fact.kind == FactKind::granted || fact.kind == FactKind::crashed)
    state.failure.reset();
  switch (fact.kind) {
    case FactKind::message_sent:
      if (const Fact& failure = recording_.fact(*state.failure);
          fact.process == failure.process || fact.process == failure.peer)
        state.failure.reset();
      break;
    case FactKind::wall_clock_set:
      if (const Duration jump = Duration(fact.value) - state.read_clock(ClockKind::wall, fact.at);
          std::exchange(state.has_wall_clock, true) && std::chrono::abs(jump) > 1ms)
        state.last_jump = jump;
      [[fallthrough]];
    case FactKind::monotonic_clock_set:
      state.clocks[fact.kind == FactKind::wall_clock_set ? 1 : 0] = {fact.at, Duration(fact.value), fact.extra};
      break;
    case FactKind::stopped:
    case FactKind::suspended:
      if (state.halt == Halt::none) state.halted_at = fact.at;
      state.halt = Halt::paused;
      break;
    case FactKind::resumed:
      state.resumed_at = fact.at;
      state.halt = Halt::none;
      break;
    case FactKind::crashed:
      state.halt = Halt::crashed;
      state.has_shut_down = fact.value == 2;
      state.halted_at = fact.at;
      state.outcome = std::any_of(state.claims.begin(), state.claims.end(), [](auto& one) { return one.is_inside; })
                          ? "crashed holding the lock"
                          : "";
      state.claims.clear();
      state.read.reset();
      state.runs_job = false;
      state.job = 0;
      break;
    case FactKind::restarted:
      state.halt = Halt::none;
      state.outcome = "";
      state.restarted_at = fact.at;
      state.has_lost_memory = fact.outcome == Outcome::no;
      break;
    case FactKind::key_set:
    case FactKind::key_retimed:
    case FactKind::key_deleted:
    case FactKind::key_expired:
    case FactKind::key_evicted:
    case FactKind::key_lost:
    case FactKind::memory_lost:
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
      if (fact.acquisition) apply_to_claims(fact, state);
  }
}

}  // namespace lockstep::stage
