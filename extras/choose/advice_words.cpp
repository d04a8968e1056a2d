#include "extras/choose/advice_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "extras/choose/caveats.hpp"
#include "extras/choose/library_settings.hpp"
#include "extras/choose/quantities.hpp"
#include "extras/choose/sample_tail.hpp"
#include "extras/choose/timetable.hpp"
#include "lab/input/units.hpp"
#include "lab/report/plain_numbers.hpp"
#include "lab/sweep/engine/answer.hpp"
#include "sim/kernel/phrases.hpp"

namespace lockstep::choose {
namespace {

std::string sentences(std::vector<std::string> parts) {
  std::erase(parts, "");
  return fmt::format("{}", fmt::join(parts, " "));
}

std::string per_month(const Monthly& monthly) {
  return monthly.value > 0 ? number_words(monthly) + " a month" : "none in any trial";
}

/// "raise the TTL to 75 s and renew every 25 s", in the library's own names where it has them. Without a TTL to start
/// from, "set the TTL to 75 s".
std::string action_words(const Option& from, const Option& to) {
  std::vector<std::string> parts;
  const bool is_same = title_of(to) == title_of(from);
  std::string_view last_verb;
  const auto change = [&](std::string_view name, std::optional<Duration> before, Duration after) {
    if (before == after) return;
    const std::string_view verb = !before || raised_ttl_limit(to) ? "set " : after > before ? "raise " : "lower ";
    parts.push_back(
        fmt::format("{}{} to {}", std::exchange(last_verb, verb) == verb ? "" : verb, name, setting_words(after)));
  };
  const auto is_named = [&](std::string_view key) { return is_same && setting_for_key(to, key) != nullptr; };
  const std::optional<Duration> old_ttl = has_ttl(from) && from.ttl > 0s ? std::optional(from.ttl) : std::nullopt;
  if (to.waits < from.waits) parts.emplace_back("skip the run if the lock is held");
  if (is_same && to.is_elsewhere) parts.push_back(fmt::format("run the same lock on {}", to.setup->text));
  if (!is_same)
    parts.push_back(fmt::format("switch to {} on {}{}", title_of(to), to.setup->text,
                                has_ttl(to) ? " with a TTL of " + setting_words(to.ttl) : ""));
  if (is_same && has_ttl(to) && ttl_name(to) == "the TTL") change("the TTL", old_ttl, to.ttl);
  for (const LibrarySetting& setting : terms_of(to).settings) {
    const std::optional<Duration> value = is_same && !setting.names.empty() ? value_of(setting, to) : std::nullopt;
    const bool is_ttl = key_of(setting.means) == "ttl";
    if (value)
      change(setting.name(),
             is_ttl && !old_ttl                    ? std::nullopt
             : value_of(setting, from).has_value() ? value_of(setting, from)
             : setting.by_default > 0s             ? setting.by_default
                                                   : std::nullopt,
             *value);
  }
  if (to.renew && (to.renew != from.renew || !is_same) && !is_named("renew") &&
      !(is_same && from.renew && terms_of(to).renewals_per_ttl > 0))
    parts.push_back("renew every " + setting_words(*to.renew));
  if (from.has_fixed_lease && !to.has_fixed_lease && is_same)
    parts.emplace_back("leave renewal to the watchdog (pass no lease time)");
  if (const LibrarySetting* once = terms_of(to).setting(LibrarySetting::Means::once_per_tick);
      once != nullptr && to.once_per_tick && !from.once_per_tick)
    parts.push_back(fmt::format("add {}()", once->name()));
  if (to.hold_at_least != from.hold_at_least && !is_named("hold_at_least"))
    parts.push_back(
        (to.hold_at_least < from.hold_at_least ? "lower the minimum hold time to " : "hold the lock for at least ") +
        setting_words(to.hold_at_least));
  if (to.durable && !from.durable) parts.emplace_back("turn on persistence");
  return in_a_row(parts);
}

std::string blocking_words(const JobSystem& system, const Findings& found) {
  if (found.option.may_overlap) return "a crash loses that run, and a run that outlasts the period overlaps the next";
  const std::string length = found.recovery ? about(*found.recovery) : "ever";
  if (found.blocked && found.recovery > 2 * *found.blocked + 1min) return "a failed host blocks the lock for " + length;
  switch (system.shape) {
    case Workload::leader:
      return "a crash leaves no leader for " + length;
    case Workload::hot_key:
      return "a crashed holder blocks every job for " + length;
    case Workload::scheduled:
      return "a crash loses that run and blocks further runs for " + length;
    default:
      return "a crashed holder blocks its job for " + length;
  }
}

bool is_quicker(const Findings& from, const Findings& to) {
  return to.recovery && (!from.recovery || to.recovery < from.recovery);
}
bool adds_duplicates(const Findings& from, const Findings& to) { return to.doubled.value > from.doubled.value; }

std::string price_words(const JobSystem& system, const Findings& from, const Findings& to) {
  std::vector<std::string> parts;
  if (adds_duplicates(from, to))
    parts.push_back(fmt::format("duplicates, {} instead of {}", per_month(to.doubled),
                                from.doubled.value > 0 ? number_words(from.doubled) : "none"));
  if (title_of(to.option) != title_of(from.option) || to.option.is_elsewhere)
    parts.emplace_back(to.option.is_elsewhere ? "other servers to operate" : "another client library");
  if (to.option.renew && !is_renewed(from.option))
    parts.emplace_back("renewal code, and a hung job never frees its lock");
  else if (from.option.has_fixed_lease && is_renewed(to.option))
    parts.emplace_back("a hung job never frees its lock");
  if (to.option.renew && from.option.renew > to.option.renew) parts.emplace_back("more renewal requests");
  if (to.option.durable && !from.option.durable) parts.emplace_back("an fsync for every write");
  if (to.option.hold_at_least > from.option.hold_at_least)
    parts.push_back("no rerun within " + setting_words(to.option.hold_at_least));
  if (to.skipped > 1.05 * from.skipped)
    parts.insert(parts.begin(), fmt::format("about {} skipped runs a month instead of {}", count_words(to.skipped),
                                            from.skipped > 0 ? count_words(from.skipped) : "none"));
  const bool differs = !from.option.may_overlap && from.recovery && recovery_words(from) != recovery_words(to);
  if (!adds_duplicates(from, to) || !is_quicker(from, to))
    parts.push_back(blocking_words(system, to) + (differs ? " instead of " + recovery_words(from) : ""));
  return fmt::format("{}", fmt::join(parts, "; "));
}

/// The change with what it gains. Where it has more duplicates, those are its price.
std::string gain_words(const Findings& from, const Findings& to) {
  std::vector<std::string> gains;
  if (!adds_duplicates(from, to)) gains.push_back("that leaves " + per_month(to.doubled));
  if (to.skipped_by_hold < from.skipped_by_hold)
    gains.push_back(to.skipped > 0 ? fmt::format("about {} runs are then skipped", count_words(to.skipped))
                                   : "only a fault or clock skew then skips a run");
  if (!from.survives_outage && to.survives_outage) gains.emplace_back("the leader then survives the outage");
  if (adds_duplicates(from, to) && is_quicker(from, to)) gains.push_back("recovery then takes " + recovery_words(to));
  if (gains.empty()) gains.emplace_back("that removes this risk");
  return fmt::format("{}: {}.", capitalised(action_words(from.option, to.option)), fmt::join(gains, ", and "));
}

std::string change_words(const JobSystem& system, const Findings& from, const Findings& to) {
  return fmt::format("{} Price: {}.", gain_words(from, to), price_words(system, from, to));
}

bool is_outlasted(const JobSystem& system, const Option& option) {
  return can_overrun(option) && share_over(system.takes, option.ttl) >= 0.001;
}

std::string outlasting_words(const JobSystem& system, const Option& option) {
  const double share = share_over(system.takes, option.ttl);
  return share > 0.999 ? "Every job outlasts" : percent(share) + " of jobs outlast";
}

struct Guess {
  Cause cause;
  std::string_view key, what, measure;
};

/// The guessed input that its number mostly rests on; nullptr: none.
const Guess* main_guess(const JobSystem& system, const Findings& found) {
  static constexpr auto guesses = std::to_array<Guess>({
      {Cause::overrun, "takes", "guessed job durations", "measure them (--takes jobs.csv)"},
      {Cause::pause, "pause", "guessed pauses", "measure them (--pause gc.log)"},
      {Cause::pause, "pauses", "a guessed pause rate", "measure it (--pauses)"},
      {Cause::failover, "crashes", "a guessed rate of server crashes", "count last year's (--crashes, --downtime)"},
      {Cause::failover, "downtime", "a guessed server downtime", "time a restart (--downtime)"},
      {Cause::partition, "partitions", "guessed network partitions", "count last year's (--partitions, --partition)"},
      {Cause::partition, "partition", "a guessed partition duration", "look up past outages (--partition)"},
      {Cause::skew, "skew", "guessed clock skew", "read the hosts' NTP offsets (--skew)"},
  });
  // Where no trial found a duplicate, longer jobs or pauses are the first that would.
  Cause cause = can_overrun(found.option) && !system.is_given("takes") ? Cause::overrun : Cause::pause;
  if (found.doubled.value > 0) cause = main_cause(found);
  if (cause == Cause::pause && (system.pauses == never_happens || !has_ttl(found.option))) return nullptr;
  if (cause == Cause::skew && system.is_out_of_phase()) return nullptr;
  for (const Guess& guess : guesses)
    if (guess.cause == cause && !system.is_given(guess.key)) return &guess;
  return nullptr;
}

std::string diagnosis(const JobSystem& system, const Findings& present) {
  const bool leads = system.shape == Workload::leader;
  if (present.doubled.value < 0.01 && is_outlasted(system, present.option))
    return fmt::format("{} the TTL of {}. No other run is due then, but nothing keeps out a rerun or a retry.",
                       outlasting_words(system, present.option), setting_words(present.option.ttl));
  const std::string assumed = assumed_words(system, present);
  if (present.doubled.value <= 0)
    return fmt::format("{}{}.", leads ? "No trial had two leaders at once" : "No job ran twice in any trial", assumed);
  if (present.doubled.value < 0.01)
    return fmt::format("{} less than once in eight years{}.",
                       leads ? "Split brain (two leaders at once) occurs" : "A job runs twice", assumed);
  const std::string count = count_words(supported_digits(present.doubled));
  const std::string cause = cause_words(system, present);
  if (leads)
    return fmt::format("Split brain (two leaders at once) occurs about {} a month{}: {}.",
                       count == "1" ? "once" : count + " times", assumed, cause);
  if (system.is_out_of_phase()) return fmt::format("About {} extra runs a month{}: {}.", count, assumed, cause);
  return fmt::format("About {} {} twice{}: {}.", count, count == "1" ? "job a month runs" : "jobs a month run", assumed,
                     cause);
}

/// Users of replicas expect failover to be the danger, so its share is stated even if it is small.
std::string failover_words(const Findings& present) {
  const Setup& setup = *present.option.setup;
  if (setup.servers != Servers::replica || setup.keeps_data || present.doubled.value < 0.01 ||
      main_cause(present) == Cause::failover)
    return "";
  const double count = present.caused_by(Cause::failover);
  return count > 0 ? "Failover causes " + number_words({.value = count}) + " a month."
                   : "Failover caused none in any trial.";
}

std::string skipped_ticks(const JobSystem& system, const Findings& found) {
  if (found.skipped <= 0) return "";
  return fmt::format("About {} runs a month ({}) are skipped: {}.", count_words(found.skipped),
                     percent(found.skipped / system.jobs_a_month()),
                     loses_runs(system, found) ? fmt::format("the minimum hold time of {} reaches the next tick",
                                                             setting_words(found.option.hold_at_least))
                                               : "an earlier run still holds the lock");
}

std::string objection(const JobSystem& system, const Findings& present) {
  if (!present.recovery) return "But after its holder crashes, nobody ever gets the lock again: it is orphaned.";
  if (const Duration backlog = backlog_per_tick(system, present.option); backlog > 0s)
    return fmt::format("But runs queue faster than they end: the backlog grows by at least {} a day{}.",
                       about(scaled(24h, ratio(backlog, system.jobs))),
                       present.option.waits == endless_wait ? "" : ", until their waits time out");
  if (!recovers_in_time(system, present))
    return fmt::format("Recovery takes {}, above your limit of {}.", recovery_words(present),
                       setting_words(system.recover_within.value_or(0s)));
  if (!present.survives_outage)
    return fmt::format("The leader does not survive an outage of {}.", setting_words(*system.outage));
  if (!present.race.value_or("").empty() && present.doubled.value <= system.target())
    return fmt::format("But the lock fails without any fault: {}.", *present.race);
  if (!lacks_headroom(system, present.option) || present.doubled.value > system.target()) return "";
  if (expires_in_measured_pause(system, present.option) && !is_outlasted(system, present.option))
    return "But the lock can expire in the longest pause that you measured.";
  if (is_outlasted(system, present.option))
    return present.doubled.value < 0.01 ? ""  // as the diagnosis says
                                        : fmt::format("{} the TTL, and nothing then keeps out a rerun or a retry.",
                                                      outlasting_words(system, present.option));
  return system.takes.values() != nullptr
             ? "But the TTL is less than twice the longest job measured."
             : fmt::format("But the TTL has no headroom over jobs of {}.", about(longest_job(system)));
}

std::string step_down_words(const Advice& advice) {
  if (!advice.step_downs) return "";
  const auto times = [](double count) {
    return count > 0 ? number_words({.value = count}) + " times a month" : "in no trial";
  };
  return fmt::format("The leader steps down {}{}.", times(*advice.step_downs),
                     advice.advised_step_downs ? ", and after the change " + times(*advice.advised_step_downs) : "");
}

/// Where no duplicate is tolerated.
std::string zero_words(const JobSystem& system, const Findings& present) {
  if (!system.tolerates_none()) return "";
  const bool has_token = present.option.can_fence && !terms_of(present.option).hides_token;
  return fmt::format(
      "No lock and no TTL gives zero duplicates. Make the work idempotent, or have the store fence both "
      "reads and writes{}. The rest only makes duplicates rarer.",
      has_token ? "" : ", which takes a lock with fencing tokens");
}

/// Empty: there is something to advise.
std::string lack_of_advice(const JobSystem& system, const Changes& changes) {
  const Findings& advised = *changes.advised;
  const std::string within = system.recover_within ? " within your recovery limit." : ".";
  if (!advised.recovery && !terms_of(advised.option).remedy.empty())
    return std::string(terms_of(advised.option).remedy);
  if (!recovers_in_time(system, advised))
    return "No lock that was tried recovers in time; a shorter retry interval (--polls) may help.";
  if (!advised.survives_outage) return "No setting that was tried survives it" + within;
  if (loses_runs(system, advised)) return "Lower the minimum hold time below the period.";
  if (!is_acceptable(system, advised))
    return "Do not keep this lock; no other that was tried is advised either. Compare more with --all.";
  if (&advised == changes.present && lacks_headroom(system, advised.option))
    return "No setting that was tried leaves headroom" + within;
  return "";
}

std::string slow_recovery_words(const JobSystem& system, const Changes& changes) {
  return changes.advised == changes.present && changes.advised->recovery > 1h && !system.recover_within
             ? "If that recovery is too slow, ask again with --recover-within."
             : "";
}

std::string missed_target_words(const JobSystem& system, const Changes& changes) {
  const Findings& advised = *changes.advised;
  if (advised.doubled.value <= system.target()) return "";
  if (changes.own == nullptr && !system.recover_within)
    return "That misses the target; to tune its TTL, ask again with --lock " + advised.option.lock + ".";
  return fmt::format("No setting {} reaches the target of {} a month{}.",
                     system.recover_within ? "within your recovery limit" : "that was tried",
                     count_words(system.target()),
                     loses_runs(system, *changes.present) ? " without skipping runs" : "");
}

/// Without a TTL there is no number for today, unless the lock itself has to go.
bool leads_with_ttl(const JobSystem& system, const Changes& changes) {
  return system.has_guessed_ttl && title_of(changes.advised->option) == title_of(changes.present->option);
}

std::string model_words(const Option& option) {
  const std::string_view assumed = terms_of(option).assumes;
  return assumed.empty() ? "" : fmt::format("This assumes {}.", assumed);
}

std::string target_words(const JobSystem& system, const Findings& found) {
  const bool misses = found.doubled.value > system.target();
  if (system.tolerates_none() || (!misses && !meets_target(system, found))) return "";  // the objection follows
  return fmt::format("That {} the target of {} a month.", misses ? "misses" : "meets", count_words(system.target()));
}

std::string host_start_words(const JobSystem& system, const Option& option) {
  if (!system.is_out_of_phase() || system.hosts < 2 || option.hold_at_least == 0s ||
      option.hold_at_least >= system.jobs)
    return "";
  return fmt::format("Not counted: when a host starts, one run can follow the last after only {}.",
                     setting_words(option.hold_at_least));
}

bool is_overloaded(const Findings& found) { return found.load && !found.load->wait_p50; }

/// The jobs of a month during which a majority of independent nodes restart without their keys. A trial has one crash.
double jobs_with_lost_majority(const JobSystem& system, const Option& option) {
  const int nodes = independent_nodes(option.setup->servers);
  if (nodes == 0 || option.durable || system.crashes == never_happens || system.shape == Workload::leader) return 0;
  const double restarts = -std::expm1(-ratio(system.takes.expected(), system.crashes));
  double share = 0, ways = 1;
  for (int kept = 0; 2 * kept < nodes; ++kept) {
    share += ways * std::pow(restarts, nodes - kept) * std::pow(1 - restarts, kept);
    ways = ways * (nodes - kept) / (kept + 1);
  }
  return share * system.jobs_a_month();
}

/// Any setting can turn a lock off, and any call can take the work out of it. So there is good news only if all were
/// understood, about the present setting and about an advised one alike.
std::string doubt_about_text(const JobSystem& system, const Findings& found) {
  if (!system.unused_settings.empty()) return unread_doubt(system.unused_settings);
  const bool is_good_news = system.symptom == Symptom::none && meets_target(system, found);
  return is_good_news && system.unread_code && !system.unread_code->empty() ? unread_doubt(*system.unread_code) : "";
}

std::string doubt_about_samples(const JobSystem& system, const Findings& found) {
  return system.symptom == Symptom::none && meets_target(system, found) ? sample_doubt(system, found.option) : "";
}

/// Why there is no verdict.
std::string doubt_of(const JobSystem& system, const Changes& changes) {
  if (const double more = jobs_with_lost_majority(system, changes.advised->option);
      system.doubt.empty() && !system.tolerates_none() && more > system.target())
    return fmt::format(
        "most nodes restart during about {} jobs a month, and lose their keys, which is not simulated. Turn on "
        "persistence with fsync (--durable yes), or delay restarts by the TTL.",
        count_words(more));
  const bool is_change = changes.advised != changes.present;
  if (!system.doubt.empty() || (is_change && system.symptom != Symptom::none) || is_overloaded(*changes.present) ||
      !lack_of_advice(system, changes).empty())
    return system.doubt;
  // A small sample leaves the direction of a change right, so unproven_words() only qualifies it.
  const std::string about_text = doubt_about_text(system, *changes.advised);
  return about_text.empty() && !is_change ? doubt_about_samples(system, *changes.advised) : about_text;
}

/// The present setting misses the target as it was simulated, and only its cure is in doubt.
bool doubts_only_change(const JobSystem& system, const Changes& changes, const Advice& advice) {
  return !advice.doubt.empty() && system.doubt.empty() && changes.advised != changes.present &&
         !system.has_guessed_ttl && changes.present->doubled.value > system.target() &&
         jobs_with_lost_majority(system, changes.advised->option) <= system.target();
}

/// What would keep the advised setting from getting a verdict, once it is the present one.
std::string unproven_words(const JobSystem& system, const Findings& advised) {
  std::string doubt = doubt_about_text(system, advised);
  if (doubt.empty()) doubt = doubt_about_samples(system, advised);
  return doubt.empty() ? "" : "But " + doubt;
}

std::vector<AnswerLine> opening_for(const JobSystem& system, const Changes& changes, const Advice& advice) {
  const Findings &present = *changes.present, &advised = *changes.advised;
  const AnswerLine today{
      "Today", sentences({diagnosis(system, present), target_words(system, present), objection(system, present),
                          skipped_ticks(system, present),
                          present.doubled.value < 0.01 ? host_start_words(system, present.option) : ""})};
  if (!advice.doubt.empty())
    return {doubts_only_change(system, changes, advice) ? today : AnswerLine{"Today", "Unknown."},
            {"Change", "No verdict: " + advice.doubt}};
  const std::string lack = lack_of_advice(system, changes);
  if (advice.is_partial && &advised == &present) return {today};
  if (!lack.empty()) return {today, {"Change", lack}};
  const std::string missed = advice.is_partial ? "" : missed_target_words(system, changes);
  const std::string unproven = unproven_words(system, advised);
  const auto price = [](const std::string& text) { return AnswerLine{"Price", capitalised(text) + "."}; };
  if (leads_with_ttl(system, changes)) {
    Findings chosen = advised;
    chosen.option.is_present = false;
    Findings unknown{.option = present.option, .doubled = advised.doubled, .skipped = advised.skipped};
    unknown.option.ttl = 0s;
    return {{"Choose", capitalised(action_words(unknown.option, advised.option)) + "."},
            {"Then", sentences({diagnosis(system, chosen), missed.empty() ? target_words(system, chosen) : missed,
                                unproven, skipped_ticks(system, chosen)})},
            price(price_words(system, unknown, advised))};
  }
  if (&advised == &present)
    return {today,
            {"Change",
             missed.empty() ? sentences({"None for the simulated system.", model_words(present.option)}) : missed},
            price(blocking_words(system, advised))};
  return {today,
          {"Change", sentences({gain_words(present, advised), unproven, missed, model_words(advised.option)})},
          price(price_words(system, present, advised))};
}

std::string renewal_only_words(const Changes& changes) {
  const Findings* found = changes.renewal_only;
  if (found == nullptr || found == changes.advised || found->option.ttl >= changes.advised->option.ttl) return "";
  return fmt::format("To keep today's recovery time, {} instead: {}.",
                     action_words(changes.present->option, found->option), per_month(found->doubled));
}

std::string comparison_words(const JobSystem& system, const Changes& changes, const Advice& advice) {
  if (advice.is_partial) return "The comparison with other services is incomplete.";
  if (!system.doubt.empty() || changes.own == nullptr || changes.other_lock == changes.advised) return "";
  if (changes.other_lock != nullptr) return "You do not need another service.";
  const Duration limit = comparison_limit(system, *changes.own);
  const bool has_peer = std::any_of(advice.searched.begin(), advice.searched.end(), [&](const Findings& found) {
    return found.option.lock != changes.own->option.lock && found.recovery && found.recovery <= limit;
  });
  return has_peer ? "No other service does clearly better at equal recovery time."
                  : "No other service recovers as quickly.";
}

/// Nothing: a program cannot get a token from this lock.
std::optional<Monthly> harm_when_fenced(const Findings& found) {
  return terms_of(found.option).hides_token ? std::nullopt : found.fenced;
}

std::string fencing_condition(const JobSystem& system) {
  return fmt::format("if the store checks the token{}", system.writes == Writes::at_the_end ? "" : " on reads too");
}

std::string safety_words(const JobSystem& system, const Findings& found) {
  const std::optional<Monthly> fenced = harm_when_fenced(found);
  if (system.fencing && fenced)
    return fmt::format(
        "Stale writes that pass your fencing, with the advised settings: {}, {}. Other duplicates only repeat work.",
        per_month(*fenced), fencing_condition(system));
  if (found.doubled.value <= 0 || system.tolerates_none()) return "";
  const bool fencing_helps = fenced && fenced->value < 0.5 * found.harmed.value && system.shape != Workload::scheduled;
  return fmt::format("If even one is too many, make the work idempotent{}.",
                     fencing_helps ? ", or fence its writes " + fencing_condition(system) : "");
}

std::string fence_step(const JobSystem& system, const Findings& found) {
  std::string text =
      "Make the work idempotent: an idempotency key under a unique constraint, committed with the result, makes any "
      "duplicate "
      "harmless (not simulated).";
  const std::optional<Monthly> fenced = harm_when_fenced(found);
  const std::string_view token = terms_of(found.option).token;
  if (!fenced) {
    text += " This lock offers no fencing token.";
  } else if (fenced->value > 0.7 * found.harmed.value) {
    text += fmt::format(" Fencing helps little here, because {}.",
                        system.writes == Writes::at_the_end
                            ? "the stale write arrives before the store has seen a newer token"
                            : "a crash resets the token counter along with the lock");
  } else if (found.harmed.value > 0) {
    text += fmt::format(" {} stale writes from {} to {}, {}.",
                        system.fencing ? "Your fencing takes" : "Or fence: that takes", per_month(found.harmed),
                        per_month(*fenced), fencing_condition(system));
    if (!token.empty()) text += fmt::format(" Token: {}.", token);
  }
  return text + " Price: changes to the job and its store.";
}

std::string watch_step(const Findings& own, const Findings& watching) {
  const std::string_view signal = algorithm_of(own.option).loss_signal_name;
  return fmt::format(
      "Stop when the lock is lost (watch {}): stale writes go from {} to {} a month. The signal races with the write, "
      "so "
      "this is no guarantee. Price: the work must be cancellable.",
      signal.empty() ? "for a refused renewal" : signal, number_words(own.harmed), number_words(watching.harmed));
}

std::string load_words(const JobSystem& system, const Findings& found) {
  if (!found.load) return "";
  const std::string limit = fmt::format("The throughput limit of this lock is about {}, and jobs arrive at {}",
                                        rate_words(scaled(1s, 1 / found.load->throughput)), rate_words(system.jobs));
  if (is_overloaded(found)) return limit + ": the queue grows without bound.";
  return fmt::format("{}: they queue for {} (p50) and {} (p99).", limit, about(found.load->wait_p50.value_or(0s)),
                     about(found.load->wait_p99.value_or(0s)));
}

std::string atomic_words(const JobSystem& system, const AtomicDecrement& atomic) {
  return fmt::format(
      "If the job only updates a counter, replace the lock with an atomic decrement: {} clients reach about {} a "
      "second on "
      "an in-memory store, with {} oversold.{}",
      system.hosts, count_words(atomic.throughput),
      atomic.sold > atomic.stock ? std::to_string(atomic.sold - atomic.stock) : "nothing",
      atomic.throughput < ratio(1s, system.jobs) ? " That is still too few: add clients or shard the counter." : "");
}

std::string overload_answer(const JobSystem& system, const Advice& advice) {
  const Duration mean = system.takes.expected();
  std::string remedy = fmt::format("With a critical section of {} on average, no lock or TTL can exceed {}.",
                                   about(mean), rate_words(mean));
  if (mean < system.jobs) {
    remedy = "The time goes into handing the lock over: try a shorter retry interval (--polls).";
    const auto keeps_up = std::find_if(advice.searched.begin(), advice.searched.end(),
                                       [](const Findings& found) { return !is_overloaded(found); });
    if (keeps_up != advice.searched.end())
      remedy += fmt::format(" One lock that keeps up is {}.", keeps_up->option.lock);
  }
  return sentences(
      {remedy, advice.atomic ? atomic_words(system, *advice.atomic) : "",
       "Otherwise shard the key or shorten the critical section.",
       system.is_given("takes") && system.is_given("jobs") ? "" : "This rests on a guess: give --takes and --jobs."});
}

std::string sample_words(const JobSystem& system, const Findings& found) {
  std::vector<std::string> longest;
  if (system.takes.values() != nullptr && can_overrun(found.option))
    longest.push_back("job longer than " + about(system.takes.values()->back()));
  if (system.pause.values() != nullptr) longest.push_back("pause longer than " + about(system.pause.values()->back()));
  if (longest.empty()) return "";
  return fmt::format("This assumes no {}: a sample says nothing beyond its longest value.",
                     fmt::join(longest, " and no "));
}

/// At a high rate the jobs may well be requests for one key, which has a very different answer.
std::string shared_key_words(const JobSystem& system) {
  const Duration mean = system.takes.expected();
  if (system.shape != Workload::jobs || system.is_given("shape") || system.jobs > 10ms || mean <= system.jobs)
    return "";
  return fmt::format("Each job is assumed to have its own key; one shared key passes at most {} (--shape hot-key).",
                     rate_words(mean));
}

/// The short answer names these guesses elsewhere.
std::vector<std::string> what_to_measure(const JobSystem& system, const Changes& changes) {
  const Findings& present = leads_with_ttl(system, changes) ? *changes.advised : *changes.present;
  const Findings& advised = *changes.advised;
  // A number near zero has no cause of its own, and a pooler's duplicates need no guess.
  const bool is_one = main_cause(present) == main_cause(advised) || present.doubled.value < 0.01 ||
                      guess_words(system, present, "") == guess_words(system, advised, "");
  const bool is_pooled = system.pooled && terms_of(present.option).belongs_to_session;
  return {is_pooled ? "" : guess_words(system, present, is_one ? "This" : "Today's number"),
          is_one && !is_pooled
              ? ""
              : guess_words(system, advised, advised.doubled.value > 0 ? "What remains" : "The advice")};
}

std::vector<std::string> caveats(const JobSystem& system, const Changes& changes) {
  const Findings& advised = *changes.advised;
  return {sample_words(system, advised),
          system.crashes == never_happens ? "" : std::string(advised.option.setup->failover_limit),
          shared_key_words(system), pooler_words(system, changes)};
}

}  // namespace

std::string assumed_words(const JobSystem& system, const Findings& found) {
  const Guess* guess = system.pooled ? nullptr : main_guess(system, found);
  return guess == nullptr ? "" : fmt::format(" (with {})", guess->what);
}

std::string recovery_words(const Findings& found) { return found.recovery ? about(*found.recovery) : "never"; }

std::string cause_words(const JobSystem& system, const Findings& found) {
  if (found.doubled.value <= 0) return "no duplicate in any trial";
  const Option& option = found.option;
  const std::string_view ended =
      can_overrun(option) && share_over(system.takes, option.ttl) > 0.5 ? "expired" : "released";
  switch (main_cause(found)) {
    case Cause::overrun:
      if (system.pooled && terms_of(option).belongs_to_session)
        return "the pooler lends the holder's session to a rival, which gets the same lock";
      if (option.may_overlap) return "a run is still at work when another begins, and no lock keeps them apart";
      if (option.expires_when_idle)
        return fmt::format("{} of jobs outlast the idle timeout of {}", percent(share_over(system.takes, option.ttl)),
                           setting_words(option.ttl));
      if (!can_overrun(option)) return "renewals do not reach the server before the lock expires";
      return fmt::format("{} of jobs outlast the TTL of {}", percent(share_over(system.takes, option.ttl)),
                         setting_words(option.ttl));
    case Cause::pause:
      if (found.example && found.example->incident == Incident::late_start)
        return fmt::format("a host that is paused at the tick finds the lock {}, and repeats the run", ended);
      if (option.may_overlap) return "pauses make a run last until the next tick";
      if (found.shortest_pause == Duration::max()) return "several pauses of the holder add up, and the lock expires";
      return fmt::format("the lock expires when its holder pauses for {} or more", about(found.shortest_pause));
    case Cause::failover:
      if (option.setup->keeps_data || option.durable) return "the holder loses the lock while a lock server is down";
      return "a lock server crashes, and the lock is gone after the restart or failover";
    case Cause::partition:
      return "a network partition keeps the holder from renewing, and the lock expires";
    case Cause::waiting:
      return fmt::format("a refused host waits {}for the lock, and then repeats the run",
                         option.waits == endless_wait ? "" : "up to " + about(option.waits) + ' ');
    default:
      if (system.is_out_of_phase()) return "each host fires in its own phase, and finds the lock released";
      return fmt::format("with clock skew, a late host finds the lock {} and repeats the run", ended);
  }
}

std::string guess_words(const JobSystem& system, const Findings& found, std::string_view subject) {
  const Guess* guess = main_guess(system, found);
  if (guess == nullptr) return "";
  return fmt::format("{} rests mostly on {}{}: {}.", subject, guess->what,
                     guess->key == "pause" ? ", of which there are " + pause_count_words(system, found.option) : "",
                     guess->measure);
}

void write_answer(const JobSystem& system, const Changes& changes, Advice& advice) {
  const Findings& present = *changes.present;
  const LibraryTerms& terms = terms_of(present.option);
  advice.doubt = doubt_of(system, changes);
  const bool expects_target = system.tolerate && system.symptom == Symptom::none;
  const bool is_today_known = advice.doubt.empty() || doubts_only_change(system, changes, advice);
  advice.result = is_today_known && expects_target && (system.tolerates_none() || !meets_target(system, present))
                      ? analysis::TestResult::failed
                  : advice.doubt.empty() ? analysis::TestResult::held
                                         : analysis::TestResult::not_tested;
  advice.warnings = {advice.is_partial ? "Interrupted: this is what is known so far." : "", input_warnings(system),
                     zero_words(system, present)};
  advice.caveats = {
      system.remarks.contains("jobs") ? fmt::format("The schedule is {}.", system.remarks.at("jobs")) : "",
      terms.model.empty() ? "" : fmt::format("{} is simulated as {}. {}", terms.library, terms.model, terms.differs),
      system.has_guessed_ttl ? "Give your TTL (--ttl) for today's number." : ""};
  advice.simulated = simulated_lines(system, present.option);
  if (system.symptom != Symptom::none) {
    advice.opening.clear();
  } else if (!advice.doubt.empty()) {
    advice.opening = opening_for(system, changes, advice);
  } else if (is_overloaded(present)) {
    advice.opening = {{"Today", load_words(system, present)}, {"Change", overload_answer(system, advice)}};
    // The answer ends with the advised settings, so it needs their reason and price too.
    if (changes.advised != &present) {
      const std::vector<AnswerLine> lines = opening_for(system, changes, advice);
      advice.opening.push_back({"Also", sentences({lines[0].text, lines[1].text})});
      advice.opening.insert(advice.opening.end(), lines.begin() + 2, lines.end());
      for (const std::string& caveat : caveats(system, changes)) advice.caveats.push_back(caveat);
    }
  } else {
    advice.opening = opening_for(system, changes, advice);
    const bool has_advice = advice.opening.size() == 3, is_known = !leads_with_ttl(system, changes);
    advice.is_kept = has_advice && changes.advised == &present && !advice.is_partial;
    const bool stays_leader = system.shape == Workload::leader && changes.watching != nullptr;
    std::vector<std::string> more = {
        has_advice && !advice.is_partial ? slow_recovery_words(system, changes) : "",
        load_words(system, present),
        tail_words(system, is_known ? present : *changes.advised),
        is_known ? failover_words(present) : "",
        main_cause(present) == Cause::waiting
            ? "A repeated run is harmless only if it checks under the lock that its tick is done."
            : "",
        can_wait(system, present.option) && can_overrun(present.option) && present.repeated > system.target() &&
                !system.is_given("hold_at_least")
            ? fmt::format("If your code leaves the lock to expire, add --hold-at-least {}.",
                          format_duration(present.option.ttl))
            : "",
        step_down_words(advice),
        is_known ? renewal_only_words(changes) : "",
        stays_leader ? "Make the leader exit when it loses the lock (--watch), or the split brain never ends." : "",
        comparison_words(system, changes, advice),
        safety_words(system, *changes.advised)};
    advice.minor_caveats = what_to_measure(system, changes);
    for (const auto& part : {more, advice.minor_caveats, caveats(system, changes)})
      advice.caveats.insert(advice.caveats.end(), part.begin(), part.end());
    advice.minor_caveats.push_back(comparison_words(system, changes, advice));
  }
  std::erase(advice.warnings, "");
  std::erase(advice.caveats, "");
  join_answer(advice);
}

std::string answer_for(const JobSystem& system, const Changes& changes, const Advice& advice) {
  Advice written = advice;
  write_answer(system, changes, written);
  return written.answer;
}

std::vector<AdviceStep> steps_for(const JobSystem& system, const Changes& changes, const Advice& advice) {
  const Findings& present = *changes.present;
  const Findings* advised =
      is_overloaded(present) || !is_acceptable(system, *changes.advised) || system.tolerates_none() ? nullptr
                                                                                                    : changes.advised;
  if (advised == &present && lacks_headroom(system, present.option)) advised = nullptr;
  if (!advice.doubt.empty() || (advice.is_partial && !meets_target(system, *changes.advised))) advised = nullptr;
  std::vector<AdviceStep> steps = {
      {"keep",
       fmt::format("As simulated: {}{}{}; {}.", per_month(present.doubled),
                   present.skipped > 0 ? fmt::format(", and {} skipped runs", count_words(present.skipped)) : "",
                   lacks_headroom(system, present.option) ? ", without headroom" : "", blocking_words(system, present)),
       advised == &present}};
  const auto add = [&](const char* kind, const Findings* found) {
    if (found != nullptr) steps.push_back({kind, change_words(system, present, *found), found == advised});
  };
  add("setting", changes.setting);
  if (changes.renewal == nullptr || changes.renewal->option.ttl != present.option.ttl)
    add("renew", changes.renewal_only);
  add("renew", changes.renewal);
  const Findings& own = changes.own != nullptr ? *changes.own : *changes.advised;
  if (changes.watching != nullptr && is_clearly_less(changes.watching->harmed, own.harmed))
    steps.push_back({"watch", watch_step(own, *changes.watching)});
  steps.push_back({"fence", fence_step(system, own), system.tolerates_none()});
  if (advice.atomic)
    steps.push_back({"atomic",
                     atomic_words(system, *advice.atomic) +
                         " Price: the check and the update must fit into one operation. A "
                         "database row is slower: each update waits for the previous commit.",
                     is_overloaded(present)});
  add("other_lock", changes.other_lock);
  if (const std::string text = comparison_words(system, changes, advice);
      changes.other_lock == nullptr && !text.empty())
    steps.push_back({"other_lock", text});
  return steps;
}

}  // namespace lockstep::choose
