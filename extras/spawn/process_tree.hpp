// Real processes and files that do not outlive Lockstep, however it ends. Linux only.
//
// Each process has a guard as its parent, which adopts whatever the process starts, also in another session, as
// PostgreSQL does. The guard waits for the end of a pipe from Lockstep, and then kills them all. Pauses spare the
// guard.
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace lockstep {

/// It is removed by a process of its own, when Lockstep and all guards are done with it.
class TemporaryFolder {
 public:
  TemporaryFolder();
  TemporaryFolder(const TemporaryFolder&) = delete;
  TemporaryFolder& operator=(const TemporaryFolder&) = delete;
  ~TemporaryFolder();

  const std::filesystem::path& path() const { return path_; }
  /// A new folder in it, in which an unprivileged process can write if that is asked for.
  std::filesystem::path make(const std::string& name, bool for_unprivileged) const;
  int lifeline() const { return lifeline_; }

 private:
  std::filesystem::path path_;
  int lifeline_ = -1;
  pid_t remover_ = 0;
};

struct Launch {
  std::string script;                      ///< for /bin/sh
  std::vector<std::string> arguments{};    ///< $1, $2, ...
  std::vector<std::string> environment{};  ///< all of it, as NAME=VALUE
  std::filesystem::path folder{};          ///< empty: Lockstep's own working directory
  bool is_unprivileged = false;            ///< if Lockstep is root, it runs as nobody
};

class ProcessTree {
 public:
  /// The descriptors become its standard input, output and error; they stay the caller's.
  ProcessTree(const Launch& launch, int input, int output, int errors, const TemporaryFolder& folder);
  ProcessTree(const ProcessTree&) = delete;
  ProcessTree& operator=(const ProcessTree&) = delete;
  /// Kills them, and waits for their end.
  ~ProcessTree();

  /// To all of them.
  void signal(int number) const;
  /// To the first one alone, which ends the others in its own way.
  void signal_first(int number) const;
  /// Those that have started no other.
  std::vector<pid_t> leaves() const;
  /// Once all have ended: the first one's exit status, or 128 and its signal.
  std::optional<int> status();

 private:
  pid_t guard_ = 0;
  int lifeline_ = -1;
  std::optional<int> status_;
};

}  // namespace lockstep
