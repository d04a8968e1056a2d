// Why fencing tokens did not protect a store: they were out of order, or a read was not fenced.
#include "lab/analysis/cause/cause_index.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep::exports {
namespace {

/// The write to a counter from which the holder has its token, if the trace shows one.
const Fact* token_draw(const CauseIndex& run, const Hold& hold) {
  const Fact* draw = nullptr;
  for (const Fact* write : run.events(FactKind::key_set, {hold.asked, *hold.granted}))
    if (write->peer == hold.client && write->resource != hold.resource &&
        write->token == static_cast<std::uint64_t>(hold.fencing_token))
      draw = write;
  return draw;
}

/// The other holder drew its token between this one's grant and this one's draw, whichever came first.
std::optional<Cause> drawn_apart(const CauseIndex& run, const Hold& own, const Hold& other) {
  const TrueTime taken = run.taken_at(own), drawn = token_draw(run, own)->at, between = token_draw(run, other)->at;
  if (between <= std::min(taken, drawn) || between >= std::max(taken, drawn)) return std::nullopt;
  Cause cause{
      Mechanism::non_atomic_token,
      {{.pattern = "{who} took the lock at {at}, but drew its fencing token {count} in a separate step at {until}",
        .who = own.client,
        .at = taken,
        .until = drawn,
        .count = own.fencing_token},
       {.pattern = "in between, {who} drew token {count}", .who = other.client, .count = other.fencing_token}}};
  add_faults(cause, run.delays_of(own.client, {std::min(taken, drawn), std::max(taken, drawn)}));
  return cause;
}

/// What set the counter back within the window. Without a write to it in the trace, the replicas keep it together.
std::optional<Cause> counter_loss(const CauseIndex& run, const Fact* draw, TimeSpan window) {
  if (draw != nullptr)
    for (const auto& [kind, words] :
         {std::pair(FactKind::key_evicted, "{who} evicted {resource} at {at}"),
          {FactKind::key_expired, "{who} found the token counter {resource} expired at {at}"},
          {FactKind::key_deleted, "the token counter {resource} was deleted on {who} at {at}"}})
      for (const Fact* end : run.events(kind, {window.begin, draw->at}))
        if (end->resource == draw->resource && (kind == FactKind::key_evicted || end->process == draw->process))
          return Cause{kind == FactKind::key_evicted ? Mechanism::evicted
                       : is_by_operator(*end)        ? Mechanism::deleted_by_operator
                                                     : Mechanism::unordered_tokens,
                       {{.pattern = words, .who = end->process, .at = end->at, .resource = end->resource}}};
  for (const Fact* promotion : run.events(FactKind::role_changed, window))
    if (promotion->value == 1 && draw != nullptr && draw->process == promotion->process) {
      Cause cause{Mechanism::failover,
                  {{.pattern = "{who} became master at {at} without the latest token counter",
                    .who = promotion->process,
                    .at = promotion->at,
                    .label = "becomes master without the latest token"}}};
      add_faults(cause, run.server_faults({window.begin, promotion->at}));
      return cause;
    }
  Cause cause{Mechanism::lost_in_restart, {}};
  for (const Condition* crash : run.conditions(window)) {
    const Fact* load = run.last(FactKind::data_loaded, crash->span.end,
                                [crash](const Fact& fact) { return fact.process == crash->process; });
    const bool has_lost = crash->lost_memory || (load != nullptr && load->at >= crash->span.begin && load->extra > 0);
    if (crash->kind != Condition::Trouble::crashed || !has_lost || crash->span.begin < window.begin ||
        !run.has_role(crash->process, Role::node))
      continue;
    if (draw == nullptr || draw->process == crash->process)
      cause.evidence.push_back(
          run.crash_as(*crash, "{who} {detail} at {at} and restarted without its latest token counter"));
  }
  if (cause.evidence.empty() || (draw == nullptr && std::ssize(cause.evidence) * 2 <= run.node_count()))
    return std::nullopt;
  return cause;
}

/// Whether the token may be a reading of this process's wall clock, in any usual unit.
bool is_timestamp(const CauseIndex& run, const Hold& hold, ProcessId process) {
  const Duration asked = run.story.clocks.read(process, ClockKind::wall, hold.asked),
                 granted = run.story.clocks.read(process, ClockKind::wall, *hold.granted);
  const std::initializer_list<Duration> scales = {1s, 1ms, 1us, 1ns};
  return std::any_of(scales.begin(), scales.end(), [&](Duration unit) {
    return std::min(asked, granted) / unit <= hold.fencing_token &&
           hold.fencing_token <= std::max(asked, granted) / unit;
  });
}

/// Both tokens match their holders' clocks. They come from those only if no server's clock would explain them too.
std::vector<Evidence> timestamps(const CauseIndex& run, const Hold& earlier, const Hold& later) {
  for (const Exchange* request : run.requests(later.client, {later.asked, *later.granted}))
    if (run.has_role(request->server, Role::node) && is_timestamp(run, earlier, request->server) &&
        is_timestamp(run, later, request->server))
      return {{.pattern = "the tokens match the time of day of their grants"}};
  std::vector<Evidence> evidence = {{.pattern = "the tokens are readings of the clients' clocks"}};
  for (const Hold* hold : {&later, &earlier})
    if (std::chrono::abs(run.clock_offset(hold->client, *hold->granted)) >= 1ms)
      evidence.push_back(run.offset_as(hold->client, *hold->granted, "{who}'s clock was {length} {detail}"));
  return evidence;
}

}  // namespace

std::optional<Cause> cause_of_token_order(const CauseIndex& run, const Violation& violation) {
  const Hold* later = run.hold(run.trace.facts()[violation.fact].acquisition);
  if (later == nullptr || !later->granted) return std::nullopt;
  const Hold* earlier = run.last_attempt(violation.clients.back(), later->resource, violation.at);
  while (earlier != nullptr &&
         (earlier == later || !earlier->granted || earlier->fencing_token < later->fencing_token ||
          run.taken_at(*earlier) > *later->granted))
    earlier = run.last_attempt(earlier->client, later->resource, earlier->asked - 1ns);
  if (earlier == nullptr) return std::nullopt;

  const Fact *own = token_draw(run, *later), *other = token_draw(run, *earlier);
  Cause cause{Mechanism::unordered_tokens, {}};
  if (own != nullptr && other != nullptr && own->process == other->process && own->at < other->at &&
      later->fencing_token < earlier->fencing_token)
    for (const auto& [one, rival] : {std::pair(earlier, later), {later, earlier}})
      if (std::optional<Cause> apart = drawn_apart(run, *one, *rival)) {
        add_faults_of_holder(run, *earlier, run.taken_at(*later), *apart);
        add_faults_of_rival(run, *earlier, *later, *apart);
        return apart;
      }
  if (is_timestamp(run, *earlier, earlier->client) && is_timestamp(run, *later, later->client)) {
    cause.evidence = timestamps(run, *earlier, *later);
  } else {
    const auto follows_draw = [other](const Fact& crash) { return &crash > other; };
    const TrueTime since = other == nullptr                                                  ? earlier->asked
                           : run.last(FactKind::crashed, other->at, follows_draw) != nullptr ? other->at
                                                                                             : other->at + 1ns;
    cause = counter_loss(run, own, {since, *later->granted}).value_or(cause);
    if (earlier->client == later->client && !earlier->release)
      add_faults_of_attempt(run, *earlier, later->asked, cause);
  }
  cause.evidence.push_back({.pattern = "{who} received fencing token {count}, no larger than {whom}'s earlier one",
                            .who = later->client,
                            .whom = earlier->client,
                            .count = later->fencing_token});
  if (own == nullptr || other == nullptr || own->process == other->process) return cause;
  cause.evidence.push_back(
      {.pattern = "they came from the counters on {group}", .group = {own->process, other->process}});
  for (const Hold* hold : {earlier, later}) add_faults_of_attempt(run, *hold, *hold->granted, cause);
  return cause;
}

void add_unfenced_read(const CauseIndex& run, const Hold& stale, const Hold& next, Cause& cause) {
  if (stale.fencing_token == 0 || stale.fencing_token >= next.fencing_token) return;
  const auto is_like = [](const Fact* a, const Fact* b) {
    return a->process == b->process && a->resource == b->resource;
  };
  for (const Fact* read : run.events(FactKind::store_read, next.belief())) {
    if (read->acquisition != next.acquisition) continue;
    const Fact* accepted = nullptr;
    for (const Fact* write : run.events(FactKind::store_written, {*next.granted, next.believed_until})) {
      if (!is_like(write, read)) continue;
      if (write->acquisition == stale.acquisition && write > read && write->operation == store::op::write_fenced)
        accepted = write;
      if (write->acquisition != next.acquisition) continue;
      if (accepted == nullptr || write->operation != store::op::write_fenced) break;
      cause.evidence.push_back(
          {.pattern = "checking fencing tokens on writes only does not prevent the lost update: {who} "
                      "read at {at} without raising the fence, and {whom}'s stale write arrived at {until}",
           .who = next.client,
           .whom = stale.client,
           .group = {read->process},
           .at = read->at,
           .until = accepted->at,
           .kind = Evidence::Kind::unfenced_read,
           .event = FactKind::store_read,
           .label = "{who} reads without raising the fence"});
      return;
    }
  }
}

}  // namespace lockstep::exports
