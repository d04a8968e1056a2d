// The real process of one life of one client: the lock command, spoken to over its standard input and output.
#pragma once

#include <map>
#include <memory>
#include <ostream>

#include "extras/confirm/pacer.hpp"
//
#include <boost/asio/posix/stream_descriptor.hpp>

#include "extras/confirm/lock_names.hpp"
#include "extras/confirm/worker_line.hpp"
#include "extras/spawn/process_tree.hpp"
#include "sim/lock/options.hpp"

namespace lockstep::confirm {

/// Lockstep's own environment, with the variables of the protocol.
std::vector<std::string> worker_environment(const std::string& client, const std::vector<std::string>& addresses,
                                            const std::vector<NamedLock>& locks, const LockOptions& options,
                                            const std::filesystem::path& temporary);

class Worker {
 public:
  using Listener = std::function<void(const WorkerLine&)>;

  /// `notices` gets what it says while it starts, such as that it compiles.
  Worker(Pacer& pacer, const Launch& launch, std::string client, const TemporaryFolder& folder, std::ostream& notices);

  /// Gets the reports about leases, and the exit. Without one an exit is an error, unless the worker was killed.
  Listener on_report;
  /// When its client last sent a request about a lock, and when it last set or renewed a lock's key.
  TrueTime last_request{}, last_key_write{};

  bool is_ready() const { return is_ready_; }
  /// Whether it has granted a lease without knowing for how long.
  bool hides_validity() const { return hides_validity_; }
  /// What it said with its first unknown outcome.
  const std::string& first_error() const { return first_error_; }
  const ProcessTree& processes() const { return *processes_; }

  /// Sends "VERB CALL REST", and returns the number of the call.
  std::int64_t call(std::string_view verb, const std::string& rest, Listener on_answer);
  void kill();
  /// Errors: CannotEnact, if it takes too long to start.
  void poll();
  /// Ends the confirmation: the lock command `what`.
  [[noreturn]] void fail(const std::string& what) const;

 private:
  struct Stream {
    explicit Stream(boost::asio::io_context& io) : pipe(io) {}
    boost::asio::posix::stream_descriptor pipe;
    std::string unread;
  };

  void read(Stream& stream);
  void take(const std::string& text, bool is_protocol);

  Pacer& pacer_;
  std::string command_, client_;
  std::ostream& notices_;
  Stream input_, output_, errors_;
  std::unique_ptr<ProcessTree> processes_;
  std::map<std::int64_t, Listener> calls_;
  std::int64_t last_call_ = 0;
  std::string other_output_, first_error_;
  RealClock::time_point deadline_;
  bool is_ready_ = false, is_gone_ = false, hides_validity_ = false;
};

}  // namespace lockstep::confirm
