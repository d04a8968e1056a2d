// How much a scenario may ask for.
//
// A scenario can come from a stranger, so none of them may hang or exhaust the machine: sizes are checked before
// anything is read or copied, counts before anything is expanded, and a run's events while it goes
// on. Each limit has an error message of its own, and a test. They are far above what a story needs;
// if you need more, raise the number here.
#pragma once

#include <cstddef>
#include <cstdint>

#include "sim/kernel/time.hpp"

namespace lockstep::limits {

inline constexpr std::size_t scenario_bytes = std::size_t{1} << 20;  ///< 1 MiB
inline constexpr std::size_t csv_bytes = std::size_t{16} << 20;      ///< 16 MiB of measured values
inline constexpr std::size_t nesting = 64;                           ///< arrays and objects inside each other
inline constexpr std::size_t problems = 100;                         ///< reported one by one; the rest is counted
inline constexpr std::size_t name_bytes = 64;

inline constexpr std::uint64_t nodes = 1'000;
inline constexpr std::uint64_t clients = 100'000;  ///< populations expanded
inline constexpr std::size_t stores = 1'000;
inline constexpr std::size_t steps = 1'000'000;  ///< of all clients, populations expanded
inline constexpr double jobs = 100'000;          ///< of a run, on average
inline constexpr std::uint32_t job_workers = 10'000;
inline constexpr std::uint32_t locks = 10'000'000;  ///< of which an acquire draws one
inline constexpr double arrivals = 100e6;           ///< endless ones, of a run, on average
inline constexpr std::size_t faults = 1'000;
inline constexpr std::size_t links = 10'000;
inline constexpr std::size_t numbers = 200;    ///< in "expect"
inline constexpr std::size_t comparisons = 8;  ///< of one number
inline constexpr std::size_t percentiles = 100;  ///< of one distribution
inline constexpr std::size_t empirical_values = 1'000'000;
inline constexpr std::uint64_t loop_times = 1'000'000'000;

inline constexpr Duration duration = std::chrono::hours(1'000);        ///< of a run
inline constexpr Duration any_duration = std::chrono::hours(100'000);  ///< of anything else, some eleven years

inline constexpr double events = 5e9;  ///< of a run
/// After each so many events, a run ends if at that rate it would exceed the limit: tenfold, if all its work can end.
inline constexpr std::uint64_t events_between_forecasts = 50'000'000;
/// That a run keeps at once. Each takes 64 bytes, so this is a gigabyte.
inline constexpr std::uint64_t facts = 16'000'000;
/// A run that may retire facts does so when it has this many, and from then on after each part.
inline constexpr std::size_t facts_before_retiring = 1'000'000, facts_of_part = 200'000;
inline constexpr std::size_t facts_of_picture = 2'000'000;

}  // namespace lockstep::limits
