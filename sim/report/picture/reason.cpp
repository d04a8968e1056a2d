#include "sim/report/picture/reason.hpp"

#include <utility>

#include "sim/report/picture/reason_words.hpp"

namespace lockstep::picture {
namespace {

using exports::Condition;
using exports::Hold;
using exports::KeyLease;

class Reason : ReasonWords {
 public:
  using ReasonWords::ReasonWords;

  std::string two_inside() const {
    const Hold* first = nullptr;
    const Hold* second = nullptr;
    for (const Hold& hold : story_.holds) {
      if (hold.resource != violation_.resource || !hold.granted || *hold.granted > violation_.at ||
          hold.believed_until <= violation_.at || !is_involved(hold.client))
        continue;
      if (first == nullptr || *hold.granted < *first->granted) second = std::exchange(first, &hold);
      else second = &hold;
    }
    if (first == nullptr || second == nullptr) return "";
    // The lease that ended tells more than the order of the grants.
    if (!has_lapsed(*first) && has_lapsed(*second)) std::swap(first, second);
    return has_lapsed(*first) ? lapsed(*first) : lost(*first, *second);
  }

  std::string without_lock() const {
    // The violation's event is the later entry. If that is a grant, the other client is the one without the lock.
    const Fact& entry = trace_.facts()[violation_.fact];
    const bool entered_last = entry.kind == FactKind::entered_without_lock;
    const Hold* failed = nullptr;
    for (const Hold& hold : story_.holds)
      if (hold.resource == violation_.resource && hold.refused && *hold.refused <= violation_.at &&
          is_involved(hold.client) && (hold.client == entry.process) == entered_last)
        failed = &hold;
    if (failed == nullptr) return "";
    return fmt::format("{} failed to acquire {} at {} and entered the critical section anyway", name(failed->client),
                       quoted(trace_, failed->resource), words_of(*failed->refused));
  }

  std::string late_write() const {
    const Fact& written = trace_.facts()[violation_.fact];
    for (const exports::Trip& trip : story_.trips)
      if (trip.message == written.message && trip.from == written.peer && !trip.is_reply && !trip.arrivals.empty() &&
          trip.arrivals.front() - trip.sent > 1s)
        return fmt::format("{} sent that write at {}, and it was in flight for {}", name(trip.from),
                           words_of(trip.sent), exports::short_length(trip.arrivals.front() - trip.sent));
    return "";
  }

 private:
  bool is_involved(ProcessId client) const {
    return std::find(violation_.clients.begin(), violation_.clients.end(), client) != violation_.clients.end();
  }
  bool has_lapsed(const Hold& hold) const {
    return std::any_of(hold.lapses.begin(), hold.lapses.end(),
                       [this](const TimeSpan& lapse) { return lapse.begin <= violation_.at; });
  }

  /// When the validity ended that was over then; a later renewal may have begun a new one.
  TrueTime end_of_lease(const Hold& hold) const {
    TrueTime end = hold.valid_until;
    for (const TimeSpan& lapse : hold.lapses)
      if (lapse.begin <= violation_.at) end = std::min(hold.valid_until, lapse.begin);
    return end;
  }

  std::string lapsed(const Hold& first) const {
    const std::string who = name(first.client);
    const TrueTime ended = end_of_lease(first);
    for (const Condition& condition : story_.conditions)
      if (condition.process == first.client && condition.kind != Condition::Trouble::crashed &&
          *first.granted >= first.valid_until && condition.span.begin < *first.granted &&
          condition.span.end > first.asked)
        return fmt::format("{} was paused from {} to {}, and its lease expired before it read the replies",
                           who, words_of(condition.span.begin), words_of(condition.span.end));
    if (*first.granted >= first.valid_until)
      return fmt::format("{}'s lease had already expired when its acquire returned", who);
    for (const Condition& condition : story_.conditions) {
      if (!covers(condition.span, ended)) continue;
      const std::string span =
          fmt::format("from {} to {}", words_of(condition.span.begin), words_of(std::min(condition.span.end, story_.end)));
      if (condition.process == first.client &&
          (condition.kind == Condition::Trouble::stopped || condition.kind == Condition::Trouble::suspended))
        return fmt::format("{} was paused {}; its lease expired at {}, and {} did not recheck it", who, span,
                           words_of(ended), who);
      if (condition.kind == Condition::Trouble::occupied)
        return fmt::format("{} was blocked by a slow command {}, so {} could not renew its lease", name(condition.process),
                           span, who);
    }
    const std::string longer = exports::short_length(std::min(first.believed_until, story_.end) - ended);
    if (first.extended.empty())
      return fmt::format("{} kept working {} past its {} lease without checking for expiry", who, longer,
                         exports::short_length(ended - *first.granted));
    const std::string late =
        fmt::format("it expired at {}, and {} kept working for another {}", words_of(ended), who, longer);
    for (const exports::Cut& cut : story_.cuts)
      if (covers(cut.span, ended) &&
          std::any_of(cut.links.begin(), cut.links.end(), [&](const exports::Cut::Link& link) {
            return link.from == first.client || link.to == first.client;
          }))
        return fmt::format("{} could not renew its lease because {} from {} to {}; {}", who,
                           cut.is_held ? "its messages were stalled" : "it was partitioned", words_of(cut.span.begin),
                           words_of(std::min(cut.span.end, story_.end)), late);
    return fmt::format("{} did not renew its lease in time; {}", who, late);
  }

  /// What became of the keys of one whose lease is good.
  std::string lost(const Hold& first, const Hold& second) const {
    const std::string who = name(first.client);
    std::vector<std::string> said;
    std::vector<ProcessId> had, expired;
    bool is_alive = false, by_clock = false;
    TrueTime expired_at{};
    for (const KeyLease& key : story_.keys) {
      if (key.resource != first.resource || key.token != first.token || key.life.begin > violation_.at) continue;
      had.push_back(key.node);
      is_alive = is_alive || (key.life.end > violation_.at && !is_down(key.node, violation_.at));
      if (key.life.end > violation_.at) continue;
      by_clock = by_clock || (key.end == KeyLease::End::expired && !clock_of(key).empty());
      if (key.end == KeyLease::End::expired && clock_of(key).empty()) {
        expired.push_back(key.node);
        expired_at = std::max(expired_at, key.life.end);
      } else if (const std::string fate = fate_of(key, who); !fate.empty()) {
        said.push_back(fate);
      }
    }
    if (!expired.empty()) {
      std::string words = fmt::format("{}'s key had expired on {} at {}", who, names_of(trace_, expired),
                                      words_of(expired_at));
      for (const exports::ClockStep& step : story_.clock_steps)
        if (step.process == first.client && step.at <= violation_.at && step.by < Duration(0))
          words = fmt::format("{}'s clock jumped back by {}, so it overestimated its lease; {}", who,
                              exports::short_length(-step.by), words);
      said.push_back(std::move(words));
    }
    // With a master on each side a record that is gone somewhere is not the point.
    if (const std::string masters = other_master(first, second, had); !masters.empty() && !by_clock && (is_alive || said.empty()))
      return masters;
    if (said.empty() && had.empty()) return fmt::format("no server had a record of {}'s lock", who);
    if (said.empty()) {
      std::string words = prolonged_by(second, first);
      if (words.empty()) words = other_nodes(first, second);
      if (words.empty() && is_alive)
        words = fmt::format("{}'s key still existed, but {} entered the critical section anyway", who, name(second.client));
      return words;
    }
    std::string words = said.front();
    for (std::size_t i = 1; i < std::min<std::size_t>(said.size(), 2); ++i) words += "; " + said[i];
    if (said.size() > 2) words += fmt::format("; and {} more", said.size() - 2);
    return expired.empty() ? words + votes_left(first, who) : words;
  }

  /// One that has no record, and has prolonged the other's instead; empty: it was not like that.
  std::string prolonged_by(const Hold& one, const Hold& other) const {
    for (const KeyLease& key : story_.keys)
      if (key.resource == one.resource && key.token == one.token && covers(key.life, violation_.at)) return "";
    for (const Fact& fact : trace_.facts()) {
      if (fact.kind != FactKind::key_retimed || fact.peer != one.client || fact.resource != one.resource) continue;
      for (const KeyLease& key : story_.keys)
        if (key.node == fact.process && key.token == other.token && covers(key.life, fact.at) && fact.at <= violation_.at)
          return fmt::format("{}'s keys were gone; {} renewed {}'s keys at {}, mistaking them for its own", name(one.client),
                             name(one.client), name(other.client), words_of(fact.at));
    }
    return "";
  }

  /// How many servers were asked for it in one round.
  std::size_t asked_for(const Hold& hold) const {
    std::vector<ProcessId> asked;
    for (const exports::Trip& trip : story_.trips)
      if (trip.acquisition == hold.acquisition && !trip.is_reply && trip.round != 0 &&
          std::find(asked.begin(), asked.end(), trip.to) == asked.end())
        asked.push_back(trip.to);
    return asked.size();
  }

  /// Two majorities of different nodes, as while a new version is rolled out; empty where both asked the same number.
  std::string other_nodes(const Hold& first, const Hold& second) const {
    const std::size_t one = asked_for(first), other = asked_for(second);
    if (one == other || one < 2 || other < 2) return "";
    return fmt::format("{} used {} nodes and {} used {}, so their majorities need not intersect", name(first.client), one,
                       name(second.client), other);
  }

  /// What is wrong with the clock of the node on which a key expired; empty: nothing that is known.
  std::string clock_of(const KeyLease& key) const {
    for (const exports::ClockStep& step : story_.clock_steps)
      if (step.process == key.node && step.clock == ClockKind::wall && covers(key.life, step.at))
        return fmt::format("jumped {} ahead", exports::short_length(step.by));
    for (const exports::ClockRate& rate : story_.clock_rates)
      if (rate.process == key.node && rate.clock == ClockKind::wall && rate.ppb > 0 && rate.at <= key.life.end)
        return fmt::format("ran {} fast", exports::rate_words(rate.ppb).substr(1));
    for (const exports::ClockOffset& offset : story_.clock_offsets)
      if (offset.process == key.node && offset.by > Duration(0))
        return fmt::format("was {} ahead", exports::short_length(offset.by));
    return "";
  }

  /// "bob, whose clock is 12 s ahead,": what made a client take another one's key.
  std::string with_excuse(ProcessId client, TrueTime at) const {
    if (const std::string clock = offset_words(client, at); !clock.empty())
      return fmt::format("{}, whose clock was {},", name(client), clock);
    for (const Condition& condition : story_.conditions)
      if (condition.process == client && condition.kind == Condition::Trouble::stopped && condition.span.end <= at &&
          condition.span.end + 1s > at && condition.span.length() > 100ms)
        return fmt::format("{}, after a pause of {},", name(client),
                           exports::short_length(condition.span.length()));
    const Hold* own = nullptr;
    for (const Hold& hold : story_.holds) {
      if (hold.client != client || hold.resource != violation_.resource || !hold.granted) continue;
      if (*hold.granted <= at) own = &hold;
      else if (hold.asked <= at) return name(client);  // this is how it got the lock
    }
    if (own == nullptr) return name(client) + ", which had not acquired the lock,";
    return own->valid_until <= at ? name(client) + ", whose own lease had expired," : name(client);
  }

  /// "alice was left with 2 of 5 nodes"; empty where there is no counting of votes.
  std::string votes_left(const Hold& first, const std::string& who) const {
    std::size_t left = 0;
    const std::size_t asked = asked_for(first);
    for (const Fact& fact : trace_.facts())
      if (fact.kind == FactKind::role_changed) return "";
    for (const KeyLease& key : story_.keys)
      left += key.resource == first.resource && key.token == first.token && key.life.begin <= violation_.at &&
                      key.life.end > violation_.at
                  ? 1
                  : 0;
    return asked < 3 ? "" : fmt::format("; {} was left with {} of {} nodes", who, left, asked);
  }

  /// Of the node that had the key; empty: it ended while the node was well.
  std::string crash_with(const KeyLease& key, const std::string& who) const {
    for (const Condition& condition : story_.conditions)
      if (condition.process == key.node && condition.kind == Condition::Trouble::crashed &&
          condition.span.begin <= std::min(violation_.at, key.life.end) && condition.span.end >= key.life.end)
        return fmt::format("{} crashed at {} {} {}'s key", name(key.node), words_of(condition.span.begin),
                           condition.span.end <= violation_.at ? "and restarted without" : "and lost", who);
    return "";
  }

  std::string fate_of(const KeyLease& key, const std::string& who) const {
    const std::string node = name(key.node), at = words_of(key.life.end);
    switch (key.end) {
      case KeyLease::End::deleted:
        if (!key.ended_by) {
          const std::string crash = crash_with(key, who);
          return crash.empty() ? fmt::format("{} revoked {}'s lock at {}", node, who, at) : crash;
        }
        if (trace_.role_of(key.ended_by) != Role::client) return "";
        if (key.ended_by == owner_of(key)) return late_release(key, who);
        return fmt::format("{} deleted {}'s key on {} at {}", with_excuse(key.ended_by, key.life.end), who, node, at);
      case KeyLease::End::overwritten:
        if (!key.ended_by || trace_.role_of(key.ended_by) != Role::client) return "";
        return fmt::format("{} overwrote {}'s key on {} at {}", with_excuse(key.ended_by, key.life.end),
                           who, node, at);
      case KeyLease::End::expired:
        return fmt::format("{}'s clock {}, so {}'s key expired there at {}", node, clock_of(key), who, at);
      case KeyLease::End::lost: {
        for (const Fact& fact : trace_.facts())
          if (fact.kind == FactKind::key_evicted && fact.process == key.node && fact.token == key.token)
            return fmt::format("{} reached its memory limit and evicted {}'s key at {}", node, who, at);
        const std::string crash = crash_with(key, who);
        return crash.empty() ? fmt::format("{} lost {}'s key at {}", node, who, at) : crash;
      }
      case KeyLease::End::moved:
      case KeyLease::End::alive:
        break;
    }
    return "";
  }

  /// A client that has the lock again, and whose request to give it back was carried out only now; empty: it was not late.
  std::string late_release(const KeyLease& key, const std::string& who) const {
    const Fact* release = nullptr;
    for (const Fact& fact : trace_.facts())
      if (fact.kind == FactKind::release_started && fact.process == key.ended_by && fact.resource == key.resource &&
          fact.at <= key.life.end)
        release = &fact;
    if (release == nullptr || key.life.end - release->at <= 1s) return "";
    return fmt::format("{} sent a release at {}, but {} did not delete its key until {}", who, words_of(release->at),
                       name(key.node), words_of(key.life.end));
  }

  /// The last time before `at` that it became a master after having been none; nothing: it has always been one.
  const Fact* promotion_of(ProcessId node, TrueTime at) const {
    const Fact* found = nullptr;
    for (const Fact& fact : trace_.facts())
      if (fact.kind == FactKind::role_changed && fact.value == 1 && fact.process == node && fact.at <= at)
        found = &fact;
    return found;
  }

  /// Two masters: one that never had the key or threw it away, or one that does not know that it was replaced.
  std::string other_master(const Hold& first, const Hold& second, const std::vector<ProcessId>& had) const {
    const std::string who = name(first.client);
    for (const KeyLease& key : story_.keys) {
      if (key.resource != second.resource || key.token != second.token || key.life.begin > *second.granted) continue;
      if (const Fact* promotion = promotion_of(key.node, key.life.begin)) {
        for (const KeyLease& copy : story_.keys)
          if (copy.resource == first.resource && copy.token == first.token && copy.end == KeyLease::End::moved)
            return fmt::format("{}'s key had migrated to {} at {}; {}, master since {}, missed the migration", who,
                               name(copy.ended_by), words_of(copy.life.end), name(key.node), words_of(promotion->at));
        std::string words =
            fmt::format("{} became master at {} without {}'s key", name(key.node), words_of(promotion->at), who);
        for (const KeyLease& copy : story_.keys)
          if (copy.resource == first.resource && copy.token == first.token && copy.node == key.node &&
              copy.life.begin <= promotion->at && promotion->at < copy.life.end && copy.life.end <= violation_.at)
            words = fmt::format("{} became master at {}, and {}'s key expired there at {}", name(key.node),
                                words_of(promotion->at), who, words_of(copy.life.end));
        for (const ProcessId node : had) {
          if (node == key.node || promotion_of(node, violation_.at) != nullptr) continue;
          std::string state = "which still acted as master (split brain)";
          for (const Condition& condition : story_.conditions)
            if (condition.process == node && covers(condition.span, promotion->at))
              state = fmt::format("{} since {}", condition.kind == Condition::Trouble::crashed ? "down" : "paused",
                                  words_of(condition.span.begin));
          return words + fmt::format("; {}'s lock was on {}, {}", who, name(node), state);
        }
        return words;
      }
      for (const ProcessId node : had)
        if (const Fact* promotion = promotion_of(node, violation_.at); promotion != nullptr && node != key.node)
          return fmt::format("split brain: {} granted the lock to {}, unaware that {} had become master at {}", name(key.node),
                             name(second.client), name(node), words_of(promotion->at));
    }
    return "";
  }
};

}  // namespace

std::optional<std::size_t> headline_of(const std::vector<Violation>& violations) {
  if (violations.empty()) return std::nullopt;
  const auto first = std::find_if(violations.begin(), violations.end(),
                                  [](const Violation& v) { return v.check == Check::mutual_exclusion; });
  return first == violations.end() ? 0 : static_cast<std::size_t>(first - violations.begin());
}

std::string reason_of(const Trace& trace, const exports::Story& story, const Violation& violation) {
  const Reason reason(trace, story, violation);
  switch (violation.check) {
    case Check::lease_overlap:
    case Check::mutual_exclusion:
      return violation.which == ViolationCase::without_lock ? reason.without_lock() : reason.two_inside();
    case Check::stuck_lock:
      return reason_of_stuck(trace, story, violation);
    case Check::stale_write:
    case Check::lost_update:
      return reason.late_write();
    default:
      return "";
  }
}

}  // namespace lockstep::picture
