// Holds one run to its lock's contract. `explore`, `grade`, `confirm`, the library and the viewer all ask here.
#pragma once

#include <bitset>
#include <optional>
#include <string>
#include <vector>

#include "lab/analysis/contract/contract.hpp"
#include "lab/analysis/contract/obligation.hpp"
#include "lab/analysis/observations.hpp"

namespace lockstep::analysis {

/// Indexed by Obligation.
using ObligationSet = std::bitset<static_cast<std::size_t>(Obligation::count)>;

/// The first breach of the run, since whatever follows may be its consequence. The `waived` obligations do not count.
std::optional<Breach> first_breach(const Contract& contract, const Scenario& scenario, const Run& run,
                                   ObligationSet waived = {});

/// Its `what` with times in milliseconds, unless two would then look alike.
std::string describe_briefly(const Breach& breach, const Contract& contract, const Scenario& scenario, const Run& run);

/// Ways to call a lock. Journals store them by number.
enum class Usage : std::uint8_t { renewal, second_acquire, nested_acquire, refusal, shared_acquire, count };
using Usages = std::bitset<static_cast<std::size_t>(Usage::count)>;

Usages usages_in(const Run& run);
/// Phrases for what the contract allows and no run has done: "`extend` was never called".
std::vector<std::string> unused_text(const Contract& contract, Usages used);
/// Those that no run could have broken, each with the reason: "fencing (no lease had a fencing_token)".
std::vector<std::string> unexercised_obligations(const Contract& contract, Usages used, const Observations& observed);

}  // namespace lockstep::analysis
