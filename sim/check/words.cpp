#include "sim/check/words.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/kernel/duration_text.hpp"

namespace lockstep {

std::string words_of(Duration length) { return duration_text(length, DurationStyle::verdict); }

std::string words_of(TrueTime at) { return duration_text(at.since_zero(), DurationStyle::instant); }

std::string quoted(const Trace& trace, Resource resource) {
  std::string text(1, '"');
  text.append(trace.name_of(resource)).push_back('"');
  return text;
}

std::string names_of(const Trace& trace, std::span<const ProcessId> clients) {
  constexpr std::size_t most = 4;  // with more of them, three and the number of the others
  const std::size_t shown = clients.size() > most ? most - 1 : clients.size();
  std::string text;
  for (std::size_t i = 0; i < shown; ++i) {
    if (i > 0) text += i + 1 == clients.size() ? " and " : ", ";
    text += trace.name_of(clients[i]);
  }
  if (shown < clients.size()) text += fmt::format(" and {} others", clients.size() - shown);
  return text;
}

std::string words_of_permits(const Acquisition& one, const Acquisition& other) {
  if (!may_share(one, other)) return "";
  return fmt::format(", with others too many for its {} permits,", std::min(one.others_max, other.others_max) + 1);
}

}  // namespace lockstep
