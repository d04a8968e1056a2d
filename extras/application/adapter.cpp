#include "extras/application/adapter.hpp"

#include <fmt/format.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <sstream>
#include <utility>

#include "extras/application/differing_answers.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/kernel/random.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep::application {
namespace {

[[noreturn]] void fail_to_repeat(std::string_view process, const Json& earlier, const Json& later) {
  const auto [one, other] = differing_actions(earlier, later);
  throw RunError(fmt::format(
      "{} is not deterministic. After the same replies:\n  in one run: {}\n  in another: {}\n"
      "Take times and random numbers from the language, not from native code, and read no file that a run changes.",
      process, one, other));
}

}  // namespace

Conversations::~Conversations() {
  const std::lock_guard guard(adapter_.mutex);
  if (child_) adapter_.idle.push_back(std::move(child_));
}

std::size_t Conversations::add(const std::string& name, std::size_t restarts) {
  processes_.push_back({.name = name, .identity = fmt::format("{} {}", name, restarts)});
  return processes_.size() - 1;
}

Json Conversations::answer(std::size_t number, const std::string& fields) {
  Conversation& process = processes_.at(number);
  process.history = random::mix(process.history ^ random::hash(fields));
  process.unsent += fmt::format("{{{},\"client\":{}}}\n", fields, number + 1);
  process.unsent_histories.push_back(process.history);
  if (cache_ == Cache::used)
    if (const std::optional<std::string> known = adapter_.known.find(process.history)) return checked(*known);

  std::istringstream lines(adapter_.forks ? ask_fork(process)
                                          : ask_child(process.unsent, process.unsent_histories.size()));
  process.unsent.clear();
  std::string line;
  for (const std::uint64_t history : std::exchange(process.unsent_histories, {})) {
    if (!std::getline(lines, line)) throw RunError(process.name + " has died, perhaps in native code");
    if (cache_ == Cache::unused) continue;
    if (const auto earlier = adapter_.known.add(history, line)) {
      if (without_places(checked(*earlier)) != without_places(checked(line)))
        fail_to_repeat(process.name, checked(*earlier), checked(line));
      line = *earlier;  // so that a step has one place in all runs
    }
  }
  return checked(line);
}

Json Conversations::checked(const std::string& answer) {
  Json value = Json::parse(answer, nullptr, false);
  if (value.is_object() && !value.contains("error")) return value;
  child_.reset();
  throw RunError(value.is_object() ? value["error"].get<std::string>()
                                   : fmt::format("the adapter wrote \"{}\" instead of JSON", abbreviated(answer, 200)));
}

std::string Conversations::ask_child(std::string_view input, std::size_t lines) {
  if (!child_) {
    if (const std::lock_guard guard(adapter_.mutex); !adapter_.idle.empty()) {
      child_ = std::move(adapter_.idle.back());
      adapter_.idle.pop_back();
    }
    if (!child_) {
      child_ = std::make_unique<ChildProcess>(adapter_.command);
      checked(ask_child("", 1));
    }
    checked(ask_child("{\"event\":\"reset\"}\n", 1));
  }
  ChildProcess::Line line = child_->exchange_lines(input, adapter_.patience, lines);
  if (line.failure.empty()) return std::move(line.text);
  const std::string output = child_->error_output();
  child_.reset();
  throw RunError(fmt::format("the test's process {}\n{}", line.failure, output));
}

/// Gives fewer lines if the process dies.
std::string Conversations::ask_fork(Conversation& process) {
  if (process.socket.get() < 0) process.socket = connect_to_socket(adapter_.forks(process.identity));
  std::string_view input = process.unsent;
  std::string output;
  for (std::ptrdiff_t missing = std::ssize(process.unsent_histories); missing > 0;) {
    if (!input.empty())
      input.remove_prefix(static_cast<std::size_t>(
          std::max<ssize_t>(send(process.socket.get(), input.data(), input.size(), MSG_DONTWAIT | MSG_NOSIGNAL), 0)));
    pollfd watched{process.socket.get(), static_cast<short>(input.empty() ? POLLIN : POLLIN | POLLOUT), 0};
    if (poll(&watched, 1, static_cast<int>(adapter_.patience.count() * 1000)) == 0)
      throw RunError(fmt::format("{} has blocked outside the simulation for {} s of real time", process.name,
                                 adapter_.patience.count()));
    if ((watched.revents & ~POLLOUT) == 0) continue;
    std::array<char, 16384> block;
    const ssize_t size = read(process.socket.get(), block.data(), block.size());
    if (size <= 0) break;
    missing -= std::count(block.begin(), block.begin() + size, '\n');
    output.append(block.data(), static_cast<std::size_t>(size));
  }
  return output;
}

}  // namespace lockstep::application
