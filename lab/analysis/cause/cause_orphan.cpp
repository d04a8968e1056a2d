// Why a key that kept clients waiting had no holder: what became of the acquire that wrote it, or of its release.
#include "lab/analysis/cause/cause_index.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::exports {
namespace {

class Orphan {
 public:
  Orphan(const CauseIndex& run, const KeyLease& key, TimeSpan wait)
      : run_(run), key_(key), wait_(wait), owner_(run.owner_of(key)), set_(key.life.begin) {
    for (const KeyLease* copy : run.keys(key.resource, key.life)) {
      if (copy->token != key.token || run.owner_of(*copy) != owner_) continue;
      const auto same =
          std::find_if(copies_.begin(), copies_.end(), [copy](const KeyLease* one) { return one->node == copy->node; });
      if (same == copies_.end())
        copies_.push_back(copy);
      else if (copy->life.begin <= key.life.begin)
        *same = copy;
    }
    if (run.is_replicated())
      for (const KeyLease* copy : copies_) set_ = std::min(set_, copy->life.begin);
    if (!owner_) return;
    hold_ = run.hold(run.trace.facts()[key.fact].acquisition);
    if (hold_ == nullptr || hold_->client != owner_) hold_ = run.last_attempt(owner_, key.resource, set_);
    if (const Hold* granted = run.last_grant(owner_, key.resource, wait.begin);
        granted != nullptr && granted->token == key.token && granted->believed_until >= set_)
      hold_ = granted;
  }

  Cause find() const {
    Cause cause = origin();
    if (cause.mechanism != Mechanism::lost_wakeup && cause.mechanism != Mechanism::self_blocked) add_lifetime(cause);
    if (hold_ == nullptr || cause.mechanism == Mechanism::lost_wakeup) return cause;
    const TrueTime until =
        std::max(set_ + (hold_->granted ? 0s : 1s), wait_.begin);  // with the requests that follow the write
    if (cause.mechanism != Mechanism::crashed_holder && cause.mechanism != Mechanism::paused_client) {
      if (!names_fault(cause) && hold_->release != Outcome::yes) add_faults_of_attempt(run_, *hold_, until, cause);
      // A new master may have a key that the old one had removed.
      const bool has_moved = std::any_of(copies_.begin(), copies_.end(),
                                         [&](const KeyLease* copy) { return copy->life.end < key_.life.end - 1s; });
      if (has_moved || !names_fault(cause))
        add_faults(cause, run_.failovers(FactKind::role_changed, {hold_->asked, wait_.begin + wait_.length() / 2}));
    }
    if (key_.end == KeyLease::End::expired)  // a new leader counts the TTL anew
      add_faults(cause, run_.failovers(FactKind::elected, {until, key_.life.end}));
    return cause;
  }

 private:
  Cause because(Mechanism mechanism, std::string_view pattern, TrueTime at, TrueTime until = {}) const {
    return {mechanism, {{.pattern = pattern, .who = owner_, .whom = key_.node, .at = at, .until = until}}};
  }
  Cause with_faults(Cause cause, TimeSpan window) const {
    Disturbances faults = run_.delays_of(owner_, window);
    std::erase_if(faults, [&](const Disturbance& one) {
      return one.request == nullptr ? !one.is_pause() || cause.mechanism != Mechanism::discarded_grant
                                    : run_.has_role(one.request->server, Role::store);
    });
    add_faults(cause, faults);
    return cause;
  }

  /// Those who share a lock may share its key, which then outlives the release of the one who created it.
  std::optional<Cause> other_sharer() const {
    if (hold_ == nullptr || hold_->others_max == 0 || hold_->release != Outcome::yes) return std::nullopt;
    const AcquisitionId creator = run_.trace.facts()[key_.fact].acquisition;
    for (const Hold& one : run_.story.holds) {
      if (one.resource != key_.resource || one.others_max == 0 || one.refused || one.release == Outcome::yes) continue;
      const TrueTime ended = one.wait(run_.story.end).end;  // with the grant, or with a crash
      if (ended <= wait_.begin && (ended >= set_ || one.acquisition == creator))
        return Cause{Mechanism::orphaned_key,
                     {{.pattern = "no successful release followed {who}'s shared acquire at {at}",
                       .who = one.client,
                       .at = one.asked}}};
    }
    return std::nullopt;
  }

  Cause origin() const {
    if (!owner_) return because(Mechanism::orphaned_key, "the lock had no known owner", set_);
    if (const std::optional<Cause> cause = other_sharer()) return *cause;
    const bool was_held = hold_ != nullptr && hold_->granted && *hold_->granted <= wait_.begin;
    if (was_held && hold_->release == Outcome::yes)
      for (const Fact* load : run_.events(FactKind::data_loaded, {hold_->believed_until, key_.life.begin}))
        if (const Condition* crash = run_.condition(key_.node, Condition::Trouble::crashed, {load->at, load->at});
            load->process == key_.node && crash != nullptr) {
          Cause cause =
              because(Mechanism::key_restored,
                      "{whom} restarted at {at} and restored {who}'s key, which {who} had released", load->at);
          add_fault(cause, run_.crash_as(*crash, "{who} {detail} at {at}"));
          return cause;
        }
    if (was_held && hold_->end == Hold::End::released && !hold_->release && !key_.retimed.empty() &&
        key_.retimed.back() > hold_->believed_until && run_.is_down(owner_, key_.retimed.back()))
      return because(Mechanism::orphaned_key, "{who}'s release at {at} did not free the lock", hold_->believed_until);
    const TrueTime since = hold_ == nullptr ? set_ : hold_->asked;
    for (const Condition* crash : run_.conditions({since, wait_.begin + wait_.length() / 10}))
      if (crash->process == owner_ && crash->kind == Condition::Trouble::crashed && crash->span.begin >= since &&
          (hold_ == nullptr || (!hold_->release && !hold_->refused)))
        return {Mechanism::crashed_holder, {run_.crash_as(*crash, "{who} {detail} at {at}")}};
    if (hold_ == nullptr) return because(Mechanism::orphaned_key, "{who} last wrote the lock at {at}", set_);
    if (const Disturbance pause = run_.pause_of(owner_, wait_);
        pause.overlap * 2 > wait_.length() && !hold_->refused && (!was_held || released_at() >= pause.effect.end))
      return {Mechanism::paused_client, {pause.evidence}};
    return was_held ? after_release() : without_grant();
  }

  TrueTime released_at() const {
    for (const Fact* end : run_.events(FactKind::released, {hold_->believed_until, wait_.end}))
      if (end->acquisition == hold_->acquisition) return end->at;
    return wait_.end;
  }

  Cause after_release() const {
    const TrueTime left = hold_->believed_until, released = released_at();
    // A release may write a key itself, such as a semaphore's counter.
    for (const Exchange* request : run_.requests(owner_, {set_, set_}))
      if (request->life.begin == left && request->executed == set_ && set_ > left && run_.delays_of(*request).empty())
        return because(Mechanism::unknown, "{who}'s release took effect at {at}", set_);
    if (set_ > left)
      return with_faults(because(Mechanism::late_request,
                                 "{who}'s request did not reach {whom} until {at}, after {who} had finished", set_),
                         {hold_->asked, set_});
    const bool has_abandoned = hold_->end == Hold::End::abandoned;
    if (hold_->release ? hold_->release == Outcome::no && released == left : has_abandoned)  // no time for a request
      return with_faults(because(Mechanism::orphaned_key,
                                 has_abandoned ? "{who} lost its lease, abandoned its work at {at}, and sent no release"
                                               : "{who} finished at {at}, and sent no release",
                                 left, left),
                         {hold_->asked, left});
    if (released > wait_.begin + wait_.length() / 2)
      return with_faults(because(Mechanism::hung_release,
                                 "{who} began its release at {at}, and was still in it at {until}", left, released),
                         {left, released});
    if (hold_->release != Outcome::yes)
      return with_faults(because(Mechanism::lost_release,
                                 has_abandoned ? "{who} abandoned its work at {at}, but its release failed"
                                               : "{who} finished at {at}, but its release failed",
                                 left),
                         {left, released});
    if (const Disturbance fault = run_.server_fault({left, released}); fault && run_.is_replicated())
      return {Mechanism::orphaned_key,
              {fault.evidence,
               {.pattern = "{who}'s release at {at} did not free the lock on {whom}",
                .who = owner_,
                .whom = key_.node,
                .at = left}}};
    return with_faults(because(Mechanism::orphaned_key, "{who}'s release at {at} did not free the lock", left),
                       {hold_->asked, released});
  }

  /// The acquire wrote the key, or reached the head of a queue, but did not return the lock.
  Cause without_grant() const {
    const auto is_refused = [this](const Exchange& one) { return run_.story.trips[*one.reply].outcome == Outcome::no; };
    const Exchange *write = nullptr, *unanswered = nullptr, *repeated = nullptr, *last = nullptr;
    for (const Exchange* one : run_.requests(owner_, {hold_->asked, wait_.begin + wait_.length() / 2})) {
      const Trip& trip = run_.trip_of(*one);
      if (trip.resource != key_.resource || trip.sent < hold_->asked) continue;
      last = one;
      if (words_of(trip.operation).use != Use::locking || trip.arrivals.empty()) continue;
      if (trip.arrivals.front() <= set_ && (!one->reply || run_.story.trips[*one->reply].sent >= set_) &&
          (one->server == key_.node || run_.is_replicated()) &&
          (write == nullptr || write->executed != set_))  // others may be queued behind it
        write = one;
      if (!run_.is_answered(*one) && unanswered == nullptr) unanswered = one;
      if (run_.is_answered(*one) && unanswered != nullptr &&
          (repeated == nullptr || repeated->life.end < set_ || (is_refused(*repeated) && !is_refused(*one))))
        repeated = one;
    }
    const TimeSpan attempt{hold_->asked, std::max(set_, wait_.begin)};
    if (last != nullptr && last != write && (last->life.end - wait_.begin) * 2 > wait_.length() &&
        last->life.length() * 2 > wait_.length() && run_.delays_of(*last).empty() &&
        !(run_.is_answered(*last) && key_.ended_by == owner_)) {
      if (repeated == nullptr && write == nullptr && unanswered != nullptr)
        return with_faults(because(Mechanism::lost_reply,
                                   "{who} got no result for its request at {until}, and its key got the lock at {at}",
                                   set_, unanswered->life.begin),
                           unanswered->life);
      if (repeated == nullptr && write != nullptr)
        return because(Mechanism::self_blocked,
                       "{who}'s acquire took effect at {at}, but {who} then waited behind its own key", set_);
      for (const Exchange* earlier : run_.requests(owner_, {set_, set_}))
        if (repeated == nullptr && earlier->executed && *earlier->executed < set_ && run_.is_answered(*earlier) &&
            run_.story.trips[*earlier->reply].sent >= set_ && earlier->life.end <= last->life.begin &&
            earlier->life.length() > 100ms && run_.delays_of(*earlier).empty())
          return because(
              Mechanism::discarded_grant,
              "{who} was woken when the lock passed to it at {at}, but began to wait again with its request at {until}",
              set_, last->life.begin);
      if (repeated == nullptr && last->executed > set_)
        return because(Mechanism::lost_wakeup,
                       "the lock passed to {who} at {at}, before its request at {until} to wait for a notification "
                       "arrived; {who} was not woken",
                       set_, last->life.begin);
      if (repeated == nullptr)
        return because(Mechanism::lost_wakeup,
                       "the lock passed to {who} at {at}, but {who} was not woken and still waited at {until}", set_,
                       std::min(last->life.end, wait_.end));
      return with_faults(
          because(Mechanism::self_blocked,
                  "{who} got no result for its request at {at}, sent another at {until}, and then waited "
                  "behind its own key",
                  unanswered->life.begin, repeated->life.begin),
          unanswered->life);
    }
    if (write == nullptr)
      return with_faults(
          because(Mechanism::orphaned_key, "{who}'s key got the lock at {at}, but its acquire did not return it", set_),
          attempt);
    if (write->end == Exchange::End::timed_out && write->life.end < run_.trip_of(*write).arrivals.front())
      return with_faults(because(Mechanism::late_request,
                                 "{who}'s request did not reach {whom} until {at}, after {who} had given up", set_),
                         write->life);
    if (!run_.is_answered(*write) || write->life.end >= wait_.end - wait_.length() / 2)
      return with_faults(because(Mechanism::lost_reply,
                                 "{who}'s acquire took effect at {at}, but no reply reached {who} in time", set_),
                         write->life);
    const bool is_complete = run_.is_replicated() || std::ssize(copies_) * 2 > run_.nodes_asked(*hold_);
    for (const Exchange* next : run_.requests(owner_, {write->life.end, write->life.end}))
      if (is_complete && next->life.begin == write->life.end && run_.trip_of(*next).resource &&
          run_.trip_of(*next).round == 0 && !run_.is_answered(*next))
        return with_faults(because(Mechanism::orphaned_key,
                                   "{who}'s acquire took effect at {at}, but its next request at {until} got no reply",
                                   set_, next->life.begin),
                           next->life);
    return with_faults(
        because(is_complete ? Mechanism::discarded_grant : Mechanism::orphaned_key,
                "{who}'s acquire took effect at {at} and was answered, but did not return the lock", set_),
        {write->life.begin, std::max(write->life.end, last == write ? set_ : wait_.begin)});
  }

  bool leads_to_grant(const Fact& write) const {
    const Hold* attempt = run_.last_attempt(write.peer, key_.resource, write.at);
    return attempt != nullptr && attempt->granted >= write.at &&
           run_.sent_by(write.peer, {write.at, *attempt->granted - 1ns}).empty();
  }

  void add_lifetime(Cause& cause) const {
    for (const Fact* renewal : run_.events(FactKind::key_retimed, {wait_.begin, std::min(wait_.end, key_.life.end)}))
      if (renewal->process == key_.node && renewal->resource == key_.resource && renewal->token == key_.token &&
          renewal->peer != owner_ && run_.has_role(renewal->peer, Role::client) && !leads_to_grant(*renewal))
        return cause.evidence.push_back({.pattern = "attempts by {who} reset the key's TTL",
                                         .who = renewal->peer,
                                         .at = renewal->at,
                                         .event = FactKind::key_retimed,
                                         .label = "attempts by {who} reset the key's TTL"});
    Evidence place{.pattern = "{detail} key, which had no TTL, remained on {group}",
                   .detail = owner_ ? std::string(run_.trace.name_of(owner_)) + "'s" : "its"};
    const auto ends_with_key = [this](const KeyLease* copy) {
      return copy->end == key_.end && std::chrono::abs(copy->life.end - key_.life.end) < 100ms &&
             (copy->node == key_.node || !run_.is_down(copy->node, key_.life.end - 1ns));
    };
    // A follower that catches up during the wait would move the key's begin to then.
    const auto is_in_time = [&](const KeyLease* copy) {
      return ends_with_key(copy) && copy->life.begin < std::max(set_, wait_.begin) + 100ms;
    };
    const bool omits_late = run_.is_replicated() && std::any_of(copies_.begin(), copies_.end(), is_in_time);
    bool has_ttl = false;
    for (const KeyLease* copy : copies_) {
      if (omits_late ? is_in_time(copy) : ends_with_key(copy)) place.group.push_back(copy->node);
      if (run_.trace.facts()[copy->fact].value != no_deadline || !copy->retimed.empty() ||
          copy->end == KeyLease::End::expired)
        has_ttl = true;
    }
    if (has_ttl) place.pattern = "{detail} key remained on {group}";
    if (!has_ttl) place.label = "sets {detail} key without a TTL";
    cause.evidence.push_back(place);
    if (has_ttl && place.group.size() == 1 && run_.is_replicated() &&
        run_.clock_offset(key_.node, key_.life.begin) < 0s)
      run_.add_clock_offset(key_.node, key_.life.begin, cause);
    Evidence since{.pattern = " from {at}", .kind = Evidence::Kind::context, .event = FactKind::key_set};
    for (const KeyLease* copy : copies_)
      if (std::count(place.group.begin(), place.group.end(), copy->node) > 0)
        since.at = std::max(since.at, copy->life.begin);
    cause.evidence.push_back(since);
    Evidence end{.pattern = " until {at}", .who = key_.ended_by, .at = key_.life.end};
    if (key_.life.end >= run_.story.end)
      end.pattern = " until the end of the run";
    else if (key_.end == KeyLease::End::overwritten && run_.has_role(key_.ended_by, Role::client))
      end.pattern = " until {who} overwrote it at {at}";
    else if (key_.end == KeyLease::End::expired)
      end = {.pattern = " until it expired at {at}", .at = key_.life.end, .kind = Evidence::Kind::expiry};
    cause.evidence.push_back(end);
    if (!has_ttl) return;
    for (const Evidence& clock : run_.clock_faults(key_.node, ClockKind::wall, key_.life, -1, wait_.length() / 20))
      add_fault(cause, clock);
    // Some locks take the deadline from their client's clock.
    const Duration ahead = run_.clock_offset(owner_, set_);
    const Duration ttl =
        Duration(run_.trace.facts()[key_.fact].value) - run_.story.clocks.read(key_.node, ClockKind::wall, set_);
    if (ahead * 4 > wait_.length() && ttl > ahead)
      add_fault(cause, run_.offset_as(owner_, set_, "{who}'s clock was {length} {detail}"));
  }

  const CauseIndex& run_;
  const KeyLease& key_;
  TimeSpan wait_;
  ProcessId owner_;
  TrueTime set_;  // on a replicated service, the time of the first copy
  std::vector<const KeyLease*> copies_;
  const Hold* hold_ = nullptr;
};

}  // namespace

Cause cause_of_orphan(const CauseIndex& run, const KeyLease& key, TimeSpan wait) {
  return Orphan(run, key, wait).find();
}

}  // namespace lockstep::exports
