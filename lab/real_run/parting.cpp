#include "lab/real_run/parting.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <vector>

#include "sim/check/words.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep::real {
namespace {

struct Deed {
  TrueTime at;
  std::string words;  ///< equal for deeds that are alike
};

/// By a client's name, or by that of a lock or register in quotes.
using Sequences = std::map<std::string, std::vector<Deed>>;

/// Empty for a fact that does not count.
std::string deed_words(const Trace& trace, const Fact& fact) {
  const auto with = [&](const char* pattern) {
    return fmt::format(fmt::runtime(pattern), trace.name_of(fact.process), quoted(trace, fact.resource),
                       trace.name_of(fact.peer));
  };
  switch (fact.kind) {
    case FactKind::granted:
      return with("{0} acquires {1}");
    case FactKind::refused:
      return with("{0} fails to acquire {1}");
    case FactKind::lease_abandoned:
      return with("{0} abandons its work on {1}");
    case FactKind::release_started:
      return with("{0} releases {1}");
    case FactKind::released:
      // Few libraries tell whether the lock was still theirs.
      return with(fact.outcome == Outcome::unknown ? "{0}'s release of {1} fails" : "{0}'s release of {1} returns");
    case FactKind::store_written:
      return fact.operation == store::op::raise_fence ? "" : with("{0} accepts {2}'s write to {1}");
    case FactKind::store_rejected:
      return with("{0} rejects {2}'s write to {1}");
    default:
      return "";
  }
}

Sequences sequences_of(const Trace& trace) {
  Sequences sequences;
  for (const Fact& fact : trace.facts()) {
    const Deed deed{fact.at, deed_words(trace, fact)};
    if (deed.words.empty()) continue;
    const bool is_of_store = fact.kind == FactKind::store_written || fact.kind == FactKind::store_rejected;
    std::vector<Deed>& own = sequences[std::string(trace.name_of(is_of_store ? fact.peer : fact.process))];
    // How often a client is refused in a row is a matter of timing, as is when an answer comes among others' deeds.
    if (fact.kind == FactKind::refused && !own.empty() && own.back().words == deed.words) continue;
    own.push_back(deed);
    if (fact.kind != FactKind::refused && fact.kind != FactKind::released)
      sequences[quoted(trace, fact.resource)].push_back(deed);
  }
  return sequences;
}

std::string with_time(const Deed& deed) { return fmt::format("{} at {}", deed.words, words_of(deed.at)); }

struct Parting {
  std::string difference;
  bool is_cut_short = false;
};

Parting find_parting(const Trace& simulated, const Trace& real, Duration tolerance) {
  Sequences expected = sequences_of(simulated), found = sequences_of(real);
  for (const auto& sequence : found) expected.try_emplace(sequence.first);
  TrueTime first = TrueTime::max();
  std::string difference;
  bool is_cut_short = false;
  for (const auto& [name, ones] : expected) {
    const std::vector<Deed>& others = found[name];
    const auto [one, other] = std::mismatch(ones.begin(), ones.end(), others.begin(), others.end(),
                                            [tolerance](const Deed& a, const Deed& b) {
                                              return a.words == b.words && std::chrono::abs(a.at - b.at) <= tolerance;
                                            });
    const bool has_one = one != ones.end(), has_other = other != others.end();
    const TrueTime at = std::min(has_one ? one->at : TrueTime::max(), has_other ? other->at : TrueTime::max());
    if (at >= first) continue;
    if (has_one != has_other && at > (has_one ? real : simulated).end()) {
      is_cut_short = true;
      continue;
    }
    first = at;
    if (has_one && has_other)
      difference = fmt::format("in the simulation {}; in the real run {}", with_time(*one), with_time(*other));
    else
      difference = has_one ? "only in the simulation " + with_time(*one) : "only in the real run " + with_time(*other);
  }
  return {difference, is_cut_short};
}

}  // namespace

std::string first_difference(const Trace& simulated, const Trace& real, Duration tolerance) {
  return find_parting(simulated, real, tolerance).difference;
}

std::string parting_of(const Trace& simulated, const Trace& real) {
  const auto [difference, is_cut_short] = find_parting(simulated, real, Duration::max());
  if (!difference.empty()) return "The runs diverge: " + difference + ".";
  const std::string until =
      is_cut_short ? ", until the shorter one ends at " + words_of(std::min(simulated.end(), real.end())) : "";
  return "The runs agree in their grants, refusals, releases and writes" + until + ".";
}

}  // namespace lockstep::real
