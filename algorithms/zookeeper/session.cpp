#include "algorithms/zookeeper/session.hpp"

#include <algorithm>
#include <utility>

#include "sim/services/zookeeper/requests.hpp"

namespace lockstep {
namespace {

constexpr Duration socket_cleanup = 100ms;  // ClientCnxnSocketNIO.cleanup sleeps before any event is delivered
constexpr Duration spin_delay = 1s;         // StaticHostProvider.next, once it has been through all servers

}  // namespace

Task<void> ZooKeeperSession::connected(Client& client) {
  if (!std::exchange(lives_, true)) {
    server_ = client.unique_token().value / 2 % servers_.size();  // so that clients spread over the ensemble
    living_ = live(client);
    living_.start();
  }
  while (!is_connected_) co_await waits_.sleep_for(client.strand(), options_.ttl);
}

Task<Outcome> ZooKeeperSession::connected_again(Client& client, OwnerToken session) {
  co_await connected(client);
  co_return id_ == session ? Outcome::yes : Outcome::no;
}

Task<Reply> ZooKeeperSession::ask(Client& client, Request request) {
  constexpr Reply lost{.outcome = Outcome::unknown};
  if (!is_connected_) co_return lost;
  const LocalTime sent = client.now(options_.clock);
  if (request.operation != zookeeper::op::next_event) last_sent_ = client.monotonic_now();  // which is no packet
  const Reply reply = co_await client.ask(server(), request, Client::no_timeout);
  if (reply.error == ReplyError::closed) co_return lost;
  if (is_connected_) note_reply(client, sent);
  co_return reply;
}

void ZooKeeperSession::note_reply(Client& client, LocalTime sent) {
  last_heard_ = client.monotonic_now();
  if (sent + timeout_ - valid_until_ <= Duration(0)) return;  // a watch that was set before the last ping
  valid_until_ = sent + timeout_;
  holder_->leases_extended(valid_until_);
}

Task<bool> ZooKeeperSession::allows_retry(Client& client) const {
  if (library_ != Library::curator) co_return false;
  co_await client.sleep_for(client.random_delay(options_.retry_delay));
  co_return true;
}

Task<void> ZooKeeperSession::live(Client& client) {
  for (;;) {
    co_await connect(client);
    is_connected_ = true;
    waits_.wake();
    holder_->leases_extended(valid_until_);  // those of a session that has ended stay lost
    co_await stay_connected(client);
    is_connected_ = false;
    hearing_.reset();
    client.close_connection(server());
    // A client that expires its session cleans up twice, and reports no disconnection first.
    const bool expires = is_silent_too_long(client);
    co_await client.sleep_for(expires ? 2 * socket_cleanup : socket_cleanup);
    if (expires)
      end();
    else
      holder_->leases_in_doubt();
    ++server_;
  }
}

Task<void> ZooKeeperSession::connect(Client& client) {
  static const Distribution delay = Distribution::uniform(0s, 1s);
  const MonotonicTime lost = client.monotonic_now();
  bool hurries = !id_;
  const std::size_t last_server = hurries ? server_ : server_ - 1;
  for (;;) {
    if (!std::exchange(hurries, false)) {
      const bool tried_all = (server_ - last_server) % servers_.size() == 0;
      const Duration pause = client.random_delay(delay) + (tried_all ? spin_delay : 0s);
      co_await client.sleep_for(std::min(pause, left_since(lost, client)));
    }
    if (left_since(lost, client) <= Duration(0) || is_silent_too_long(client)) end();
    const Duration patience = options_.ttl / static_cast<std::int64_t>(servers_.size());
    const LocalTime sent = client.now(options_.clock);
    last_sent_ = client.monotonic_now();
    const Reply reply = co_await client.ask(server(), zookeeper::connect(id_, options_.ttl),
                                            std::min(patience, left_since(lost, client)));
    if (reply.yes()) {
      id_ = OwnerToken(reply.token);
      timeout_ = reply.value * 1ms;
      valid_until_ = sent + timeout_;
      last_heard_ = client.monotonic_now();
      co_return;
    }
    if (reply.no() && reply.error != ReplyError::closed) {
      end();
      hurries = true;  // to get a new session from the same server
    } else {
      // A server without a quorum accepts the connection before it closes it, and that counts as hearing from it.
      if (reply.unknown() && reply.error == ReplyError::closed) last_heard_ = client.monotonic_now();
      co_await client.sleep_for(std::min(socket_cleanup, left_since(lost, client)));
      if (is_silent_too_long(client)) end();
      ++server_;
    }
  }
}

/// Until the library itself takes the session for over.
Duration ZooKeeperSession::left_since(MonotonicTime lost, Client& client) const {
  if (library_ == Library::plain || !id_) return Duration::max();
  return timeout_ - (client.monotonic_now() - lost);
}

/// The client looks only before and after an attempt to connect, so one that hangs delays the expiry.
bool ZooKeeperSession::is_silent_too_long(Client& client) const {
  return id_ && client.monotonic_now() - last_heard_ >= timeout_ * 4 / 3;
}

void ZooKeeperSession::end() {
  id_ = {};
  holder_->leases_lost();
}

Task<void> ZooKeeperSession::stay_connected(Client& client) {
  hearing_ = hear_of_the_end(client);
  hearing_.start();
  while (is_connected_) {
    const MonotonicTime now = client.monotonic_now();
    const Duration to_read_timeout = timeout_ * 2 / 3 - (now - last_heard_), to_ping = timeout_ / 3 - (now - last_sent_);
    if (to_read_timeout <= Duration(0)) co_return;
    if (to_ping > Duration(0)) {
      co_await next_ping_.sleep_for(client.strand(), std::min(to_ping, to_read_timeout));
      continue;
    }
    const LocalTime sent = client.now(options_.clock);
    last_sent_ = now;
    const Reply reply = co_await client.ask(server(), zookeeper::ping(id_), to_read_timeout);
    if (reply.error == ReplyError::closed) co_return;
    if (reply.yes()) note_reply(client, sent);
  }
}

Task<void> ZooKeeperSession::hear_of_the_end(Client& client) {
  co_await client.ask(server(), zookeeper::await_end(id_), Client::no_timeout);
  is_connected_ = false;
  next_ping_.wake();
}

Task<void> ZooKeeperSession::close(Client& client) {
  living_.reset();
  hearing_.reset();
  if (!std::exchange(is_connected_, false)) co_return;
  co_await client.ask(server(), zookeeper::close_session(id_), timeout_);
  id_ = {};
}

}  // namespace lockstep
