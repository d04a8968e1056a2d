// Numbers as people read them: "3.1 %", "1 in 920", "2 minutes". Files for programs have all the digits.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "lab/scenario/format/vocabulary.hpp"
#include "lab/report/interval.hpp"

namespace lockstep {

/// An estimate with its interval; nothing where there is nothing to divide by.
struct Estimate {
  double value = 0;
  Interval interval;
};

/// Four significant digits, without an exponent between 0.001 and a million: "0", "0.0123", "1.2e-05".
std::string short_number(double value);
/// "12.3 ms", from nanoseconds; three digits.
std::string short_time(double ns);
/// "2 minutes", "90 seconds", "12 days", from nanoseconds.
std::string long_time(double ns);
/// 1234567 as "1 234 567".
std::string grouped(std::uint64_t number);

/// "920", "1500", "360 000": two digits say enough of an estimate.
std::string two_digits(double number);

/// A share as "3.1 %", "0.037 %", "99.6 %": as many digits as say something.
std::string percent(double share);
/// "2.1 to 4.4 %".
std::string percent(const Interval& shares);
/// "3.1 % (2.1 to 4.4)"; where nothing was seen "below 0.37 %".
std::string percent(const Estimate& share);

/// What a share changes by: "-2.2 % (-3.4 to -1.3)".
std::string percent_change(const Estimate& change);

/// What a number changes by, in a unit: "+2.2 ms (-2.9 to +7.3)".
std::string change(const Estimate& difference, double unit, std::string_view unit_name);

/// A mean as "71.2 ms (68.1 to 74.3)" or "25 % (24 to 26)"; the unit is that of the value.
std::string mean_words(const Estimate& mean, MetricUnit kind);

/// How often something happens among many: "1 in 920", "26 %", "1.3 each".
std::string odds(double rate);
/// "1 in 920 (600 to 1 500)"; where nothing was seen "below 1 in 270".
std::string odds(const Estimate& rate);

}  // namespace lockstep
