#include "lab/report/stage/requests.hpp"

#include <algorithm>
#include <map>

#include "lab/report/stage/effect.hpp"
#include "sim/check/words.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::stage {
namespace {

using exports::Exchange;
using exports::Trip;

class RequestTeller {
 public:
  RequestTeller(const Scope& scope, std::set<std::size_t>& told_facts)
      : scope_(scope),
        told_(picture::told(scope.recording)),
        story_(told_.story),
        facts_(told_.facts()),
        told_facts_(told_facts) {}

  std::vector<Draft> tell(std::span<const Exchange* const> requests) {
    std::vector<std::vector<Part>> rounds;
    std::map<std::pair<ProcessId, std::int64_t>, std::size_t> round_of;
    for (const Exchange* const request : requests) {
      const Trip& trip = story_.trips[request->trip];
      if (phase_of(trip) == Phase::releasing && !words_of(trip.operation).has_payload &&
          name_of_request(scope_, trip).verb != "GET")
        releases_.insert(trip.operation);
      const auto known = round_of.try_emplace({request->client, trip.round}, rounds.size());
      (known.second || trip.round == 0 ? rounds.emplace_back() : rounds[known.first->second])
          .push_back({request, effect_of(scope_, *request)});
    }
    for (std::vector<Part>& round : rounds)
      for (auto rest = round.begin(); rest != round.end();) {
        const auto late = scope_.is_scripted() ? round.end() : put_late_last(rest, round.end());
        add_step({rest, late}, round.size() > 1, rest != round.begin());
        rest = late;
      }
    if (!scope_.is_scripted()) {
      add_waits();
      add_late_deletions();
    }
    return std::move(steps_);
  }

 private:
  struct Part {
    const Exchange* exchange;
    Effect effect;
  };
  using PartIterator = std::vector<Part>::iterator;

  TrueTime outdated_at(const Part& part) const {
    if (part.effect.kind <= Effect::Kind::error) return TrueTime::max();
    const Fact& effect = facts_[part.effect.fact];
    const Resource resource =
        part.effect.changes.empty() ? story_.trips[part.exchange->trip].resource : part.effect.changes.front().lock;
    return scope_.log.next_change(effect.process, resource, part.effect.fact, effect.at + 2s);
  }

  /// Those that take effect long after the first, after the grant, or when another is outdated, get another step.
  PartIterator put_late_last(PartIterator begin, PartIterator end) const {
    const auto time_of = [this](const Part& part) { return facts_[part.effect.fact].at; };
    const TrueTime first =
        time_of(*std::min_element(begin, end, [&](auto& a, auto& b) { return time_of(a) < time_of(b); }));
    TrueTime last = first + 200ms;
    for (const Part& part : std::span(begin, end)) last = std::min(last, outdated_at(part) - 1ns);
    if (const Acquisition* const served =
            scope_.recording.run.history.find(story_.trips[begin->exchange->trip].acquisition))
      if (served->granted && served->granted.at >= first) last = std::min(last, served->granted.at);
    return std::stable_partition(begin, end, [&](const Part& part) { return time_of(part) <= last; });
  }

  /// Acquires and releases of which no request is told at once.
  void add_waits() {
    constexpr Duration prompt = 100ms;
    std::set<std::pair<ProcessId, TrueTime>> told;
    for (const Draft& step : steps_)
      if (step.kind != StepKind::acknowledged) told.emplace(step.subject, step.end);
    const auto add = [&](const exports::Hold& hold, TrueTime at, std::string_view pattern) {
      if (!scope_.has(hold.client) || !scope_.has(at) ||
          told.lower_bound({hold.client, at}) != told.upper_bound({hold.client, at + prompt}))
        return;
      steps_.push_back({{.kind = StepKind::wait,
                         .subject = hold.client,
                         .begin = at,
                         .end = at,
                         .fact = at == hold.asked ? hold.asked_fact : scope_.recording.fact_at(at)},
                        say(pattern, told_.name(hold.client),
                            story_.locks.size() > 1 ? "the lock " + quoted(told_.trace, hold.resource) : "the lock")});
    };
    for (const exports::Hold& hold : story_.holds) {
      if (hold.wait(story_.end).length() > prompt) add(hold, hold.asked, "{} asks for {}, and waits");
      const Acquisition& call = *scope_.recording.run.history.find(hold.acquisition);
      if (hold.granted && call.release_started && call.release_started.at == hold.believed_until)
        add(hold, hold.believed_until, "{} leaves the critical section, and begins to release {}");
    }
  }

  /// By a request that was not answered, or by the end of a session.
  void add_late_deletions() {
    if (scope_.log.service().expiry != RecordExpiry::by_leader) return;
    std::set<std::pair<Resource, std::int64_t>> deleted;  // each server of ZooKeeper names the client
    for (std::size_t i = 0; i < facts_.size(); ++i) {
      const Fact& fact = facts_[i];
      if (fact.kind != FactKind::key_deleted || !fact.peer || told_.trace.role_of(fact.peer) != Role::client ||
          !told_.is_lock(fact.resource))
        continue;
      if (const std::int64_t created = told_.trace.note_of(i);
          created != 0 && !deleted.emplace(fact.resource, created).second)
        continue;
      if (!scope_.has(fact.peer) || !scope_.has(fact.at) || changes_.contains({fact.peer, fact.process, fact.at}))
        continue;
      const ProcessId owner = scope_.owner_in(i);
      const bool is_loss = scope_.log.after(owner, i, fact.at).has_claim(Phase::inside);
      steps_.push_back(
          {{.kind = is_loss ? StepKind::key_loss : StepKind::copy,
            .subject = fact.peer,
            .tone = is_loss ? picture::Tone::turn : picture::Tone::plain,
            .begin = fact.at,
            .end = fact.at,
            .fact = i},
           say("{} now executes an earlier request of {}, which {}", told_.name(fact.process), told_.name(fact.peer),
               say(scope_.words.deletes, scope_.record_of(owner, fact.resource)).words),
           {fact.process.value, owner.value, fact.resource.value}});
    }
  }

  /// Replication: what servers send each other before the client gets its reply.
  std::size_t add_hops_between_servers(const Exchange& exchange, Step& step) const {
    const Trip& request = story_.trips[exchange.trip];
    if (!exchange.reply || request.arrivals.empty()) return 1;
    const TrueTime replied = story_.trips[*exchange.reply].sent;
    if (replied - request.sent > std::chrono::seconds(1)) return 1;
    // Of each server, when it last heard of the request, and which hop that begins.
    std::map<ProcessId, std::pair<TrueTime, std::size_t>> reached{{exchange.server, {request.arrivals.front(), 1}}};
    std::map<std::pair<MessageId, ProcessId>, Message> under_way;
    std::set<std::pair<ProcessId, ProcessId>> links;
    std::size_t hops = 1;
    for (std::size_t i = first_fact_at(facts_, request.arrivals.front()); i < story_.trips[*exchange.reply].sent_fact;
         ++i) {
      const Fact& fact = facts_[i];
      if (!fact.peer || told_.trace.role_of(fact.peer) != Role::node) continue;
      const auto from = reached.find(fact.process);
      if (fact.kind == FactKind::message_sent && from != reached.end() && fact.at - from->second.first < 5ms)
        under_way[{fact.message, fact.process}] = {fact.process, fact.peer, "", from->second.second, false, i};
      const auto sent = under_way.find({fact.message, fact.peer});
      if (fact.kind != FactKind::message_delivered || sent == under_way.end()) continue;
      if (!links.emplace(fact.peer, fact.process).second) continue;
      step.messages.emplace_back(sent->second).arrives = fact.at;
      reached[fact.process] = {fact.at, sent->second.hop + 1};
      hops = std::max(hops, sent->second.hop + 1);
    }
    return hops;
  }

  /// Whether the client enters the critical section at once with the last reply.
  bool enters_with_reply(const Draft& step) {
    bool has_reply = false;
    for (std::size_t i = first_fact_at(facts_, step.replied); i < facts_.size() && facts_[i].at == step.replied; ++i) {
      const Fact& fact = facts_[i];
      if (fact.process != step.subject) continue;
      if (fact.kind == FactKind::message_delivered || fact.kind == FactKind::request_timed_out)
        has_reply = true;
      else if (has_reply && fact.kind != FactKind::released && fact.kind != FactKind::extended)
        return fact.kind == FactKind::granted && told_facts_.insert(i).second;
    }
    return false;
  }

  Phase phase_of(const Trip& request) const {
    const Acquisition* const served = scope_.recording.run.history.find(request.acquisition);
    return served == nullptr ? Phase::outside : served->phase_after(request.sent_fact);
  }

  StepKind kind_of(const Trip& request, std::span<const Part> parts, bool is_late) const {
    using enum RecordChange::Kind;
    const auto count = [parts](auto predicate) {
      return static_cast<std::size_t>(
          std::count_if(parts.begin(), parts.end(), [&](const Part& part) { return predicate(part.effect); }));
    };
    const auto changes = [&](RecordChange::Kind kind) {
      return count([kind](auto& one) { return one.begins_with(kind); });
    };
    const Effect& first = parts.front().effect;
    if (is_access(request.operation))
      return first.is_rejection() || first.kind == Effect::Kind::error ? StepKind::rejected_write
             : request.operation == store::op::read                    ? StepKind::read
                                                                       : StepKind::write;
    if (count([&](auto& one) {
          return !one.changes.empty() && one.changes[0].other && one.changes[0].other != request.from;
        }) > 0)
      return StepKind::foreign_change;
    if (changes(deletes) > 0) return StepKind::release;
    if (changes(renews) > 0) return StepKind::renewal;
    const Phase phase = phase_of(request);
    if (count([](auto& one) { return one.kind == Effect::Kind::answered; }) == parts.size())
      return phase == Phase::inside && words_of(request.operation).use == Use::locking ? StepKind::renewal
                                                                                       : StepKind::acknowledged;
    if (words_of(request.operation).use != Use::locking)
      return phase != Phase::inside && (parts.size() > 1 || releases_.contains(request.operation))
                 ? StepKind::release
                 : StepKind::other_request;
    if (phase == Phase::inside || (is_late && changes(creates) == 0)) return StepKind::other_request;
    const std::size_t accepted = count([](auto& one) {
      return one.kind == Effect::Kind::changes || one.kind == Effect::Kind::queues ||
             one.kind == Effect::Kind::answered;
    });
    return accepted * 2 > parts.size() ? StepKind::acquire : StepKind::failed_attempt;
  }

  /// Servers that did the same are named together.
  void add_words(Draft& step, std::span<const Part> parts) const {
    std::vector<std::pair<const Part*, std::vector<ProcessId>>> groups;
    for (const Part& part : parts) {
      auto same = std::find_if(groups.begin(), groups.end(), [&](auto& one) {
        return one.first->effect.traits(scope_) == part.effect.traits(scope_);
      });
      if (same == groups.end()) same = groups.insert(same, {&part, {}});
      same->second.push_back(part.exchange->server);
    }
    std::stable_partition(groups.begin(), groups.end(),
                          [](auto& one) { return one.first->effect.kind != Effect::Kind::lost; });
    const std::string_view who = told_.name(step.subject);
    for (const auto& [part, servers] : groups) {
      const Effect& effect = part->effect;
      const std::string names = names_of(told_.trace, servers), words = effect_words(scope_, *part->exchange, effect);
      const bool is_lost = effect.kind == Effect::Kind::lost;
      // What a leader commits holds for the whole service, whichever server was asked.
      const bool is_of_service = !scope_.is_scripted() && scope_.log.service().expiry == RecordExpiry::by_leader &&
                                 effect.kind > Effect::Kind::error;
      if (part != groups.front().first)
        step.clause.words += say(is_lost ? "; it never reaches {}" : "; on {} it {}", names, words).words;
      else if (effect.kind >= Effect::Kind::reads)
        step.clause = {words};
      else if (told_.trace.role_of(servers.front()) == Role::store)
        step.clause = say("{}'s request to {} {}", who, names, words);
      else if (scope_.recording.scenario.nodes.size() == 1 || is_of_service)
        step.clause = say("{}'s {} {}", who, step.command, words);
      else
        step.clause =
            say(is_lost ? "{1}'s {2} never reaches {0}" : "on {}, {}'s {} {}", names, who, step.command, words);
      for (const std::int64_t trait : effect.traits(scope_)) step.traits.push_back(trait);
      if (effect.kind < Effect::Kind::reads || effect.is_rejection())
        for (const ProcessId server : servers) step.traits.push_back(server.value);
    }
    step.has_parts = groups.size() > 1;
    step.queues = parts.front().effect.kind == Effect::Kind::queues;
    if (parts.size() == 1 && !scope_.is_scripted()) add_state_of_key(step, parts.front());
  }

  /// What the server keeps with a key that an acquire or a release leaves there, such as its hold count.
  void add_state_of_key(Draft& step, const Part& part) const {
    const picture::Scene& scene = scope_.recording.scene;
    const Exchange& exchange = *part.exchange;
    if (scope_.log.service().expiry != RecordExpiry::removed || !exchange.reply || part.effect.changes.empty() ||
        phase_of(story_.trips[exchange.trip]) == Phase::inside)
      return;
    const std::size_t reply = story_.trips[*exchange.reply].sent_fact;
    const auto& bars = scene.lane(exchange.server)->states[static_cast<std::size_t>(StateRow::locks)].items();
    const auto bar = std::partition_point(bars.begin(), bars.end(), [reply](auto& one) { return one.fact < reply; });
    if (bar == bars.end() || bar->fact != reply) return;
    step.clause.words += fmt::format(" ({})", scene.state_bars[bar->ref].wordings.front());
    step.traits.push_back(bar->ref);
  }

  void add_step(std::span<const Part> round, bool is_quorum, bool is_late) {
    const Exchange& first = *round.front().exchange;
    const Trip& request = story_.trips[first.trip];
    const bool is_to_store =
        told_.trace.role_of(first.server) == Role::store || (!scope_.is_scripted() && is_access(request.operation));
    Draft step{{.subject = first.client, .begin = request.sent}};
    step.acquisition = request.acquisition;
    step.command =
        is_to_store ? request.operation == store::op::read ? "read" : "write" : name_of_request(scope_, request).words;
    // One operation may serve several calls, so a request is named after its client's call, and not after its effect.
    const bool is_release = !scope_.is_scripted() && phase_of(request) == Phase::releasing;
    if (!scope_.is_scripted() && words_of(request.operation).use == Use::locking &&
        (is_release || phase_of(request) == Phase::inside) && !words_of(request.operation).has_payload)
      step.command = is_release ? "unlock request" : "renewal";
    // A register in a database.
    if (step.command.empty() && !request.acquisition && !told_.is_lock(request.resource))
      step.command = name_of(request.operation);
    if (step.command.empty() && !scope_.is_scripted() && first.end == Exchange::End::timed_out &&
        phase_of(request) == Phase::inside)
      step.command = name_of(request.operation);
    if (request.operation == store::op::raise_fence) step.command = "token";
    std::vector<Part> parts;
    for (const auto& [exchange, effect] : round) {
      const Trip& trip = story_.trips[exchange->trip];
      const bool is_cut_short = exchange->end == Exchange::End::cut_short,
                 deletes = effect.begins_with(RecordChange::Kind::deletes);
      if (is_cut_short && ((!exchange->executed && !trip.lost) || trip.operation == store::op::read)) continue;
      if (step.command.empty() && effect.changes.empty()) continue;
      if (step.command.empty())
        step.command = !deletes && !is_release ? "renewal" : scope_.is_scripted() ? "release" : "unlock request";
      if (!scope_.is_scripted() && !effect.changes.empty())
        changes_.emplace(first.client, facts_[effect.fact].process, facts_[effect.fact].at);
      parts.push_back({exchange, effect});
      step.outdated = std::min(step.outdated, outdated_at(parts.back()));
      step.fact = std::max(step.fact, effect.fact);
      step.replied = std::max(step.replied, is_cut_short ? facts_[effect.fact].at : exchange->life.end);
      step.tone = std::max(step.tone, effect.tone());
      step.is_news = step.is_news || is_to_store || deletes;
      step.messages.push_back(message_of(trip, label_with_token(trip, step.command)));
      const std::size_t hop = is_to_store || is_quorum ? 1 : add_hops_between_servers(*exchange, step);
      if (exchange->reply)
        step.messages.push_back(
            message_of(story_.trips[*exchange->reply], reply_label(scope_, *exchange, effect), hop));
    }
    if (parts.empty()) return;
    step.kind = kind_of(request, parts, is_late);
    step.end = facts_[step.fact].at;
    add_words(step, parts);
    if (const TrueTime arrival = step.messages.front().arrives;
        !scope_.is_scripted() && arrival <= step.end &&
        (first.end == Exchange::End::timed_out ? step.end : arrival) - request.sent >= 1s)
      step.detail = fmt::format("The request was sent {} ago.", length_text(step.end - request.sent));
    if (!scope_.is_scripted() && round.size() == 1 && first.reply && first.end == Exchange::End::timed_out) {
      step.detail +=
          fmt::format("{}The reply misses {}'s timeout.", step.detail.empty() ? "" : " ", told_.name(first.client));
      step.traits.push_back(static_cast<std::int64_t>(first.end));
    } else if (!scope_.is_scripted() && round.size() == 1 && first.reply && first.end == Exchange::End::answered &&
               step.replied - step.end >= 1s) {
      step.detail += fmt::format("{}{} gets the reply only {} later.", step.detail.empty() ? "" : " ",
                                 told_.name(first.client), length_text(step.replied - step.end));
      step.traits.push_back(static_cast<std::int64_t>(first.end));
    }
    // A reply that waits for a paused client is read in a later step.
    if (step.replied - step.end >= 1s)
      step.replied = step.end;
    else if (scope_.is_scripted())
      step.enters = enters_with_reply(step);
    steps_.push_back(std::move(step));
  }

  const Scope& scope_;
  const picture::Told told_;
  const exports::Story& story_;
  std::span<const Fact> facts_;
  std::set<std::size_t>& told_facts_;
  std::vector<Draft> steps_;
  std::set<std::tuple<ProcessId, ProcessId, TrueTime>> changes_;  // that steps tell: by whom, where and when
  std::set<Operation> releases_;                                  // with which clients release a lock
};

}  // namespace

std::vector<Draft> request_steps(const Scope& scope, std::span<const exports::Exchange* const> requests,
                                 std::set<std::size_t>& told_facts) {
  return RequestTeller(scope, told_facts).tell(requests);
}

}  // namespace lockstep::stage
