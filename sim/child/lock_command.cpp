#include "sim/child/lock_command.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <cstdlib>
#include <mutex>
#include <utility>
#include <vector>

#include "sim/child/child_process.hpp"
#include "sim/child/protocol.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/kernel/random.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep {
namespace {

/// What all threads share.
struct LockCommand {
  struct KnownAnswer {
    std::uint64_t history = 0, answer = 0;
  };
  static constexpr std::size_t known_answers_max = std::size_t{1} << 16;

  std::string command;
  std::atomic<bool> is_unused = false;
  std::mutex mutex;
  std::vector<std::unique_ptr<ChildProcess>> idle;
  std::vector<KnownAnswer> known_answers;  // by history; a later one replaces an earlier one
};

LockCommand& the_lock_command() {
  static LockCommand only;
  return only;
}

std::chrono::seconds answer_timeout(bool is_starting) {
  static const char* const given = std::getenv("LOCKSTEP_LOCK_TIMEOUT");
  const long seconds = given == nullptr ? 0 : std::strtol(given, nullptr, 10);
  return std::chrono::seconds(seconds > 0 ? std::min(seconds, 1'000'000L) : is_starting ? 30 : 10);
}

/// Indented, and without control characters.
std::string indented_lines(std::string_view text) {
  while (!text.empty() && (text.back() == '\n' || text.back() == '\r')) text.remove_suffix(1);
  std::string lines;
  for (const char c : text) {
    if (c == '\n')
      lines += "\n  ";
    else if (static_cast<unsigned char>(c) >= ' ' && c != '\x7f')
      lines += c;
  }
  return lines;
}

}  // namespace

void set_lock_command(std::string command) {
  LockCommand& shared = the_lock_command();
  shared.is_unused = !command.empty();
  shared.known_answers.assign(command.empty() ? 0 : LockCommand::known_answers_max, {});
  shared.command = std::move(command);
  shared.idle.clear();
}

const std::string& lock_command() { return the_lock_command().command; }
bool is_first_use_of_lock_command() { return the_lock_command().is_unused.exchange(false); }

std::shared_ptr<LockProcess> LockProcess::of_this_thread() {
  thread_local std::weak_ptr<LockProcess> in_use;
  std::shared_ptr<LockProcess> process = in_use.lock();
  if (process == nullptr) in_use = process = std::make_shared<LockProcess>();
  return process;
}

LockProcess::LockProcess() {
  LockCommand& shared = the_lock_command();
  if (shared.command.empty())
    fail_lock("this scenario needs its lock as an option, such as --lock-command 'node my-lock.js'");
  if (const std::lock_guard guard(shared.mutex); !shared.idle.empty()) {
    child_ = std::move(shared.idle.back());
    shared.idle.pop_back();
  }
  if (child_ == nullptr) {
    child_ = std::make_unique<ChildProcess>(shared.command);
    if (const std::string problem = protocol::problem_of_greeting(read_answer("", true)); !problem.empty())
      fail(problem);
  }
  if (const protocol::Answer answer = protocol::parse_answer(exchange(R"({"event":"reset"})")); !answer.problem.empty())
    fail(answer.problem);
}

LockProcess::~LockProcess() {
  if (child_ == nullptr) return;
  LockCommand& shared = the_lock_command();
  const std::lock_guard guard(shared.mutex);
  shared.idle.push_back(std::move(child_));
}

std::string LockProcess::read_answer(std::string_view input, bool is_starting) {
  ChildProcess::Line line = child_->exchange(input, answer_timeout(is_starting));
  if (line.failure.empty()) return std::move(line.text);
  if (!line.text.empty()) line.failure += fmt::format(", with the output \"{}\"", abbreviated(line.text, 100));
  if (line.failure.starts_with("did not answer"))
    line.failure += is_starting ? "; does it start a Lockstep adapter?" : "; is there a loop that never waits?";
  fail(line.failure);
}

std::string LockProcess::exchange(std::string event) {
  history_ = random::mix(history_ ^ random::hash(event));
  event += '\n';
  std::string answer = read_answer(event, false);
  const LockCommand::KnownAnswer now{history_, random::hash(answer)};
  LockCommand& shared = the_lock_command();
  std::unique_lock guard(shared.mutex);
  const LockCommand::KnownAnswer before =
      std::exchange(shared.known_answers[history_ % shared.known_answers.size()], now);
  guard.unlock();
  if (before.history == now.history && before.answer != now.answer)
    fail(
        fmt::format("is not deterministic: the same events got another answer than in an earlier run. Does it use real "
                    "time, unseeded randomness, or state that outlives a run?\nevent:  {}\nanswer: {}",
                    abbreviated(event, 200), abbreviated(answer, 300)));
  return answer;
}

void LockProcess::fail(std::string_view what) {
  std::string message = fmt::format("the lock command `{}` {}", lock_command(), indented_lines(what));
  if (!child_->error_output().empty())
    message += "\n  Its last error output:\n  " + indented_lines(child_->error_output());
  child_.reset();
  fail_lock(message);
}

}  // namespace lockstep
