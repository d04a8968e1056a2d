// The names of mechanisms, and a cause as a sentence.
#include <fmt/format.h>

#include <iterator>

#include "lab/analysis/cause/step_parts.hpp"
#include "lab/analysis/index/narrator.hpp"
#include "lab/analysis/index/short_times.hpp"
#include "lab/analysis/index/wording.hpp"
#include "sim/check/brief_times.hpp"

namespace lockstep {

std::string_view name_of(Mechanism mechanism) {
  static constexpr std::string_view names[] = {
      "unknown",
      "paused_past_expiry",
      "slowed_past_expiry",
      "work_outlasted_lease",
      "expired_when_granted",
      "slow_store",
      "renewal_cut_off",
      "renewal_unanswered",
      "client_clock",
      "server_clock",
      "lease_overestimated",
      "session_ended",
      "lost_in_restart",
      "evicted",
      "deleted_by_operator",
      "failover",
      "foreign_delete",
      "foreign_overwrite",
      "foreign_renewal",
      "late_release",
      "disjoint_quorums",
      "granted_while_held",
      "without_lock",
      "delayed_write",
      "unprotected_access",
      "unordered_tokens",
      "crashed_holder",
      "paused_client",
      "lost_reply",
      "lost_release",
      "late_request",
      "key_restored",
      "orphaned_key",
      "servers_unavailable",
      "waiter_cut_off",
      "requests_refused",
      "no_retry",
      "held_too_long",
      "overtaken",
      "lock_order",
      "not_reentrant",
      "rerun_after_release",
      "job_skipped",
      "job_unfinished",
      "job_not_started",
      "raft_state_lost",
      "raft_double_vote",
      "raft_minority_leader",
      "raft_stale_leader",
      "raft_log_conflict",
      "lost_wakeup",
      "livelock",
      "hung_request",
      "hung_release",
      "discarded_grant",
      "self_blocked",
      "non_atomic_token",
      "uncaught_exception",
      "permits_exhausted",
  };
  static_assert(std::size(names) == mechanism_count);
  return names[static_cast<std::size_t>(mechanism)];
}

bool exports::leaves_orphan(Mechanism mechanism) {
  return mechanism == Mechanism::crashed_holder || mechanism == Mechanism::lost_reply ||
         mechanism == Mechanism::lost_release || mechanism == Mechanism::late_request ||
         mechanism == Mechanism::key_restored || mechanism == Mechanism::orphaned_key;
}

std::string_view title_of(Check check, Mechanism mechanism) {
  return check == Check::stuck_lock && exports::leaves_orphan(mechanism) ? "lock unavailable (orphaned)"
                                                                         : title_of(check);
}

namespace {

/// The stated times are those of the whole run, so the sentence says if they depend on faults that it does not name.
void add_shifts(Cause& cause, bool names_all) {
  std::string words;
  const auto add = [&words](Duration shift, std::string_view verb, std::string_view more, std::string_view less) {
    if (const Duration length = std::chrono::abs(shift); length > unstated_shift_max)
      words += fmt::format("{}{} {} {}", words.empty() ? "" : " and ", verb, exports::short_length(length),
                           shift > 0s ? more : less);
  };
  add(cause.begin_shift, "begins", "later", "earlier");
  const bool ends_alike = std::chrono::abs(cause.begin_shift + cause.wait_shift) <= unstated_shift_max;
  if (!ends_alike || words.empty()) add(cause.wait_shift, "is", "longer", "shorter");
  if (!words.empty())
    cause.evidence.push_back({.pattern = names_all ? "without the faults not named here, the violation {detail}"
                                                   : "without the faults not listed there, the violation {detail}",
                              .detail = words,
                              .kind = Evidence::Kind::remark});
}

/// The part of a cause that its sentence tells.
Cause told_part_of(Cause cause) {
  using Kind = Evidence::Kind;
  std::vector<Evidence>& all = cause.evidence;
  if (!all.empty() && all.back().kind == Kind::breach)
    std::erase_if(all, [](const Evidence& one) { return one.fault == 0 && one.kind != Kind::breach; });

  // A holder's pause and its expiry imply the grants.
  std::vector<Evidence> brief = all;
  std::erase_if(brief, [](const Evidence& one) { return one.kind == Kind::context; });
  if (cause.mechanism == Mechanism::paused_past_expiry && brief.size() > 1 && brief[0].fault != 0 &&
      brief[1].kind == Kind::expiry && !brief[1].detail.empty() && brief[0].group == std::vector{brief[1].who}) {
    brief[1].pattern = "its {detail} at {at}, while it was still in the critical section";
    all = std::move(brief);
  }

  return exports::within_limits(std::move(cause));
}

std::string_view joint_between(const Evidence& one, const Evidence& next) {
  if (continues_clause(next)) return "";
  if (next.kind != Evidence::Kind::further_fault) return "; ";
  return one.kind == next.kind ? ", and " : "; in addition, ";
}

std::vector<TrueTime> times_of(const Cause& cause) {
  std::vector<TrueTime> times;
  for (const Evidence& one : told_part_of(cause).evidence)
    for (const auto& [gap, time] : {std::pair("{at}", one.at), {"{until}", one.until}})
      if (one.pattern.find(gap) != std::string_view::npos) times.push_back(time);
  return times;
}

template <class TimeWords>
std::string sentence_of(const Trace& trace, const Cause& cause, const TimeWords& time_words) {
  std::string text;
  for (const Evidence& one : told_part_of(cause).evidence) {
    const std::string words = exports::filled(trace, one.pattern, one, time_words);
    if (one.kind == Evidence::Kind::remark)
      text += " (" + words + ')';
    else
      text += std::string(text.empty() ? "" : joint_between(*std::prev(&one), one)) + words;
  }
  return text;
}

}  // namespace

Cause exports::within_limits(Cause cause) {
  using Kind = Evidence::Kind;
  std::vector<Evidence>& all = cause.evidence;
  constexpr std::int64_t faults_max = 5;
  const std::int64_t faults =
      std::count_if(all.begin(), all.end(), [](const Evidence& one) { return one.occurrence.has_value(); });
  // The earliest further faults are the least telling.
  std::int64_t excess = faults - faults_max, told = 0;
  std::erase_if(all, [&excess](const Evidence& one) { return one.kind == Kind::further_fault && excess-- > 0; });
  std::erase_if(all, [&told](const Evidence& one) { return one.occurrence && ++told > faults_max; });
  if (faults > faults_max)
    all.push_back({.pattern = "these are {count} of the {total} faults that run --json lists",
                   .count = faults_max,
                   .total = faults});
  add_shifts(cause, faults <= faults_max);
  if (cause.fault_test == FaultTest::sufficient)
    all.push_back({.pattern = "fewer faults may suffice: their test reached its limit", .kind = Kind::remark});
  if (cause.fault_test == FaultTest::too_long)
    all.push_back({.pattern = "the faults were not tested: the run is too long to repeat", .kind = Kind::remark});
  if (cause.fault_test == FaultTest::not_repeatable)
    all.push_back({.pattern = "the faults were not tested: the run did not repeat", .kind = Kind::remark});
  return cause;
}

std::string exports::filled(const Trace& trace, std::string_view pattern, const Evidence& evidence,
                            const std::function<std::string(TrueTime)>& time_words) {
  if (evidence.fact) return Narrator(trace).fill(pattern, *evidence.fact);
  return fmt::format(fmt::runtime(pattern), fmt::arg("who", trace.name_of(evidence.who)),
                     fmt::arg("whom", trace.name_of(evidence.whom)), fmt::arg("group", names_of(trace, evidence.group)),
                     fmt::arg("was", evidence.group.size() > 1 ? "were" : "was"),
                     fmt::arg("at", time_words(evidence.at)), fmt::arg("until", time_words(evidence.until)),
                     fmt::arg("length", exports::short_length(evidence.length)), fmt::arg("count", evidence.count),
                     fmt::arg("total", evidence.total), fmt::arg("resource", quoted(trace, evidence.resource)),
                     fmt::arg("detail", evidence.detail),
                     fmt::arg("if_run_ended", evidence.until == trace.end() ? ", when the run ended" : ""));
}

bool is_one_pause(const Cause& cause) {
  const std::vector<Evidence> told = told_part_of(cause).evidence;
  return cause.mechanism == Mechanism::paused_past_expiry && told.size() == 2 && told[1].kind == Evidence::Kind::expiry;
}

bool continues_clause(const Evidence& evidence) {
  return evidence.pattern.starts_with(',') || evidence.pattern.starts_with(' ');
}

std::vector<Cause> clauses_of(const Cause& cause) {
  std::vector<Cause> clauses;
  for (const Evidence& one : cause.evidence) {
    if (clauses.empty() || !continues_clause(one)) clauses.push_back({cause.mechanism, {}});
    clauses.back().evidence.push_back(one);
  }
  return clauses;
}

Cause first_clause_of(Cause cause) {
  const std::vector<Cause> clauses = clauses_of(cause);
  const auto first = std::find_if(clauses.begin(), clauses.end(), [](const Cause& one) {
    return one.evidence.front().kind != Evidence::Kind::context;
  });
  if (!clauses.empty()) cause = first == clauses.end() ? clauses.back() : *first;
  return cause;
}

std::string describe(const Trace& trace, const Cause& cause) {
  return sentence_of(trace, cause, [](TrueTime at) { return words_of(at); });
}

std::string describe_briefly(const Trace& trace, const Cause& cause) {
  return sentence_of(trace, cause, [times = times_of(cause)](TrueTime at) { return brief_words_of(at, times); });
}

std::string short_text_of(const Trace& trace, const Cause& cause) {
  std::vector<Duration> times;
  for (const TrueTime at : times_of(cause)) times.push_back(at.since_zero());
  return sentence_of(trace, cause, [words = ShortTimes(times)](TrueTime at) { return words(at.since_zero()); });
}

}  // namespace lockstep
