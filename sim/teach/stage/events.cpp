#include "sim/teach/stage/events.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "algorithms/user/user_locks.hpp"
#include "sim/analysis/index/key_deadline.hpp"
#include "sim/analysis/index/wording.hpp"
#include "sim/check/words.hpp"
#include "sim/services/list/words.hpp"
#include "sim/teach/stage/requests.hpp"
#include "sim/trace/raft_facts.hpp"

namespace lockstep::stage {
namespace {

using picture::Tone;

/// Of each check; the stage counts the others.
constexpr std::size_t violations_max = 5;
/// So many are told also where requests are skipped.
constexpr std::ptrdiff_t faults_max = 40;

class EventTeller {
 public:
  EventTeller(const picture::Recording& recording, const Scope& scope, std::vector<Step>& steps)
      : recording_(recording), scope_(scope), told_(picture::told(recording)), steps_(steps) {}

  void tell(const std::set<std::size_t>& told_facts) {
    for (const exports::Cut& cut : told_.story.cuts) tell_cut(cut);
    for (const exports::ClockStep& step : told_.story.clock_steps)
      add(clock_fact(step.process, step.at), Tone::world,
          fmt::format("{}'s clock jumps {} {}.", told_.name(step.process), length_text(std::chrono::abs(step.by)),
                      step.by < Duration(0) ? "back" : "forward"));
    for (const exports::ClockRate& rate : told_.story.clock_rates)
      if (rate.ppb != 0)
        add(clock_fact(rate.process, rate.at), Tone::world,
            fmt::format("{}'s clock runs {} from now on.", told_.name(rate.process), rate.ppb > 0 ? "fast" : "slow"));
    for (std::size_t i = 0; i < told_.facts().size(); ++i) {
      const Fact& fact = told_.facts()[i];
      // A server notices an expiry late. The first kinds are faults.
      if ((scope_.has(fact.at) || fact.kind == FactKind::key_expired || fact.kind <= FactKind::restarted) &&
          scope_.has(fact.process) && !told_facts.contains(i))
        tell_fact(i);
      follow_deadlines(i);
    }
    if (is_full()) tell_spans();
    std::map<Check, std::size_t> counts;
    for (std::size_t i = 0; i < told_.violations.size(); ++i)
      if (const Violation& violation = told_.violations[i];
          !is_full() || i == recording_.headline ||
          ++counts[violation.check] <= (scope_.has(violation.at) ? violations_max : 1))
        tell_violation(violation);
  }

 private:
  bool is_full() const { return scope_.telling == Telling::full; }

  /// What has no event of its own, or several.
  void tell_spans() {
    const auto add_at = [this](TrueTime at, Tone tone, std::string text) -> Step& {
      Step& step = add(recording_.fact_at(at), tone, std::move(text));
      step.begin = step.end = at;
      return step;
    };
    for (const exports::LinkChange& change : told_.story.link_changes) {
      add_at(change.span.begin, Tone::world,
             fmt::format("Messages {} suffer {}.", between(change.links), exports::describe_change(change)));
      if (!change.lasts && change.span.length() > 1us)
        add_at(change.span.end, Tone::plain, "The network is back to normal.");
    }
    for (const exports::ClockOffset& offset : told_.story.clock_offsets)
      if (scope_.has(offset.process) && std::chrono::abs(offset.by) >= 50ms)
        add(clock_fact(offset.process, offset.at), Tone::world,
            fmt::format("{}'s clock is {} {}.", told_.name(offset.process), length_text(std::chrono::abs(offset.by)),
                        offset.by < Duration(0) ? "behind" : "ahead"));
    for (const exports::Hold& hold : told_.story.holds)
      for (const TimeSpan& lapse : hold.lapses)
        if (scope_.has(hold.client) && scope_.has(lapse.begin) && lapse.length() > 1ms && lapse.begin > hold.granted)
          add_at(
              lapse.begin, Tone::turn,
              fmt::format("{0}'s lease expires, but {0} is still in the critical section.", told_.name(hold.client)));
    for (std::size_t i = 0; i < told_.story.keys.size(); ++i)
      if (const exports::KeyLease& key = told_.story.keys[i];
          key.end == exports::KeyLease::End::expired && scope_.has(key.life.end) && !is_down(key.node, key.life.end))
        add_at(key.life.end, Tone::turn, fmt::format("{}'s key expires on", told_.name(recording_.scene.key_owners[i])))
            .key_expires_on = {key.node};
  }

  bool is_down(ProcessId process, TrueTime at) const {
    return std::any_of(told_.story.conditions.begin(), told_.story.conditions.end(),
                       [&](const exports::Condition& one) {
                         return one.process == process && one.kind == exports::Condition::Trouble::crashed &&
                                one.span.begin <= at && at <= one.span.end;
                       });
  }

  /// "between alice and D, E", of the links that carry messages.
  std::string between(std::vector<exports::Cut::Link> links) const {
    const auto is_unused = [this](const exports::Cut::Link& link) {
      const std::size_t from = scope_.cast.box_of(link.from), to = scope_.cast.box_of(link.to);
      return !scope_.cast.links.contains({std::min(from, to), std::max(from, to)});
    };
    if (!std::all_of(links.begin(), links.end(), is_unused)) std::erase_if(links, is_unused);
    std::string text = exports::describe_links(told_.trace, links);
    // A list comes last, where it cannot be taken for more.
    if (const std::size_t bar = text.find(" | ");
        bar != std::string::npos && text.find(';') == std::string::npos && text.find(',') < bar)
      text = text.substr(bar + 3) + " | " + text.substr(0, bar);
    if (text.size() > 60) return fmt::format("on {} links", (links.size() + 1) / 2);
    for (const auto& [sign, word] :
         {std::pair<std::string_view, std::string_view>(" | ", " and "), {" -> ", " and "}, {"; ", ", and between "}})
      for (std::size_t at = text.find(sign); at != std::string::npos; at = text.find(sign, at))
        text.replace(at, sign.size(), word);
    return "between " + text;
  }

  void tell_further_fact(std::size_t i) {
    const Fact& fact = told_.facts()[i];
    const std::string_view who = told_.name(fact.process);
    if (fact.kind == FactKind::entered_without_lock) {
      add(i, Tone::turn, fmt::format("{} enters the critical section without the lock.", who));
    } else if (fact.kind == FactKind::job_begun) {
      add(i, Tone::plain, fmt::format("{} begins job {}.", who, fact.value));
    } else if (fact.kind == FactKind::slow_command_began && !fact.peer) {
      add(i, Tone::world, fmt::format("A slow command blocks {}.", who));
    } else if (fact.kind == FactKind::slowed && fact.value != 1000) {
      add(i, Tone::world, fmt::format("{} becomes {} times slower.", who, exports::times_words(fact.value)));
    } else if (fact.kind == FactKind::key_expired && !told_.is_lock(fact.resource)) {
      add(i, Tone::turn, fmt::format("{} finds that the key \"{}\" has expired.", who, told_.name(fact.resource)));
    } else if (fact.kind == FactKind::key_deleted && !fact.peer && told_.is_lock(fact.resource)) {
      add(i, Tone::turn, fmt::format("{} deletes {}.", who, key_text(told_, fact)));
    } else if (const FactWords& words = words_of(fact.kind);
               !words.sentence.empty() && words.is_turn && (!fact.resource || told_.is_lock(fact.resource))) {
      add(i, Tone::turn, told_.narrator.fill(words.sentence.of(fact), fact));
    }
  }

  Step& add(std::size_t fact, Tone tone, std::string text) {
    Step& step = steps_.emplace_back();
    step.text = std::move(text);
    step.tone = tone;
    step.begin = step.end = told_.facts()[fact].at;
    step.fact = fact;
    return step;
  }

  std::size_t clock_fact(ProcessId process, TrueTime at) const {
    return std::min(told_.find_fact(at, process, FactKind::wall_clock_set), recording_.fact_at(at));
  }

  /// In true time; nothing: the server has no such key, or it has no TTL.
  std::optional<TrueTime> deadline_of(ProcessId server, Resource lock) const {
    const auto found = deadlines_.find({server, lock});
    if (found == deadlines_.end() || found->second.value == no_deadline) return std::nullopt;
    return KeyDeadline{server, Duration(found->second.value), found->second.at}.in_true_time(told_.story.clocks,
                                                                                             ttl_clock_);
  }

  void follow_deadlines(std::size_t i) {
    const Fact& fact = told_.facts()[i];
    if (fact.kind == FactKind::key_set || fact.kind == FactKind::key_retimed)
      deadlines_[{fact.process, fact.resource}] = fact;
    if ((fact.kind != FactKind::granted && fact.kind != FactKind::extended) || deadlines_.empty() ||
        recording_.scenario.nodes.size() != 1 || !scope_.has(fact.process))
      return;
    const std::optional<TrueTime> deadline = deadline_of(deadlines_.begin()->first.first, fact.resource);
    if (!deadline) return;
    const std::string_view who = told_.name(fact.process);
    if (fact.value == never_ends) {
      add(i, Tone::turn, fmt::format("{}'s lease claims to be valid for ever, but the key has a TTL.", who));
      return;
    }
    const TrueTime end = told_.story.clocks.first_at(fact.process, fact.clock, Duration(fact.value), fact.at);
    if (end > fact.at && end != TrueTime::max() && end - *deadline >= 1ms &&
        lua_source_of(recording_.scenario.algorithm) != nullptr)
      add(i, Tone::turn,
          fmt::format("{}'s lease claims to be valid for {} after the key has expired.", who,
                      exports::short_length(end - *deadline)));
  }

  void tell_expiry(const Fact& fact) {
    const TrueTime at = std::min(fact.at, deadline_of(fact.process, fact.resource).value_or(fact.at));
    const std::size_t before = std::min(recording_.fact_at(at), static_cast<std::size_t>(&fact - told_.facts().data()));
    Step& step =
        add(before, Tone::turn, fmt::format("{} expires on {}.", key_text(told_, fact), told_.name(fact.process)));
    step.begin = step.end = at;
    step.key_expires_on = {fact.process};
  }

  bool is_inside(ProcessId client, TrueTime at) const {
    return std::any_of(told_.story.holds.begin(), told_.story.holds.end(), [&](const exports::Hold& hold) {
      return hold.client == client && hold.granted && *hold.granted <= at &&
             (at < hold.believed_until || (at == hold.believed_until && hold.end == exports::Hold::End::crashed));
    });
  }

  void tell_fact(std::size_t i) {
    const Fact& fact = told_.facts()[i];
    const std::string_view who = told_.name(fact.process);
    const auto where = [&] { return is_inside(fact.process, fact.at) ? " in the critical section" : ""; };
    is_raft_ |= fact.kind == raft::fact::entry_appended;
    if (fact.kind == raft::fact::election_started) {
      Step& step =
          add(i, Tone::world, fmt::format("{} hears from no leader and asks the others for their votes.", who));
      for (const exports::Trip& trip : told_.story.trips)
        if (trip.from == fact.process && trip.sent == fact.at && told_.trace.role_of(trip.to) == Role::node)
          step.messages.push_back({trip.from, trip.to, "vote for me", 0, trip.arrivals.empty()});
      return;
    }
    if (is_full()) tell_further_fact(i);
    switch (fact.kind) {
      case FactKind::stopped:
      case FactKind::suspended:
        add(i, Tone::world, fmt::format("{} pauses{}.", who, where()));
        break;
      case FactKind::resumed:
        add(i, Tone::world, fmt::format("{} resumes, unaware of the pause.", who));
        break;
      case FactKind::crashed:
        add(i, Tone::world,
            fmt::format("{} {}{}.", who,
                        fact.value == 1                ? "loses power"
                        : fact.value == 2 && is_full() ? "shuts down"
                                                       : "crashes",
                        where()));
        break;
      case FactKind::restarted:
        add(i, Tone::world,
            fmt::format("{} restarts{}.", who, fact.outcome == Outcome::no ? " with empty memory" : ""));
        break;
      case FactKind::key_expired:
        if (!is_full() && told_.is_lock(fact.resource)) tell_expiry(fact);
        break;
      case FactKind::key_lost:
      case FactKind::key_evicted:
        if (told_.is_lock(fact.resource))
          add(i, Tone::turn, fmt::format("{} is lost on {}.", key_text(told_, fact), who));
        break;
      case FactKind::key_set:
        if (!is_raft_ && told_.is_lock(fact.resource) && fact.peer && told_.trace.role_of(fact.peer) == Role::node &&
            scope_.has(owner_of_key(told_, fact)))
          add(i, Tone::plain, fmt::format("{} copies {} to {}.", told_.name(fact.peer), key_text(told_, fact), who))
              .messages = {{fact.peer, fact.process, "copy"}};
        break;
      case FactKind::granted:
        add(i, Tone::plain, fmt::format("{} enters the critical section.", who));
        break;
      case FactKind::refused:
        add(i, Tone::turn, fmt::format("{} stops trying to acquire the lock.", who));
        break;
      case FactKind::lease_abandoned:
        add(i, Tone::good, fmt::format("{} finds that the lease is over, and gives up the work.", who));
        break;
      case FactKind::vote_granted:
        if (fact.peer != fact.process)
          add(i, Tone::plain, fmt::format("{} votes for {}.", who, told_.name(fact.peer))).messages = {
              {fact.process, fact.peer, "vote"}};
        break;
      case FactKind::elected:
        if (told_.trace.role_of(fact.process) == Role::node && fact.at > TrueTime())
          add(i, Tone::turn, fmt::format("{} is elected leader with {} votes.", who, fact.extra));
        break;
      case FactKind::role_changed:
        if (fact.value == 1 && fact.at > TrueTime()) tell_promotion(i);
        break;
      default:
        break;
    }
  }

  void tell_promotion(std::size_t i) {
    const Fact& fact = told_.facts()[i];
    for (const exports::Trip& trip : told_.story.trips) {
      if (trip.to != fact.process || told_.trace.role_of(trip.from) != Role::monitor || trip.arrivals.empty() ||
          trip.arrivals.front() > fact.at || fact.at - trip.arrivals.front() > 1ms)
        continue;
      add(i, Tone::turn, fmt::format("{} promotes {} to master.", told_.name(trip.from), told_.name(trip.to)))
          .messages = {{trip.from, trip.to, "promote"}};
      return;
    }
  }

  void tell_cut(const exports::Cut& cut) {
    std::vector<std::string> links;
    for (const exports::Cut::Link& link : cut.links)
      if (link.from < link.to ||
          std::find(cut.links.begin(), cut.links.end(), exports::Cut::Link{link.to, link.from}) == cut.links.end())
        links.push_back(fmt::format("between {} and {}", told_.name(link.from), told_.name(link.to)));
    const auto last_of = [this](TrueTime at, FactKind kind) {
      std::size_t fact = recording_.fact_at(at);
      while (fact > 0 && told_.facts()[fact].kind != kind) --fact;
      return fact;
    };
    add(last_of(cut.span.begin, FactKind::link_cut), Tone::world,
        !is_full()    ? fmt::format("A network partition stops messages {}.", fmt::join(links, " and "))
        : cut.is_held ? fmt::format("The network stalls messages {}.", between(cut.links))
                      : fmt::format("A network partition stops messages {}.", between(cut.links)));
    if (!cut.lasts)
      add(last_of(cut.span.end, FactKind::link_healed), Tone::plain,
          is_full() && cut.is_held ? "The stalled messages go on." : "The partition ends.");
  }

  bool has_violation(Check check, const Violation& like) const {
    return std::any_of(told_.violations.begin(), told_.violations.end(),
                       [&](const Violation& one) { return one.check == check && one.at == like.at; });
  }

  void tell_violation(const Violation& violation) {
    std::string text;
    std::size_t fact = violation.fact;
    if (violation.check == Check::mutual_exclusion && is_full() && is_semaphore(recording_, violation.resource)) {
      text = "More clients are in the critical section than the semaphore has permits.";
    } else if (violation.check == Check::mutual_exclusion) {
      text = fmt::format("{} are in the critical section at once: mutual exclusion is violated.",
                         names_of(told_.trace, violation.clients));
    } else if (is_full() && violation.check == Check::stuck_lock) {
      text = fmt::format("For {} the lock has had no holder, and yet nobody can acquire it.",
                         length_text(onset_of(recording_, violation).at - violation.at));
    } else if (is_full() && violation.check == Check::foreign_release && violation.clients.size() > 1) {
      text = fmt::format("{} has released or renewed {}'s lock: a foreign release.", told_.name(violation.clients[0]),
                         told_.name(violation.clients[1]));
    } else if (violation.check == Check::lost_update && violation.clients.size() > 1) {
      text = fmt::format("{} has overwritten {}'s write without having read it: a lost update.",
                         told_.name(violation.clients[0]), told_.name(violation.clients[1]));
    } else if (violation.check == Check::stuck_lock) {
      fact = recording_.fact_at(violation.at + violation.lasted - Duration(1));
      text = fmt::format("For {} the lock has had no holder, and yet nobody could acquire it.",
                         length_text(violation.lasted));
    } else if ((violation.check == Check::lease_overlap && has_violation(Check::mutual_exclusion, violation)) ||
               (violation.check == Check::stale_write && has_violation(Check::lost_update, violation)) ||
               violation.check == Check::foreign_release) {
      return;  // another step says it
    } else if (violation.check == Check::stale_write && !violation.clients.empty()) {
      text = fmt::format("That is a stale write: another client has acquired the lock since {} did.",
                         told_.name(violation.clients[0]));
    } else {
      text = exports::with_short_times(violation.text);
      if (!text.ends_with('.')) text += '.';
    }
    // After the write that completes it, whose last fact is the reply.
    const Moment onset = onset_of(recording_, violation);
    if (is_full()) fact = onset.fact;
    if (told_.facts()[fact].kind == FactKind::store_written || (is_full() && violation.check == Check::foreign_release))
      fact = recording_.fact_at(told_.facts()[fact].at);
    Step& step = add(fact, Tone::danger, std::move(text));
    step.violation = &violation;
    if (violation.check == Check::stuck_lock) step.begin = step.end = violation.at + violation.lasted;
    if (is_full()) step.begin = step.end = onset.at;
  }

  const picture::Recording& recording_;
  const Scope& scope_;
  const picture::Told told_;
  const ClockKind ttl_clock_ = ttl_clock_of(told_.trace);
  std::vector<Step>& steps_;
  std::map<std::pair<ProcessId, Resource>, Fact> deadlines_;  // the facts that set them last
  bool is_raft_ = false;                                      // its replication is part of a request's step
};

}  // namespace

std::vector<Step> event_steps(const picture::Recording& recording, const Scope& scope,
                              const std::set<std::size_t>& told_facts) {
  std::vector<Step> steps;
  EventTeller(recording, scope, steps).tell(told_facts);
  const auto is_fault = [](const Step& step) { return step.tone == Tone::world; };
  const bool has_few_faults = std::count_if(steps.begin(), steps.end(), is_fault) <= faults_max;
  std::erase_if(steps, [&](const Step& step) {
    return !scope.has(step.end) && step.violation == nullptr && !(has_few_faults && is_fault(step));
  });
  return steps;
}

}  // namespace lockstep::stage
