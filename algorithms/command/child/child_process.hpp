// A shell command that exchanges lines with this process, and does not outlive it. lab/platform/ implements it.
#pragma once

#include <array>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>

namespace lockstep {

class ChildProcess {
 public:
  static constexpr std::size_t line_bytes_max = std::size_t{4} << 20;

  /// The next line of its output, or else what it did instead, such as "exited with status 1".
  struct Line {
    std::string text;
    std::string failure;
    bool has_timed_out = false;
  };

  /// Errors: LockError, if no process can be started.
  explicit ChildProcess(const std::string& command);
  ChildProcess(const ChildProcess&) = delete;
  ChildProcess& operator=(const ChildProcess&) = delete;
  /// Kills it, with all processes that it has started in its group.
  ~ChildProcess();

  /// Writes `input` and reads one line, within `timeout` of real time.
  Line exchange(std::string_view input, std::chrono::seconds timeout);
  /// The same for so many lines, which it joins with line feeds.
  Line exchange_lines(std::string_view input, std::chrono::seconds timeout, std::size_t lines);
  /// The end of what it has written to its standard error.
  const std::string& error_output() const { return error_output_; }

 private:
  /// Both ends of a pipe, which it closes.
  class Pipe {
   public:
    Pipe();
    Pipe(const Pipe&) = delete;
    Pipe& operator=(const Pipe&) = delete;
    ~Pipe();
    int reading_end() const { return ends_[0]; }
    int writing_end() const { return ends_[1]; }
    void close_end(std::size_t end);

   private:
    std::array<int, 2> ends_{-1, -1};
  };

  bool read_error_output();
  std::string how_it_ended();

  Pipe input_, output_, errors_;
  Pipe lifeline_;  // closes when this process ends in any way; then a guard kills the child's group
  int id_ = 0;
  std::string error_output_;
  bool has_answered_ = false;
  bool has_shown_progress_ = false;  // since the last look
};

/// Writes a lock's own output to standard error if the environment variable LOCKSTEP_LOCK_OUTPUT is set.
inline void show_lock_output(std::string_view text) {
  static const bool is_wanted = std::getenv("LOCKSTEP_LOCK_OUTPUT") != nullptr;
  if (is_wanted) std::fwrite(text.data(), 1, text.size(), stderr);
}

}  // namespace lockstep
