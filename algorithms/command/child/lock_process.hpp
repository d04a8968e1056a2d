// The child processes that run a lock command.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/command/child/child_process.hpp"
#include "algorithms/command/child/known_answers.hpp"
#include "algorithms/command/child/lock_command.hpp"

namespace lockstep {

/// What the runs of all threads share.
struct LockCommand::Shared {
  std::string text;
  std::atomic<bool> is_unused = true;
  std::atomic<bool> is_isolated = false;
  std::atomic<bool> has_diverged = false;
  std::atomic<std::uint64_t> runs = 0;
  std::mutex mutex;
  std::vector<std::unique_ptr<ChildProcess>> idle;
  KnownAnswers known_answers;
};

/// A child process while it plays the clients of one run. Afterwards it waits for another run, of any thread.
class LockProcess {
 public:
  /// Errors: LockError, also from exchange().
  explicit LockProcess(const LockCommand& command);
  LockProcess(const LockProcess&) = delete;
  LockProcess& operator=(const LockProcess&) = delete;
  ~LockProcess();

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

  std::shared_ptr<LockCommand::Shared> shared_;
  std::unique_ptr<ChildProcess> child_;
  std::vector<Conversation> clients_;
  std::uint64_t history_ = 0;  // a hash of all events so far
  std::uint64_t runs_before_ = 0;
};

/// Gives all clients of one run the same process.
class ProcessOfRun {
 public:
  explicit ProcessOfRun(LockCommand command) : command_(std::move(command)) {}

  /// The one that other clients use already, or else a new one. Errors: LockError.
  std::shared_ptr<LockProcess> get();

 private:
  LockCommand command_;
  std::weak_ptr<LockProcess> in_use_;
};

}  // namespace lockstep
