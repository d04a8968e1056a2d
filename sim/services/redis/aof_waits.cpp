#include "sim/services/redis/aof_waits.hpp"

#include <algorithm>

#include "sim/kernel/sleep.hpp"
#include "sim/model/server.hpp"
#include "sim/services/redis/errors.hpp"
#include "sim/services/redis/persistence.hpp"
#include "sim/services/redis/replication/replication.hpp"

namespace lockstep::redis {

AofWaits::Counts AofWaits::count(const Persistence* disk, const Replication* replication, const Demand& demand) {
  return {disk != nullptr && disk->has_fsynced(demand.writes),
          replication == nullptr ? 0 : replication->count_fsynced(demand.offset)};
}

Reply AofWaits::reply_to(const Demand& demand) const {
  const Counts counts = count(disk_, replication_, demand);
  return {.outcome = counts.meet(demand) ? Outcome::yes : Outcome::no, .value = counts.replicas};
}

Reply AofWaits::wait(Server& server, const Request& request, ProcessId client, MessageId message) {
  server_ = &server;
  // It follows a write on the same connection, which a restart has reset.
  if (client.value >= is_connected_.size() || !is_connected_[client.value]) return {.outcome = Outcome::no};
  const Demand demand{request.version != 0, static_cast<std::int64_t>(request.token), data_->writes(),
                      replication_ == nullptr ? 0 : replication_->written_by(client)};
  const Duration timeout = std::chrono::milliseconds(request.argument);
  if ((replication_ != nullptr && replication_->is_replica()) ||
      (demand.local && (disk_ == nullptr || disk_->takes_snapshots())))
    return {.outcome = Outcome::no, .error = err::not_allowed};
  if (const Reply reply = reply_to(demand); reply.yes()) return reply;
  waiting_.push_back({message, demand});
  if (timeout > 0s) server.strand().spawn(time_out(message, timeout));
  if (replication_ != nullptr) replication_->ask_for_acks();
  return {.error = ReplyError::deferred};
}

void AofWaits::serve() {
  // A master that has become a replica unblocks its clients with an error.
  const bool is_replica = replication_ != nullptr && replication_->is_replica();
  for (std::size_t i = 0; i < waiting_.size();) {
    const Waiting one = waiting_[i];
    const Reply reply = is_replica ? Reply{.outcome = Outcome::no, .error = err::not_allowed} : reply_to(one.demand);
    if (!reply.yes() && !is_replica) {
      ++i;
      continue;
    }
    waiting_.erase(waiting_.begin() + static_cast<std::ptrdiff_t>(i));
    server_->answer(one.message, reply);
  }
}

Task<void> AofWaits::time_out(MessageId message, Duration timeout) {
  co_await sleep_for(server_->strand(), timeout);
  const auto found =
      std::find_if(waiting_.begin(), waiting_.end(), [message](const Waiting& one) { return one.message == message; });
  if (found == waiting_.end()) co_return;
  const Reply reply = reply_to(found->demand);
  waiting_.erase(found);
  server_->answer(message, reply);
}

}  // namespace lockstep::redis
