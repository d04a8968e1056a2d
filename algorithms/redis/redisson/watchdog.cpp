#include "algorithms/redis/redisson/watchdog.hpp"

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
    for (const Entry& entry : all) {
      const LocalTime sent = client.now(options_.clock);
      std::size_t renewed = 0, gone = 0;
      const auto count = [&](const Reply& reply) {
        renewed += reply.yes() ? 1 : 0;
        gone += reply.no() && reply.error == ReplyError::none ? 1 : 0;
      };
      if (entry.nodes.size() == 1) {
        const Reply reply = co_await redisson::execute(client, entry.nodes.front(), entry.renew, options_.node_timeout);
        count(reply);
      } else {
        AskAll round = client.ask_all(entry.nodes, entry.renew, options_.node_timeout);
        for (const Reply& reply : co_await round) count(reply);
      }
      if (renewed >= entry.needed) holder_->lease_extended(entry.renew.resource, sent + options_.ttl);
      if (gone == entry.nodes.size()) forget(entry.renew.resource);
    }
  }
}

}  // namespace lockstep
