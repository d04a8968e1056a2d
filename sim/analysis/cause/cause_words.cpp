// The names of mechanisms, and a cause as a sentence.
#include <fmt/format.h>

#include <iterator>

#include "sim/analysis/cause/cause.hpp"
#include "sim/analysis/index/narrator.hpp"
#include "sim/analysis/index/short_times.hpp"
#include "sim/analysis/index/wording.hpp"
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
  };
  static_assert(std::size(names) == mechanism_count);
  return names[static_cast<std::size_t>(mechanism)];
}

std::string_view title_of(Check check, Mechanism mechanism) {
  const bool is_orphaned = mechanism == Mechanism::crashed_holder || mechanism == Mechanism::lost_reply ||
                           mechanism == Mechanism::lost_release || mechanism == Mechanism::late_request ||
                           mechanism == Mechanism::key_restored || mechanism == Mechanism::orphaned_key;
  return check == Check::stuck_lock && is_orphaned ? "lock unavailable (orphaned)" : title_of(check);
}

namespace {

bool are_two_clauses(const Evidence& one, const Evidence& next) {
  return !one.pattern.ends_with(' ') && !next.pattern.starts_with(',') && !next.pattern.starts_with(' ');
}

std::vector<TrueTime> times_of(const Cause& cause) {
  std::vector<TrueTime> times;
  for (const Evidence& one : cause.evidence)
    for (const auto& [gap, time] : {std::pair("{at}", one.at), {"{until}", one.until}})
      if (one.pattern.find(gap) != std::string_view::npos) times.push_back(time);
  return times;
}

template <class TimeWords>
std::string sentence_of(const Trace& trace, const Cause& cause, const TimeWords& time_words) {
  std::string text;
  for (const Evidence& one : cause.evidence) {
    if (!text.empty() && are_two_clauses(*std::prev(&one), one)) text += "; ";
    if (one.fact) {
      text += exports::Narrator(trace).fill(one.pattern, *one.fact);
      continue;
    }
    text += fmt::format(fmt::runtime(one.pattern), fmt::arg("who", trace.name_of(one.who)),
                        fmt::arg("whom", trace.name_of(one.whom)), fmt::arg("group", names_of(trace, one.group)),
                        fmt::arg("was", one.group.size() > 1 ? "were" : "was"), fmt::arg("at", time_words(one.at)),
                        fmt::arg("until", time_words(one.until)), fmt::arg("length", exports::short_length(one.length)),
                        fmt::arg("count", one.count), fmt::arg("total", one.total),
                        fmt::arg("resource", quoted(trace, one.resource)), fmt::arg("detail", one.detail));
    if (one.pattern.ends_with(" to {until}") && one.until == trace.end()) text += ", when the run ended";
  }
  return text;
}

}  // namespace

Cause first_clause_of(Cause cause) {
  const auto last = std::adjacent_find(cause.evidence.begin(), cause.evidence.end(), are_two_clauses);
  if (last != cause.evidence.end()) cause.evidence.erase(last + 1, cause.evidence.end());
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
