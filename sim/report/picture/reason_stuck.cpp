// Why nobody got a lock that nobody held: who was down, or whose key was left behind, and what keeps it there.
#include "sim/report/exports/narrator.hpp"
#include "sim/report/picture/reason_words.hpp"
#include "sim/service/list/words.hpp"

namespace lockstep::picture {
namespace {

using exports::Condition;
using exports::Hold;
using exports::KeyLease;

class Stuck : ReasonWords {
 public:
  using ReasonWords::ReasonWords;

  std::string words() const {
    for (const Fact& fact : trace_.facts()) {
      const FactWords& words = words_of(fact.kind);
      if ((words.hinders == Hindrance::requests && is_meanwhile(fact)) ||
          (words.hinders == Hindrance::redirection && sends_to_the_dead(fact)))
        return exports::Narrator(trace_).fill(words.hindrance, fact);
    }
    std::vector<ProcessId> down;
    for (const Condition& condition : story_.conditions)
      if (condition.kind == Condition::Trouble::crashed && trace_.role_of(condition.process) == Role::node &&
          covers(condition.span, violation_.at))
        down.push_back(condition.process);
    // Of the records that nobody inside stands for, the one that is there longest.
    const KeyLease* left = nullptr;
    for (const KeyLease& key : story_.keys)
      if (is_left(key) && std::find(down.begin(), down.end(), key.node) == down.end() &&
          (left == nullptr || key.life.end > left->life.end + 100ms))
        left = &key;
    if (down.empty() && (left == nullptr || left->life.end + 1s < until_))
      if (std::string words = nobody_asks(); !words.empty()) return words;
    if (down.empty()) return left == nullptr ? "" : forgotten(*left);
    if (left == nullptr || left->life.end + 1s < until_) return are_down(down) + not_replaced();
    // Where one server takes another's place, those that are down do not matter.
    const bool has_roles = std::any_of(trace_.facts().begin(), trace_.facts().end(),
                                       [](const Fact& fact) { return fact.kind == FactKind::role_changed; });
    return has_roles ? forgotten(*left) : are_down(down) + ", and " + forgotten(*left);
  }

 private:
  bool is_meanwhile(const Fact& fact) const { return violation_.at <= fact.at && fact.at <= until_; }

  /// This server refuses requests for the lock, while the one that it sends clients to is down.
  bool sends_to_the_dead(const Fact& redirection) const {
    const std::span<const Fact> facts = trace_.facts();
    return std::any_of(facts.begin(), facts.end(), [&](const Fact& fact) {
      return fact.kind == FactKind::message_sent && fact.process == redirection.process && is_meanwhile(fact) &&
             fact.resource == violation_.resource && fact.outcome == Outcome::no && fact.extra != 0 &&
             is_down(redirection.peer, fact.at);
    });
  }

  /// Those who want it wait for answers and send nothing; empty: they do.
  std::string nobody_asks() const {
    const Duration margin = violation_.lasted / 10;
    std::vector<ProcessId> who, stopped;
    TrueTime last{}, next = TrueTime::max();
    for (const Fact& fact : trace_.facts()) {
      if (fact.kind != FactKind::message_sent || fact.resource != violation_.resource ||
          trace_.role_of(fact.process) != Role::client)
        continue;
      if (fact.at >= until_ - margin) {
        next = std::min(next, fact.at);
        continue;
      }
      if (fact.at > violation_.at + margin) return "";
      last = fact.at;
    }
    for (const Hold& hold : story_.holds)
      if (hold.resource == violation_.resource && hold.asked <= last && hold.wait(story_.end).end >= until_)
        who.push_back(hold.client);
    for (const Condition& condition : story_.conditions)
      if (condition.kind == Condition::Trouble::stopped && trace_.role_of(condition.process) == Role::node &&
          covers(condition.span, violation_.at + margin))
        stopped.push_back(condition.process);
    if (who.empty()) return "";
    const bool never = next == TrueTime::max();
    if (stopped.empty())
      return fmt::format("{} did not retry {} {}", names_of(trace_, who), never ? "after" : "until",
                         words_of(never ? last : next));
    return fmt::format("{} did not reply, and {} kept waiting", names_of(trace_, stopped), names_of(trace_, who));
  }

  /// It was there from the beginning, or nearly, and nobody was inside by it.
  bool is_left(const KeyLease& key) const {
    const TrueTime soon = violation_.at + std::max<Duration>(500ms, violation_.lasted / 10);
    return key.resource == violation_.resource && key.life.begin <= soon && key.life.end > violation_.at &&
           !holds_at(key, std::max(key.life.begin, violation_.at));
  }

  /// Somebody is inside by this key.
  bool holds_at(const KeyLease& key, TrueTime at) const {
    return std::any_of(story_.holds.begin(), story_.holds.end(), [&](const Hold& hold) {
      return hold.granted && hold.token == key.token && *hold.granted <= at && at < hold.believed_until;
    });
  }

  std::string are_down(const std::vector<ProcessId>& down) const {
    std::string words = fmt::format("{} {} down", names_of(trace_, down), down.size() > 1 ? "were" : "was");
    TrueTime first = TrueTime::max(), last{};
    for (const Condition& condition : story_.conditions)
      if (condition.kind == Condition::Trouble::crashed && covers(condition.span, violation_.at) &&
          std::find(down.begin(), down.end(), condition.process) != down.end()) {
        first = std::min(first, condition.span.end);
        last = std::max(last, condition.span.end);
      }
    return first == last && last < story_.end ? words + " until " + words_of(last) : words;
  }

  /// Those that could have put another one in its place, and why they did not.
  std::string not_replaced() const {
    std::vector<ProcessId> who;
    std::string_view why;
    for (const Fact& fact : trace_.facts()) {
      const FactWords& words = words_of(fact.kind);
      if (words.hinders != Hindrance::replacement || fact.outcome != Outcome::yes || fact.at > until_) continue;
      why = words.hindrance;
      if (std::find(who.begin(), who.end(), fact.process) == who.end()) who.push_back(fact.process);
    }
    return who.empty() ? "" : fmt::format(", and {} {}", names_of(trace_, who), why);
  }

  /// "on C, D and E until it expires at 10.511 s": where a key stays, and for how long.
  std::string place_of(const KeyLease& key) const {
    std::vector<ProcessId> nodes;
    for (const KeyLease& copy : story_.keys)
      if (copy.token == key.token && is_left(copy) && copy.end == key.end && copy.life.end + 100ms > key.life.end &&
          !is_down(copy.node, violation_.at))
        nodes.push_back(copy.node);
    std::string words = "on " + names_of(trace_, nodes);
    if (const std::string clock = offset_words(key.node, key.life.end); nodes.size() == 1 && !clock.empty())
      words += ", whose clock was " + clock + ",";
    if (key.end == KeyLease::End::alive || key.life.end >= story_.end) return words + " until the end of the run";
    if (key.end == KeyLease::End::overwritten && key.ended_by)
      return fmt::format("{} until {} overwrote it at {}", words, name(key.ended_by), words_of(key.life.end));
    return words + (key.end == KeyLease::End::expired ? " until it expired at " : " until ") + words_of(key.life.end);
  }

  /// The last of those that gave the key new time to live without being its owner, and were not its owner's master.
  ProcessId prolonged_by(const KeyLease& key, ProcessId owner) const {
    ProcessId who{};
    for (const Fact& fact : trace_.facts())
      if (fact.kind == FactKind::key_retimed && fact.process == key.node && fact.token == key.token &&
          fact.peer != owner && fact.peer && trace_.role_of(fact.peer) == Role::client && fact.at >= violation_.at)
        who = fact.peer;
    return who;
  }

  bool has_deadline(const KeyLease& key) const {
    for (const Fact& fact : trace_.facts())
      if ((fact.kind == FactKind::key_set || fact.kind == FactKind::key_retimed) && fact.token == key.token &&
          fact.resource == key.resource && fact.value >= 0)
        return true;
    return false;
  }

  /// A record whose owner is not inside.
  std::string forgotten(const KeyLease& key) const {
    const ProcessId owner = owner_of(key);
    if (!owner) return "an orphaned key remained " + place_of(key);
    const std::string who = name(owner);
    std::string stays = "its key remained " + place_of(key);
    if (const ProcessId other = prolonged_by(key, owner))
      stays = fmt::format("every attempt by {} reset the key's TTL", name(other));
    else if (!has_deadline(key))
      stays = "its key, which had no TTL, remained " + place_of(key);
    for (const Condition& condition : story_.conditions)
      if (condition.process == owner && condition.kind == Condition::Trouble::crashed &&
          covers(condition.span, violation_.at))
        return fmt::format("{} crashed at {}, and {}", who, words_of(condition.span.begin), stays);
    const auto is_its = [&](const Hold& hold) {
      return hold.granted && hold.client == owner && hold.token == key.token;
    };
    const auto hold = std::find_if(story_.holds.begin(), story_.holds.end(), is_its);
    const auto wants = [&](const Hold& one) { return one.client == owner && one.resource == key.resource; };
    if (std::none_of(story_.holds.begin(), story_.holds.end(), wants))
      return fmt::format("the value that {} last wrote remained {}", who, place_of(key));
    if (hold == story_.holds.end()) return fmt::format("{} never learned that it had acquired the lock, and {}", who, stays);
    if (hold->believed_until > violation_.at) return fmt::format("{}'s key remained {}", who, place_of(key));
    const std::string left = words_of(hold->believed_until);
    for (const Fact& fact : trace_.facts())
      if (fact.kind == FactKind::data_loaded && fact.process == key.node && fact.at >= hold->believed_until &&
          fact.at <= key.life.begin)
        return fmt::format("{} restarted at {} and restored {}'s key, which {} had released at {}; it remained {}", name(key.node),
                           words_of(fact.at), who, who, left, place_of(key));
    if (key.life.begin > hold->believed_until)
      return fmt::format("{}'s request did not reach {} until {}, after {} had finished; {}", who, name(key.node),
                         words_of(key.life.begin), who, stays);
    if (hold->release != Outcome::yes)
      return fmt::format("{} finished at {}, but its release failed; {}", who, left, stays);
    return fmt::format("{}'s key remained {}", who, place_of(key));
  }

  TrueTime until_ = violation_.at + violation_.lasted;
};

}  // namespace

std::string reason_of_stuck(const Trace& trace, const exports::Story& story, const Violation& violation) {
  return Stuck(trace, story, violation).words();
}

}  // namespace lockstep::picture
