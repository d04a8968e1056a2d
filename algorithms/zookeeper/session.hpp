// A client's session with ZooKeeper, as its libraries have it: a connection to one server of the ensemble, which is kept
// alive in the background for as long as the client's program runs. All ephemeral nodes that the client creates end with it.
//
//   ping        a third of the timeout after the last packet sent. ClientCnxn's limit of 10 s sets no timer, so an idle
//               client does not keep to it
//   disconnect  two thirds of the timeout after the last packet received, also if the client itself was paused
//   reconnect   to the next server of the list, within a second, and a second later after each pass through the list; the
//               session goes on there, if it still lives
//   over        when a server says so, after 4/3 of the timeout without a packet, and with Curator also after a whole
//               timeout in SUSPENDED. Then there is a new session at once
//
// While there is no connection, a library says that locks are in doubt (SUSPENDED): leases_in_doubt.
// Source: apache/zookeeper, ClientCnxn.java; apache/curator, ConnectionStateManager.java.
#pragma once

#include "sim/lock/lock.hpp"
#include "sim/lock/options.hpp"

namespace lockstep {

class ZooKeeperSession {
 public:
  enum class Library : std::uint8_t { plain, curator };

  ZooKeeperSession(const LockOptions& options, const std::vector<NodeId>& servers, Library library)
      : options_(options), servers_(servers), library_(library) {}

  /// From here on `holder` is told what becomes of the session.
  void begin(LeaseHolder& holder) { holder_ = &holder; }
  /// Waits until there is a connection, however long it takes. The first call opens the session.
  Task<void> connected(Client& client);
  /// yes: there is a connection again, and it is still the session of that id; no: that one is over.
  Task<Outcome> connected_again(Client& client, OwnerToken session);
  Task<void> close(Client& client);

  /// Sends a request. unknown: the connection was lost before the answer came.
  Task<Reply> ask(Client& client, Request request);
  /// A waiter's znode is gone. True, after the retry delay: the library creates another one, as Curator does.
  Task<bool> allows_retry(Client& client) const;

  OwnerToken id() const { return id_; }
  /// When it ends unless it is kept alive, on the client's clock: counted from the last request that was answered.
  LocalTime valid_until() const { return valid_until_; }

 private:
  Task<void> live(Client& client);
  Task<void> connect(Client& client);
  Duration left_since(MonotonicTime lost, Client& client) const;
  bool is_silent_too_long(Client& client) const;
  Task<void> stay_connected(Client& client);
  Task<void> hear_of_the_end(Client& client);
  void note_reply(Client& client, LocalTime sent);
  void end();
  NodeId server() const { return servers_[server_ % servers_.size()]; }

  const LockOptions& options_;
  const std::vector<NodeId>& servers_;
  Library library_;
  LeaseHolder* holder_ = nullptr;
  std::size_t server_ = 0;
  OwnerToken id_{};  // none: no session
  Duration timeout_{0};  // as granted
  LocalTime valid_until_{};
  MonotonicTime last_sent_{}, last_heard_{};
  bool lives_ = false, is_connected_ = false;
  Waker next_ping_;
  Waker waits_;  // for a connection
  Task<void> living_, hearing_;
};

}  // namespace lockstep
