#include "extras/choose/changes.hpp"

#include <algorithm>
#include <functional>
#include <tuple>

#include "extras/choose/quantities.hpp"
#include "extras/choose/timetable.hpp"

namespace lockstep::choose {
namespace {

/// A change must leave less than this share of the duplicates.
constexpr double worth_a_change = 0.7;

using Rows = std::vector<const Findings*>;

/// The lock in use, on the servers in use.
bool is_own(const JobSystem& system, const Findings& found) {
  return found.option.lock == system.lock && found.option.library == system.library && !found.option.is_elsewhere;
}

/// A recipe can be written in any language. If the user's is unknown, another service has some client for it.
bool is_within_reach(const Option& present, const Option& other) {
  const std::string_view own = terms_of(present).language, needed = terms_of(other).language;
  return needed.empty() || needed == own ||
         (own.empty() && algorithm_of(other).service != algorithm_of(present).service);
}

const Findings* fewest_duplicates(const Rows& rows) {
  const auto best = std::min_element(rows.begin(), rows.end(), [](const Findings* a, const Findings* b) {
    return a->doubled.value < b->doubled.value;
  });
  return best == rows.end() ? nullptr : *best;
}

/// The first that meets the target; if none does, the first that is about as good as the best.
const Findings* first_sufficient(const JobSystem& system, Rows rows) {
  std::erase(rows, nullptr);
  for (const Findings* row : rows)
    if (meets_target(system, *row)) return row;
  const Findings* best = fewest_duplicates(rows);
  for (const bool needs_headroom : {true, false})
    for (const Findings* row : rows)
      if (best->doubled.value >= worth_a_change * row->doubled.value &&
          !(needs_headroom && lacks_headroom(system, row->option)))
        return row;
  return nullptr;
}

/// The same, in the order of what they cost: other servers, an fsync, a TTL far from today's, more renewals.
const Findings* cheapest_sufficient(const JobSystem& system, Rows rows) {
  const auto price = [&](const Findings* row) {
    const Option& option = row->option;
    const Duration moved = option.lock == system.lock ? std::chrono::abs(option.ttl - system.finite_ttl()) : 0s;
    return std::tuple(!option.is_present, option.is_elsewhere, option.lock != system.lock, option.setup->servers,
                      option.durable, moved, option.hold_at_least, option.once_per_tick, -option.waits,
                      option.lock == system.lock ? -renewal_period(option).value_or(Duration::max()) : 0s);
  };
  std::stable_sort(rows.begin(), rows.end(), [&](const Findings* a, const Findings* b) { return price(a) < price(b); });
  return first_sufficient(system, std::move(rows));
}

Rows rows_where(const JobSystem& system, const std::vector<Findings>& findings,
                const std::function<bool(const Findings&)>& holds) {
  Rows rows;
  for (const Findings& found : findings)
    if (is_acceptable(system, found) && found.option.watch == system.watch && holds(found)) rows.push_back(&found);
  return rows;
}

/// A TTL that blocks a crashed holder's job for ten times as long as renewal would costs more than the renewal code,
/// unless that is short anyway, within the user's limit, or over before the next tick.
bool is_renewal_cheaper(const JobSystem& system, const Changes& changes) {
  if (changes.setting == nullptr || changes.renewal == nullptr || system.recover_within) return false;
  const Duration unnoticed = std::max<Duration>(15min, system.shape == Workload::scheduled ? system.jobs : 0s);
  return changes.setting->option.ttl >
         std::max({unnoticed, system.finite_ttl(), scaled(changes.renewal->option.ttl, 10)});
}

void choose_own(const JobSystem& system, const std::vector<Findings>& findings, Changes& changes) {
  const Findings& present = *changes.present;
  const auto own = [&](bool adds_renewal) {
    return rows_where(system, findings, [&](const Findings& found) {
      return is_own(system, found) && (is_renewed(found.option) != is_renewed(present.option)) == adds_renewal;
    });
  };
  const Findings* kept = is_acceptable(system, present) ? &present : nullptr;
  const auto if_it_helps = [&](const Findings* change) {
    return first_sufficient(system, {kept, change}) == kept ? nullptr : change;
  };
  changes.setting = if_it_helps(cheapest_sufficient(system, own(false)));
  Rows renewed = own(true);
  changes.renewal = if_it_helps(cheapest_sufficient(system, renewed));
  if (changes.setting != nullptr && changes.renewal != nullptr &&
      changes.renewal->option.ttl >= changes.setting->option.ttl &&
      first_sufficient(system, {changes.setting, changes.renewal}) == changes.setting)
    changes.renewal = nullptr;
  std::erase_if(renewed, [&](const Findings* row) { return row->option.ttl != present.option.ttl; });
  const std::optional<Duration> usual_period = renewed.empty() ? std::nullopt : renewed.front()->option.renew;
  std::erase_if(renewed, [&](const Findings* row) { return row->option.renew != usual_period; });
  if (!renewed.empty()) changes.renewal_only = if_it_helps(cheapest_sufficient(system, renewed));
  changes.own = is_renewal_cheaper(system, changes)
                    ? first_sufficient(system, {kept, changes.renewal, changes.setting})
                    : first_sufficient(system, {kept, changes.setting, changes.renewal});
}

}  // namespace

bool is_clearly_less(const Monthly& a, const Monthly& b) {
  return a.high < b.low && a.value < worth_a_change * b.value;
}

bool recovers_in_time(const JobSystem& system, const Findings& found) {
  return found.recovery && *found.recovery <= system.recover_within.value_or(Duration::max());
}

bool loses_runs(const JobSystem& system, const Findings& found) {
  return found.skipped_by_hold > system.jobs_a_month() / 100;
}

bool is_acceptable(const JobSystem& system, const Findings& found) {
  return recovers_in_time(system, found) && found.survives_outage && !loses_runs(system, found) &&
         backlog_per_tick(system, found.option) == 0s && found.race.value_or("").empty();
}

Duration longest_job(const JobSystem& system) {
  if (system.takes.values() != nullptr) return system.takes.values()->back();
  return exceeded_by(system.takes, std::min(0.5, system.target() / system.jobs_a_month()));
}

bool expires_in_measured_pause(const JobSystem& system, const Option& option) {
  if (system.pause.values() == nullptr || system.pauses == never_happens || !has_ttl(option)) return false;
  const Duration used = can_overrun(option) ? longest_job(system) : renewal_period(option).value_or(0s);
  return option.ttl > used && option.ttl <= used + system.pause.values()->back();
}

bool lacks_headroom(const JobSystem& system, const Option& option) {
  if (expires_in_measured_pause(system, option)) return true;
  return can_overrun(option) && option.ttl < scaled(longest_job(system), system.takes.values() != nullptr ? 2 : 1.2);
}

bool meets_target(const JobSystem& system, const Findings& found) {
  return is_acceptable(system, found) && found.doubled.value <= system.target() &&
         !lacks_headroom(system, found.option);
}

Duration equal_recovery(Duration recovery) { return scaled(recovery, 1.04); }

Duration comparison_limit(const JobSystem& system, const Findings& own) {
  const Duration equal = equal_recovery(own.recovery.value_or(0s));
  if (!system.recover_within) return equal;
  return meets_target(system, own) ? std::min(equal, *system.recover_within) : *system.recover_within;
}

Cause main_cause(const Findings& found) {
  return static_cast<Cause>(std::max_element(found.by_cause.begin(), found.by_cause.end()) - found.by_cause.begin());
}

Changes changes_among(const JobSystem& system, const std::vector<Findings>& findings) {
  Changes changes{.present = &findings.front()};
  for (const Findings& found : findings)
    if (found.option.is_present) changes.present = &found;
  choose_own(system, findings, changes);

  const Findings* own = changes.own;
  const Duration limit = own != nullptr ? comparison_limit(system, *own) : Duration::max();
  changes.baseline = fewest_duplicates(rows_where(
      system, findings, [&](const Findings& found) { return is_own(system, found) && found.recovery <= limit; }));
  changes.other_lock = cheapest_sufficient(
      system, rows_where(system, findings, [&](const Findings& found) {
        const bool fits = system.shape == Workload::leader || !algorithm_of(found.option).is_election;
        return fits && is_within_reach(changes.present->option, found.option) && !is_own(system, found) &&
               found.recovery <= limit &&
               (changes.baseline == nullptr || is_clearly_less(found.doubled, changes.baseline->doubled));
      }));
  // A migration must also beat the same lock with replicas.
  const Findings* replicated = fewest_duplicates(rows_where(system, findings, [&](const Findings& found) {
    return found.option.lock == system.lock && found.option.is_elsewhere && found.recovery <= limit;
  }));
  if (own != nullptr && changes.other_lock != nullptr && replicated != nullptr &&
      replicated->doubled.value < worth_a_change * own->doubled.value &&
      !is_clearly_less(changes.other_lock->doubled, replicated->doubled))
    changes.other_lock = replicated;
  changes.advised = first_sufficient(system, {own, changes.other_lock});
  // More duplicates can be the price of recovery or of outlasting an outage, and of nothing else.
  const Findings& present = *changes.present;
  if (changes.advised == nullptr ||
      (changes.advised->doubled.value > std::max(present.doubled.value, system.target()) &&
       recovers_in_time(system, present) && present.survives_outage && !loses_runs(system, present)))
    changes.advised = &present;
  for (const Findings& found : findings)
    if (found.option.watch != system.watch) changes.watching = &found;
  return changes;
}

}  // namespace lockstep::choose
