// The verdict of a run, in the terms that the causes of its violations justify.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "sim/check/history.hpp"
#include "sim/check/verdict.hpp"

namespace lockstep {

/// "lock unavailable (orphaned)" if that holds for every stuck_lock violation, or else the check's own title.
std::string_view stuck_lock_title(const Trace& trace, const History& history, std::span<const Violation> violations);

/// `conclusion_of` in sim/check/conclusion.hpp, with that title.
std::string conclusion_of(const Trace& trace, const History& history, std::span<const Violation> violations);

}  // namespace lockstep
