#include "algorithms/command/child/child_process.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <utility>

#include "sim/kernel/lock_error.hpp"

extern char** environ;  // NOLINT(readability-redundant-declaration): not every unistd.h declares it

namespace lockstep {
namespace {

constexpr std::size_t error_output_max = 1500;
constexpr int lifeline_descriptor = 3;

/// Starts the guard, then becomes the command.
constexpr const char* guarded_command =
    R"((read -r _ <&3; kill -9 0) </dev/null >/dev/null 2>&1 & exec /bin/sh -c "$1" 3<&-)";

// A child must not inherit another's pipes. macOS has no pipe2, but can close all other descriptors when it spawns.
#ifdef POSIX_SPAWN_CLOEXEC_DEFAULT
constexpr short spawn_flags = POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_CLOEXEC_DEFAULT;
bool open_pipe(int* ends) {
  return pipe(ends) == 0 && fcntl(ends[0], F_SETFD, FD_CLOEXEC) == 0 && fcntl(ends[1], F_SETFD, FD_CLOEXEC) == 0;
}
#else
[[maybe_unused]] constexpr short spawn_flags = POSIX_SPAWN_SETPGROUP;
bool open_pipe(int* ends) { return pipe2(ends, O_CLOEXEC) == 0; }
#endif

}  // namespace

ChildProcess::Pipe::Pipe() {
  if (!open_pipe(ends_.data())) fail_lock(fmt::format("cannot create a pipe: {}", std::strerror(errno)));
}

ChildProcess::Pipe::~Pipe() {
  close_end(0);
  close_end(1);
}

void ChildProcess::Pipe::close_end(std::size_t end) {
  if (ends_[end] >= 0) close(ends_[end]);
  ends_[end] = -1;
}

ChildProcess::ChildProcess(const std::string& command) {
#ifdef __EMSCRIPTEN__
  fail_lock(fmt::format("a browser cannot start {}", command));
#else
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_adddup2(&files, input_.reading_end(), STDIN_FILENO);
  posix_spawn_file_actions_adddup2(&files, output_.writing_end(), STDOUT_FILENO);
  posix_spawn_file_actions_adddup2(&files, errors_.writing_end(), STDERR_FILENO);
  posix_spawn_file_actions_adddup2(&files, lifeline_.reading_end(), lifeline_descriptor);
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  posix_spawnattr_setflags(&attributes, spawn_flags);
  std::array<std::string, 5> words = {"/bin/sh", "-c", guarded_command, "lockstep", command};
  std::array<char*, words.size() + 1> argv{};
  std::transform(words.begin(), words.end(), argv.begin(), [](std::string& word) { return word.data(); });
  const int error = posix_spawn(&id_, argv[0], &files, &attributes, argv.data(), environ);
  posix_spawn_file_actions_destroy(&files);
  posix_spawnattr_destroy(&attributes);
  if (error != 0) fail_lock(fmt::format("cannot start /bin/sh: {}", std::strerror(error)));
  // The reading end of its input stays open here, so that writing to a dead child raises no SIGPIPE.
  output_.close_end(1);
  errors_.close_end(1);
  lifeline_.close_end(0);
  fcntl(input_.writing_end(), F_SETFL, O_NONBLOCK);
  fcntl(errors_.reading_end(), F_SETFL, O_NONBLOCK);
#endif
}

ChildProcess::~ChildProcess() {
  kill(-id_, SIGKILL);
  while (waitpid(id_, nullptr, 0) < 0 && errno == EINTR) continue;
}

bool ChildProcess::read_error_output() {
  std::array<char, 16384> block;
  const ssize_t size = read(errors_.reading_end(), block.data(), block.size());
  if (size == 0) errors_.close_end(0);
  if (size <= 0) return false;
  const std::string_view text(block.data(), static_cast<std::size_t>(size));
  if (!has_answered_ && text.starts_with("lockstep: ")) {
    has_shown_progress_ = true;
    std::fwrite(text.data(), 1, text.size(), stderr);
    return true;
  }
  show_lock_output(text);
  error_output_.append(block.data(), static_cast<std::size_t>(size));
  if (error_output_.size() > error_output_max) error_output_.erase(0, error_output_.size() - error_output_max);
  return true;
}

std::string ChildProcess::how_it_ended() {
  for (int attempt = 0; attempt < 100; ++attempt) {
    siginfo_t status{};
    waitid(P_PID, static_cast<id_t>(id_), &status, WEXITED | WNOHANG | WNOWAIT);
    for (int block = 0; block < 8 && read_error_output();) ++block;
    if (status.si_pid != 0)
      return fmt::format(
          fmt::runtime(status.si_code == CLD_EXITED ? "exited with status {}" : "was killed by signal {}"),
          static_cast<int>(status.si_status));
    poll(nullptr, 0, 10);
  }
  return "closed its output";
}

ChildProcess::Line ChildProcess::exchange(std::string_view input, std::chrono::seconds timeout) {
  return exchange_lines(input, timeout, 1);
}

ChildProcess::Line ChildProcess::exchange_lines(std::string_view input, std::chrono::seconds timeout,
                                                std::size_t lines) {
  using RealClock = std::chrono::steady_clock;
  constexpr std::chrono::milliseconds slice{100};
  std::string text;
  std::size_t line_begin = 0;
  for (RealClock::duration waited{0}; waited < timeout;) {
    if (!input.empty())
      input.remove_prefix(
          static_cast<std::size_t>(std::max<ssize_t>(write(input_.writing_end(), input.data(), input.size()), 0)));
    std::array<pollfd, 3> watched = {{{output_.reading_end(), POLLIN, 0},
                                      {errors_.reading_end(), POLLIN, 0},
                                      {input.empty() ? -1 : input_.writing_end(), POLLOUT, 0}}};
    const RealClock::time_point began = RealClock::now();
    poll(watched.data(), watched.size(), slice.count());
    if (watched[1].revents != 0) read_error_output();
    waited += std::min<RealClock::duration>(RealClock::now() - began, 2 * slice);  // time under Ctrl-Z does not count
    if (std::exchange(has_shown_progress_, false)) waited = {};
    if (watched[0].revents == 0) continue;

    std::array<char, 16384> block;
    const ssize_t size = read(output_.reading_end(), block.data(), block.size());
    if (size == 0) return {std::move(text), how_it_ended()};
    if (size < 0) continue;
    const std::size_t known = text.size();
    text.append(block.data(), static_cast<std::size_t>(size));
    for (std::size_t end = text.find('\n', known); end != std::string::npos; end = text.find('\n', line_begin)) {
      line_begin = end + 1;
      has_answered_ = true;
      waited = {};
      if (--lines > 0) continue;
      if (end == text.size() - 1) return {text.substr(0, end), ""};
      return {std::move(text), "wrote several lines where one was expected"};
    }
    if (text.size() - line_begin > line_bytes_max) return {std::move(text), "wrote a line of over 4 MB"};
  }
  return {std::move(text), fmt::format("did not answer within {} s of real time", timeout.count()), true};
}

}  // namespace lockstep
