// Brings the tallies of older journals into today's form. A tally stores checks by number, and the numbers change
// whenever a check is added, so the head of a journal lists their names.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "lab/sweep/engine/tally.hpp"

namespace lockstep {

/// Today's number for each check number of a journal; nothing for a check that is unknown or was not recorded.
using CheckNumbers = std::vector<std::optional<std::size_t>>;

/// The "checks" of a journal's head: today's names in order, with null for those that were not recorded.
Json stored_check_names(const std::array<bool, check_slots>& unrecorded);

/// From the head's "checks". Without them, the form of a tally shows which release wrote it.
CheckNumbers stored_check_numbers(const Json& head, const Json& tally);

/// Renumbers the checks and supplies the members that were added later. Leaves a malformed tally malformed.
void upgrade_tally(Json& tally, const CheckNumbers& numbers);

}  // namespace lockstep
