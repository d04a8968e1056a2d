// The argv door of a Redis server: sessions, and the way of a command from its arguments to its reply.
//
// A command is found in the table, checked (arguments, subscriber mode, busy server, transaction), executed,
// and afterwards whoever blocked on a key that it filled is served, in order of waiting. Nothing here waits:
// time is what the caller says it is, and `advance` does what is due by then.
// Source: redis/redis 7.0, src/server.c (processCommand, call), src/multi.c, src/blocked.c, src/networking.c.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/kernel/time.hpp"
#include "sim/services/redis/argv/call.hpp"
#include "sim/services/redis/argv/config.hpp"
#include "sim/services/redis/argv/pubsub.hpp"
#include "sim/services/redis/argv/connection.hpp"
#include "sim/services/redis/argv_door.hpp"

namespace lockstep::redis {

class Cluster;
class MemoryLimit;
class Persistence;
class Replication;
class ScriptEngine;

/// A script that ran longer than the server answers others: its reply is due later, or never.
struct LongScript {
  std::uint64_t steps = 0;
  bool endless = false;
  bool wrote = false;
  RespReply if_killed;
};

class Engine : public Data::Listener, public ArgvDoor {
 public:
  /// `memory`: nullptr for no limit.
  explicit Engine(Data& data, MemoryLimit* memory = nullptr);
  ~Engine() override;
  Engine(const Engine&) = delete;
  Engine& operator=(const Engine&) = delete;

  Connection& connect(ProcessId client);
  void disconnect(Connection& session);

  /// Executes a command of this session's at `now`. A reply of kind `none` means that it comes later, through the
  /// session's outbox, as do messages and the confirmations after the first one.
  RespReply execute(Connection& session, std::span<const std::string_view> argv, WallTime now);
  /// Also the end of a pause, and replies of long scripts.
  void advance(WallTime now) override;
  /// When `advance` has something to do next.
  std::optional<WallTime> next_due() const;
  void forget() override;

  /// This server has a part in a group, perhaps in a cluster.
  void join(Replication* replication, Cluster* cluster) {
    replication_ = replication;
    cluster_ = cluster;
  }
  /// nullptr: a server by itself.
  Replication* replication() const { return replication_; }
  Cluster* cluster() const { return cluster_; }
  void keep_on(Persistence* disk) { disk_ = disk; }
  /// nullptr: nothing of it outlives the server.
  Persistence* disk() const { return disk_; }
  void serve_waiting_for_replicas() override;
  /// Passes on an error that a real server might not give, since it may have the command or the option.
  RespReply unmodelled(RespReply reply) {
    ++unmodelled_;
    return reply;
  }
  /// How many of those there were.
  std::uint64_t unmodelled_count() const { return unmodelled_; }
  /// What WAITAOF answers now.
  RespReply aof_reply(const AofWaits::Demand& demand) const;
  /// Why this server takes no writes now, or nothing. In engine_group.cpp, like the two below.
  std::optional<RespReply> refuses_writes() const;

  // For the commands.
  WallTime now() const { return now_; }
  UnixMs now_ms() const { return now_.ns() / 1'000'000; }
  Data& data() { return *data_; }
  PubSub& pubsub() { return pubsub_; }
  Config& config() { return config_; }
  MemoryLimit* memory() { return memory_; }
  ScriptEngine& scripts();
  /// What came before a script exists is not worth creating one.
  bool has_scripts() const { return scripts_ != nullptr; }

  /// Executes what the table says, without the checks that a client's command has to pass.
  RespReply run(Connection& session, const CommandSpec& spec, std::span<const std::string_view> argv, bool scripted);
  /// Also those of scripts and transactions.
  void before_each_call(std::function<void(const Call&)> observe) { observe_ = std::move(observe); }

  void watch(Connection& session, Resource key, bool was_expired);
  void unwatch(Connection& session);
  RespReply exec(Call& call);
  void discard(Connection& session);

  /// SWAPDB: the names of two databases change places; so does what is watched and awaited under these names.
  void swap_databases(unsigned a, unsigned b);

  /// Blocks the session; the command then answers with no_reply().
  void block(Connection& session, Wait wait);
  void unblock(Connection& session, RespReply reply);
  /// Ends each blocked XREADGROUP whose stream has gone between commands, as by expiry.
  void unblock_readers_of_deleted_streams(WallTime now);

  /// CLIENT PAUSE and UNPAUSE.
  void pause(UnixMs until, bool all);
  void unpause();

  RespReply kill_script();
  bool busy() const { return busy_.has_value(); }
  void script_ran_long(LongScript script) { long_script_ = std::move(script); }

  std::span<const std::unique_ptr<Connection>> sessions() const { return sessions_; }
  Connection* session(std::uint64_t id);
  /// Ends a connection from the server's side.
  void kill(Connection& session);

  /// Uniform below `limit`, from a generator of the engine's own: the same in every run.
  std::uint64_t random_below(std::uint64_t limit);
  std::uint64_t commands_processed() const { return commands_; }
  UnixMs started_at() const { return started_at_; }

  void key_changed(Resource key) override;
  void key_appeared(Resource key) override;

 private:
  struct Postponed {
    Connection* session;
    Arguments argv;
  };
  struct Busy {
    Connection* caller;
    UnixMs since;
    std::optional<UnixMs> until;  // nothing: it would run for ever
    bool wrote;
    RespReply reply, if_killed;
  };

  /// What the group has to say about a command: MOVED, READONLY and the like.
  std::optional<RespReply> redirects(const Connection& session, const CommandSpec& spec,
                                     std::span<const std::string_view> argv) const;
  std::optional<RespReply> sends_elsewhere(const Connection& session, const CommandSpec& spec,
                                           const std::vector<std::string_view>& keys) const;
  bool writes(const Connection& session, const CommandSpec& spec) const;
  RespReply process(Connection& session, std::span<const std::string_view> argv);
  RespReply refuse(Connection& session, const CommandSpec* spec, RespReply reply);
  bool must_wait(const Connection& session, std::span<const std::string_view> argv) const;
  void run_postponed();
  void serve_ready();
  bool signal_deleted_streams();
  void await_key(Connection& session, Resource key);
  void end_script(RespReply reply);
  UnixMs busy_threshold() const;

  Data* data_;
  MemoryLimit* memory_;
  Config config_;
  PubSub pubsub_;
  Replication* replication_ = nullptr;
  Cluster* cluster_ = nullptr;
  Persistence* disk_ = nullptr;
  std::unique_ptr<ScriptEngine> scripts_;
  std::vector<std::unique_ptr<Connection>> sessions_;
  WallTime now_{};
  UnixMs started_at_ = 0;

  std::map<Resource, std::vector<Connection*>> watchers_;
  std::map<Resource, std::vector<Connection*>> waiters_;  // in order of waiting
  std::vector<Resource> ready_;
  std::vector<Connection*> blocked_;  // in order of waiting
  std::deque<Postponed> postponed_;
  UnixMs pause_until_ = 0;
  bool pause_all_ = false;
  std::optional<Busy> busy_;
  std::optional<LongScript> long_script_;
  UnixMs next_sweep_ = 0;
  std::function<void(const Call&)> observe_;

  std::uint64_t next_id_ = 0;
  std::uint64_t commands_ = 0;
  std::uint64_t random_state_ = 0x853c49e6748fea9bu;
  std::uint64_t unmodelled_ = 0;
};

/// Tries to serve a session that blocks on `key`, now that there is something: its reply, or nothing if it has to
/// go on waiting. In commands/blocking.cpp.
std::optional<RespReply> serve_blocked(Engine& engine, Connection& session, std::string_view key);
/// What a session gets whose time is over.
RespReply timeout_reply(const Engine& engine, const Wait& wait);

}  // namespace lockstep::redis
