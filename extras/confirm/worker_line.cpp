#include "extras/confirm/worker_line.hpp"

#include <cstdlib>
#include <sstream>

#include "sim/trace/abbreviated.hpp"

namespace lockstep::confirm {
namespace {

using LineKind = WorkerLine::Kind;

bool is_whole_number(const std::string& word) {
  return !word.empty() && word.size() < 20 && word.find_first_not_of("0123456789") == std::string::npos;
}

/// False: it makes no sense. Words that a later version may add are skipped.
bool read_detail(const std::string& word, WorkerLine& line) {
  const std::string value = word.substr(word.find('=') + 1);
  if (word.starts_with("valid=")) {
    line.is_validity_unknown = value == "unknown";
    char* end = nullptr;
    const double ms = std::strtod(value.c_str(), &end);
    if (line.is_validity_unknown || value == "forever" || ms > 1e12)
      line.valid_for = Duration::max();
    else if (!value.empty() && *end == '\0' && ms > -1e12)
      line.valid_for = Duration(static_cast<std::int64_t>(ms * 1e6));
    return line.valid_for.has_value();
  }
  if (word.starts_with("clock=")) {
    line.clock = value == "wall" ? ClockKind::wall : ClockKind::monotonic;
    return value == "wall" || value == "monotonic";
  }
  if (word.starts_with("token=")) {
    line.token = is_whole_number(value) ? std::strtoull(value.c_str(), nullptr, 10) : 0;
    return line.token > 0 && line.token <= INT64_MAX;
  }
  return true;
}

}  // namespace

WorkerLine parse_worker_line(const std::string& line) {
  std::istringstream words(line);
  std::string first, second;
  words >> first >> second;
  if (first == "ready" && second.empty()) return {.kind = LineKind::ready};
  if (first == "error")
    return {.kind = LineKind::error, .text = "reports an error:" + line.substr(line.find(first) + first.size())};
  WorkerLine parsed;
  if (is_whole_number(first) && (second == "yes" || second == "no" || second == "unknown")) {
    parsed.kind = LineKind::answer;
    parsed.outcome = second == "yes" ? Outcome::yes : second == "no" ? Outcome::no : Outcome::unknown;
  } else if (is_whole_number(second) && (first == "renewed" || first == "doubt" || first == "lost")) {
    parsed.kind = first == "renewed" ? LineKind::renewed : first == "doubt" ? LineKind::doubt : LineKind::lost;
  } else {
    return parsed;
  }
  parsed.number = std::strtoll((parsed.kind == LineKind::answer ? first : second).c_str(), nullptr, 10);
  if (parsed.outcome == Outcome::unknown) std::getline(words >> std::ws, parsed.text);
  for (std::string word; words >> word;)
    if (!read_detail(word, parsed))
      return {.kind = LineKind::error,
              .text = "wrote \"" + abbreviated(word, 60) + "\", which the protocol does not allow"};
  return parsed;
}

}  // namespace lockstep::confirm
