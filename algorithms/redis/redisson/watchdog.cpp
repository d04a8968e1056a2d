#include "algorithms/redis/redisson/watchdog.hpp"

#include <utility>

#include "algorithms/redis/redisson/command.hpp"

namespace lockstep {

void RedissonWatchdog::keep(Client& client, const std::vector<NodeId>& nodes, std::size_t needed, const Request& renew) {
  const bool turns = !entries_.empty();
  if (Entry* entry = find(renew.resource))
    *entry = {nodes, needed, renew, entry->holds + 1};
  else
    entries_.push_back({nodes, needed, renew});
  if (turns) return;
  turning_ = turn(client);
  turning_.start();
}

void RedissonWatchdog::release(Resource lock) {
  Entry* entry = find(lock);
  if (entry != nullptr && --entry->holds == 0) forget(lock);
}

RedissonWatchdog::Entry* RedissonWatchdog::find(Resource lock) {
  for (Entry& entry : entries_)
    if (entry.renew.resource == lock) return &entry;
  return nullptr;
}

void RedissonWatchdog::forget(Resource lock) {
  std::erase_if(entries_, [lock](const Entry& entry) { return entry.renew.resource == lock; });
}

Task<void> RedissonWatchdog::turn(Client& client) {
  while (!entries_.empty()) {
    co_await client.sleep_for(options_.ttl / 3);
    const std::vector<Entry> all = entries_;
    for (const Entry& entry : all) co_await renew(client, entry);
  }
}

Task<void> RedissonWatchdog::renew(Client& client, const Entry& entry) {
  std::vector<NodeId> unanswered = entry.nodes;
  std::size_t renewed = 0, gone = 0;
  LocalTime counts_from = client.now(options_.clock);  // the earliest attempt that a node has confirmed
  for (int attempt = 0;; ++attempt) {
    if (renewed == 0) counts_from = client.now(options_.clock);
    const MonotonicTime sent = client.monotonic_now();
    const std::vector<NodeId> asked = std::exchange(unanswered, {});
    AskAll round = client.ask_all(asked, entry.renew, options_.node_timeout);
    const std::span<const Reply> replies = co_await round;
    bool awaits_timeout = false;
    for (std::size_t i = 0; i < asked.size(); ++i) {
      const Reply& reply = replies[i];
      renewed += reply.yes() ? 1 : 0;
      gone += reply.no() && reply.error == ReplyError::none ? 1 : 0;
      awaits_timeout = awaits_timeout || reply.unknown();
      if (redisson::is_repeated(reply, redisson::Repeat::if_unanswered)) unanswered.push_back(asked[i]);
    }
    if (renewed >= entry.needed || unanswered.empty()) break;
    if (awaits_timeout) co_await client.sleep_for(redisson::rest_of(options_.node_timeout, sent, client));
    if (attempt == redisson::retry_attempts) break;
    const Duration delay = redisson::retry_delay(client, attempt);
    co_await client.sleep_for(delay);
  }
  if (renewed >= entry.needed) holder_->lease_extended(entry.renew.resource, counts_from + options_.ttl);
  if (gone == entry.nodes.size()) forget(entry.renew.resource);
}

}  // namespace lockstep
