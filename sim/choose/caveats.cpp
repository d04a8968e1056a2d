#include "sim/choose/caveats.hpp"

#include <fmt/format.h>

#include <array>

#include "sim/choose/quantities.hpp"
#include "sim/choose/trial_scenario.hpp"
#include "sim/input/units.hpp"

namespace lockstep::choose {
namespace {

/// The last percentile that describes a distribution without a maximum.
std::optional<Percentile> last_given(const Distribution& distribution) {
  if (distribution.kind() == Distribution::Family::lognormal) return Percentile{99, distribution.quantile(0.99)};
  if (distribution.kind() != Distribution::Family::percentiles || distribution.given().back().percent == 100)
    return std::nullopt;
  return distribution.given().back();
}

}  // namespace

std::string input_warnings(const JobSystem& system) {
  std::string text;
  for (const Problem& problem : system.unused)
    text += fmt::format("Your \"{}\" {}. ", problem.pointer.substr(1), problem.found);
  for (const char* key : {"settings_warning", "ttl_warning", "takes_warning", "pause_warning"})
    if (const auto remark = system.remarks.find(key); remark != system.remarks.end()) text += remark->second + ' ';
  if (!text.empty()) text.pop_back();
  return text;
}

std::string reading_words(const JobSystem& system, const Option& option) {
  std::string text;
  for (const char* key : {"settings", "jobs"})
    if (const auto remark = system.remarks.find(key); remark != system.remarks.end())
      text += (text.empty() ? "" : "; ") + remark->second;
  return text.empty() ? "" : fmt::format("Read for {}: {}.", title_of(option), text);
}

std::string tail_words(const JobSystem& system, const Findings& found) {
  const Cause cause = main_cause(found);
  const bool is_job = cause == Cause::overrun && can_overrun(found.option);
  if (found.doubled.value <= 0 || (!is_job && cause != Cause::pause)) return "";
  const std::optional<Percentile> last = last_given(is_job ? system.takes : system.pause);
  const Duration needed = is_job ? found.option.ttl : found.shortest_pause;
  if (!system.is_given(is_job ? "takes" : "pause") || !last || needed <= last->value) return "";
  return fmt::format(
      "That is extrapolated: you described no {} longer than {} ({}). If there is a limit, add \"max\" to --{}.",
      is_job ? "job" : "pause", about(last->value), name_of_percentile(last->percent), is_job ? "takes" : "pause");
}

std::string rival_words(const JobSystem& system, const Findings& found) {
  if (system.shape != Workload::jobs || system.is_given("polls") || system.recovers || found.doubled.value < 0.01)
    return "";
  return fmt::format(
      "The numbers assume that a second worker tries each job every {}. If that is so for only some jobs, give their "
      "rate as --jobs.",
      setting_words(system.polls));
}

std::string pooler_words(const JobSystem& system, const Changes& changes) {
  if (system.pooled)
    return terms_of(changes.present->option).belongs_to_session
               ? "A direct connection also removes the pooler's duplicates, which count as overruns."
               : "";
  for (const Findings* found : {changes.advised, changes.present})
    if (terms_of(found->option).belongs_to_session && !is_on_sql_server(found->option))
      return fmt::format(
          "{} needs a session of its own: behind a transaction pooler such as PgBouncer it excludes nobody (--pooled).",
          title_of(found->option));
  return "";
}

std::string pause_count_words(const JobSystem& system, const Option& option) {
  const auto count = [&](Duration length) { return ratio(a_month, system.pauses) * share_over(system.pause, length); };
  // A length that a month's monitoring can confirm.
  Duration length = rounded_down(lease_scale(option) / 2);
  for (const Duration shorter : std::to_array<Duration>({1min, 30s, 15s, 5s, 1s}))
    if (shorter < length && count(length) < 1) length = shorter;
  return fmt::format("{} over {} a month per process", count_words(count(length)), about(length));
}

}  // namespace lockstep::choose
