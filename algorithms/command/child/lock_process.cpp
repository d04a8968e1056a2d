#include "algorithms/command/child/lock_process.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <mutex>
#include <utility>
#include <vector>

#include "algorithms/command/child/protocol.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/kernel/random.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep {
namespace {

std::chrono::seconds answer_timeout(bool is_starting) {
  static const char* const given = std::getenv("LOCKSTEP_LOCK_TIMEOUT");
  const long seconds = given == nullptr ? 0 : std::strtol(given, nullptr, 10);
  return std::chrono::seconds(seconds > 0 ? std::min(seconds, 1'000'000L) : is_starting ? 120 : 10);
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

std::shared_ptr<LockProcess> ProcessOfRun::get() {
  std::shared_ptr<LockProcess> process = in_use_.lock();
  if (process == nullptr) in_use_ = process = std::make_shared<LockProcess>(command_);
  return process;
}

LockProcess::LockProcess(const LockCommand& command) : shared_(command.shared_) {
  if (!command) fail_lock("this scenario needs its lock as an option, such as --lock-command 'node my-lock.js'");
  runs_before_ = shared_->runs++;
  if (!shared_->is_isolated) take_child();
}

/// The second run repeats the first in a new process, which shows what differs between invocations. The third
/// repeats it in a used one, which shows state that outlives a run.
void LockProcess::take_child() {
  if (const std::lock_guard guard(shared_->mutex); !shared_->idle.empty() && runs_before_ != 1) {
    child_ = std::move(shared_->idle.back());
    shared_->idle.pop_back();
  }
  if (child_ == nullptr) {
    child_ = std::make_unique<ChildProcess>(shared_->text);
    const std::string greeting = read_answers("", 1, true);
    if (const std::string problem = protocol::problem_of_greeting(greeting); !problem.empty()) fail(problem);
    shared_->is_isolated = protocol::greets_as_isolated(greeting);
  }
  if (const protocol::Answer answer = protocol::parse_answer(exchange(R"({"event":"reset"})")); !answer.problem.empty())
    fail(answer.problem);
}

LockProcess::~LockProcess() {
  if (child_ == nullptr) return;
  const std::lock_guard guard(shared_->mutex);
  shared_->idle.push_back(std::move(child_));
}

std::uint32_t LockProcess::add_client(std::string_view name) {
  clients_.push_back({.name = std::string(name)});
  return static_cast<std::uint32_t>(clients_.size());
}

std::string LockProcess::read_answers(std::string_view input, std::size_t lines, bool is_starting) {
  ChildProcess::Line line = child_->exchange_lines(input, answer_timeout(is_starting), lines);
  if (line.failure.empty()) return std::move(line.text);
  if (lines > 1) line.text.erase(0, line.text.rfind('\n', line.text.size() - 2) + 1);
  if (!line.text.empty()) line.failure += fmt::format(", with the output \"{}\"", abbreviated(line.text, 100));
  if (line.has_timed_out)
    line.failure += is_starting ? "; does it start a Lockstep adapter?" : "; is there a loop that never waits?";
  fail(line.failure);
}

std::string LockProcess::exchange(std::string event) {
  if (child_ == nullptr) take_child();
  history_ = random::mix(history_ ^ random::hash(event));
  return send({{std::move(event), history_}}, "the adapter");
}

std::string LockProcess::answer_to(std::uint32_t client, std::string_view event, std::string_view fields) {
  Conversation& own = clients_.at(client - 1);
  std::uint64_t& history = shared_->is_isolated ? own.history : history_;
  history = random::mix(random::mix(history ^ random::hash(event)) ^ random::hash(fields)) +
            (shared_->is_isolated ? 0 : client);
  own.unsent.push_back({fmt::format(R"({{"event":"{}","client":{}{}}})", event, client, fields), history});
  if (shared_->is_isolated && runs_before_ > 2)
    if (std::optional<std::string> known = shared_->known_answers.find(history)) return std::move(*known);
  if (child_ == nullptr) take_child();
  return send(std::exchange(own.unsent, {}), own.name);
}

std::string LockProcess::send(const std::vector<Event>& events, std::string_view client) {
  std::string input;
  for (const Event& event : events) (input += event.line) += '\n';
  const std::string answers = read_answers(input, events.size(), false);
  std::string answer;
  std::size_t begin = 0;
  for (const Event& event : events) {
    const std::size_t end = std::min(answers.find('\n', begin), answers.size());
    answer = answers.substr(begin, end - begin);
    begin = end + 1;
    if (const std::optional<std::string> earlier = shared_->known_answers.add(event.history, answer)) {
      shared_->has_diverged = true;
      fail(difference_words(client, event.line, *earlier, answer));
    }
  }
  return answer;
}

void LockProcess::fail(std::string_view what) {
  std::string message = fmt::format("the lock command `{}` {}", shared_->text, indented_lines(what));
  if (child_ != nullptr && !child_->error_output().empty())
    message += "\n  Its last error output:\n  " + indented_lines(child_->error_output());
  child_.reset();
  fail_lock(message);
}

}  // namespace lockstep
