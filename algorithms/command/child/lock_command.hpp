// The command of --lock-command, and the child processes that run it.
//
// It belongs to the process and not to a scenario, so that no file can make Lockstep start a program.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep {

/// Empty: none. Needs: no run is under way.
void set_lock_command(std::string command);
const std::string& lock_command();
/// True once after set_lock_command(). The first run is done three times, to find a lock that is not deterministic.
bool is_first_use_of_lock_command();
/// It has given two different answers to the same events, so no further run of it can be trusted.
bool has_lock_command_diverged();

/// While one exists, this thread's runs ask the adapter for the call stack of each write, which is too slow for a
/// search.
class CallStacksWanted {
 public:
  CallStacksWanted() { ++count_; }
  CallStacksWanted(const CallStacksWanted&) = delete;
  CallStacksWanted& operator=(const CallStacksWanted&) = delete;
  ~CallStacksWanted() { --count_; }

  static bool exists() { return count_ > 0; }

 private:
  static inline thread_local int count_ = 0;
};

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

  std::uint32_t next_client() { return add_client("a client"); }
  std::uint32_t add_client(std::string_view name);
  /// The answer to a line. The same lines since the reset must always get the same answer.
  std::string exchange(std::string event);
  /// The answer to an event of a client; `fields` are its other members, each with a comma in front. If the adapter
  /// isolates its clients, the child is asked only when this client's events are new, and then gets those it has
  /// missed.
  std::string answer_to(std::uint32_t client, std::string_view event, std::string_view fields);
  /// Ends the run with "the lock command ... " and `what`, and the child with it.
  [[noreturn]] void fail(std::string_view what);

 private:
  struct Event {
    std::string line;
    std::uint64_t history = 0;  // a hash of the events that its answer may depend on
  };
  struct Conversation {
    std::string name;
    std::uint64_t history = 0;
    std::vector<Event> unsent;
  };

  void take_child();
  /// Returns the last answer.
  std::string send(const std::vector<Event>& events, std::string_view client);
  std::string read_answers(std::string_view input, std::size_t lines, bool is_starting);

  std::unique_ptr<ChildProcess> child_;
  std::vector<Conversation> clients_;
  std::uint64_t history_ = 0;  // a hash of all events so far
  std::uint64_t runs_before_ = 0;
};

}  // namespace lockstep
