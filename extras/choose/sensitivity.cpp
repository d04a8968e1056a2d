#include "extras/choose/sensitivity.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "extras/choose/quantities.hpp"
#include "sim/kernel/phrases.hpp"

namespace lockstep::choose {
namespace {

struct ChangedGuess {
  DecidingGuess guess;
  std::optional<Cause> cause;  ///< the only one that it affects
};

/// Needs: a constant, uniform or percentile distribution, as the defaults are.
Distribution stretched(const Distribution& lengths, double factor) {
  if (lengths.is_constant()) return Distribution::constant(scaled(lengths.base(), factor));
  if (lengths.kind() != Distribution::Family::percentiles)
    return Distribution::uniform(scaled(lengths.smallest(), factor), scaled(exceeded_by(lengths, 0), factor));
  std::vector<Percentile> given = lengths.given();
  for (Percentile& one : given) one.value = scaled(one.value, factor);
  return Distribution::percentiles(std::move(given));
}

std::vector<ChangedGuess> changed_guesses(const JobSystem& system, const Option& option) {
  std::vector<ChangedGuess> all;
  const auto change = [&](const char* key, std::string condition, std::optional<Cause> cause = {}) -> JobSystem& {
    JobSystem& changed = all.emplace_back(ChangedGuess{{key, std::move(condition), system, {}}, cause}).guess.system;
    changed.given.emplace_back(key);
    return changed;
  };
  if (system.pauses != never_happens) {
    change("pause", "pauses are 10 times as long", Cause::pause).pause = stretched(system.pause, 10);
    change("pauses", "pauses are 10 times as frequent", Cause::pause).pauses /= 10;
  }
  if (system.crashes != never_happens) {
    change("crashes", "servers crash 10 times as often", Cause::failover).crashes /= 10;
    // A supervisor restarts a crashed process at once.
    for (const Duration downtime : {Duration(100ms), scaled(system.downtime, 10)})
      change("downtime", "a crashed server is back in " + about(downtime), Cause::failover).downtime = downtime;
    if (const bool is_one = option.setup->servers == Servers::one; !option.is_elsewhere)
      change("servers", is_one ? "the server fails over to a replica" : "there is only one server", Cause::failover)
          .servers = is_one ? Servers::replica : Servers::one;
  }
  if (system.partitions != never_happens) {
    change("partition", "partitions are 10 times as long", Cause::partition).partition =
        stretched(system.partition, 10);
    change("partitions", "partitions are 10 times as frequent", Cause::partition).partitions /= 10;
  }
  if (system.shape != Workload::leader) {
    change("takes", "jobs take 10 times as long").takes = stretched(system.takes, 10);
    change("jobs", "there are 10 times as many jobs").jobs /= 10;
  }
  if (system.shape == Workload::jobs && system.jobs >= 1min && !system.recovers)
    change("shape", "every host fires the job on a schedule").shape = Workload::scheduled;
  if (system.shape == Workload::scheduled && terms_of(option).setting(LibrarySetting::Means::recovers) != nullptr)
    change("recovers", "the job requests recovery").shape = Workload::jobs;
  if (system.shape == Workload::scheduled && !records_ticks(option) && system.hosts > 1) {
    change("takes", "jobs take a tenth of the time").takes = stretched(system.takes, 0.1);
    change("skew", "the clock skew is 10 times as large", Cause::skew).skew = stretched(system.skew, 10);
    change("hosts", fmt::format("there are {} hosts", 10 * system.hosts)).hosts *= 10;
    if (terms_of(option).setting(LibrarySetting::Means::once_per_tick) == nullptr)
      change("phase", "each host fires in its own phase, unlike cron", Cause::skew).phase = Phase::own;
    if (can_wait(system, option) && option.waits == options_for(system, false).front().waits)
      change("waits", "a refused host waits for the lock", system.is_out_of_phase() ? Cause::skew : Cause::waiting)
          .waits = endless_wait;
  }
  std::erase_if(all, [&](const ChangedGuess& one) { return system.is_given(one.guess.key); });
  return all;
}

/// Simulates only the faults that the change affects. Nothing: it is too costly, or was interrupted.
std::optional<Monthly> duplicates_with(const ChangedGuess& changed, const Findings& advised,
                                       const TrialOptions& options) {
  JobSystem system = changed.guess.system;
  if (changed.cause && changed.cause != Cause::pause) system.pauses = never_happens;
  if (changed.cause && changed.cause != Cause::failover) system.crashes = never_happens;
  if (changed.cause && changed.cause != Cause::partition) system.partitions = never_happens;
  Option option = advised.option;
  option.is_present = false;
  if (!option.is_elsewhere) option.setup = options_for(system, false).front().setup;
  if (changed.guess.key == "waits" || changed.guess.key == "shape")
    option.waits = options_for(system, false).front().waits;
  const Tried tried = try_options(system, {option}, options);
  if (tried.findings.empty()) return std::nullopt;
  const Findings& found = tried.findings.front();
  const double value = changed.cause
                           ? advised.doubled.value - advised.caused_by(*changed.cause) + found.caused_by(*changed.cause)
                           : found.doubled.value;
  return Monthly{value, value / 2, value * 2};  // so few trials support one digit
}

std::string flags_text(std::vector<std::string> keys) {
  for (std::string& key : keys) key.insert(0, "--");
  return in_a_row(keys);
}

/// Names every guess, and the first `in_full` with their numbers.
std::string sensitivity_text(const Sensitivity& found, std::size_t in_full) {
  std::vector<std::string> clauses, others, parts;
  for (const DecidingGuess& one : found.deciding) {
    if (clauses.size() < in_full)
      clauses.push_back(fmt::format("{}{} if {} (--{})", number_words(one.doubled), clauses.empty() ? " a month" : "",
                                    one.condition, one.key));
    else
      others.push_back(one.key);
  }
  if (!clauses.empty())
    parts.push_back(fmt::format("This advice rests on guesses. Expect {}.", fmt::join(clauses, "; ")));
  if (!others.empty()) parts.push_back(fmt::format("Check {} too.", flags_text(others)));
  if (!found.untested.empty())
    parts.push_back(fmt::format("Other values of {} could not be tested.", flags_text(found.untested)));
  return fmt::format("{}", fmt::join(parts, " "));
}

}  // namespace

Sensitivity sensitivity_of(const JobSystem& system, const Findings& advised, TrialOptions options) {
  options.effort = std::min<std::uint64_t>(options.effort, 256);
  options.progress = TrialOptions().progress;
  Sensitivity found;
  std::vector<DecidingGuess> worse;
  for (ChangedGuess& changed : changed_guesses(system, advised.option)) {
    const std::optional<Monthly> doubled = duplicates_with(changed, advised, options);
    if (!doubled && std::count(found.untested.begin(), found.untested.end(), changed.guess.key) == 0)
      found.untested.push_back(changed.guess.key);
    changed.guess.doubled = doubled.value_or(Monthly());
    const double tolerated = std::min(changed.guess.system.target(), advised.doubled.value > 0 ? HUGE_VAL : 0.01);
    const double target = changed.guess.system.target(), value = changed.guess.doubled.value;
    if ((value > target && advised.doubled.value <= target) || value > std::max(tolerated, 2 * advised.doubled.value))
      worse.push_back(std::move(changed.guess));
  }
  std::stable_sort(worse.begin(), worse.end(),
                   [](const DecidingGuess& a, const DecidingGuess& b) { return a.doubled.value > b.doubled.value; });
  for (const DecidingGuess& one : worse)
    if (std::none_of(found.deciding.begin(), found.deciding.end(),
                     [&](const DecidingGuess& kept) { return kept.key == one.key; }))
      found.deciding.push_back(one);
  return found;
}

void add_sensitivity(const JobSystem& system, const TrialOptions& options, Advice& advice) {
  if (advice.opening.empty() || advice.opening.back().label != "Price") return;
  Sensitivity found = sensitivity_of(system, advice.findings.front(), options);
  if (found.deciding.empty() && found.untested.empty()) return;
  advice.sensitive = sensitivity_text(found, found.deciding.size());
  advice.opening.push_back({"Risk", sensitivity_text(found, 2)});
  join_answer(advice);
}

}  // namespace lockstep::choose
