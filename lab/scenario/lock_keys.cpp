#include "lab/scenario/lock_keys.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "algorithms/user/user_locks.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep {
namespace {

/// What became of a key that an acquire wrote.
struct WrittenKey {
  Resource lock;
  std::size_t first_write = 0;
  bool is_released = false, expires = false, is_overwritten = false;
};

std::map<Resource, WrittenKey> keys_written_by_acquires(const Trace& trace, const History& history) {
  std::map<Resource, WrittenKey> keys;
  for (const std::size_t index : history.key_facts()) {
    const Fact& fact = trace.facts()[index];
    const Acquisition* by = history.find(fact.acquisition);
    if (fact.kind == FactKind::key_set && by != nullptr && (index < by->wait_ended.fact || !by->granted))
      keys.try_emplace(fact.resource, WrittenKey{by->resource, index});
    const auto found = keys.find(fact.resource);
    if (found == keys.end()) continue;
    WrittenKey& key = found->second;
    const bool is_set = fact.kind == FactKind::key_set;
    key.is_released |= fact.kind == FactKind::key_deleted && by != nullptr && by->release_started.fact < index;
    key.expires |= (is_set || fact.kind == FactKind::key_retimed) && fact.value != no_deadline;
    key.is_overwritten |= is_set && fact.extra != 0;
  }
  return keys;
}

/// By lock. Its key is removed by a release or expires, and is set only where it is absent. A counter of tokens is only
/// overwritten, and a key that describes the holder is written after the lock's.
std::map<Resource, Resource> likeliest_keys(Trace& trace, const History& history) {
  const std::map<Resource, WrittenKey> keys = keys_written_by_acquires(trace, history);
  if (std::all_of(keys.begin(), keys.end(), [&](const auto& entry) { return history.is_lock(entry.first); })) return {};
  std::set<Resource> declared;
  std::set<std::string_view> set_if_absent;
  for (const Fact& fact : trace.facts()) {
    if (fact.kind != FactKind::message_sent || fact.outcome != Outcome::none || !fact.resource ||
        !words_of(fact.operation).has_payload)
      continue;
    const KeyHint hint = key_hint_of(trace.payload(fact.value), trace.name_of(fact.resource));
    if (hint.is_declared) declared.insert(fact.resource);
    set_if_absent.insert(hint.set_if_absent);
  }
  const auto likelihood = [&](Resource key) {
    const WrittenKey& one = keys.at(key);
    // Without a grant, the run has mostly shown the keys of waiters.
    return std::tuple(one.is_released || one.expires, history.beliefs().empty() && key == one.lock,
                      set_if_absent.contains(trace.name_of(key)), !one.is_overwritten, key == one.lock,
                      one.is_released);
  };
  std::map<Resource, Resource> best;
  for (const auto& [key, one] : keys) {
    if (declared.contains(one.lock)) continue;
    if (key != one.lock && (history.is_lock(key) || (one.is_overwritten && !one.is_released && !one.expires))) continue;
    Resource& chosen = best.try_emplace(one.lock, key).first->second;
    if (std::pair(likelihood(key), keys.at(chosen).first_write) > std::pair(likelihood(chosen), one.first_write))
      chosen = key;
  }
  for (const auto& [key, one] : keys)
    if (const auto chosen = best.find(one.lock);
        chosen != best.end() && key != chosen->second && likelihood(key) == likelihood(chosen->second))
      trace.add_rival_key(key);
  std::erase_if(best, [](const auto& entry) { return entry.first == entry.second; });
  return best;
}

}  // namespace

bool attribute_keys_to_locks(Trace& trace, const History& history) {
  const std::map<Resource, Resource> key_of = likeliest_keys(trace, history);
  if (key_of.empty()) return false;

  std::map<Resource, Resource> renamed;
  for (const auto& [lock, key] : key_of) {
    trace.set_key(lock, key);
    renamed[key] = lock;
    renamed[lock] = key;  // another key with the lock's own name, such as its counter
  }
  std::map<AcquisitionId, std::uint64_t> owner_tokens;
  const std::set<FactKind> about_keys = {FactKind::key_set,     FactKind::key_retimed, FactKind::key_deleted,
                                         FactKind::key_expired, FactKind::key_evicted, FactKind::key_lost};
  trace.rewrite([&](Fact& fact) {
    if (const auto to = renamed.find(fact.resource); to != renamed.end() && about_keys.contains(fact.kind)) {
      fact.resource = to->second;
      if (fact.kind == FactKind::key_set && key_of.contains(fact.resource)) owner_tokens[fact.acquisition] = fact.token;
    } else if (fact.kind == FactKind::granted || fact.kind == FactKind::release_started) {
      if (const auto token = owner_tokens.find(fact.acquisition); token != owner_tokens.end())
        fact.token = token->second;
    } else if (const Acquisition* by = fact.kind == FactKind::key_set ? history.find(fact.acquisition) : nullptr;
               by != nullptr && by->others_max > 0 && by->owner.value == fact.token) {
      owner_tokens.erase(by->id);  // a semaphore with a key for each permit has gone on to another
    }
  });
  return true;
}

}  // namespace lockstep
