#include "algorithms/command/child/known_answers.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

#include "algorithms/command/child/protocol.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep {
namespace {

/// Without RESP's lengths.
std::string written_words(std::string_view bytes) {
  std::string words;
  while (!bytes.empty()) {
    const std::string_view line = bytes.substr(0, bytes.find("\r\n"));
    bytes.remove_prefix(std::min(bytes.size(), line.size() + 2));
    if (line.starts_with('*') && !words.empty()) words += ';';
    if (!line.starts_with('*') && !line.starts_with('$')) words += ' ' + abbreviated(line, 60);
  }
  return words;
}

std::string action_words(const protocol::Action& action) {
  using Kind = protocol::Action::Kind;
  const std::string validity = action.valid_until_us ? fmt::format(", valid until {} us", *action.valid_until_us) : "";
  switch (action.kind) {
    case Kind::connect:
      return fmt::format("connected socket {} to {}", action.number, action.text);
    case Kind::write:
      return fmt::format("sent on socket {}:{}", action.number, written_words(action.text));
    case Kind::close:
      return fmt::format("closed socket {}", action.number);
    case Kind::end_call:
      return fmt::format("returned {}{}{}", name_of(action.outcome), validity,
                         action.fencing_token == 0 ? "" : fmt::format(", fencing token {}", action.fencing_token));
    case Kind::renewed:
      return "renewed its lease" + validity;
    case Kind::lost:
      return "reported its lease lost";
    case Kind::crash:
      break;
  }
  return "crashed: " + action.text;
}

/// Its actions, then its timer, then the line itself.
std::vector<std::string> answer_words(std::string_view line) {
  const protocol::Answer answer = protocol::parse_answer(line);
  std::vector<std::string> words;
  words.reserve(answer.actions.size() + 2);
  for (const protocol::Action& action : answer.actions) words.push_back(action_words(action));
  words.push_back(!answer.problem.empty() ? answer.problem
                  : answer.wake_us        ? fmt::format("waited, with a timer at {} us", *answer.wake_us)
                                          : "waited, without a timer");
  words.push_back("answered " + abbreviated(line, 300));
  return words;
}

}  // namespace

std::optional<std::string> KnownAnswers::find(std::uint64_t history) {
  const std::lock_guard guard(mutex_);
  if (const auto found = recent_.find(history); found != recent_.end()) return found->second;
  auto old = older_.extract(history);
  if (!old) return std::nullopt;
  keep(history, old.mapped());
  return std::move(old.mapped());
}

std::optional<std::string> KnownAnswers::add(std::uint64_t history, const std::string& answer) {
  if (std::optional<std::string> earlier = find(history)) return *earlier == answer ? std::nullopt : earlier;
  const std::lock_guard guard(mutex_);
  keep(history, answer);
  return std::nullopt;
}

void KnownAnswers::keep(std::uint64_t history, const std::string& answer) {
  constexpr std::size_t entry_bytes = 80;
  if (bytes_ > generation_bytes) {
    older_ = std::exchange(recent_, {});
    bytes_ = 0;
  }
  bytes_ += entry_bytes + answer.size();
  recent_.emplace(history, answer);
}

void KnownAnswers::clear() {
  const std::lock_guard guard(mutex_);
  recent_.clear();
  older_.clear();
  bytes_ = 0;
}

std::string difference_words(std::string_view client, std::string_view event, std::string_view earlier,
                             std::string_view later) {
  const std::vector<std::string> one = answer_words(earlier);
  const std::vector<std::string> other = answer_words(later);
  const auto [first, second] = std::mismatch(one.begin(), one.end() - 1, other.begin(), other.end() - 1);
  const nlohmann::json fields = nlohmann::json::parse(event);
  const bool is_written = first->starts_with("sent") && second->starts_with("sent");
  return fmt::format(
      "is not deterministic. Given the same events up to \"{}\" at {:.6f} s on its clock, {}\n"
      "in one run {}\n"
      "in another {}\n"
      "{} Take it from the language's own random generator or clock, which the adapter replaces, or give it to the "
      "library from the lock file. Native code, files and the environment escape the adapter.",
      fields.value("event", ""), fields.value("monotonic_us", 0.0) / 1e6, client, *first, *second,
      is_written ? "A token or id may come from real randomness, real time or a counter that outlives a run."
                 : "A delay or choice may come from real randomness, real time or state that outlives a run.");
}

}  // namespace lockstep
