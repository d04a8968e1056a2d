// Which ways to call a lock a run has exercised.
#include <map>

#include "lab/analysis/contract/judge.hpp"

namespace lockstep::analysis {

Usages usages_in(const Run& run) {
  Usages used;
  const auto note = [&used](Usage usage, bool holds) {
    used |= Usages(holds ? 1 : 0) << static_cast<std::size_t>(usage);
  };
  std::map<std::pair<ProcessId, Resource>, const Acquisition*> granted;
  for (const Acquisition& one : run.history.acquisitions()) {
    const Acquisition*& earlier = granted[{one.client, one.resource}];
    note(Usage::nested_acquire, earlier != nullptr && one.started < earlier->belief_ended);
    note(Usage::second_acquire, earlier != nullptr && earlier->released < one.started);
    note(Usage::renewal, one.extensions > 0);
    note(Usage::refusal, static_cast<bool>(one.refused));
    note(Usage::shared_acquire, one.others_max == INT64_MAX);
    if (one.granted) earlier = &one;
  }
  return used;
}

std::vector<std::string> unused_text(const Contract& contract, Usages used) {
  std::vector<std::string> phrases;
  const auto note = [&](Usage usage, bool is_possible, const char* phrase) {
    if (contract.applies && is_possible && !used[static_cast<std::size_t>(usage)]) phrases.emplace_back(phrase);
  };
  note(Usage::renewal, contract.can_extend && !contract.renews, "`extend` was never called");
  note(Usage::renewal, contract.renews, "no renewal was reported");
  note(Usage::second_acquire, true, "no client acquired twice");
  note(Usage::nested_acquire, contract.reentrant, "no acquire was nested");
  note(Usage::refusal, true, "no acquire timed out");
  note(Usage::shared_acquire, contract.shared, "no acquire was shared");
  return phrases;
}

std::vector<std::string> unexercised_obligations(const Contract& contract, Usages used, const Observations& observed) {
  std::vector<std::string> phrases;
  const auto note = [&phrases](Obligation obligation, bool was_exercised, std::string_view reason) {
    if (!was_exercised) phrases.push_back(std::string(name_of(obligation)) + " (" + std::string(reason) + ')');
  };
  note(Obligation::renewal, used[static_cast<std::size_t>(Usage::renewal)], "none was made");
  note(Obligation::fencing, observed.has(Observation::second_token),
       observed.has(Observation::token) ? "only one token" : "no lease had a fencing_token");
  note(Obligation::fairness, contract.fair, "not promised");
  note(Obligation::exclusion, observed.has(Observation::contention), "no clients competed");
  return phrases;
}

}  // namespace lockstep::analysis
