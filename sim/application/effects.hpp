// The effects of one recorder, and what a request does with them.
#pragma once

#include "sim/application/record.hpp"

namespace lockstep::application {

// Both complete the step.

/// Returns its number from 1, or that of the earlier effect with the same idempotency key.
std::size_t add_effect(std::vector<Effect>& effects, Effect effect, Step& step);
/// The fields of the event `records`.
Json read_effects(const std::vector<Effect>& effects, bool has_log, Step& step);

}  // namespace lockstep::application
