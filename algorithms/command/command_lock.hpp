// A real client library as a lock. It runs in a child process, in step with the simulator: every call, timer and byte
// that reaches the client is an event for the child, and virtual time stands still until the child has answered.
// The protocol: adapters/lock-protocol.md.
#pragma once

#include <map>
#include <optional>

#include "algorithms/command/alarm.hpp"
#include "algorithms/command/child/lock_process.hpp"
#include "algorithms/command/child/protocol.hpp"
#include "algorithms/command/sockets.hpp"
#include "algorithms/user/held_leases.hpp"
#include "sim/lock/options.hpp"

namespace lockstep {

class CommandLock final : public Lock, private Sockets::Owner {
 public:
  CommandLock(const LockOptions& options, const LockPlace& place, std::shared_ptr<ProcessOfRun> of_run)
      : options_(options), nodes_(place.nodes), of_run_(std::move(of_run)) {}

  void begin(Client& client, LeaseHolder& holder) override;
  Task<AcquireResult> acquire(Client& client, Resource resource) override;
  Task<Outcome> release(Client& client, Lease lease) override;
  Task<AcquireResult> extend(Client& client, Lease lease) override;
  const Declaration* declaration() const override { return &declaration_; }

 private:
  struct Return {
    explicit Return(Strand& strand) : completion(strand) {}
    Completion completion;
    bool acquires = false;
    Outcome outcome = Outcome::unknown;
    LocalTime valid_until{};
    FencingToken fencing{};
  };

  void socket_connected(std::int64_t socket) override;
  void socket_received(std::int64_t socket, std::string_view bytes) override;
  void socket_closed(std::int64_t socket) override;
  std::shared_ptr<LockCall> call_of(const std::vector<std::string>& argv) override;

  /// Sends the event for the call `last_call_`. Awaiting the result's completion waits for the call to end.
  std::shared_ptr<Return> start_call(std::string_view event, const std::string& fields);
  /// `fields`: further members of the JSON object, each with a comma in front.
  void send_event(std::string_view event, const std::string& fields);
  void carry_out(const protocol::Action& action);
  void set_timer(std::optional<std::int64_t> wake_us);
  LocalTime validity_of(const protocol::Action& action, bool acquires);

  const LockOptions& options_;
  const std::vector<NodeId>& nodes_;
  std::shared_ptr<ProcessOfRun> of_run_;
  Client* client_ = nullptr;
  LeaseHolder* holder_ = nullptr;
  std::shared_ptr<LockProcess> process_;
  std::uint32_t number_ = 0;
  std::string key_prefix_;
  Declaration declaration_;
  bool has_crashed_ = false;

  std::int64_t last_call_ = 0;
  std::map<std::int64_t, std::weak_ptr<Return>> returns_;   // expired if the program has cancelled the call
  std::map<std::string, std::shared_ptr<LockCall>> calls_;  // by key, of the locks that it holds or acquires
  std::shared_ptr<LockCall> latest_call_ = std::make_shared<LockCall>();
  HeldLeases leases_;
  LocalTime last_write_{};

  std::optional<std::int64_t> wake_us_;
  MonotonicTime last_event_{};
  std::uint32_t events_at_that_time_ = 0;
  std::optional<Alarm> timer_;
  std::optional<Sockets> sockets_;
  Background reports_;
};

}  // namespace lockstep
