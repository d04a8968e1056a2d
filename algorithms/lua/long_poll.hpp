// A request that waits at the server for news. It stays there when a script's wait for it times out, since its reply
// may be on the way and would be lost.
#pragma once

#include <algorithm>
#include <optional>
#include <utility>

#include "sim/lock/options.hpp"
#include "sim/model/client.hpp"

namespace lockstep::lua_lock {

class LongPoll {
 public:
  bool is_open() const { return asking_.valid(); }
  void open(Task<Reply> ask) {
    asking_ = keep_reply(std::move(ask));
    asking_.start();
  }
  void close() {
    asking_.reset();
    reply_.reset();
  }

  /// Nothing: the time is over. With a reply it is closed.
  Task<std::optional<Reply>> wait(Client& client, Duration timeout) {
    if (!reply_) co_await sleeper_.sleep_for(client.strand(), std::min(timeout, LockOptions::no_ttl));
    const std::optional<Reply> reply = reply_;
    if (reply) close();
    co_return reply;
  }

 private:
  Task<void> keep_reply(Task<Reply> ask) {
    reply_ = co_await std::move(ask);
    sleeper_.wake();
  }

  std::optional<Reply> reply_;
  Waker sleeper_;
  Task<void> asking_;
};

inline Task<Reply> ask_without_timeout(Client& client, NodeId node, Request request) {
  co_return co_await client.ask(node, request, Client::no_timeout);
}

}  // namespace lockstep::lua_lock
