// The command of --lock-command, as a value.
//
// It is never read from a file or written to one, so that no file can make Lockstep start a program.
#pragma once

#include <memory>
#include <string>

namespace lockstep {

/// Copies share the child processes that run the command, and what those have answered. The children end with the last
/// copy.
class LockCommand {
 public:
  LockCommand() = default;
  /// Empty: none. Otherwise it registers the check client_crash, which scenarios may then name.
  explicit LockCommand(std::string text);

  explicit operator bool() const { return shared_ != nullptr; }
  const std::string& text() const;

  /// True once. The first run is done three times, to find a lock that is not deterministic.
  bool take_first_use() const;
  /// It has given two different answers to the same events, so no further run of it can be trusted.
  bool has_diverged() const;
  /// Ends the children and forgets their answers. Needs: no run is under way.
  void reset() const;

  friend bool operator==(const LockCommand& a, const LockCommand& b) { return a.text() == b.text(); }

 private:
  friend class LockProcess;
  struct Shared;  // in lock_process.hpp
  std::shared_ptr<Shared> shared_;
};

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

}  // namespace lockstep
