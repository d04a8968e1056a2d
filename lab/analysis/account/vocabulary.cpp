// Whole steps, and the words for what clients do and for violations.
#include <algorithm>
#include <cctype>
#include <sstream>

#include "lab/analysis/account/phrasing.hpp"
#include "lab/analysis/index/short_times.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/check/words.hpp"
#include "sim/kernel/duration_text.hpp"
#include "sim/kernel/phrases.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::account {
namespace {

/// A request that takes effect so long after it was sent is told as late.
constexpr Duration late_min = 500ms;
/// A sentence leaves out that a call has taken less.
constexpr Duration noticeable_min = 20ms;

std::string lock_words(const Account& run, const Entry& entry, std::string_view before = "") {
  return run.story.locks.size() > 1 ? fmt::format("{} {}", before, quoted(run.trace, entry.lock)) : "";
}

/// What follows the client's name.
std::string decision_words(const Part& part) {
  const LockDecision& decision = *part.entry->decision;
  const std::string votes = fmt::format("has {} of {} votes", decision.votes, decision.voters);
  const std::string_view call = decision.is_renewal ? "renewal" : "attempt";
  if (decision.votes < decision.needed)
    return fmt::format("{}, but needs {}: the {} fails", votes, decision.needed, call);
  if (!decision.elapsed || decision.validity > 0ns)
    return fmt::format("{} and needs {}{}", votes, decision.needed,
                       decision.is_accepted ? "" : ", yet the attempt fails");
  const std::string late = part.varies
                               ? "the lease is over"
                               : fmt::format("{} have passed and the lease is over", length_text(*decision.elapsed));
  if (decision.is_accepted) return fmt::format("{}, and ignores that {}", votes, late);
  return fmt::format("{} {}: the {} fails", decision.voters > 0 ? votes + ", but" : "finds that", late, call);
}

/// What follows "alice's".
std::string result_words(const Part& part, int told_line = 0) {
  using enum LuaMark::Kind;
  const LuaMark& mark = *part.entry->mark;
  const std::string line = mark.line == 0 || mark.line == told_line ? "" : fmt::format(" at line {}", mark.line);
  if (mark.returned == Outcome::none)
    return fmt::format("script reports the lease {}{}", mark.kind == renews ? "renewed" : "lost", line);
  return fmt::format("{}() returns {}{}{}",
                     mark.kind == releases  ? "release"
                     : mark.kind > releases ? "extend"
                                            : "acquire",
                     mark.value, line,
                     part.varies || mark.elapsed < noticeable_min ? "" : ", after " + length_text(mark.elapsed));
}

bool releases_without_request(const Account& run, const Entry& result) {
  if (result.mark->kind != LuaMark::Kind::releases || result.mark->elapsed > 0ns) return false;
  const std::vector<exports::Trip>& all = run.story.trips;
  const auto now = std::partition_point(all.begin(), all.end(), [&](auto& one) { return one.sent < result.at; });
  const auto later = std::partition_point(now, all.end(), [&](auto& one) { return one.sent == result.at; });
  return std::none_of(now, later, [&](const exports::Trip& one) { return one.from == result.subject; });
}

/// A session that its client was to keep alive.
bool is_never_renewed(const Account& run, const Entry& lease_end) {
  const Acquisition& call = *run.history.find(lease_end.acquisition);
  const auto held = during(run.of_process(call.client), {call.granted.at, run.story.end});
  return run.has_leader() && !run.trace.lua_marks().empty() && call.extensions == 0 &&
         std::none_of(held.begin(), held.end(), [&](const Entry* one) {
           return one->is_request() && !one->is_access() && run.request_of(*one).sent >= call.granted.at &&
                  run.request_of(*one).sent <= lease_end.at;
         });
}

std::string grant_words(const Account& run, const Part& part) {
  const Entry& grant = *part.entry;
  std::vector<std::string> with;
  if (grant.length <= 0ns && grant.length)
    with.push_back(part.varies || as_told(*grant.length) == 0ns
                       ? "an expired lease"
                       : fmt::format("a lease that expired {} ago", length_text(-*grant.length)));
  else if (grant.length && !part.varies)
    with.push_back("a lease of " + length_text(*grant.length));
  if (grant.token != 0 && !part.varies) with.push_back(fmt::format("token {}", grant.token));
  std::string text = "enters the critical section" + lock_words(run, grant, " of");
  const Acquisition& call = *run.history.find(grant.acquisition);
  if (call.belief_ended.at == grant.at && call.crashed.at != grant.at && !part.varies)
    return text + " and leaves it at once";
  if (call.others_max == INT64_MAX) text += " as a reader";
  if (!with.empty()) text += " with " + in_a_row(with);
  return grant.peer ? fmt::format("{}, while {} is still in it", text, run.trace.name_of(grant.peer)) : text;
}

/// Of a call that ends without a reply to its last request.
std::string request_under_way(const Account& run, const Part& end) {
  const Entry& entry = *end.entry;
  const std::vector<exports::Exchange>& all = run.story.exchanges;
  const auto later = std::partition_point(all.begin(), all.end(), [&](auto& one) { return one.life.begin < entry.at; });
  const TrueTime begin = run.history.find(entry.acquisition)->started.at;
  for (auto one = std::make_reverse_iterator(later); !end.varies && one != all.rend() && one->life.begin >= begin;
       ++one) {
    const Entry request{.kind = EntryKind::request, .phase = Phase::asking, .exchange = &*one};
    if (run.request_of(request).acquisition != entry.acquisition) continue;
    const bool is_open = one->life.end > entry.at && has_plain_command(run, request);
    return is_open ? fmt::format(", without waiting for the reply to the {}", command_of(run, request)) : "";
  }
  return "";
}

/// What follows the name of a client that is the subject.
std::string client_words(const Account& run, const Part& part) {
  using enum EntryKind;
  const Entry& entry = *part.entry;
  const std::string lock = "the lock" + lock_words(run, entry),
                    job = part.varies ? "a job" : fmt::format("job {}", entry.value);
  switch (entry.kind) {
    case acquire:
      return "asks for " + lock;
    case decision:
      return decision_words(part);
    case grant:
      return grant_words(run, part);
    case give_up:
      return "stops trying to acquire " + lock + request_under_way(run, part);
    case entry_without_lock:
      return "enters the critical section without " + lock;
    case renewal:
      return fmt::format("counts the lease as renewed{}",
                         entry.length && !part.varies ? " for " + length_text(*entry.length) : "");
    case failed_renewal:
      return entry.value == 1 ? "is told that " + lock + " is lost" : "fails to renew " + lock;
    case abandon:
      return fmt::format("{}, and gives up the work",
                         entry.value == 1 ? run.record.holder_learns : "is no longer sure of the lock");
    case release:
      return (entry.value == 1 ? "leaves the critical section, and begins to release " : "begins to release ") + lock;
    case job_begin:
      return "begins " + job;
    default:
      return "finishes " + job;
  }
}

Clause violation_clause(const Account& run, const Entry& entry) {
  const Violation& violation = *entry.violation;
  const std::vector<ProcessId>& clients = violation.clients;
  const std::string all = names_of(run.trace, clients), waited = length_text(entry.at - violation.at);
  const auto name = [&](std::size_t i) {
    return i < clients.size() ? run.trace.name_of(clients[i]) : "another client";
  };
  switch (violation.check) {
    case Check::mutual_exclusion:
      if (const Acquisition* const call = run.history.find(run.trace.facts()[violation.fact].acquisition);
          call != nullptr && call->others_max > 0 && call->others_max != INT64_MAX)
        return say("more clients are in the critical section than the semaphore has permits");
      return say("{} are in the critical section at once: mutual exclusion is violated", all);
    case Check::lease_overlap:
      return say("the leases of {} are valid at the same time", all);
    case Check::stale_write:
      return say("{} has written after {} acquired the lock: a stale write", name(0), name(1));
    case Check::lost_update:
      return say("{} has overwritten {}'s write without having read it: a lost update", name(0), name(1));
    case Check::oversold:
      return say("{} goes below zero: it is oversold", quoted(run.trace, violation.resource));
    case Check::foreign_release:
      return say(run.trace.facts()[violation.fact].kind == FactKind::key_retimed
                     ? "{} has renewed {}'s lock: a foreign renewal"
                     : "{} has released {}'s lock: a foreign release",
                 name(0), name(1));
    case Check::token_order:
      return say("{}'s fencing token is not higher than {}'s earlier one", name(0), name(1));
    case Check::stuck_lock:
      return say("an outage: the lock{} has no holder, and yet no waiter has got it for {}", lock_words(run, entry),
                 waited);
    case Check::starvation:
      return say("{} has waited for the lock{} for {}, while others had it: starvation", name(0),
                 lock_words(run, entry), waited);
    case Check::deadlock:
      return say(violation.which == ViolationCase::no_permit
                     ? "a deadlock: no permit is left, and only clients that wait hold one"
                 : clients.size() == 1 ? "a deadlock: {} waits for a lock that it holds itself"
                                       : "a deadlock: {} wait for each other's locks",
                 all);
    case Check::ran_twice:
      return say("{} and {} have both run this job", name(0), name(1));
    case Check::never_ran:
      return say("the job that was due at {} is never completed", words_of(violation.at));
    default:
      break;
  }
  std::string text = short_text_of(violation);
  if (text.ends_with('.')) text.pop_back();
  return {text};
}

/// Of a request that has joined a queue. None: the trace does not have the queue, or not its end.
ProcessId predecessor_of(const Account& run, const Entry& request) {
  if (request.kind != EntryKind::request || request.answer != Answer::queued) return {};
  const std::span<const Detail> all = run.trace.details();
  const auto end =
      std::partition_point(all.begin(), all.end(), [&request](const Detail& one) { return one.fact <= request.fact; });
  const auto state = std::find_if(std::make_reverse_iterator(end), all.rend(), [&request](const Detail& one) {
    return one.kind == Detail::Kind::queue && one.server == request.server && one.lock == request.lock;
  });
  for (std::size_t i = state == all.rend() ? 0 : state->queue.size(); i-- > 1;)
    if (state->queue[i].client == request.subject) return state->queue[i - 1].client;
  return {};
}

class StepWriter {
 public:
  StepWriter(const Account& run, const Step& step, Viewpoint viewpoint)
      : run_(run), step_(step), viewpoint_(viewpoint) {}

  Clause write() && {
    for (const Part& part : step_.parts) {
      add(part);
      before_ = &part;
    }
    if (step_.repeats.empty() || viewpoint_ == Viewpoint::moment) return clause_;
    clause_.words += fmt::format(" ({} times until {} s{})", step_.repeats.size() + 1,
                                 decimal_seconds(step_.repeats.back()->at.since_zero() + 500us, 3),
                                 step_.others.empty() ? "" : ", also with " + names_of(run_.trace, step_.others));
    return clause_;
  }

 private:
  void append(const Clause& next) {
    if (before_ == nullptr)
      clause_ = next;
    else
      clause_.words += "; " + next.words;
  }

  void add(const Part& part) {
    using enum EntryKind;
    const Entry& entry = *part.entry;
    const std::string_view who = run_.trace.name_of(entry.subject);
    if (entry.kind == request) return add_request(part);
    if (entry.kind == change) return append(change_clause(run_, part, before_ == nullptr || entry.is_copy()));
    if (entry.kind == late_copy)
      return append(
          say("{}'s copy of {} {} {}", run_.trace.name_of(entry.peer), record_of(run_, entry.subject, entry.lock),
              entry.value == 1 ? "never reaches" : "is held up on its way to", names_of(run_.trace, part.places)));
    if (entry.kind == departure) {
      const std::string record = record_of(run_, entry.subject, entry.lock);
      return append(entry.value == 1 ? say("before its turn, {}", say(run_.record.expires, record).words)
                                     : say("{} leaves the queue before its turn", record));
    }
    if (entry.is_access()) return append({access_clause(run_, part).words + lateness(part, " (sent {} ago)")});
    if (entry.kind == violation) return add_violation(entry);
    if (entry.kind >= pause) return append(world_clause(run_, part, viewpoint_));
    if (entry.kind == result)
      return append(say(before_ == nullptr ? "{}'s {}{}" : "{1}{2}", who,
                        result_words(part, before_ == nullptr ? 0 : step_.parts.front().entry->line),
                        releases_without_request(run_, entry) ? ", without having sent a request" : ""));
    if (entry.kind == failed_renewal && entry.value == 0 && before_ != nullptr && before_->entry->kind == decision)
      return;
    if (entry.kind == job_due) return append(say(part.varies ? "a job is due" : "job {} is due", entry.value));
    if (entry.kind == lease_end)
      return append(say(entry.value == 1 ? "{0}'s lock is reported lost, but {0} is still in the critical section"
                                         : "{0}'s lease expires{1}, but {0} is still in the critical section",
                        who, is_never_renewed(run_, entry) ? " without any request to renew it" : ""));
    if (entry.kind == give_up && !step_.repeats.empty()) return append(say("{} gives up that acquire", who));
    if (before_ != nullptr && before_->entry->kind >= decision && before_->entry->kind < pause &&
        before_->entry->kind != result && !before_->entry->is_rejected_attempt())
      clause_.words += ", and " + client_words(run_, part);
    else
      append(say("{} {}", who, client_words(run_, part)));
  }

  std::string lateness(const Part& part, std::string_view pattern) const {
    const Entry& entry = *part.entry;
    const Duration late = entry.at - run_.request_of(entry).sent;
    return late < late_min || entry.answer < Answer::error || !step_.repeats.empty()
               ? ""
               : say(pattern, length_text(late)).words;
  }

  /// Where a lock has many records, a command's name alone does not tell which one it is about.
  std::string typed_command(const Entry& request) const {
    if (!run_.has_leader() || !run_.is_scripted(request) || !step_.repeats.empty()) return command_of(run_, request);
    std::istringstream words(run_.trace.payload(run_.request_of(request).value).text());
    std::string name, target;
    words >> name >> target;
    if (target.ends_with(',')) target.pop_back();
    if (target.find('/') == std::string::npos) return name;
    // Names differ at their ends.
    constexpr std::size_t bytes_max = 24;
    if (const std::size_t cut = target.find_first_of("-/_", target.size() - std::min(target.size(), bytes_max));
        target.size() > bytes_max && cut != std::string::npos)
      target = "..." + target.substr(cut);
    return name + ' ' + target;
  }

  /// Of a reply that has come too late.
  std::string round_trip(const Entry& timeout) const {
    if (timeout.answer != Answer::timed_out || !timeout.exchange->reply || viewpoint_ == Viewpoint::moment) return "";
    const std::vector<TrueTime>& arrivals = run_.story.trips[*timeout.exchange->reply].arrivals;
    return arrivals.empty()
               ? ""
               : ", since the round trip takes " + length_text(arrivals.front() - run_.request_of(timeout).sent);
  }

  void add_request(const Part& part) {
    const Entry& entry = *part.entry;
    const std::string servers = servers_of(run_, part);
    std::string effect = effect_of(run_, part, false);
    if (const ProcessId ahead = viewpoint_ == Viewpoint::moment ? predecessor_of(run_, entry) : ProcessId())
      effect = "queues behind " + record_of(run_, ahead, entry.lock);
    if (before_ != nullptr) {
      clause_.words += part.places == before_->places ? ", but it " + effect + round_trip(entry)
                                                      : fmt::format("; on {} it {}", servers, effect);
      return;
    }
    if (entry.answer == Answer::acknowledged && !run_.is_scripted(entry) &&
        run_.service.watches.has(run_.request_of(entry).operation)) {
      clause_ = say("{} is woken by a watch event", run_.trace.name_of(entry.subject));
      return;
    }
    const std::string line = entry.line == 0 ? "" : fmt::format(" at line {}", entry.line);
    const std::string request = fmt::format("{}'s {}{}{}", run_.trace.name_of(entry.subject), typed_command(entry),
                                            line, lateness(part, ", sent {} ago,"));
    // What a leader commits holds for the whole service, whichever server was asked.
    const bool is_of_service = run_.has_role(entry.server, Role::node) &&
                               (node_count(run_) == 1 || (run_.has_leader() && !entry.has_no_result()));
    clause_ = is_of_service ? say("{} {}", request, effect) : say("on {}, {} {}", servers, request, effect);
    if (step_.parts.size() > 1 || !step_.repeats.empty() || entry.answer < Answer::queued) return;
    const exports::Exchange& exchange = *entry.exchange;
    const std::string_view who = run_.trace.name_of(entry.subject);
    if (exchange.end == exports::Exchange::End::timed_out && exchange.life.end < entry.at) {
      clause_.words += fmt::format(", but {} has timed out already", who);
    } else if (viewpoint_ == Viewpoint::hindsight && exchange.reply) {
      const exports::Trip& reply = run_.story.trips[*exchange.reply];
      const bool is_answered = exchange.end == exports::Exchange::End::answered;
      const Duration flight = (reply.arrivals.empty() ? run_.story.end : reply.arrivals.front()) - entry.at;
      if (!is_answered && (reply.lost || !reply.losses.empty()))
        clause_.words += ", but the reply is lost";
      else if (flight > late_min && (!is_answered || !reply.losses.empty()))
        clause_.words += reply.arrivals.empty() ? ", but the reply never arrives" : ", but the reply is held up";
    }
  }

  /// What the step says already is not said again.
  void add_violation(const Entry& entry) {
    const auto has = [this](auto matches) {
      return std::any_of(step_.entries.begin(), step_.entries.end(), [&](const Entry* one) { return matches(*one); });
    };
    const Check check = entry.violation->check;
    const bool is_overlap = check == Check::mutual_exclusion || check == Check::lease_overlap;
    if (is_overlap && has([](const Entry& one) { return one.kind == EntryKind::grant && one.peer; })) return;
    if (check == Check::stale_write &&
        has([](const Entry& one) { return one.violation != nullptr && one.violation->check == Check::lost_update; }))
      return;
    if (check == Check::foreign_release && before_ != nullptr && before_->entry->is_request() &&
        changes_foreign_key(*before_->entry)) {
      clause_.words += before_->entry->has(KeyChange::Kind::deleted) ? ": a foreign release" : ": a foreign renewal";
      return;
    }
    append(violation_clause(run_, entry));
  }

  const Account& run_;
  const Step& step_;
  Viewpoint viewpoint_;
  Clause clause_;
  const Part* before_ = nullptr;
};

bool is_passed_on(const Entry& entry) {
  return entry.is_copy() || entry.kind == EntryKind::late_copy || entry.has(KeyChange::Kind::handed_over);
}

/// The last part that is no violation, if there is one.
const Part& main_part(const Step& step) {
  const auto outcome = std::find_if(step.parts.rbegin(), step.parts.rend(), [&step](const Part& one) {
    return one.entry->kind != EntryKind::violation && one.entry->kind != EntryKind::job_begin &&
           (&one == step.parts.data() || !is_passed_on(*one.entry));
  });
  if (outcome == step.parts.rend()) return step.parts.front();
  const EntryKind kind = outcome->entry->kind;
  if (const Entry& first = *step.parts.front().entry; kind == EntryKind::grant && !outcome->entry->peer &&
                                                      first.has(KeyChange::Kind::retimed) && changes_foreign_key(first))
    return step.parts.front();
  // Of a round, the nodes that did most. A renewal or a release matters by what it did there.
  return kind == EntryKind::request || kind == EntryKind::renewal ||
                 (kind == EntryKind::result && step.parts.size() > 1)
             ? step.parts.front()
             : *outcome;
}

std::string grant_label(const Account& run, const Step& step, const Entry& grant) {
  std::string text = (grant.peer ? "also acquires" : "acquires") + lock_words(run, grant);
  const Part& first = step.parts.front();
  if (!run.has_leader() && !first.entry->changes.empty() && first.places.size() < node_count(run) &&
      first.places.size() <= 3)
    text += " on " + names_of(run.trace, first.places);
  if (grant.token != 0) text += fmt::format(", token {}", grant.token);
  // The lease stands for the TTL, unless the two are far apart.
  for (const KeyChange& change : first.entry->changes) {
    if (change.key != grant.lock || run.service.expiry != RecordExpiry::removed || !run.trace.observed().key_ttls ||
        (!change.begins_key() && change.kind != KeyChange::Kind::retimed))
      continue;
    if (!change.ttl)
      text += ", no TTL";
    else if (grant.length > 0ns && (*change.ttl / 2 > *grant.length || *change.ttl < *grant.length))
      text += ", TTL " + length_text(*change.ttl);
  }
  return grant.length && *grant.length <= 0ns ? text + ", already expired" : text;
}

std::string decision_label(const LockDecision& decision) {
  const std::string votes = fmt::format("{} of {} votes", decision.votes, decision.voters);
  if (decision.votes < decision.needed || !decision.elapsed || decision.validity > 0ns)
    return fmt::format("{}, needs {}", votes, decision.needed);
  return fmt::format("{}{} have passed", decision.voters > 0 ? votes + ", but " : "", length_text(*decision.elapsed));
}

std::string access_label(const Account& run, const Step& step, const Part& access) {
  const Entry& entry = *access.entry;
  const std::string_view who = run.trace.name_of(entry.subject);
  if (entry.kind == EntryKind::rejection)
    return entry.value == static_cast<std::int64_t>(Rejection::lower_token)
               ? fmt::format("{} rejected: token {} < {}", who, entry.token, entry.highest_token)
               : fmt::format("{} rejected", who);
  if (entry.kind == EntryKind::fence) return fmt::format("{} presents token {}", who, entry.token);
  std::string text = access_clause(run, access).words;
  std::string_view joint = ": ";
  for (const Entry* const one : step.entries)
    if (one->violation != nullptr) text.append(std::exchange(joint, ", ")) += title_of(one->violation->check);
  return text;
}

std::string full_label(const Account& run, const Step& step) {
  using enum EntryKind;
  const Part& part = main_part(step);
  const Entry& entry = *part.entry;
  if (entry.is_access()) return access_label(run, step, part);
  if (entry.kind >= pause && entry.kind != violation) {
    std::vector<ProcessId> others = part.places;
    if (std::erase(others, entry.subject) == 0) others.erase(others.begin());
    return world_label(run, part) + (others.empty() ? "" : ", like " + names_of(run.trace, others));
  }
  switch (entry.kind) {
    case request:
      return fmt::format("{}{} {}",
                         entry.answer < Answer::error ? "" : std::string(run.trace.name_of(entry.subject)) + "'s ",
                         command_of(run, entry), effect_of(run, part, true));
    case change:
      return change_clause(run, part, part.places.size() > 1).words;
    case late_copy:
      return entry.value == 1 ? "gets no copy" : "its copy is held up";
    case departure:
      return record_of(run, entry.subject, entry.lock) + " leaves the queue";
    case grant:
      return grant_label(run, step, entry);
    case decision:
      return decision_label(*entry.decision);
    case result:
      return result_words(part);
    case lease_end:
      return entry.value == 1 ? "lock is reported lost" : "lease expires";
    case release:
      return "begins to release";
    case job_due:
      return "a job is due";
    case violation:
      return is_liveness(entry.violation->check) && entry.at > entry.violation->at
                 ? fmt::format("{} for {}", title_of(entry.violation->check),
                               length_text(entry.at - entry.violation->at))
                 : std::string(title_of(entry.violation->check));
    default:
      return client_words(run, part);
  }
}

Tone tone_of(const Account& run, const Entry& entry) {
  using enum EntryKind;
  if (entry.kind == violation) return Tone::danger;
  if (entry.kind == rejection || entry.kind == abandon) return Tone::good;
  if (entry.is_fault() || entry.has_no_result() || entry.kind == resume || entry.kind == restart ||
      entry.kind == candidacy)
    return Tone::world;
  const bool ends_key = entry.kind == change && !entry.is_copy() && entry.changes.front().ends_key();
  const bool is_turn = entry.kind == server_event && words_of(run.fact_of(entry).kind).is_turn;
  const bool cuts_ttl = std::any_of(entry.changes.begin(), entry.changes.end(), [&entry](const KeyChange& one) {
    return entry.phase == Phase::inside && one.shortens_ttl() && one.left && *one.ttl < *one.left / 2;
  });
  return changes_foreign_key(entry) || cuts_ttl || ends_key || is_turn || entry.answer == Answer::unconfirmed ||
                 entry.kind == lease_end || entry.kind == failed_renewal || entry.kind == entry_without_lock ||
                 entry.kind == give_up || entry.kind == promotion || entry.kind == demotion || entry.kind == election ||
                 (entry.kind == grant && entry.peer)
             ? Tone::turn
             : Tone::plain;
}

}  // namespace

bool changes_foreign_key(const Entry& entry) {
  return std::any_of(entry.changes.begin(), entry.changes.end(), [&entry](const KeyChange& one) {
    return one.key == entry.lock && ((one.owner && one.owner != entry.subject) ||
                                     (entry.phase == Phase::asking && one.shortens_ttl() && one.left));
  });
}

std::string Clause::sentence() const {
  std::string text = words + '.';
  if (!keeps_case) text.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(text.front())));
  return text;
}

Clause clause_of(const Account& run, const Step& step, Viewpoint viewpoint) {
  return StepWriter(run, step, viewpoint).write();
}

std::string label_of(const Account& run, const Step& step) {
  constexpr std::size_t bytes_max = 72;
  std::string text = full_label(run, step);
  if (!step.repeats.empty())
    text = fmt::format("{} times{}: {}", step.repeats.size() + 1, step.others.empty() ? "" : ", with others", text);
  // Cut between two words, so that no name is.
  return text.size() <= bytes_max ? text : text.substr(0, text.rfind(' ', bytes_max)) + " ...";
}

std::string late_reply_of(const Account& run, const Step& step) {
  const Entry& request = step.last();
  if (!request.is_request() || step.entries.size() > 1 || request.answer < Answer::refused ||
      !request.exchange->reply || request.exchange->end != exports::Exchange::End::answered ||
      request.exchange->life.end - request.at < 1s)
    return "";
  return fmt::format("{} gets the reply only {} later.", run.trace.name_of(request.subject),
                     length_text(request.exchange->life.end - request.at));
}

const Entry& main_entry(const Step& step) { return *main_part(step).entry; }

ProcessId place_of(const Account& run, const Step& step) {
  const Entry& entry = main_entry(step);
  if (entry.violation != nullptr)
    return entry.violation->clients.empty() ? ProcessId() : entry.violation->clients.front();
  if (entry.cut != nullptr || entry.link_change != nullptr) return run.fact_of(entry).process;
  return entry.server && (entry.kind != EntryKind::request || entry.answer >= Answer::error) ? entry.server
                                                                                             : entry.subject;
}

Tone tone_of(const Account& run, const Step& step) {
  Tone tone = Tone::plain;
  for (const Part& part : step.parts) tone = std::max(tone, tone_of(run, *part.entry));
  return tone;
}

Duration as_told(Duration length) {
  Duration unit = std::chrono::abs(length) < 1ms ? Duration(1us) : Duration(1ms);
  while (std::chrono::abs(length) >= 1000 * unit && unit < 1s) unit *= 10;
  return (length + (length < 0s ? -unit : unit) / 2) / unit * unit;
}

std::string length_text(Duration length) { return duration_text(as_told(length), DurationStyle::brief); }

}  // namespace lockstep::account
