// How Redisson's objects wait: with every one of them a script says "taken", or how long it is taken for, and whoever gives
// it back publishes that.
//
//   1. run the script: nil means that it is ours
//   2. if not, subscribe to the object's channel
//   3. run the script again; if it is still another's, wait for a message, but no longer than the script has said, and go to 3
//
// With tryLock(wait) it ends when that time is over, and without any waiting after step 1.
//
// After a broken connection it subscribes again, with a backoff from 0.1 s to 10 s. What was published in between is not
// sent again: then the waiting ends with the time that the script has said, although the lock may be free (F8.7).
// Source: redisson/redisson, RedissonLock.java (tryLock, lock), pubsub/LockPubSub.java.
#pragma once

#include "sim/lock/lock.hpp"
#include "sim/lock/options.hpp"

namespace lockstep {

class NotifiedWait {
 public:
  struct Taken {
    Reply reply;     ///< of the last script
    LocalTime sent;  ///< when it was sent

    /// The server says that another has it.
    bool is_refused() const { return reply.no() && reply.error == ReplyError::none; }
  };

  explicit NotifiedWait(const LockOptions& options) : options_(options) {}

  /// Waits as long as the client does (Client::patience), and no longer than `longest`. An answer that is missing ends it at
  /// once: the script may have run.
  Task<Taken> take(Client& client, NodeId node, Request script, Request subscribe, Duration longest = Client::no_timeout);

 private:
  Task<Taken> run(Client& client, NodeId node, Request script);
  /// Until a message comes, or for `longest`, also over a new connection.
  /// False: the subscription was lost, and could not be restored.
  Task<bool> hear(Client& client, NodeId node, Request subscribe, Duration longest);
  Task<void> unsubscribe(Client& client, NodeId node, Resource resource);

  const LockOptions& options_;
  Task<void> unsubscribing_;  // nobody waits for that
};

}  // namespace lockstep
