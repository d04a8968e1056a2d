#include "lab/real_run/fact_rules.hpp"

#include "lab/input/limits.hpp"
#include "sim/kernel/clock_segment.hpp"
#include "sim/trace/wire_operations.hpp"

namespace lockstep::real {
namespace {

/// Such numbers can be added to and subtracted from each other. As a wall clock's reading, the last is in 2096.
bool is_moderate(std::int64_t number) {
  return number >= -1'000'000'000'000'000'000 && number <= 4'000'000'000'000'000'000;
}

bool has_numbers_in_range(const Fact& fact) {
  switch (fact.kind) {
    case FactKind::monotonic_clock_set:
    case FactKind::wall_clock_set:
      return is_moderate(fact.value) && fact.extra >= ClockSegment::rate_min && fact.extra <= ClockSegment::rate_max;
    case FactKind::granted:
    case FactKind::extended:
      return is_moderate(fact.value) || fact.value == never_ends;
    case FactKind::key_set:
    case FactKind::key_retimed:
      return is_moderate(fact.value);
    case FactKind::acquire_started:
      return fact.value >= 0;
    case FactKind::slowed:
    case FactKind::link_changed:
    case FactKind::slow_command_began:
    case FactKind::message_lost:
      return fact.value >= 0 && fact.extra >= 0 && is_moderate(fact.value) && is_moderate(fact.extra);
    case FactKind::job_due:
    case FactKind::job_begun:
    case FactKind::job_ended:
      return fact.value >= 1 && static_cast<double>(fact.value) <= 10 * limits::jobs;
    default:
      return true;
  }
}

}  // namespace

std::string_view FactRules::objection_to(const Fact& fact) {
  using enum FactKind;
  if (fact.at < trace_.end()) return "is earlier than the event before it";
  if (!trace_.facts().empty() && trace_.facts().back().kind == ended) return "follows the end of the run";
  if (!has_numbers_in_range(fact)) return R"(has a "value" or "extra" that is out of range)";
  if (!fact.process && fact.kind != ended && fact.kind != job_due) return "needs a process";
  switch (fact.kind) {
    case stopped:
    case suspended:
    case resumed:
    case crashed:
    case restarted:
      return about_process(fact);
    case message_sent:
    case message_delivered:
    case message_lost:
      return about_message(fact);
    case link_cut:
    case link_healed:
    case link_changed:
      return fact.peer ? "" : "needs a peer";
    case acquire_started:
    case granted:
    case refused:
    case extended:
    case extension_failed:
    case lease_abandoned:
    case release_started:
    case released:
    case entered_without_lock:
    case left_without_lock:
      return about_lock(fact);
    case key_set:
    case key_retimed:
    case key_deleted:
    case key_expired:
      return fact.resource && !is_client(fact.process) ? "" : "needs a server and a resource";
    case store_read:
    case store_written:
    case store_rejected:
      return fact.resource && !is_client(fact.process) && is_client(fact.peer)
                 ? ""
                 : "needs a store, a client and a resource";
    default:
      return "";
  }
}

std::string_view FactRules::about_process(const Fact& fact) {
  switch (fact.kind) {
    case FactKind::resumed:
      return paused_.erase(fact.process) != 0 ? "" : "is of a process that is not paused";
    case FactKind::restarted:
      return crashed_.erase(fact.process) != 0 ? "" : "is of a process that has not crashed";
    case FactKind::crashed:
      paused_.erase(fact.process);
      return crashed_.insert(fact.process).second ? "" : "is of a process that is down";
    default:
      paused_.insert(fact.process);
      return "";
  }
}

std::string_view FactRules::about_message(const Fact& fact) {
  if (!fact.peer || !fact.message) return "needs a peer and a message";
  if (fact.kind == FactKind::message_sent) {
    if (wire::op::all.has(fact.operation) && fact.outcome != Outcome::none) return "of this operation has no outcome";
    sent_.emplace(fact.message, fact.process, fact.peer);
    return "";
  }
  const bool was_sent = fact.kind == FactKind::message_lost ? sent_.contains({fact.message, fact.process, fact.peer})
                                                            : sent_.contains({fact.message, fact.peer, fact.process});
  return was_sent ? "" : "is of a message that was not sent between these processes";
}

std::string_view FactRules::about_lock(const Fact& fact) {
  if (!is_client(fact.process) || !fact.resource) return "needs a client and a resource";
  if (crashed_.contains(fact.process)) return "is of a process that is down";
  if (fact.kind == FactKind::acquire_started) {
    const bool is_new = fact.acquisition && attempts_.insert({fact.acquisition, {fact.process, fact.resource}}).second;
    return is_new ? "" : "needs a new acquisition";
  }
  // A program may release or renew a lock that it does not hold.
  if (!fact.acquisition && (fact.kind == FactKind::release_started || fact.kind == FactKind::released ||
                            fact.kind == FactKind::extension_failed))
    return "";
  const auto found = attempts_.find(fact.acquisition);
  if (found == attempts_.end() || found->second.client != fact.process || found->second.lock != fact.resource)
    return "is of an acquisition that this client has not started for this lock";
  FactKind& answer = found->second.answer;
  if (fact.kind == FactKind::granted || fact.kind == FactKind::refused) {
    if (answer != FactKind::acquire_started) return "is of an acquisition that was granted or refused before";
    answer = fact.kind;
  }
  if (fact.kind == FactKind::extended && answer != FactKind::granted) return "is of a lease that was not granted";
  return "";
}

}  // namespace lockstep::real
