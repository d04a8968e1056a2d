// The simulated Redis of one run, which tells what each command has read and written, also in scripts and transactions.
#pragma once

#include <set>

#include "extras/application/test.hpp"
#include "sim/services/redis/argv/engine.hpp"

namespace lockstep::application {

/// What a step did to a key. Channels and recorders count as keys, under names that begin with a zero byte.
struct Access {
  std::string key;
  bool writes = false;
  bool existed = false, exists = false;
  bool changes_value = false;                          ///< and not only the TTL
  bool claims = false;                                 ///< it was to create the key if that is absent, as SET NX is
  Duration deadline_before = never, deadline = never;  ///< when it is gone
  bool only_deletes = false;  ///< each of its changes has removed the key or some of its elements
};
/// Of a command such as KEYS.
inline const std::string every_key("\0*", 2);

/// A real server on the run's clock. It gets every command too, and its replies are the ones that count.
class RealRedis {
 public:
  virtual ~RealRedis() = default;
  /// Such as "Redis 7.0.15".
  virtual std::string product() const = 0;
  // Each returns when the server has done all that follows.
  virtual void set_clock(Duration wall) = 0;
  virtual void execute(std::uint64_t connection, const Command& command) = 0;
  virtual void close(std::uint64_t connection) = 0;
  virtual void lose_data() = 0;
  virtual std::string take_output(std::uint64_t connection) = 0;
};

/// Whether it only prepares or ends a connection.
bool is_handshake(const Command& command);
bool can_block(const Command& command);

class ObservedRedis final : private redis::Data::Observer {
 public:
  struct Output {
    std::uint64_t connection = 0;
    std::string bytes;
    std::string text;  ///< of the last value
    bool closes = false;
  };

  /// What a client has chosen for a connection.
  struct Mode {
    unsigned database = 0;
    redis::Protocol protocol = redis::Protocol::resp2;
  };

  /// Time zero is the end of the setup. `real` may be null.
  ObservedRedis(const Simulator& simulator, const InitialData& initial, RealRedis* real);

  /// In the commands that it has executed, also those of the setup and of scripts.
  const Secrets& secrets() const { return secrets_; }

  Duration wall_at(Duration time) const { return wall_at_zero_ + time; }
  std::uint64_t open();
  /// Needs: there is no real server.
  std::uint64_t open(Mode mode);
  Mode mode_of(std::uint64_t connection) const;
  /// With the database, protocol and subscriptions of this socket of the setup.
  std::uint64_t open_like(std::int64_t socket);
  bool is_open(std::uint64_t connection) const { return sessions_.contains(connection); }
  void close(std::uint64_t connection);

  /// Returns the keys that have expired.
  std::vector<Access> advance(Duration now);
  Duration next_due() const;
  /// Errors: RunError, if the model lacks a command.
  std::vector<Access> execute(std::uint64_t connection, const std::vector<Command>& commands);
  /// Also closes the connections.
  std::vector<Access> lose_data();
  std::vector<Output> take_output();

  /// Of the keys that have one.
  const std::set<std::pair<Duration, std::string>>& deadlines() const { return deadlines_; }
  /// The first reply of the real server that is not the model's; empty: there was none.
  const std::string& difference() const { return difference_; }

 private:
  struct KeyState {
    Resource resource{};
    bool exists = false;
    std::uint64_t value = 0;
    Duration deadline = never;
  };

  void changed(Resource key, const Record& record) override;
  void note(const redis::Call& call);
  Access& access_to(const std::string& key);
  std::string name_of(Resource key);
  std::vector<Access> take_accesses();

  const InitialData& initial_;
  RealRedis* real_;
  Secrets secrets_;
  Duration wall_at_zero_, now_{0};
  Trace names_;
  Recorder recorder_;
  redis::Data data_;
  redis::Engine engine_;
  std::map<std::uint64_t, redis::Connection*> sessions_;
  std::map<std::uint64_t, Command> last_commands_;  // only with a real server
  std::map<std::string, KeyState> keys_;
  std::set<std::pair<Duration, std::string>> deadlines_;
  std::map<std::string, Access> accesses_;
  std::set<std::string> tested_;  // by this script or transaction, which may write them on that condition
  std::string missing_command_, difference_;
  bool is_deleting_ = false;  // the command that is being executed
};

}  // namespace lockstep::application
