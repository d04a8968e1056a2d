#include "sim/confirm/program_events.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "sim/check/words.hpp"

namespace lockstep::confirm {
namespace {

constexpr Duration notable_delay = 1s;

bool is_outcome(const Fact& fact) {
  return fact.kind == FactKind::granted || fact.kind == FactKind::refused || fact.kind == FactKind::lease_abandoned ||
         fact.kind == FactKind::released || fact.kind == FactKind::store_written ||
         fact.kind == FactKind::store_rejected || (fact.kind == FactKind::crashed && fact.extra != 0);
}

/// A release returns in a race with the next grant, so releases are compared among themselves.
std::vector<Fact> outcomes_of(const Trace& trace, bool releases) {
  std::vector<Fact> found;
  for (const Fact& fact : trace.facts())
    if (is_outcome(fact) && (fact.kind == FactKind::released) == releases) found.push_back(fact);
  return found;
}

std::string event_text(const Trace& trace, const Fact& fact) {
  const std::string_view client = trace.name_of(is_store_access(fact) ? fact.peer : fact.process);
  const char* const pattern = fact.kind == FactKind::granted           ? "{} acquired {}"
                              : fact.kind == FactKind::refused         ? "{} was refused {}"
                              : fact.kind == FactKind::lease_abandoned ? "{} left the critical section of {}"
                              : fact.kind == FactKind::store_written   ? "{} wrote {}"
                              : fact.kind == FactKind::store_rejected  ? "{}'s write to {} was rejected"
                              : fact.kind == FactKind::crashed         ? "{}'s worker crashed"
                              : fact.outcome == Outcome::yes           ? "{} released {}"
                              : fact.outcome == Outcome::no            ? "{} found {} lost on releasing it"
                                                                       : "{}'s release of {} failed";
  return fmt::format(fmt::runtime(pattern), client, quoted(trace, fact.resource)) +
         fmt::format(" at {:.2f} s", static_cast<double>(fact.at.ns()) / 1e9);
}

struct Difference {
  TrueTime at = TrueTime::max();
  std::string text;
};

Difference difference_in(const Trace& simulated, const Trace& real, bool releases) {
  const std::vector<Fact> expected = outcomes_of(simulated, releases), found = outcomes_of(real, releases);
  const auto is_same = [&](const Fact& a, const Fact& b) {
    return std::tie(a.kind, a.process, a.peer, a.outcome) == std::tie(b.kind, b.process, b.peer, b.outcome) &&
           simulated.name_of(a.resource) == real.name_of(b.resource) && std::chrono::abs(a.at - b.at) < notable_delay;
  };
  const auto [one, other] = std::mismatch(expected.begin(), expected.end(), found.begin(), found.end(), is_same);
  if (one == expected.end() && other == found.end()) return {};
  if (one == expected.end()) return {other->at, fmt::format("only in the real run, {}", event_text(real, *other))};
  if (other == found.end()) return {one->at, fmt::format("only in the simulation, {}", event_text(simulated, *one))};
  return {std::min(one->at, other->at), fmt::format("in the simulation {}, but in the real run {}",
                                                    event_text(simulated, *one), event_text(real, *other))};
}

}  // namespace

bool is_recorded_alike(const Trace& trace, const Fact& fact) {
  const auto is_store = [&trace](ProcessId id) { return id && trace.role_of(id) == Role::store; };
  const FactKind kind = fact.kind;
  return is_phase_change(fact) || is_store(fact.process) || is_store(fact.peer) || kind <= FactKind::restarted ||
         (kind >= FactKind::link_cut && kind <= FactKind::link_changed) || kind == FactKind::lease_abandoned ||
         (kind >= FactKind::job_due && kind <= FactKind::write_started);
}

std::vector<ProcessId> order_of_grants(const Trace& trace, TrueTime until) {
  std::vector<ProcessId> clients;
  for (const Fact& fact : trace.facts())
    if (fact.kind == FactKind::granted && fact.at <= until) clients.push_back(fact.process);
  return clients;
}

std::string first_difference(const Trace& simulated, const Trace& real) {
  const Difference one = difference_in(simulated, real, false), other = difference_in(simulated, real, true);
  return other.at < one.at ? other.text : one.text;
}

}  // namespace lockstep::confirm
