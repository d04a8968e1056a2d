// The TCP connections of one client of a child process, over the simulated network.
//
// Each RESP command is one request. Connecting takes a round trip, and an op::receive request waits at the server for
// as long as the socket is open, so that the client hears of messages and of the server's death when they happen.
#pragma once

#include <deque>
#include <map>
#include <optional>

#include "algorithms/command/resp_parser.hpp"
#include "algorithms/user/background.hpp"
#include "algorithms/user/lock_call.hpp"

namespace lockstep {

class Sockets {
 public:
  static constexpr std::size_t open_max = 256;

  class Owner {
   public:
    virtual void socket_connected(std::int64_t socket) = 0;
    virtual void socket_received(std::int64_t socket, std::string_view bytes) = 0;
    virtual void socket_closed(std::int64_t socket) = 0;
    /// The call that this command belongs to.
    virtual std::shared_ptr<LockCall> call_of(const std::vector<std::string>& argv) = 0;

   protected:
    ~Owner() = default;
  };

  Sockets(Client& client, Owner& owner) : client_(&client), owner_(&owner) {}

  // Each returns what is wrong, continuing the sentence "the lock command ...", or nothing.
  std::string connect(std::int64_t number, NodeId node);
  std::string write(std::int64_t number, std::string_view bytes, const std::vector<std::string>& stack = {});

  void close(std::int64_t number);

  /// When the client sent the last answered command that may have created a lock's key.
  std::optional<LocalTime> last_lock_request() const { return last_lock_request_; }

 private:
  struct Socket {
    NodeId node{};
    std::uint64_t connection = 0;
    bool is_connected = false;
    bool has_subscribed = false;
    RespParser parser;
    std::uint64_t first_unanswered = 0;
    std::deque<std::optional<Reply>> replies;  // from that command on; they are delivered in order
  };

  Socket* find(std::int64_t number);
  Task<void> stay_connected(std::int64_t number, NodeId node, std::uint64_t connection);
  Task<void> send(std::int64_t number, std::vector<std::string> argv, std::vector<std::string> stack);
  Task<void> disconnect(NodeId node, std::uint64_t connection);
  /// Appends what the server wrote. False: the connection ends here.
  bool append_output(const Reply& reply, std::string& bytes) const;
  void deliver(std::int64_t number, std::string_view bytes, bool stays_open);

  Client* client_;
  Owner* owner_;
  std::map<std::int64_t, Socket> open_;
  std::optional<LocalTime> last_lock_request_;
  Background tasks_;
};

}  // namespace lockstep
