#include "extras/choose/sample_tail.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "extras/choose/quantities.hpp"
#include "lab/input/units.hpp"
#include "lab/report/plain_numbers.hpp"

namespace lockstep::choose {

double chance_beyond_sample(const std::vector<Duration>& observed, std::size_t size, Duration length) {
  const auto count = static_cast<double>(size);
  const std::size_t longest = std::min(size - 1, static_cast<std::size_t>(std::ceil(std::sqrt(count))));
  const auto logarithm = [](Duration value) { return std::log(std::max(static_cast<double>(value.count()), 1.0)); };
  const auto from_top = [&](std::size_t rank) {
    return logarithm(observed[observed.size() - 1 - rank * (observed.size() / size)]);
  };
  // Hill's statistic (1975). Equal values may only be rounded, so they count as 1 % apart.
  constexpr double rounding = 0.01;
  double excess = rounding;
  for (std::size_t rank = 0; rank < longest; ++rank) excess += std::max(from_top(rank) - from_top(longest), rounding);
  // Averaged over all exponents that fit these values, which is what makes a small sample say little.
  const auto fitted = static_cast<double>(longest);
  return std::min(1.0, (fitted + 1) * std::pow(1 + (logarithm(length) - from_top(longest)) / excess, -fitted)) /
         (count + 1);
}

std::string sample_doubt(const JobSystem& system, const Option& option) {
  if (!has_ttl(option)) return "";
  const auto doubt = [&](const char* key, const char* what, const Distribution& lengths, Duration harmful,
                         double monthly) -> std::string {
    const std::vector<Duration>* observed = lengths.values();
    if (observed == nullptr || harmful <= observed->back()) return "";
    const auto known = system.sample_sizes.find(key);
    const std::size_t size = known == system.sample_sizes.end() ? observed->size() : known->second;
    if (monthly * chance_beyond_sample(*observed, size, harmful) <= system.target()) return "";
    return fmt::format(
        "a sample of {} cannot rule out {} of {} among {} a month. Measure more, or state the longest that is "
        "possible, "
        "as in --{} 'p50 {}, max {}'.",
        grouped(size), what, about(harmful), count_words(monthly), key,
        format_duration(rounded_down(std::max<Duration>(lengths.quantile(0.5), 1ms))),
        format_duration(rounded_down(std::max<Duration>(2 * observed->back(), 2ms))));
  };
  const bool overruns = can_overrun(option);
  std::string of_jobs = overruns ? doubt("takes", "jobs", system.takes, option.ttl, system.jobs_a_month()) : "";
  if (!of_jobs.empty() || system.pauses == never_happens) return of_jobs;
  // Only the pauses of a holder matter, and a usual one has used a part of its TTL by then.
  const double held = system.shape == Workload::leader ? 1 : ratio(system.takes.expected(), system.jobs);
  const Duration used = overruns ? system.takes.expected() : renewal_period(option).value_or(0s);
  return doubt("pause", "pauses", system.pause, option.ttl - used, held * ratio(a_month, system.pauses));
}

}  // namespace lockstep::choose
