// One client's connection to a Redis server: what the server remembers about it between commands.
// Source: redis/redis 7.0, src/server.h (struct client), src/multi.c, src/pubsub.c, src/blocked.c.
#pragma once

#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "sim/services/redis/aof_waits.hpp"
#include "sim/services/redis/argv/reply.hpp"
#include "sim/services/redis/keyspace.hpp"

namespace lockstep::redis {

using Arguments = std::vector<std::string>;

/// What a blocked session waits for.
struct Wait {
  enum class For : std::uint8_t { list_pop, list_move, list_multi_pop, zset_pop, zset_multi_pop, replicas, stream_read, aof };
  enum class End : std::uint8_t { left, right };  ///< for sorted sets: lowest, highest

  For kind{};
  std::vector<std::string> keys;
  unsigned database = 0;
  End from = End::left;
  End to = End::left;
  std::string destination;
  std::int64_t count = -1;
  UnixMs until = 0;  ///< zero: for ever
  std::int64_t offset = 0;  ///< replicas: so much of the stream they must have
  std::vector<StreamId> after;  ///< stream_read: for each key
  struct GroupRead {
    std::string group, consumer;
    bool no_ack = false;
  };
  std::optional<GroupRead> group_read;  ///< stream_read: only of XREADGROUP
  AofWaits::Demand aof{};
};

/// CLIENT TRACKING.
struct Tracking {
  bool on = false, broadcast = false, opt_in = false, opt_out = false, no_loop = false;
  std::vector<std::string> prefixes;
};

class Connection {
 public:
  Connection(std::uint64_t number, ProcessId client) : id(number), process(client) {}

  const std::uint64_t id;
  ProcessId process;
  AcquisitionId acquisition{};  ///< on whose behalf it acts; for the trace alone
  std::uint64_t owner = 0;      ///< its token; likewise
  unsigned database = 0;
  std::string name;
  UnixMs connected_at = 0;
  bool closed = false;       ///< QUIT or CLIENT KILL: the connection ends when its replies are sent
  bool replies_off = false;  ///< CLIENT REPLY OFF
  int skip_replies = 0;      ///< CLIENT REPLY SKIP: its own and the next one are not sent
  std::string last_command;
  std::int64_t written = 0;   ///< offset in the replication stream after its last command
  std::uint64_t writes = 0;   ///< Data::writes() after its last write
  bool reads_replica = false; ///< READONLY: a replica in a cluster answers its reads

  Protocol protocol = Protocol::resp2;  ///< HELLO
  Tracking tracking;

  int asking = 0;  ///< ASKING: how many commands it is still good for, itself included

  // Transaction.
  bool in_multi = false;
  bool multi_doomed = false;     ///< a command could not be queued: EXEC answers EXECABORT
  bool watch_broken = false;     ///< a watched key changed: EXEC answers the null array
  bool blocking_denied = false;  ///< inside EXEC or a script nothing blocks
  std::vector<Arguments> queued;
  struct Watched {
    Resource key;
    bool was_expired;  ///< already past its deadline when WATCH ran
  };
  std::vector<Watched> watched;

  // Subscriptions, in the order in which they were made.
  std::vector<std::string> channels, patterns, shard_channels;
  bool subscribed() const { return !channels.empty() || !patterns.empty() || !shard_channels.empty(); }
  /// RESP2 cannot tell a message from a reply, so a subscriber may do little else.
  bool in_subscriber_mode() const { return protocol == Protocol::resp2 && subscribed(); }

  std::optional<Wait> wait;

  /// What the server sent that nobody has taken yet: messages, further confirmations, late replies.
  std::deque<RespReply> outbox;
  std::optional<RespReply> next() {
    if (outbox.empty()) return std::nullopt;
    RespReply first = std::move(outbox.front());
    outbox.pop_front();
    return first;
  }
  /// Whether the reply to `command` precedes what else the command sends to this connection. Further confirmations follow
  /// it; a message that the connection publishes to itself comes first.
  bool replies_first(std::string_view command) const {
    if (protocol == Protocol::resp2) return command != "publish" && command != "spublish";
    return command == "exec" || command.ends_with("subscribe");
  }
  /// Puts the reply to the last command into the outbox, which held `earlier` values before that command.
  void add_reply(RespReply reply, std::size_t earlier) {
    const bool first = protocol == Protocol::resp2 || replies_first(last_command);
    outbox.insert(first ? outbox.begin() + static_cast<std::ptrdiff_t>(earlier) : outbox.end(), std::move(reply));
  }
};

}  // namespace lockstep::redis
