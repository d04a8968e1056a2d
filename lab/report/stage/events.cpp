#include "lab/report/stage/events.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "algorithms/user/user_locks.hpp"
#include "lab/analysis/index/key_deadline.hpp"
#include "lab/analysis/index/wording.hpp"
#include "sim/check/words.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/raft_facts.hpp"

namespace lockstep::stage {
namespace {

using picture::Tone;

/// So many are told also where requests are skipped.
constexpr std::ptrdiff_t faults_max = 40;

Tone tone_of(StepKind kind) {
  using enum StepKind;
  if (kind == fault || kind == candidacy) return Tone::world;
  if (kind == abandon) return Tone::good;
  return kind == grant || kind == job || kind == copy || kind == vote || kind == recovery ? Tone::plain : Tone::turn;
}

class EventTeller {
 public:
  EventTeller(const Scope& scope, std::vector<Draft>& steps)
      : recording_(scope.recording), scope_(scope), told_(picture::told(recording_)), steps_(steps) {}

  void tell(const std::set<std::size_t>& told_facts) {
    for (const exports::Cut& cut : told_.story.cuts) tell_cut(cut);
    for (const exports::ClockStep& step : told_.story.clock_steps)
      add(fault, clock_fact(step.process, step.at),
          say("{}'s clock jumps {} {}", told_.name(step.process), length_text(std::chrono::abs(step.by)),
              step.by < Duration(0) ? "back" : "forward"),
          {step.by / 10ms, 0});
    for (const exports::ClockRate& rate : told_.story.clock_rates)
      if (rate.ppb != 0 &&
          (scope_.is_scripted() || (std::abs(rate.ppb) >= 1'000'000 &&
                                    (steps_.empty() || steps_.back().fact != clock_fact(rate.process, rate.at)))))
        add(fault, clock_fact(rate.process, rate.at),
            say("{}'s clock runs {} from now on", told_.name(rate.process), rate.ppb > 0 ? "fast" : "slow"),
            {rate.ppb > 0 ? 1 : 0});
    for (std::size_t i = 0; i < told_.facts().size(); ++i) {
      const Fact& fact = told_.facts()[i];
      // A server notices an expiry late. The first kinds are faults.
      if ((scope_.has(fact.at) || fact.kind == FactKind::key_expired || fact.kind <= FactKind::restarted) &&
          scope_.has(fact.process) && !told_facts.contains(i))
        tell_fact(i);
      follow_deadlines(i);
    }
    if (scope_.is_scripted()) return;
    tell_spans();
    tell_late_copies();
  }

 private:
  using enum StepKind;

  bool expires_by_leader() const { return scope_.log.service().expiry == RecordExpiry::by_leader; }

  /// `traits`: what its words depend on, beside the kind and the process of the fact.
  Draft& add(StepKind kind, std::size_t index, Clause clause, std::vector<std::int64_t> traits = {}) {
    const Fact& fact = told_.facts()[index];
    traits.push_back(static_cast<std::int64_t>(fact.kind == FactKind::suspended ? FactKind::stopped : fact.kind));
    steps_.push_back({{.kind = kind,
                       .subject = fact.process,
                       .tone = tone_of(kind),
                       .begin = fact.at,
                       .end = fact.at,
                       .fact = index},
                      std::move(clause),
                      std::move(traits)});
    steps_.back().first_fact = index;
    return steps_.back();
  }

  /// Between two facts.
  Draft& add_at(StepKind kind, TrueTime at, ProcessId subject, Clause clause) {
    steps_.push_back({{.kind = kind,
                       .subject = subject,
                       .tone = tone_of(kind),
                       .begin = at,
                       .end = at,
                       .fact = recording_.fact_at(at - Duration(1))},
                      std::move(clause)});
    return steps_.back();
  }

  Draft& add_expiry(TrueTime at, ProcessId server, ProcessId owner, Resource lock) {
    std::string record = scope_.record_of(owner, lock);
    for (const auto& next : scope_.log.after(server, recording_.fact_at(at), at).keys)
      if (owner && !scope_.is_scripted() && next.name == lock && next.owner == owner && expires_by_leader())
        record = fmt::format("{}'s older {}", told_.name(owner), scope_.words.name);
    Draft& step =
        add_at(expiry, at, owner, say(scope_.is_scripted() ? RecordWords().expires : scope_.words.expires, record));
    step.clause.keeps_case = owner || scope_.is_for_cues;
    step.traits = {lock.value};
    step.servers = {server};
    return step;
  }

  /// What has no event of its own, or several.
  void tell_spans() {
    for (const exports::LinkChange& change : told_.story.link_changes) {
      add_at(fault, change.span.begin, {},
             say(picture::is_drop(change) ? "a packet {} is dropped" : "messages {} suffer {}", between(change.links),
                 exports::describe_change(change)))
          .fact = recording_.fact_at(change.span.begin);
      if (!change.lasts && change.span.length() > 1us)
        add_at(recovery, change.span.end, {}, say("the links {} are back to normal", between(change.links)));
    }
    for (const exports::ClockOffset& offset : told_.story.clock_offsets)
      if (scope_.has(offset.process) && std::chrono::abs(offset.by) >= 50ms)
        add(fault, clock_fact(offset.process, offset.at),
            say("{}'s clock is {} {}", told_.name(offset.process), length_text(std::chrono::abs(offset.by)),
                offset.by < Duration(0) ? "behind" : "ahead"));
    for (const exports::Hold& hold : told_.story.holds)
      for (const TimeSpan& span : hold.lapses) {
        if (!scope_.has(hold.client) || !scope_.has(span.begin) || span.length() <= 1ms || span.begin <= hold.granted)
          continue;
        const bool is_told =
            std::find(hold.not_extended.begin(), hold.not_extended.end(), span.begin) != hold.not_extended.end();
        add_at(lapse, span.begin, hold.client,
               say(is_told ? "{0}'s lock is reported lost, but {0} is still in the critical section"
                           : "{0}'s lease expires, but {0} is still in the critical section",
                   told_.name(hold.client)))
            .fact = recording_.fact_at(span.begin);
        if (std::binary_search(hold.extended.begin(), hold.extended.end(), span.end) && span.end < hold.believed_until)
          add_at(service_event, span.end, hold.client,
                 say("a renewal makes {}'s lease valid again", told_.name(hold.client)))
              .fact = recording_.fact_at(span.end);
      }
    for (const exports::KeyLease& key : told_.story.keys)
      if (!expires_by_leader() && key.end == exports::KeyLease::End::expired && scope_.has(key.life.end) &&
          has_expired(key)) {
        Draft& step = add_expiry(key.life.end, key.node, scope_.owner_in(key.fact), key.resource);
        // After the clock jump that ends it.
        if (const std::size_t jump = told_.find_fact(key.life.end, key.node, FactKind::wall_clock_set);
            jump != SIZE_MAX)
          step.fact = jump;
      }
  }

  /// A master passes on a key that it has just set, and the network loses or holds that message.
  void tell_late_copies() {
    const std::vector<exports::Trip>& trips = told_.story.trips;
    for (const exports::KeyLease& key : told_.story.keys) {
      if (expires_by_leader() || !told_.is_lock(key.resource) || !scope_.has(key.owner) || !scope_.has(key.life.begin))
        continue;
      std::vector<Message> copies;
      std::vector<ProcessId> replicas;
      bool arrives = false;
      for (auto trip =
               std::partition_point(trips.begin(), trips.end(), [&](auto& one) { return one.sent_fact < key.fact; });
           trip != trips.end() && trip->sent == key.life.begin && trip->from == key.node && !trip->is_reply; ++trip) {
        const Duration flight = (trip->arrivals.empty() ? told_.story.end : trip->arrivals.front()) - trip->sent;
        if (trip->resource != key.resource ||
            flight.count() <= picture::slow_flights * recording_.scene.typical_flight ||
            std::count(replicas.begin(), replicas.end(), trip->to) > 0)
          continue;
        copies.push_back(message_of(*trip, "copy"));
        replicas.push_back(trip->to);
        arrives = arrives || !trip->arrivals.empty();
      }
      if (copies.empty()) continue;
      add(service_event, copies.back().sent,
          say("{}'s copy of {} {} {}", told_.name(key.node), scope_.record_of(scope_.owner_in(key.fact), key.resource),
              arrives ? "is held up on its way to" : "never reaches", names_of(told_.trace, replicas)))
          .messages = copies;
    }
  }

  /// A client that shuts down ends its session first, and goes with the reply.
  void tell_farewell(const Fact& end) {
    const std::vector<exports::Exchange>& all = told_.story.exchanges;
    const auto later = std::partition_point(all.begin(), all.end(), [&](auto& one) { return one.life.begin < end.at; });
    const auto last = std::find_if(std::make_reverse_iterator(later), all.rend(),
                                   [&](auto& one) { return one.client == end.process; });
    if (!expires_by_leader() || last == all.rend() || last->life.end != end.at ||
        last->end != exports::Exchange::End::answered)
      return;
    const exports::Trip& request = told_.story.trips[last->trip];
    if (request.resource) return;
    const std::string name = picture::message_name(recording_, request);
    Draft& step =
        add(fault, request.sent_fact, say("{} is about to shut down, and sends {}", told_.name(end.process), name));
    step.messages = {message_of(request, name)};
    step.first_fact = 0;
  }

  /// On a server that is up, and by that server's clock.
  bool has_expired(const exports::KeyLease& lease) const {
    const TrueTime at = lease.life.end;
    const picture::ProcessState server = scope_.log.after(lease.node, recording_.fact_at(at), at);
    const auto keys = scope_.log.after(lease.node, recording_.fact_at(at - Duration(1)), at).keys;
    return server.halt != picture::Halt::crashed && std::none_of(keys.begin(), keys.end(), [&](const auto& key) {
             return key.name == lease.resource && (!key.ttl || server.left_of(*key.ttl, at) > 0ns);
           });
  }

  /// "between alice and D, E", of the links that may carry messages.
  std::string between(std::vector<exports::Cut::Link> links) const {
    const auto is_unused = [this](const exports::Cut::Link& link) {
      return !scope_.cast.may_talk(scope_.cast.box_of(link.from), scope_.cast.box_of(link.to));
    };
    if (!std::all_of(links.begin(), links.end(), is_unused)) std::erase_if(links, is_unused);
    const auto listed = [this](const std::vector<ProcessId>& side) {
      std::string text;
      for (const ProcessId process : side) text += fmt::format("{}{}", text.empty() ? "" : ", ", told_.name(process));
      return side.size() > 7 ? fmt::format("{} hosts", side.size()) : text;
    };
    std::vector<std::string> parts;
    for (exports::Sides& sides : exports::sides_of(links, 4)) {
      // A list comes last, where it cannot be taken for more.
      if (sides.both_ways && sides.left.size() > sides.right.size()) std::swap(sides.left, sides.right);
      parts.push_back(
          say(sides.both_ways ? "between {} and {}" : "from {} to {}", listed(sides.left), listed(sides.right)).words);
    }
    return parts.size() > 3 ? "between several hosts" : fmt::format("{}", fmt::join(parts, ", and "));
  }

  void tell_further_fact(std::size_t i) {
    const Fact& fact = told_.facts()[i];
    const std::string_view who = told_.name(fact.process);
    const std::pair record(fact.resource, fact.kind == FactKind::key_deleted || fact.kind == FactKind::key_expired
                                              ? told_.trace.note_of(i)
                                              : 0);
    if (fact.kind == FactKind::key_deleted && record.second != 0) deleted_[record] = fact.token;
    if (const auto known = deleted_.find(record);
        fact.kind == FactKind::key_expired && known != deleted_.end() && known->second == fact.token) {
      // A snapshot does not say why a record is gone.
      add(copy, i, say("{} catches up, and drops {}", who, scope_.record_of(scope_.owner_in(i), fact.resource)));
    } else if (fact.kind == FactKind::entered_without_lock) {
      add(grant, i, say("{} enters the critical section without the lock", who)).tone = Tone::turn;
    } else if (fact.kind == FactKind::extension_failed) {
      if (fact.outcome != Outcome::no && failed_renewals_.insert(fact.acquisition).second)
        add(warning, i, say("{}'s renewal fails", who));
    } else if (fact.kind == FactKind::crashed &&
               scope_.log.after(fact.process, scope_.recording.fact_at(fact.at), fact.at).has_shut_down) {
      tell_farewell(fact);
    } else if (fact.kind == FactKind::job_begun) {
      add(job, i, say("{} begins job {}", who, fact.value));
    } else if (fact.kind == FactKind::slow_command_began && !fact.peer) {
      add(fault, i, say("a slow command blocks {}", who));
    } else if (fact.kind == FactKind::slowed && fact.value != 1000) {
      add(fault, i, say("{} becomes {} times slower", who, exports::times_words(fact.value)));
    } else if (fact.kind == FactKind::key_expired && !told_.is_lock(fact.resource)) {
      if (told_.trace.observed().server_state)
        add(warning, i, say("{} finds that the key \"{}\" has expired", who, told_.trace.key_name(fact.resource)));
    } else if (fact.kind == FactKind::key_expired && expires_by_leader()) {
      add_expiry(fact.at, fact.process, scope_.owner_in(i), fact.resource).fact = i;
    } else if (fact.kind == FactKind::key_deleted && !fact.peer && told_.is_lock(fact.resource)) {
      const std::string gone = scope_.record_of(scope_.owner_in(i), fact.resource);
      const bool has_crashed = told_.find_fact(fact.at, fact.process, FactKind::crashed) != SIZE_MAX;
      add(key_loss, i, say("{} {}", who, say(has_crashed ? "loses {}" : scope_.words.deletes, gone).words));
    } else if (const FactWords& words = words_of(fact.kind);
               !words.sentence.empty() && (words.is_turn || fact.kind == raft::fact::leadership_given_up) &&
               (!fact.resource || told_.is_lock(fact.resource))) {
      add(service_event, i, {told_.narrator.fill(words.sentence.of(fact), fact), true, true});
    }
  }

  std::size_t clock_fact(ProcessId process, TrueTime at) const {
    return std::min(told_.find_fact(at, process, FactKind::wall_clock_set), recording_.fact_at(at));
  }

  /// In true time; nothing: the server has no such key, or it has no TTL.
  std::optional<TrueTime> deadline_of(ProcessId server, Resource lock) const {
    const auto found = deadlines_.find({server, lock});
    if (found == deadlines_.end() || found->second.value == no_deadline) return std::nullopt;
    return KeyDeadline{server, lock, Duration(found->second.value), found->second.at}.in_true_time(
        told_.trace, told_.story, scope_.log.service().ttl_clock);
  }

  void follow_deadlines(std::size_t i) {
    const Fact& fact = told_.facts()[i];
    if (fact.kind == FactKind::key_set || fact.kind == FactKind::key_retimed)
      deadlines_[{fact.process, fact.resource}] = fact;
    if ((fact.kind != FactKind::granted && fact.kind != FactKind::extended) || deadlines_.empty() ||
        recording_.scenario.nodes.size() != 1 || !scope_.has(fact.process) || !told_.trace.has_exact_times())
      return;
    const std::optional<TrueTime> deadline = deadline_of(deadlines_.begin()->first.first, fact.resource);
    if (!deadline) return;
    const std::string_view who = told_.name(fact.process);
    if (fact.value == never_ends) {
      if (scope_.is_scripted() || warned_.insert(fact.process).second)
        add(warning, i, say("{}'s lease claims to be valid for ever, but {} has a TTL", who, scope_.record_of({})))
            .traits = {};
      return;
    }
    const TrueTime end = told_.story.clocks.first_at(fact.process, fact.clock, Duration(fact.value), fact.at);
    if (end > fact.at && end != TrueTime::max() && end - *deadline >= 1ms &&
        lua_source_of(recording_.scenario.algorithm) != nullptr)
      add(warning, i,
          say("{}'s lease claims to be valid for {} after {} has expired", who, exports::short_length(end - *deadline),
              scope_.record_of({})))
          .traits = {(end - *deadline) / 1ms};
  }

  /// For a script, only those that a server notices.
  void tell_noticed_expiry(std::size_t i) {
    const Fact& fact = told_.facts()[i];
    const TrueTime deadline = std::min(fact.at, deadline_of(fact.process, fact.resource).value_or(fact.at));
    add_expiry(std::min(fact.at, deadline + 1ms), fact.process, scope_.owner_in(i), fact.resource).fact =
        std::min(recording_.fact_at(deadline), i);
  }

  void tell_halt(std::size_t i, std::string_view what) {
    const Fact& fact = told_.facts()[i];
    const picture::ProcessState before = scope_.log.after(fact.process, i - 1, fact.at);
    const bool is_inside = std::any_of(before.claims.begin(), before.claims.end(),
                                       [](auto& claim) { return claim.phase == Phase::inside && !claim.lacks_lock; });
    add(fault, i, say("{} {}{}", told_.name(fact.process), what, is_inside ? " in the critical section" : ""),
        {is_inside ? 1 : 0, fact.value == 1 ? 1 : 0});
  }

  void tell_restart(std::size_t i) {
    const Fact& fact = told_.facts()[i];
    const bool is_empty = scope_.is_for_cues
                              ? fact.outcome == Outcome::no
                              : told_.find_fact(fact.at, fact.process, FactKind::memory_lost) != SIZE_MAX;
    add(is_empty ? fault : recovery, i,
        say("{} restarts{}", told_.name(fact.process),
            is_empty                                 ? " with empty memory"
            : fact.value == 1 && !scope_.is_for_cues ? " with its persisted data"
                                                     : ""),
        {static_cast<std::int64_t>(fact.outcome)})
        .tone = Tone::world;
  }

  void tell_candidacy(std::size_t i) {
    const Fact& fact = told_.facts()[i];
    const bool follows_split = ++candidates_[fact.token] == 1 && candidates_[fact.token - 1] > 1 && !scope_.is_for_cues;
    Draft& step =
        add(candidacy, i,
            say(follows_split ? "after a split vote, term {1} has no leader; {0} times out and starts a new election"
                              : "{} hears from no leader and asks the others for their votes",
                told_.name(fact.process), fact.token - 1));
    const std::vector<exports::Trip>& trips = told_.story.trips;
    for (auto trip = std::partition_point(trips.begin(), trips.end(), [i](auto& one) { return one.sent_fact < i; });
         trip != trips.end() && trip->sent == fact.at; ++trip)
      if (trip->from == fact.process && told_.trace.role_of(trip->to) == Role::node)
        step.messages.push_back(message_of(*trip, "vote for me"));
  }

  void tell_fact(std::size_t i) {
    const Fact& fact = told_.facts()[i];
    const std::string_view who = told_.name(fact.process), peer = told_.name(fact.peer);
    is_raft_ |= fact.kind == raft::fact::entry_appended;
    if (fact.kind == raft::fact::election_started) return tell_candidacy(i);
    if (!scope_.is_scripted()) tell_further_fact(i);
    switch (fact.kind) {
      case FactKind::stopped:
      case FactKind::suspended:
        return tell_halt(i, "pauses");
      case FactKind::resumed:
        add(recovery, i, say("{} resumes, unaware of the pause", who)).tone = Tone::world;
        break;
      case FactKind::crashed:
        return tell_halt(i, fact.value == 1                          ? "loses power"
                            : fact.value == 2 && !scope_.is_for_cues ? "shuts down"
                                                                     : "crashes");
      case FactKind::restarted:
        return tell_restart(i);
      case FactKind::key_expired:
        if (scope_.is_scripted() && told_.is_lock(fact.resource)) tell_noticed_expiry(i);
        break;
      case FactKind::key_lost:
      case FactKind::key_evicted:
        if (const ProcessId owner = scope_.owner_in(i); told_.is_lock(fact.resource))
          add(key_loss, i,
              say(fact.kind == FactKind::key_evicted && !scope_.is_for_cues ? "{1} evicts {0} to free memory"
                                                                            : "{} is lost on {}",
                  scope_.record_of(owner, fact.resource), who),
              {owner.value});
        break;
      case FactKind::key_set:
        if (is_raft_ || !fact.peer || told_.trace.role_of(fact.peer) != Role::node || !told_.is_lock(fact.resource))
          break;
        if (const ProcessId owner = scope_.owner_in(i); scope_.has(owner))
          add(copy, i, say("{} copies {} to {}", peer, scope_.record_of(owner), who), {owner.value, fact.peer.value})
              .messages = {{fact.peer, fact.process, "copy"}};
        break;
      case FactKind::granted:
        add(grant, i, say("{} enters the critical section", who)).acquisition = fact.acquisition;
        steps_.back().leaves_at_once =
            !scope_.is_scripted() &&
            recording_.run.history.find(fact.acquisition)->phase_after(recording_.fact_at(fact.at)) != Phase::inside &&
            told_.find_fact(fact.at, fact.process, FactKind::crashed) == SIZE_MAX;
        break;
      case FactKind::refused:
        add(give_up, i, say("{} stops trying to acquire the lock", who));
        break;
      case FactKind::lease_abandoned:
        add(abandon, i, say("{} {}, and gives up the work", who, why_abandoned(i)));
        break;
      case FactKind::vote_granted:
        if (fact.peer != fact.process)
          add(vote, i, say("{} votes for {}", who, peer), {fact.peer.value}).messages = {
              {.from = fact.process, .to = fact.peer, .label = "vote", .sent = i, .arrives = TrueTime::max()}};
        break;
      case FactKind::elected:
        candidates_.erase(static_cast<std::uint64_t>(fact.value));
        if (told_.trace.role_of(fact.process) == Role::node && fact.at > TrueTime())
          add(new_leader, i,
              say("{} is elected {} with {} votes", who,
                  scope_.is_for_cues || told_.find_fact(fact.at, fact.process, FactKind::role_changed) == SIZE_MAX
                      ? "leader"
                      : "master",
                  fact.extra),
              {fact.extra});
        break;
      case FactKind::role_changed:
        if (fact.value == 1 && fact.at > TrueTime()) tell_promotion(i);
        if (fact.value == 1)
          masters_.insert(fact.process);
        else if (masters_.erase(fact.process) > 0 && fact.peer && !scope_.is_scripted())
          add(service_event, i, say("{}, the old master, becomes a replica of {}", who, peer), {fact.peer.value});
        break;
      default:
        break;
    }
  }

  /// A program may also leave while its lease is valid, when a renewal fails or an outer lock is lost.
  std::string_view why_abandoned(std::size_t i) const {
    const Fact& fact = told_.facts()[i];
    const picture::ProcessState before = scope_.log.after(fact.process, i - 1, fact.at);
    for (const auto& claim : before.claims)
      if (!scope_.is_for_cues && claim.acquisition == fact.acquisition && !claim.is_lost && claim.lease &&
          before.left_of(*claim.lease, fact.at) > 0ns)
        return "is no longer sure of the lock";
    return scope_.words.holder_learns;
  }

  /// ", but r1 lacks alice's key", if its old master had a key of somebody who is in the critical section.
  std::string lacking_key(std::size_t i) const {
    const Fact& fact = told_.facts()[i];
    const picture::Lane* const lane = recording_.scene.lane(fact.process);
    if (lane == nullptr || scope_.is_scripted()) return "";
    ProcessId master{};
    for (const picture::Item& role : lane->roles.items())
      if (role.fact < i) master = ProcessId(role.ref);
    const auto own = scope_.log.after(fact.process, i, fact.at).keys;
    for (const auto& key : scope_.log.after(master, i, fact.at).keys)
      if (key.index && scope_.log.after(key.owner, i, fact.at).has_claim(Phase::inside) &&
          std::none_of(own.begin(), own.end(),
                       [&](auto& one) { return one.name == key.name && one.token == key.token; }))
        return fmt::format(", but {} lacks {}", told_.name(fact.process), scope_.record_of(key.owner, key.name));
    return "";
  }

  void tell_promotion(std::size_t i) {
    const Fact& fact = told_.facts()[i];
    for (const exports::Trip& trip : told_.story.trips) {
      if (trip.to != fact.process || told_.trace.role_of(trip.from) != Role::monitor || trip.arrivals.empty() ||
          trip.arrivals.front() > fact.at || fact.at - trip.arrivals.front() > 1ms)
        continue;
      add(new_leader, i, say("{} promotes {} to master{}", told_.name(trip.from), told_.name(trip.to), lacking_key(i)),
          {trip.from.value})
          .messages = {{trip.from, trip.to, "promote"}};
      return;
    }
    if (!scope_.is_scripted()) add(new_leader, i, say("{} becomes master{}", told_.name(fact.process), lacking_key(i)));
  }

  void tell_cut(const exports::Cut& cut) {
    std::vector<std::string> links;
    std::vector<std::int64_t> ends;
    for (const exports::Cut::Link& link : cut.links)
      if (scope_.is_scripted() &&
          (link.from < link.to ||
           std::find(cut.links.begin(), cut.links.end(), exports::Cut::Link{link.to, link.from}) == cut.links.end())) {
        links.push_back(fmt::format("between {} and {}", told_.name(link.from), told_.name(link.to)));
        ends.insert(ends.end(), {link.from.value, link.to.value});
      }
    const auto add_change = [this](StepKind kind, TrueTime at, FactKind change, Clause clause,
                                   std::vector<std::int64_t> traits) {
      std::size_t last = recording_.fact_at(at);
      while (last > 0 && told_.facts()[last].kind != change) --last;
      Draft& step = add(kind, last, std::move(clause), std::move(traits));
      step.subject = {};
      while (step.first_fact > 0 && told_.facts()[step.first_fact - 1].kind == change &&
             told_.facts()[step.first_fact - 1].at == at)
        --step.first_fact;
    };
    const bool is_stall = cut.is_held && !scope_.is_for_cues;
    const std::string where = scope_.is_scripted() ? fmt::format("{}", fmt::join(links, " and ")) : between(cut.links);
    add_change(fault, cut.span.begin, FactKind::link_cut,
               say(is_stall ? "the network stalls messages {}" : "a network partition stops messages {}", where), ends);
    if (!cut.lasts)
      add_change(recovery, cut.span.end, FactKind::link_healed,
                 say(is_stall                                               ? "the stalled messages go on"
                     : scope_.is_scripted() || told_.story.cuts.size() == 1 ? "the partition ends"
                                                                            : "the partition {} ends",
                     where),
                 {});
  }

  const picture::Recording& recording_;
  const Scope& scope_;
  const picture::Told told_;
  std::vector<Draft>& steps_;
  std::map<std::pair<ProcessId, Resource>, Fact> deadlines_;            // the facts that set them last
  std::map<std::uint64_t, std::size_t> candidates_;                     // by term, until it has a leader
  std::set<ProcessId> warned_;                                          // that their lease has no end
  std::map<std::pair<Resource, std::int64_t>, std::uint64_t> deleted_;  // tokens, by the revision of creation
  std::set<ProcessId> masters_;
  std::set<AcquisitionId> failed_renewals_;
  bool is_raft_ = false;  // its replication is part of a request's step
};

}  // namespace

std::vector<Draft> event_steps(const Scope& scope, const std::set<std::size_t>& told_facts) {
  std::vector<Draft> steps;
  EventTeller(scope, steps).tell(told_facts);
  const bool has_few_faults =
      std::count_if(steps.begin(), steps.end(), [](auto& step) { return step.is_fault(); }) <= faults_max;
  std::erase_if(steps, [&](const Step& step) { return !scope.has(step.end) && !(has_few_faults && step.is_fault()); });
  return steps;
}

}  // namespace lockstep::stage
