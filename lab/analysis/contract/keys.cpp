#include "lab/analysis/contract/keys.hpp"

#include <algorithm>
#include <utility>

#include "sim/kernel/assert.hpp"

namespace lockstep::analysis {

ProcessId LockKeys::actor_of(const Fact& fact) const {
  if (fact.peer && run_.trace.role_of(fact.peer) == Role::client) return fact.peer;
  const Acquisition* by = contract_.is_on_redis ? nullptr : run_.history.find(fact.acquisition);
  return by == nullptr || fact.kind == FactKind::key_expired ? ProcessId() : by->client;
}

LockKeys::Change LockKeys::apply(const Fact& fact, std::size_t index, std::size_t request) {
  if (contract_.key == Contract::Key::head_of_queue) return apply_to_queue(fact, index, request);
  if (fact.kind != FactKind::key_set && fact.kind != FactKind::key_retimed)
    return remove(fact.process, fact, index, request);
  const auto found = present_.find(fact.process);
  LockKey* key = found == present_.end() ? nullptr : found->second;
  Change change{Change::Kind::rewritten, key, actor_of(fact)};
  const LockKey* original = change.actor ? nullptr : original_of(fact);
  const ProcessId owner = original != nullptr ? original->owner : change.actor;
  // Where clients INCR the key, it is that of the one that counted to 1.
  const bool counts = fact.extra != 0 && fact.token - static_cast<std::uint64_t>(fact.extra) + 1 <= 2 &&
                      fact.token < 1'000'000 && fact.token != static_cast<std::uint64_t>(fact.extra);
  if (key != nullptr && fact.kind == FactKind::key_set && counts && key->owner != owner) return {};
  if (key == nullptr ||
      (fact.kind == FactKind::key_set && (key->owner != owner || (!change.actor && key->token != fact.token)))) {
    change.kind = key == nullptr ? Change::Kind::created : Change::Kind::replaced;
    key = &create({.owner = owner,
                   .node = fact.process,
                   .created_by = original != nullptr ? original->created_by : request,
                   .asked_for = request},
                  index, fact.at);
    if (change.key == nullptr) change.key = key;
  }
  change.lasts_longer = key->deadline != no_deadline && fact.value > key->deadline;
  key->token = fact.token;
  key->ended = no_fact;
  key->deadline = fact.value;
  key->is_copy = !change.actor;
  key->life = life_of(fact, request);
  if (original != nullptr) key->horizon = original->horizon;
  if (!change.actor) return change;
  key->written = index;
  key->written_by = request;
  set_horizon(*key, change.actor, fact.at);
  return change;
}

void LockKeys::set_horizon(LockKey& key, ProcessId client, TrueTime written) const {
  for (const ClockKind clock : {ClockKind::monotonic, ClockKind::wall})
    key.horizon.at(static_cast<std::size_t>(clock)) =
        key.life > Duration::max() / 2 ? Duration::max() : conditions_.clock(client, clock).read(written) + key.life;
}

/// A command reads its server's clock when it begins. If that was stepped since the request, either reading may count.
Duration LockKeys::life_of(const Fact& write, std::size_t request) const {
  if (write.value == no_deadline) return Duration::max();
  const ClockSegment& clock = conditions_.clock(write.process, ClockKind::wall);
  const Duration life = Duration(write.value) - clock.read(write.at);
  if (request == no_fact || clock.since() < run_.trace.facts()[request].at) return life;
  const Duration other = Duration(write.value) - conditions_.earlier_wall_clock(write.process).read(write.at);
  // The longer one is in the lock's favour, unless it looks like a TTL in the wrong unit.
  return std::max(life, other) / 100 <= contract_.ttl ? std::max(life, other) : std::min(life, other);
}

/// Every member applies each change, and the first one counts. A later head has a later revision.
LockKeys::Change LockKeys::apply_to_queue(const Fact& fact, std::size_t index, std::size_t request) {
  const std::int64_t revision = run_.trace.note_of(index);
  const std::int64_t newest = all_.empty() ? 0 : all_.back().revision;
  if (fact.kind == FactKind::key_set && revision > newest) {
    const Acquisition* by = run_.history.find(fact.acquisition);
    const LockKey key{.owner = actor_of(fact),
                      .token = fact.token,
                      .revision = revision,
                      .created_by = request,
                      .written_by = request,
                      .asked_for = by == nullptr ? 0 : by->started.fact,
                      .written = index};
    create(key, index, fact.at);
  }
  if ((fact.kind == FactKind::key_set || fact.kind == FactKind::key_retimed) && revision >= newest && !all_.empty()) {
    LockKey& head = all_.back();
    if (fact.kind == FactKind::key_set && fact.extra != 0 && actor_of(fact) != head.owner)
      return {Change::Kind::replaced, &head, actor_of(fact)};
    if (head.owner && fact.value != no_deadline) {  // which only etcd's leader records
      head.written = index;
      head.life = life_of(fact, no_fact);
      set_horizon(head, head.owner, fact.at);
    }
    if (head.created == index) return {Change::Kind::created, &head, head.owner};
    if (head.owner && std::exchange(head.token, fact.token) != 0 && fact.token == 0) {  // put again, without a lease
      head.life = Duration::max();
      set_horizon(head, head.owner, fact.at);
      return {Change::Kind::rewritten, &head, actor_of(fact)};
    }
  }
  const bool removes = fact.kind == FactKind::key_deleted || fact.kind == FactKind::key_expired;
  return removes && revision == newest ? remove(ProcessId(), fact, index, request) : Change();
}

const LockKey* LockKeys::original_of(const Fact& copy) const {
  const auto found = std::find_if(all_.rbegin(), all_.rend(), [&copy](const LockKey& key) {
    return key.token == copy.token && key.node == (copy.peer ? copy.peer : copy.process);
  });
  return found == all_.rend() ? nullptr : &*found;
}

LockKey& LockKeys::create(const LockKey& key, std::size_t index, TrueTime now) {
  end(key.node, index, now);
  LockKey& added = all_.emplace_back(key);
  added.created = index;
  present_[key.node] = latest_[{key.owner, key.node}] = &added;
  return added;
}

LockKeys::Change LockKeys::remove(ProcessId node, const Fact& fact, std::size_t index, std::size_t request) {
  const auto found = present_.find(node);
  if (found == present_.end()) return {};
  const Change change{Change::Kind::deleted, found->second,
                      fact.kind == FactKind::key_deleted ? actor_of(fact) : ProcessId()};
  if (change.actor && change.actor == change.key->owner) change.key->deleted_by = std::min(request, index);
  end(node, index, fact.at);
  return change;
}

void LockKeys::end(ProcessId node, std::size_t index, TrueTime now) {
  const auto entry = present_.extract(node);
  if (!entry) return;
  LockKey& key = *entry.mapped();
  SIM_ASSERT(key.node == node && key.created <= index, "a key ends on its own server, after it was created");
  key.ended_at = std::min(now, end_of(key));
  key.ended = std::min(key.ended, index);
}

void LockKeys::lose_all_on(ProcessId node, std::size_t index, TrueTime now) { end(node, index, now); }

/// It stays present: a server whose clock is stepped back has it again.
void LockKeys::remove_expired(std::size_t index, TrueTime now) {
  for (const auto& [node, key] : present_) key->ended = end_of(*key) < now ? std::min(key->ended, index) : no_fact;
}

TrueTime LockKeys::end_of(const LockKey& key) const {
  if (key.ended_at != TrueTime::max() || key.deadline == no_deadline || key.deadline == INT64_MAX) return key.ended_at;
  // Redis keeps a key through the millisecond of its deadline.
  return conditions_.clock(key.node, ClockKind::wall).first_at(Duration(key.deadline) + 1ms);
}

PooledVector<const LockKey*> LockKeys::of_client(ProcessId client, std::size_t since) const {
  PooledVector<const LockKey*> keys;
  for (auto at = latest_.lower_bound({client, ProcessId()}); at != latest_.end() && at->first.first == client; ++at)
    if (at->second->ended > since || at->second->written > since) keys.push_back(at->second);
  return keys;
}

TrueTime LockKeys::backed_until(ProcessId client, std::size_t since) const {
  PooledVector<TrueTime> ends;
  for (const LockKey* key : of_client(client, since)) ends.push_back(end_of(*key));
  std::sort(ends.rbegin(), ends.rend());
  return ends.size() < contract_.quorum() ? TrueTime() : ends[contract_.quorum() - 1];
}

}  // namespace lockstep::analysis
