// The command of --lock-command, and the child processes that run it.
//
// It belongs to the process and not to a scenario, so that no file can make Lockstep start a program.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace lockstep {

/// Empty: none. Needs: no run is under way.
void set_lock_command(std::string command);
const std::string& lock_command();
/// True once after set_lock_command(). The first run is done twice, to find a lock that is not deterministic.
bool is_first_use_of_lock_command();

class ChildProcess;

/// A child process while it plays the clients of one run. Afterwards it waits for another run, of any thread.
class LockProcess {
 public:
  /// The one that other clients of this thread use already, or else a new one that has been reset.
  /// Errors: LockError, also from exchange().
  static std::shared_ptr<LockProcess> of_this_thread();

  LockProcess();
  LockProcess(const LockProcess&) = delete;
  LockProcess& operator=(const LockProcess&) = delete;
  ~LockProcess();

  std::uint32_t next_client() { return ++clients_; }
  /// The answer to a line. The same lines since the reset must always get the same answer.
  std::string exchange(std::string event);
  /// Ends the run with "the lock command ... " and `what`, and the child with it.
  [[noreturn]] void fail(std::string_view what);

 private:
  std::string read_answer(std::string_view input, bool is_starting);

  std::unique_ptr<ChildProcess> child_;
  std::uint32_t clients_ = 0;
  std::uint64_t history_ = 0;  // a hash of all events so far
};

}  // namespace lockstep
