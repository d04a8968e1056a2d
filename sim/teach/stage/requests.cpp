#include "sim/teach/stage/requests.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <span>

#include "sim/check/words.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep::stage {
namespace {

using exports::Exchange;
using exports::Trip;
using picture::Tone;

/// Requests that are called by their purpose, also when they change nothing.
constexpr std::array<std::pair<std::string_view, std::string_view>, 3> purposes = {
    {{"compare-and-delete", "release script"}, {"compare-and-expire", "renewal"}, {"LeaseKeepAlive", "renewal"}}};

/// What one server did with a request.
struct Effect {
  std::string text;  ///< follows the command: "creates the key"
  std::string reply;
  Tone tone = Tone::plain;
  std::size_t fact = 0;
  bool is_change = false;  ///< of a lock's key
};

class RequestTeller {
 public:
  RequestTeller(const picture::Told& told, std::set<std::size_t>& told_facts)
      : told_(told), story_(told.story), facts_(told.facts()), told_facts_(told_facts) {}

  std::vector<Step> tell(std::span<const Exchange* const> requests) {
    std::vector<std::vector<const Exchange*>> rounds;
    std::map<std::pair<ProcessId, std::int64_t>, std::size_t> round_of;
    for (const Exchange* const request : requests) {
      const Exchange& exchange = *request;
      const Trip& trip = story_.trips[exchange.trip];
      const auto known = round_of.try_emplace({exchange.client, trip.round}, rounds.size());
      if (known.second || trip.round == 0)
        rounds.push_back({&exchange});
      else
        rounds[known.first->second].push_back(&exchange);
    }
    std::vector<Step> steps;
    for (const auto& round : rounds)
      if (Step step = step_of(round); !step.text.empty()) steps.push_back(std::move(step));
    return steps;
  }

 private:
  /// "SET NX PX", of "SET job 81 NX PX 5000" too. Empty: it has no name that a beginner would know.
  std::string command_of(const Trip& trip) const {
    for (const auto& [name, purpose] : purposes)
      if (name == name_of(trip.operation)) return std::string(purpose);
    if (words_of(trip.operation).also == "EVAL") return "script";
    const bool has_payload = words_of(trip.operation).has_payload;
    const std::string text = told_.narrator.request(facts_[trip.sent_fact]) + ' ';
    std::string command = has_payload ? text.substr(0, text.find(' ')) : std::string(name_of(trip.operation));
    if (command.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ ") != std::string::npos)
      return words_of(trip.operation).use == Use::locking ? "lock request" : "";
    if (!has_payload) return command;
    if (command.starts_with("EVAL")) return "script";
    for (const std::string option : {" NX", " PX"})
      if (command.starts_with("SET") && text.find(option + ' ') != std::string::npos) command += option;
    return command;
  }

  std::size_t first_fact_at(TrueTime at) const {
    const auto found = std::partition_point(facts_.begin(), facts_.end(), [at](const Fact& f) { return f.at < at; });
    return std::min(static_cast<std::size_t>(found - facts_.begin()), facts_.size() - 1);
  }

  std::string owner_text(ProcessId owner, ProcessId client) const {
    return owner == client ? "the key" : fmt::format("{}'s key", told_.name(owner));
  }

  /// The key that the server has just before the fact: of that lock, or of any if it is none.
  const exports::KeyLease* key_before(ProcessId server, Resource lock, std::size_t fact) const {
    const bool is_any = !told_.is_lock(lock);
    auto key =
        std::partition_point(story_.keys.begin(), story_.keys.end(), [fact](auto& one) { return one.fact < fact; });
    while (key != story_.keys.begin())
      if (--key; key->node == server && (is_any || key->resource == lock))
        return key->life.end > facts_[fact].at || key->end == exports::KeyLease::End::alive ? &*key : nullptr;
    return nullptr;
  }

  std::string ttl_of(const Fact& fact) const {
    return length_text(Duration(fact.value) - story_.clocks.read(fact.process, ClockKind::wall, fact.at));
  }

  /// Nothing if the fact is no change of a lock's key.
  std::optional<Effect> change_in(const Fact& fact, ProcessId client) const {
    if (!told_.is_lock(fact.resource)) return std::nullopt;
    const std::string key = key_text(told_, fact);
    const bool is_own = key == fmt::format("{}'s key", told_.name(client));
    const Tone tone = is_own ? Tone::plain : Tone::turn;
    const bool has_ttl = fact.value != no_deadline;
    if (fact.kind == FactKind::key_deleted) return Effect{"deletes " + (is_own ? "the key" : key), "deleted", tone};
    if (fact.kind == FactKind::key_retimed && has_ttl)
      return Effect{fmt::format("sets the TTL of {} to {}", is_own ? "the key" : key, ttl_of(fact)), "OK", tone};
    if (fact.kind != FactKind::key_set) return std::nullopt;
    Fact before = fact;
    before.token = static_cast<std::uint64_t>(fact.extra);
    if (fact.extra != 0) return Effect{"overwrites " + key_text(told_, before), "OK", Tone::turn};
    return Effect{has_ttl ? "creates the key with a TTL of " + ttl_of(fact) : "creates the key", "OK"};
  }

  /// Whether the client has sent another request about the same lock before this change of its key.
  bool has_later_request(const Exchange& exchange, const Fact& change) const {
    const Exchange* const end = story_.exchanges.data() + story_.exchanges.size();
    for (const Exchange* next = &exchange + 1; next != end && next->life.begin < change.at; ++next)
      if (next->client == exchange.client && next->life.begin > exchange.life.begin &&
          story_.trips[next->trip].resource == change.resource)
        return true;
    return false;
  }

  /// The server to which a follower passes on the request that it takes up at this instant, if any.
  ProcessId forwarded_to(ProcessId server, TrueTime at) const {
    for (std::size_t i = first_fact_at(at); i < facts_.size() && facts_[i].at == at; ++i)
      if (const Fact& fact = facts_[i]; fact.kind == FactKind::message_sent && fact.process == server && fact.peer &&
                                        told_.trace.role_of(fact.peer) == Role::node)
        return fact.peer;
    return {};
  }

  Effect effect_of(const Exchange& exchange) const {
    const Trip& request = story_.trips[exchange.trip];
    const Trip* const reply = exchange.reply ? &story_.trips[*exchange.reply] : nullptr;
    if (!exchange.executed && reply == nullptr)
      return {request.arrivals.empty() ? "never arrives" : "gets no reply", "", Tone::world, request.sent_fact};
    const std::size_t last = reply != nullptr ? reply->sent_fact : first_fact_at(*exchange.executed + Duration(1)) - 1;
    std::optional<Effect> change;
    // With Raft it is not executed on arrival, and by the leader, whichever server was asked.
    const TrueTime begin = exchange.executed.value_or(std::max(request.sent, facts_[last].at - 500ms));
    const bool is_named = !command_of(request).empty();
    const ProcessId leader = forwarded_to(exchange.server, begin);
    for (std::size_t i = first_fact_at(begin); i <= last; ++i) {
      if (exchange.executed && facts_[i].process != exchange.server && facts_[i].process != leader) continue;
      if (facts_[i].kind == FactKind::key_set && change && change->reply == "deleted" &&
          told_.is_lock(facts_[i].resource) && facts_[i].peer && facts_[i].peer != exchange.client &&
          told_.trace.role_of(facts_[i].peer) == Role::client)
        change->text += fmt::format(", so that {} is first in the queue", told_.name(facts_[i].peer));
      // A watch or a ping is answered while other requests change the key.
      if (facts_[i].peer != exchange.client ||
          (!is_named && (facts_[i].kind == FactKind::key_set || facts_[i].at - request.sent > 200ms ||
                         has_later_request(exchange, facts_[i]))))
        continue;
      if (const std::optional<Effect> next = change_in(facts_[i], exchange.client); next && change)
        change->text += " and " + next->text;
      else if (next)
        change = next;
    }
    Effect effect = change ? *change : without_change(exchange, last);
    effect.is_change = change.has_value();
    effect.fact = last;
    return effect;
  }

  Effect without_change(const Exchange& exchange, std::size_t fact) const {
    const Trip& request = story_.trips[exchange.trip];
    const Fact& reply = facts_[fact];
    const std::string command = command_of(request);
    const bool is_yes = reply.outcome == Outcome::yes;
    if (!exchange.reply) return {"gets no reply", "", Tone::world};
    if (reply.extra != 0) return {"fails with an error", "error", Tone::world};
    if (command == "INCR") {
      std::string number = words_of(request.operation).has_payload ? told_.trace.payload(reply.value).text()
                                                                   : std::to_string(reply.value);
      number.erase(0, number.rfind(' ') + 1);  // "(integer) 1"
      return {"draws the number " + number, number};
    }
    if (command == "WAIT")
      return is_yes ? Effect{"confirms that enough replicas have the key", "confirmed"}
                    : Effect{"ends before enough replicas have the key", "not confirmed", Tone::turn};
    const exports::KeyLease* const key = key_before(exchange.server, request.resource, fact);
    const std::string found = key == nullptr                  ? "no key"
                              : key->owner == exchange.client ? "its own key"
                                                              : owner_text(key->owner, exchange.client);
    if (command == "GET") return {"finds " + found, found};
    const bool is_locking = words_of(request.operation).use == Use::locking;
    if (key != nullptr && key->owner != exchange.client && is_locking && command != "script")
      return is_yes ? Effect{"queues behind " + found, "wait"}
                    : Effect{"is refused, since " + found + " exists", "refused"};
    if (!is_yes || command == "script") return {fmt::format("finds {} and changes nothing", found), "no change"};
    return {"is answered", "OK"};
  }

  bool has_seen_higher(const exports::StoreAccess& rejected) const {
    return std::any_of(story_.accesses.data(), &rejected, [&](const exports::StoreAccess& one) {
      return one.accepted && one.store == rejected.store && one.fencing_token > rejected.fencing_token;
    });
  }

  /// "Alice reads 0 from Database."
  Effect access_of(const Exchange& exchange) const {
    const std::string_view who = told_.name(exchange.client), store = told_.name(exchange.server);
    const Effect effect = effect_of(exchange);
    const auto first = std::partition_point(story_.accesses.begin(), story_.accesses.end(),
                                            [&](const auto& one) { return one.at < exchange.life.begin; });
    for (const exports::StoreAccess& access : std::span(first, story_.accesses.end())) {
      if (access.client != exchange.client || facts_[access.fact].message != exchange.message) continue;
      const std::string token = access.fencing_token != 0 ? fmt::format(" with token {}", access.fencing_token) : "";
      const bool is_fence = access.operation == store::op::raise_fence;
      if (!access.is_write)
        return {fmt::format("{} reads {}", who, access.value), std::to_string(access.value), Tone::plain, effect.fact};
      if (!access.accepted)
        return {fmt::format("{} rejects {}'s {}, since {}", store, who, is_fence ? "token" : "write",
                            access.operation == store::op::write_if   ? "the value has been written since the read"
                            : store::op::tested.has(access.operation) ? "nothing is left"
                            : has_seen_higher(access)
                                ? "it has seen a higher token"
                                : fmt::format("another holder has already used token {}", access.fencing_token)),
                "rejected", Tone::good, effect.fact};
      return {is_fence ? fmt::format("{} presents token {}, and lower ones are rejected from now on", who,
                                     access.fencing_token)
                       : fmt::format("{} writes {}{}", who, access.value, token),
              "OK", Tone::plain, effect.fact};
    }
    return {fmt::format("{}'s request to {} {}", who, store, effect.text), effect.reply, effect.tone, effect.fact};
  }

  /// Replication: what servers send each other before the client gets its reply.
  std::size_t add_hops_between_servers(const Exchange& exchange, Step& step) const {
    const Trip& request = story_.trips[exchange.trip];
    if (!exchange.reply || request.arrivals.empty()) return 1;
    const TrueTime replied = story_.trips[*exchange.reply].sent;
    if (replied - request.sent > std::chrono::seconds(1)) return 1;
    // Of each server, when it last heard of the request, and which hop that begins.
    std::map<ProcessId, std::pair<TrueTime, std::size_t>> reached{{exchange.server, {request.arrivals.front(), 1}}};
    std::map<std::pair<MessageId, ProcessId>, std::size_t> hop_of;
    std::set<std::pair<ProcessId, ProcessId>> links;
    std::size_t hops = 1;
    for (std::size_t i = first_fact_at(request.arrivals.front()); i < step.fact; ++i) {
      const Fact& fact = facts_[i];
      if (!fact.peer || told_.trace.role_of(fact.peer) != Role::node) continue;
      const auto from = reached.find(fact.process);
      if (fact.kind == FactKind::message_sent && from != reached.end() && fact.at - from->second.first < 5ms)
        hop_of[{fact.message, fact.process}] = from->second.second;
      const auto sent = hop_of.find({fact.message, fact.peer});
      if (fact.kind != FactKind::message_delivered || sent == hop_of.end()) continue;
      if (!links.emplace(fact.peer, fact.process).second) continue;
      step.messages.push_back({fact.peer, fact.process, "", sent->second});
      reached[fact.process] = {fact.at, sent->second + 1};
      hops = std::max(hops, sent->second + 1);
    }
    // A Raft follower has stored the entry by now, and applies it when it next hears from the leader.
    for (std::size_t i = step.fact; hops > 1 && i < facts_.size() && facts_[i].at - replied < 300ms; ++i)
      if (const Fact& fact = facts_[i]; reached.contains(fact.peer) && reached.contains(fact.process) &&
                                        (fact.kind == FactKind::key_set || fact.kind == FactKind::key_deleted))
        if (std::size_t& first = step.later_facts.try_emplace(fact.process, i).first->second;
            facts_[first].at == fact.at)
          first = i;
    return hops;
  }

  /// What the client does at once with the last reply: ", and Alice enters the critical section".
  std::string consequence(Step& step) {
    std::string text;
    bool has_reply = false;
    for (std::size_t i = first_fact_at(step.end); i < facts_.size() && facts_[i].at == step.end; ++i) {
      const Fact& fact = facts_[i];
      if (fact.process != step.client) continue;
      if (fact.kind == FactKind::message_delivered || fact.kind == FactKind::request_timed_out) {
        has_reply = true;
      } else if (fact.kind == FactKind::granted && has_reply && told_facts_.insert(i).second) {
        const std::string_view who = told_.name(step.client);
        text = step.text.find(';') == std::string::npos ? fmt::format(", and {} enters", who)
                                                        : fmt::format("; {} then enters", who);
        text += " the critical section";
        step.is_news = true;
      } else if (fact.kind != FactKind::released && fact.kind != FactKind::extended && has_reply) {
        break;
      }
      if (has_reply) step.later_facts[step.client] = i;
    }
    return text;
  }

  Step step_of(std::span<const Exchange* const> round) {
    const Exchange& first = *round.front();
    const Trip& request = story_.trips[first.trip];
    const bool is_access = told_.trace.role_of(first.server) == Role::store;
    std::string command = command_of(request);
    if (is_access) command = request.operation == store::op::read ? "read" : "write";
    // A register in a database.
    if (command.empty() && !request.acquisition && !told_.is_lock(request.resource))
      command = name_of(request.operation);
    if (request.operation == store::op::raise_fence) command = "token";
    Step step;
    step.begin = step.end = request.sent;
    step.client = first.client;
    std::vector<std::pair<std::string, std::vector<ProcessId>>> effects;
    for (const Exchange* exchange : round) {
      const Trip& trip = story_.trips[exchange->trip];
      if (exchange->end == Exchange::End::cut_short && !exchange->executed && !trip.lost) continue;
      const Effect effect = is_access ? access_of(*exchange) : effect_of(*exchange);
      if (command.empty() && !effect.is_change) continue;
      if (command.empty()) command = effect.reply == "deleted" ? "release" : "renewal";
      if (command == "read" && exchange->end == Exchange::End::cut_short) continue;  // its client has crashed
      step.fact = std::max(step.fact, effect.fact);
      step.end =
          std::max(step.end, exchange->end == Exchange::End::cut_short ? facts_[effect.fact].at : exchange->life.end);
      step.tone = std::max(step.tone, effect.tone);
      step.is_news = step.is_news || is_access || effect.reply == "deleted";
      step.messages.push_back({first.client, exchange->server, command, 0, trip.arrivals.empty()});
      const std::size_t hop = is_access || round.size() > 1 ? 1 : add_hops_between_servers(*exchange, step);
      if (exchange->reply)
        step.messages.push_back(
            {exchange->server, first.client, effect.reply, hop, story_.trips[*exchange->reply].arrivals.empty()});
      auto same = std::find_if(effects.begin(), effects.end(), [&](const auto& e) { return e.first == effect.text; });
      if (same == effects.end()) same = effects.insert(same, {effect.text, {}});
      same->second.push_back(exchange->server);
    }
    if (effects.empty()) return {};
    const auto processes = told_.trace.processes();
    const bool names_servers = std::count_if(processes.begin(), processes.end(),
                                             [](const ProcessInfo& p) { return p.role == Role::node; }) > 1;
    const std::string subject = fmt::format("{}'s {}", told_.name(first.client), command);
    std::stable_partition(effects.begin(), effects.end(), [](const auto& e) { return e.first != "never arrives"; });
    for (const auto& [text, servers] : effects) {
      const std::string names = names_of(told_.trace, servers);
      const bool is_first = step.text.empty();
      if (is_access)
        step.text = text;
      else if (!names_servers)
        step.text = fmt::format("{} {}", subject, text);
      else if (text == "never arrives")
        step.text += fmt::format("{} never reaches {}", is_first ? subject : "; it", names);
      else
        step.text +=
            is_first ? fmt::format("On {}, {} {}", names, subject, text) : fmt::format("; on {} it {}", names, text);
    }
    // A reply that waits for a paused client is read in a later step.
    if (step.end - facts_[step.fact].at < std::chrono::seconds(1))
      step.text += consequence(step);
    else
      step.end = facts_[step.fact].at;
    step.text += '.';
    return step;
  }

  const picture::Told& told_;
  const exports::Story& story_;
  std::span<const Fact> facts_;
  std::set<std::size_t>& told_facts_;
};

}  // namespace

std::vector<Step> request_steps(const picture::Told& told, std::span<const exports::Exchange* const> requests,
                                std::set<std::size_t>& told_facts) {
  return RequestTeller(told, told_facts).tell(requests);
}

ProcessId owner_of_key(const picture::Told& told, const Fact& fact) {
  const std::vector<exports::KeyLease>& keys = told.story.keys;
  auto key = std::partition_point(keys.begin(), keys.end(), [&fact](auto& one) { return one.life.begin <= fact.at; });
  while (key != keys.begin())
    if (--key; key->node == fact.process && key->resource == fact.resource && key->token == fact.token)
      return key->owner;
  return {};
}

std::string key_text(const picture::Told& told, const Fact& fact) {
  const ProcessId owner = owner_of_key(told, fact);
  return owner ? fmt::format("{}'s key", told.name(owner)) : "the key";
}

}  // namespace lockstep::stage
