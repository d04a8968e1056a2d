#include "extras/choose/diagnosis/diagnosis.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <boost/algorithm/string/replace.hpp>

#include <algorithm>
#include <array>
#include <boost/algorithm/string/erase.hpp>

#include "extras/choose/advice_words.hpp"
#include "extras/choose/diagnosis/pitfalls.hpp"
#include "extras/choose/diagnosis/reproduce.hpp"
#include "extras/choose/library_settings.hpp"
#include "extras/choose/quantities.hpp"
#include "extras/choose/signs.hpp"
#include "lab/scenario/batch.hpp"
#include "lab/sweep/engine/answer.hpp"

namespace lockstep::choose {
namespace {

/// A rate explains what was seen if it is at least this share of it.
constexpr double explaining_share = 0.1;
/// Of a cause that the user's own description gives. No guess reaches it, whatever was noticed.
constexpr double described_likelihood = 1e6;

/// Whether the user gave its numbers, or said that it never happens.
bool is_described(const JobSystem& system, Cause cause) {
  constexpr std::array keys = {"takes", "pause", "crashes", "partitions", "skew", "takes"};
  return system.is_given(keys.at(static_cast<std::size_t>(cause))) ||
         (cause == Cause::pause && system.pauses == never_happens);
}

std::string raise_words(const Option& option) {
  if (!has_ttl(option) || !can_set_ttl(option)) return "Take a lock whose TTL is above";
  if (terms_of(option).grace > 0s) return fmt::format("A longer {} only makes it rarer: shorten", ttl_name(option));
  const LibrarySetting* deadline = setting_for_key(option, "renew_deadline");
  return fmt::format("Raise {}{} above", deadline == nullptr ? "" : fmt::format("{} and ", deadline->name()),
                     ttl_name(option));
}

std::string expire_words(const Option& option) {
  if (!can_set_ttl(option) || option.expires_when_idle) return "Remove the lock by hand, or take one that expires.";
  if (!has_ttl(option)) return fmt::format("Set {}, so that the lock expires.", ttl_name(option));
  return fmt::format("Lower {}{}.", ttl_name(option),
                     is_renewed(option)  ? ""
                     : can_renew(option) ? ", and renew the lock"
                                         : " to little more than the longest job");
}

std::string words_of(std::string_view pattern, const JobSystem& system, const Option& option,
                     const Reproduction& found) {
  const LibraryTerms& terms = terms_of(option);
  const auto sign = [](std::string_view text) { return text.empty() ? "" : fmt::format("; {}", text); };
  const bool is_brief = found.size < 100ms;
  const LibrarySetting* hold = setting_for_key(option, "hold_at_least");
  const LibrarySetting* once = setting_for_key(option, "once_per_tick");
  const bool loses_data = !option.setup->keeps_data && !option.durable;
  return fmt::format(
      fmt::runtime(pattern), fmt::arg("size", about(found.size)),
      fmt::arg("late", system.is_given("takes") || option.hold_at_least > 0s ? "over " + about(found.size)
                                                                             : "more than the job's duration"),
      fmt::arg("over", is_brief ? ", however briefly" : " for over " + about(found.size)),
      fmt::arg("down", is_brief ? "" : " and is down for over " + about(found.size)),
      fmt::arg("blocked",
               found.blocked == Duration::max() ? "until somebody intervenes" : "for " + about(found.blocked)),
      fmt::arg("tick", system.shape == Workload::scheduled && system.jobs > found.size
                           ? ", if another run starts meanwhile"
                           : ""),
      fmt::arg("lost", sign(terms.loss_sign)), fmt::arg("waits", sign(terms.wait_sign)),
      fmt::arg("raise", raise_words(option)),
      fmt::arg("renew", option.has_fixed_lease ? ", or pass no lease time"
                        : can_renew(option)    ? ", or renew the lock"
                                               : ""),
      fmt::arg("expire", expire_words(option)),
      fmt::arg("hold", once != nullptr
                           ? fmt::format("Add {}(), or record finished ticks, to cover", once->name())
                           : fmt::format("Set {} to cover", hold == nullptr ? "a minimum hold time" : hold->name())),
      fmt::arg("persist", loses_data ? "Persistence covers a restart, but no failover. " : ""));
}

std::optional<double> rate_of(const JobSystem& system, const Findings& present, const Candidate& candidate,
                              Duration size) {
  if (!candidate.counted) return std::nullopt;
  const Cause cause = *candidate.counted;
  if (candidate.symptom == Symptom::ran_twice) return present.caused_by(cause);
  const auto a_month_of = [](Duration interval) { return interval == never_happens ? 0 : ratio(a_month, interval); };
  if (cause == Cause::pause) return a_month_of(system.pauses) * share_over(system.pause, size);
  if (cause == Cause::partition) return a_month_of(system.partitions) * share_over(system.partition, size);
  return system.downtime >= size ? a_month_of(system.crashes) : 0;
}

/// What the user's own numbers produce about as often as it was seen comes first. The rest goes by how common it is,
/// how large it has to be, and whether it can be as frequent as what was seen.
double likelihood_of(const JobSystem& system, const Candidate& candidate, const Reproduction& found,
                     std::optional<double> rate, bool is_known) {
  using enum Candidate::Occurs;
  const double seen = system.seen ? ratio(a_month, *system.seen) : 1;
  if (candidate.is_stated != nullptr && candidate.is_stated(system)) return 2 * described_likelihood;
  const bool explains = rate >= explaining_share * seen;
  if (explains && is_known)
    return described_likelihood + std::min(rate.value_or(0) / seen, 1.0) + candidate.weight / 100;
  double likelihood = candidate.weight * (is_known ? 0.3 : explains ? 1.3 : 1);
  const bool awaits_tick = system.shape == Workload::scheduled && candidate.condition.ends_with("{tick}");
  if (candidate.usual_size > 0s)
    likelihood /=
        1 + ratio(awaits_tick && system.is_given("jobs") ? std::max(found.size, system.jobs / 10) : found.size,
                  candidate.usual_size);
  // A run that hangs lets another begin once per TTL.
  if (candidate.program == Program::long_job && !is_known && system.seen > found.size / 2 &&
      system.seen < 2 * found.size)
    likelihood = candidate.weight;
  if (candidate.symptom == Symptom::stuck) likelihood *= found.blocked >= 10min ? 1 : found.blocked >= 2min ? 0.5 : 0.2;
  const bool is_frequent =
      system.seen && (seen >= 300 || (system.shape != Workload::leader && seen >= system.jobs_a_month() / 10));
  if (is_frequent) return likelihood * (candidate.occurs == rarely ? 0.1 : candidate.occurs == every_time ? 2 : 1);
  return likelihood * (candidate.occurs == every_time ? system.seen ? 0.2 : 0.7 : 1);
}

/// A run that follows a release begins with the first only if the lock was held for an instant.
std::string signs_left(const JobSystem& system, const Option& option, const Candidate& candidate) {
  constexpr Duration instant = 3s;
  const bool follows_release = candidate.program == Program::late_rival || candidate.program == Program::skewed_rival;
  const Duration held = std::max(option.hold_at_least, system.is_given("takes") ? system.takes.quantile(0.01) : 0s);
  const std::string signs(candidate.signs);
  return follows_release && held > instant ? boost::erase_first_copy(signs, "together") : signs;
}

/// Beside what was seen.
std::string model_words(const JobSystem& system, const Findings& present, const Advice& advice) {
  if (system.symptom == Symptom::stuck) return "It does not count how often a lock is stuck.";
  const double rate = system.symptom == Symptom::ran_twice ? present.doubled.value : advice.step_downs.value_or(0);
  const std::string counted = fmt::format(
      "The simulated faults give {}{}", rate >= 0.01 ? number_words({.value = rate}) + " a month" : "next to none",
      system.symptom == Symptom::ran_twice                         ? assumed_words(system, present)
      : system.is_given("pause") || system.pauses == never_happens ? ""
                                                                   : " (with guessed pauses)");
  const double seen = system.seen ? ratio(a_month, *system.seen) : 0;
  if (!system.seen)
    return counted +
           (rate < 0.01 ? ": that rate does not explain the incident." : ". Say how often you see it (--seen).");
  return fmt::format("{}, and you {}{}.", counted,
                     seen >= 0.1 && system.remarks.contains("seen") ? "see it always"
                     : seen < 0.1                                   ? "saw it once"
                                                                    : fmt::format("see {} a month", count_words(seen)),
                     rate < explaining_share * seen ? ": that rate does not explain the incident"
                     : rate > 100 * seen            ? ": your faults are rarer than it assumes"
                                                    : "");
}

}  // namespace

void add_causes(const JobSystem& system, const TrialOptions& options, Advice& advice) {
  const bool has_symptom = system.symptom != Symptom::none;
  if (!has_symptom && !advice.is_kept) return;
  const Findings& present = *std::find_if(advice.searched.begin(), advice.searched.end(),
                                          [](const Findings& found) { return found.option.is_present; });
  std::vector<Candidate> tried;
  for (const Candidate& candidate : candidates())
    if (candidate.symptom == (has_symptom ? system.symptom : Symptom::ran_twice) &&
        support_of(system.noticed, candidate.signs) > 0)
      tried.push_back(fitted_to(system, present, candidate));

  std::vector<std::pair<double, PossibleCause>> ranked;
  const auto add = [&](double likelihood, std::string_view signs, PossibleCause cause) {
    const double support = support_of(system.noticed, signs);
    if (support > 0) ranked.emplace_back(likelihood * support, std::move(cause));
  };
  std::vector<std::string> cut_short;
  const std::uint64_t events_max = has_symptom ? 12'000'000 : 300'000;
  run_batch<Reproduction>(
      tried.size(), options.jobs,
      [system, option = present.option, tried, events_max](std::size_t i) {
        return reproduce(system, option, tried[i], events_max);
      },
      [&](std::size_t i, Reproduction&& found) {
        const Candidate& candidate = tried[i];
        if (found.is_cut_short) cut_short.push_back(boost::replace_all_copy(std::string(candidate.name), "_", " "));
        if (!found.scenario) return;
        const auto words = [&](std::string_view pattern) { return words_of(pattern, system, present.option, found); };
        // A rate from guessed inputs is weak evidence, and is not shown.
        const bool is_known = candidate.counted && is_described(system, *candidate.counted) && !system.pooled &&
                              (candidate.patch.empty() || present.option.expires_when_idle);
        const std::optional<double> rate = rate_of(system, present, candidate, found.size);
        PossibleCause cause{std::string(candidate.name),
                            words(candidate.condition),
                            words(candidate.look_for),
                            found.size < 100ms && candidate.fix.starts_with("{raise}") && candidate.usual_size > 0s
                                ? "No TTL helps: have the client retry a renewal that has failed."
                                : words(candidate.fix),
                            is_known ? rate : std::nullopt,
                            found.scenario,
                            std::string(candidate.stand_in)};
        cause.scenario.value().title = capitalised(cause.condition);
        add(likelihood_of(system, candidate, found, rate, is_known), signs_left(system, present.option, candidate),
            std::move(cause));
      },
      {.is_interrupted = options.is_interrupted});
  for (const Pitfall& one : pitfalls())
    if (one.symptom == system.symptom && terms_of(present.option).library.starts_with(one.library) &&
        (!one.library.empty() || algorithm_of(present.option).blocks != nullptr))
      add(one.weight, one.signs,
          PossibleCause{.name = std::string(one.name),
                        .condition = std::string(one.condition),
                        .look_for = std::string(one.look_for),
                        .fix = std::string(one.fix)});
  std::stable_sort(ranked.begin(), ranked.end(), [](const auto& a, const auto& b) { return a.first > b.first; });
  const bool is_supported = !ranked.empty() && ranked.front().first >= described_likelihood;
  for (auto& entry : ranked) advice.causes.push_back(std::move(entry.second));
  if (!cut_short.empty())
    advice.caveats.push_back(
        fmt::format("Not ruled out, since its search is too costly: {}.", fmt::join(cut_short, ", ")));
  if (has_symptom) {
    advice.opening = {
        {"Cause", advice.causes.empty()
                      ? "Nothing that was tried gives this lock what you saw: check its library's issues."
                      : fmt::format("{} {}.", is_supported ? "Most likely," : "Unknown. Check first whether",
                                    advice.causes.front().condition)},
        {"Model", model_words(system, present, advice)}};
    if (std::string question = open_question(system); !question.empty())
      advice.opening.push_back({"Next", std::move(question)});
    if (!advice.causes.empty())
      advice.caveats.emplace_back("If none fits, suspect a defect of your library's version.");
  }
  join_answer(advice);
}

}  // namespace lockstep::choose
