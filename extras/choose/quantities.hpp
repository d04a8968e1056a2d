// Arithmetic on durations and distributions, and how `choose` writes its estimates.
#pragma once

#include <string>

#include "sim/kernel/distribution.hpp"

namespace lockstep::choose {

/// Saturates at about three years, so that sums of a few results cannot overflow.
Duration scaled(Duration length, double factor);
double ratio(Duration a, Duration b);
/// To two significant digits, or to a 5 in the third where the step would be large: 5.8 s, 135 s.
Duration rounded_down(Duration length);

/// The share of draws that are longer.
double share_over(const Distribution& distribution, Duration length);
/// The length that this share of draws exceeds.
Duration exceeded_by(const Distribution& distribution, double share);

/// "230 000", "2.6", "0.03", "0".
std::string count_words(double count);
/// A setting, exactly: "90 s", "30 min".
std::string setting_words(Duration length);
/// A measurement, to two digits: "31 s", "7.5 min".
std::string about(Duration length);
/// "20 a minute", "10 an hour", "never".
std::string rate_words(Duration interval);

}  // namespace lockstep::choose
