#include "lab/analysis/contract/obligation.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "algorithms/user/user_locks.hpp"
#include "lab/scenario/format/user_lock.hpp"
#include "sim/check/client_crash.hpp"

namespace lockstep::analysis {
namespace {

/// Of a tail call, Lua keeps no line, so that of its function stands for it.
bool begins_function(const Scenario& scenario, int line) {
  const LuaSource* source = lua_source_of(scenario.algorithm);
  if (source == nullptr) return false;
  std::string_view rest = source->text;
  while (--line > 0) rest.remove_prefix(rest.find('\n') + 1);
  return rest.starts_with("function ");
}

struct ObligationWords {
  std::string_view name, definition, risk;
};

constexpr std::array<ObligationWords, static_cast<std::size_t>(Obligation::count)> obligation_words = {{
    {"no_crash", "a lock does not end its client's process", "the application dies with it"},
    {"ownership", "a lock deletes, overwrites or renews no key of another client, and keeps its own while it is held",
     "a client can enter while the holder's lease is valid"},
    {"grant", "a lock is granted only with its key on enough servers, or at the head of the queue",
     "nothing keeps a second client out of the critical section"},
    {"expiry", "a lock's key has the right TTL as soon as it is written",
     "a crash can leave a key that does not expire by itself"},
    {"validity", "a lease ends no later than its key", "a holder can rely on a lock that another client has"},
    {"elapsed_time", "a lock that states a validity, or needs a majority, grants no lease that has expired already",
     "a client enters the critical section without the lock"},
    {"renewal", "a lock renews only a key that it has had all along, and renews in time or reports the loss",
     "a holder can go on after another client has had the lock"},
    {"release", "a release or a refused acquire leaves no key, and renews none",
     "others wait for a lock that nobody holds"},
    {"fencing", "fencing tokens grow from holder to holder", "a store cannot tell a stale write from a new one"},
    {"fairness", "a fair lock serves waiters in the order of their arrival", "a waiter can starve"},
    {"exclusion", "a lock has no more valid leases at once than its terms allow",
     "too many clients are in the critical section"},
    {"availability", "a free lock is granted while its servers can be reached, and a release returns",
     "work is not done"},
}};

const ObligationWords& row_of(Obligation obligation) {
  return obligation_words.at(static_cast<std::size_t>(obligation));
}

bool has_lost_data(const Run& run) {
  return std::any_of(run.trace.facts().begin(), run.trace.facts().end(), [](const Fact& fact) {
    return fact.kind == FactKind::memory_lost || fact.kind == FactKind::key_lost ||
           fact.kind == FactKind::key_evicted || is_by_operator(fact);
  });
}

bool has_wrong_clock(const Run& run) {
  return std::any_of(run.trace.facts().begin(), run.trace.facts().end(), [&run](const Fact& fact) {
    return fact.kind == FactKind::wall_clock_set && run.trace.role_of(fact.process) == Role::node &&
           (fact.at > TrueTime() || fact.extra != 0);
  });
}

}  // namespace

std::string_view name_of(Obligation obligation) { return row_of(obligation).name; }
std::string_view definition_of(Obligation obligation) { return row_of(obligation).definition; }
std::string_view risk_of(Obligation obligation) { return row_of(obligation).risk; }

bool is_damage_of(const Breach& breach, const Failure& failure, const Run& run) {
  const Violation& violation = run.violations[failure.violation];
  if (violation.fact < breach.fact) return false;
  const auto has = [&failure](Check check) { return failure.checks[static_cast<std::size_t>(check)]; };
  switch (breach.obligation) {
    case Obligation::no_crash:
      return is_client_crash(failure.check);
    case Obligation::fencing:
      return has(Check::token_order);
    case Obligation::expiry:
    case Obligation::release:
    case Obligation::fairness:
    case Obligation::availability:
      // A clock that is stepped back or slow keeps the key of any lock.
      return is_liveness(failure.check) && !has_wrong_clock(run);
    // A pause gives any lock two holders, and lost data or a server's wrong clock two valid leases.
    case Obligation::validity:
      if (const Acquisition* hold = run.history.find(run.trace.facts()[breach.fact].acquisition);
          hold != nullptr && (hold->belief_ended.fact < violation.fact || failure.mechanism == Mechanism::client_clock))
        return false;
      [[fallthrough]];
    case Obligation::exclusion:
      return has(Check::lease_overlap) && !has_lost_data(run) && !has_wrong_clock(run);
    case Obligation::ownership:
      return has(Check::foreign_release) || has(Check::lease_overlap);
    case Obligation::renewal:
      return has(Check::lease_overlap)
                 ? !has_lost_data(run)
                 : corrupts_data(failure.checks) || (has(Check::mutual_exclusion) && run.fault_begins.empty());
    default:
      return !is_liveness(failure.check) && failure.check != Check::foreign_release;
  }
}

std::string place_text(const SourcePlace& place, const Scenario& scenario) {
  if (const std::vector<std::string>& stack = place.library_lines; !stack.empty())
    return fmt::format("{}: {}{}{}", stack.front(), place.what, stack.size() > 1 ? ", called from " : "",
                       fmt::join(stack.begin() + 1, stack.end(), ", from "));
  if (place.lines.empty()) return place.what;
  std::string text = fmt::format("{}:{}: {}", title_of_lock(scenario.algorithm), place.lines.front(), place.what);
  for (std::size_t i = 1; i < place.lines.size(); ++i)
    text += fmt::format(", {}from {}{}", i == 1 ? "called " : "",
                        begins_function(scenario, place.lines[i]) ? "the function at line "
                        : i == 1                                  ? "line "
                                                                  : "",
                        place.lines[i]);
  return text;
}

std::string place_of(const Breach& breach, const Scenario& scenario) {
  if (!breach.places.empty()) return place_text(breach.places.front(), scenario);
  if (breach.line == 0) return breach.request;
  return fmt::format("{}:{}: {}", title_of_lock(scenario.algorithm), breach.line, breach.request);
}

}  // namespace lockstep::analysis
