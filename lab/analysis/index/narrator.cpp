#include "lab/analysis/index/narrator.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/services/list/words.hpp"
#include "sim/trace/application_facts.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep::exports {
namespace {

/// Of the release that ends with this fact, a request timed out or got an error.
bool has_failed_request(const Trace& trace, std::size_t released) {
  const std::span<const Fact> facts = trace.facts();
  const ProcessId client = facts[released].process;
  for (std::size_t i = released; i > 0 && !(facts[i].kind == FactKind::release_started && facts[i].process == client); --i)
    if ((facts[i].kind == FactKind::request_timed_out && facts[i].process == client) ||
        (facts[i].kind == FactKind::message_sent && facts[i].peer == client && facts[i].extra != 0))
      return true;
  return false;
}

std::string rate(std::int64_t ppb) {
  if (ppb == 0) return "at the true rate";
  if (ppb == ClockSegment::rate_min) return "not at all";
  const std::int64_t size = ppb < 0 ? -ppb : ppb;
  std::string ppm = fmt::format("{}", size / 1000);
  if (size % 1000 != 0) ppm += fmt::format(".{:03}", size % 1000);
  return fmt::format("{} ppm {}", ppm, ppb < 0 ? "slow" : "fast");
}

/// Parts per billion as a percentage.
std::string percent(std::int64_t ppb) {
  std::string text = fmt::format("{}.{:07}", ppb / 10'000'000, ppb % 10'000'000);
  while (text.back() == '0') text.pop_back();
  if (text.back() == '.') text.pop_back();
  return text + " %";
}

/// "a key", "3 keys".
std::string counted(std::int64_t number, std::string_view what) {
  return number == 1 ? fmt::format("a {}", what) : fmt::format("{} {}s", number, what);
}

}  // namespace

Narrator::Narrator(const Trace& trace) : trace_(trace), tokens_(trace), wall_(trace) {
  if (const ServiceWords* words = service_words_of(trace); words != nullptr && !words->records.empty())
    deletes_ = words->records.front().deletes;
  std::map<std::pair<ProcessId, FactKind>, std::size_t> line;
  std::map<ProcessId, std::size_t> waiting;  // messages, of those that are stopped
  for (std::size_t i = 0; i < trace.facts().size(); ++i) {
    const Fact& fact = trace.facts()[i];
    if (fact.kind == FactKind::message_sent) sent_[{fact.message, fact.process}] = i;
    if (fact.kind == FactKind::stopped || fact.kind == FactKind::suspended) waiting.try_emplace(fact.process, 0);
    if (auto stopped = waiting.find(fact.process); stopped != waiting.end()) {
      if (fact.kind == FactKind::message_delivered) waiting_[i] = ++stopped->second;
      if (fact.kind == FactKind::resumed && stopped->second > 0) waiting_[i] = stopped->second;
      if (fact.kind == FactKind::resumed || fact.kind == FactKind::crashed) waiting.erase(stopped);
    }
    if (fact.kind != FactKind::monotonic_clock_set && fact.kind != FactKind::wall_clock_set) continue;
    auto [last, is_first] = line.try_emplace({fact.process, fact.kind}, i);
    if (is_first) continue;
    line_before_[i] = last->second;
    last->second = i;
  }
}

std::string Narrator::reading(ClockKind clock, std::int64_t value) const {
  if (clock == ClockKind::wall) return wall_(value);
  return exact_length(Duration(value));
}

std::string Narrator::request(const Fact& sent) const {
  const Words& told = words_of(sent.operation).told;
  if (told.empty() && words_of(sent.operation).has_payload && sent.kind == FactKind::message_sent && sent.value != 0)
    return trace_.payload(sent.value).text();
  if (!told.empty()) return fill(told.of(sent), sent);
  return fill(sent.resource ? "{operation} {resource}" : "{operation}", sent);
}

std::string Narrator::message(const Fact& sent) const {
  const Words& told = words_of(sent.operation).told;
  if (!told.empty()) return fill(told.of(sent), sent);
  return fill(sent.value != 0 ? "{operation} {value}" : "{operation}", sent);
}

std::string Narrator::fill(std::string_view words, const Fact& fact) const {
  std::string text;
  for (std::size_t gap = words.find('{'); gap != std::string_view::npos; gap = words.find('{')) {
    const std::size_t end = words.find('}', gap);
    text += words.substr(0, gap);
    text += field(words.substr(gap + 1, end - gap - 1), fact);
    words.remove_prefix(end + 1);
  }
  return text.append(words);
}

std::string Narrator::field(std::string_view name, const Fact& fact) const {
  if (name == "process") return std::string(trace_.name_of(fact.process));
  if (name == "peer") return std::string(trace_.name_of(fact.peer));
  if (name == "resource") return std::string(trace_.name_of(fact.resource));
  if (name == "operation") return std::string(name_of(fact.operation));
  if (name == "payload") return trace_.payload(fact.value).text();
  if (name == "key") return key(fact.resource, fact.token);
  if (name == "token") return tokens_(fact.token);
  if (name == "token:number") return fmt::format("{}", fact.token);
  const std::size_t colon = std::min(name.find(':'), name.size());
  const std::int64_t number = name.substr(0, colon) == "value" ? fact.value : fact.extra;
  if (colon == name.size()) return fmt::format("{}", number);
  const std::string_view what = name.substr(colon + 1);
  if (what == "ms") return exact_length(std::chrono::milliseconds(number));
  if (what == "s") return exact_length(std::chrono::seconds(number));
  if (what == "process") return std::string(trace_.name_of(ProcessId(static_cast<std::uint32_t>(number))));
  return counted(number, what);
}

std::string Narrator::key(Resource lock, std::uint64_t token) const {
  for (const Fact& fact : trace_.facts())
    if (fact.kind == FactKind::key_set && fact.token == token && fact.resource == lock && fact.peer)
      return fmt::format("{}'s key {}", trace_.name_of(fact.peer), trace_.name_of(lock));
  return fmt::format("the key {}", trace_.name_of(lock));
}

std::string Narrator::clock_phrase(std::size_t index) const {
  const Fact& fact = trace_.facts()[index];
  const ClockKind clock = fact.kind == FactKind::wall_clock_set ? ClockKind::wall : ClockKind::monotonic;
  const auto before = line_before_.find(index);
  if (before == line_before_.end()) {
    // The first reading is what later ones are counted from, so it is written in full.
    const std::string runs = fact.extra == 0 ? std::string() : fmt::format(" and runs {}", rate(fact.extra));
    return fmt::format("has a {} clock that starts at {}{}", name_of(clock), exact_length(Duration(fact.value)), runs);
  }
  const Fact& old = trace_.facts()[before->second];
  const Duration by = Duration(fact.value) - ClockSegment(old.at, Duration(old.value), old.extra).read(fact.at);
  const std::string now = reading(clock, fact.value);
  if (by > 1us || by < -1us)
    return fmt::format("has its {} clock stepped by {}{} to {}; it runs {}", name_of(clock), by > 0ns ? "+" : "",
                       exact_length(by), now, rate(fact.extra));
  return fmt::format("has a {} clock that runs {} from {} on", name_of(clock), rate(fact.extra), now);
}

std::string Narrator::key_phrase(const Fact& fact) const {
  const std::string_view key = trace_.key_name(fact.resource);
  const std::string token = tokens_(fact.token);
  const std::string until = fact.value == no_deadline ? std::string("without expiry")
                                                      : fmt::format("until {} on its wall clock", wall_(fact.value));
  if (fact.kind == FactKind::key_set)
    return fmt::format("sets {} = {} for {} {}{}", key, token, trace_.name_of(fact.peer), until,
                       fact.extra != 0
                           ? fmt::format(", replacing {}", tokens_(static_cast<std::uint64_t>(fact.extra)))
                           : std::string());
  if (fact.kind == FactKind::key_retimed)
    return fmt::format("resets the TTL of {} = {}{}, {}", key, token,
                       fact.peer ? fmt::format(" for {}", trace_.name_of(fact.peer)) : std::string(), until);
  if (fact.kind == FactKind::key_deleted)
    return fmt::format(fmt::runtime(deletes_), fmt::format("{} = {}", key, token)) +
           (fact.peer ? fmt::format(" for {}", trace_.name_of(fact.peer)) : is_by_operator(fact) ? " for an operator" : "");
  return fmt::format("finds {} = {} expired", key, token);
}

std::string Narrator::lock_phrase(const Fact& fact) const {
  const std::string_view lock = trace_.name_of(fact.resource);
  const auto validity = [&]() -> std::string {
    if (fact.value == never_ends) return trace_.observed().leases() ? "with no expiry" : "with no known expiry";
    return fmt::format("until {} on its {} clock", reading(fact.clock, fact.value), name_of(fact.clock));
  };
  switch (fact.kind) {
    case FactKind::acquire_started:
      return fmt::format("tries to acquire {}", lock);
    case FactKind::granted: {
      std::string text = fmt::format("acquires {} {}", lock, validity());
      if (trace_.observed().leases()) text += ", as " + tokens_(fact.token);
      if (fact.extra != 0) text += fmt::format(", fencing token {}", fact.extra);
      return text;
    }
    case FactKind::refused:
      return fmt::format("fails to acquire {}", lock);
    case FactKind::extended:
      return fmt::format("renews {} {}", lock, validity());
    case FactKind::extension_failed:
      if (fact.outcome == Outcome::no) return fmt::format("learns that it has lost its lease on {}", lock);
      return fmt::format("fails to renew {}", lock);
    case FactKind::lease_abandoned:
      return fmt::format("abandons the critical section of {}", lock);
    case FactKind::write_started:
      return fmt::format("is about to write {}", lock);
    case FactKind::entered_without_lock:
      return fmt::format("enters the critical section of {} without the lock", lock);
    case FactKind::left_without_lock:
      return fmt::format("leaves the critical section of {}", lock);
    case FactKind::release_started:
      return fmt::format("starts to release {}", lock);
    default:
      break;
  }
  if (fact.outcome == Outcome::yes) return fmt::format("has released {}", lock);
  if (fact.outcome == Outcome::no) return fmt::format("learns that it no longer owned {}", lock);
  return fmt::format("does not know whether {} was released", lock);
}

std::string Narrator::store_phrase(const Fact& fact) const {
  const std::string_view who = trace_.name_of(fact.peer), what = trace_.name_of(fact.resource);
  if (fact.kind == FactKind::store_read)
    return fmt::format("tells {} that {} = {}, version {}", who, what, fact.value, fact.extra);
  const std::string with = fact.token != 0 ? fmt::format(" with token {}", fact.token) : std::string();
  if (fact.operation == store::op::raise_fence)
    return fmt::format("{} raising the fence of {}{}", fact.kind == FactKind::store_written ? "accepts" : "rejects", what,
                       with);
  if (fact.kind == FactKind::store_written)
    return fmt::format("accepts {}'s {} = {}{}, version {}", who, what, fact.value, with, fact.extra);
  return fmt::format("rejects {}'s {} of {}{}", who, name_of(fact.operation), what, with);
}

std::string Narrator::delivery_phrase(std::size_t index) const {
  const Fact& fact = trace_.facts()[index];
  const bool waits = waiting_.count(index) != 0;
  const auto sent = sent_.find({fact.message, fact.peer});
  const Operation operation = sent == sent_.end() ? no_operation : trace_.facts()[sent->second].operation;
  const bool is_reply = sent != sent_.end() && trace_.facts()[sent->second].outcome != Outcome::none;
  if (is_reply && !is_message(operation))
    return fmt::format("{} {}, {}: {}", waits ? "queues a reply from" : "receives a reply from", trace_.name_of(fact.peer),
                       name_of(operation), name_of(trace_.facts()[sent->second].outcome));
  return fmt::format("{} {}'s {}", waits ? "queues" : "receives", trace_.name_of(fact.peer), name_of(operation));
}

// What a node does besides executing commands.
std::string Narrator::node_phrase(const Fact& fact) const {
  switch (fact.kind) {
    case FactKind::slow_command_began:
      if (fact.peer)
        return fmt::format("blocks until {} replies, for at most {} s", trace_.name_of(fact.peer),
                           seconds(fact.value, 6));
      return fmt::format("is blocked by a slow command for {} s", seconds(fact.value, 6));
    case FactKind::slow_command_ended:
      return "is no longer blocked";
    case FactKind::key_evicted:
      return fmt::format("evicts {} to free memory ({} of {} bytes)", trace_.key_name(fact.resource), fact.value, fact.extra);
    case FactKind::fsynced:
      return fmt::format("has flushed {} to disk", counted(fact.value, "write"));
    case FactKind::snapshot_saved:
      return fmt::format("has saved a snapshot taken at {} s with {}", seconds(fact.extra, 6),
                         counted(fact.value, "key"));
    case FactKind::key_lost:
      return fmt::format("restarts without {}, which was not persisted", trace_.key_name(fact.resource));
    default: {
      const std::string lost = fact.extra == 0 ? "nothing" : counted(fact.extra, "write");
      return fmt::format("has loaded {} from disk; {} {} lost", counted(fact.value, "key"), lost,
                         fact.extra > 1 ? "are" : "is");
    }
  }
}

std::string Narrator::phrase(std::size_t index) const {
  const Fact& fact = trace_.facts()[index];
  const std::string_view peer = trace_.name_of(fact.peer);
  switch (fact.kind) {
    case FactKind::started:
      return "starts";
    case FactKind::monotonic_clock_set:
    case FactKind::wall_clock_set:
      return clock_phrase(index);
    case FactKind::stopped:
      return "pauses (its clocks keep running)";
    case FactKind::suspended:
      return "is suspended (its monotonic clock stops too)";
    case FactKind::resumed:
      if (const auto waited = waiting_.find(index); waited != waiting_.end())
        return fmt::format("resumes with {} queued",
                           waited->second == 1 ? "a message" : fmt::format("{} messages", waited->second));
      return "resumes";
    case FactKind::slowed:
      if (fact.value == 1000) return "runs at its normal speed again";
      return fmt::format("slows down by a factor of {}", times_words(fact.value));
    case FactKind::crashed:
      return fact.value == 1 ? "loses power" : fact.value == 2 ? "shuts down gracefully" : "crashes";
    case FactKind::restarted:
      if (fact.value == 1) return "restarts and loads its data from disk";
      return fact.outcome == Outcome::yes || trace_.role_of(fact.process) == Role::store ? "restarts with its data" : "restarts empty";
    case FactKind::message_sent: {
      if (is_message(fact.operation)) return fmt::format("sends {} {}", peer, message(fact));
      // Of a request, `extra` is the number of its round.
      if (fact.outcome != Outcome::none && fact.extra == static_cast<std::int64_t>(ReplyError::closed))
        return fmt::format("closes {}'s connection without replying to its {}", peer, name_of(fact.operation));
      if (fact.outcome != Outcome::none) {
        std::string reply(fact.extra != 0 ? name_of(static_cast<ReplyError>(fact.extra)) : name_of(fact.outcome));
        if (fact.extra == 0 && words_of(fact.operation).has_payload && fact.value != 0)
          reply = trace_.payload(fact.value).text();
        return fmt::format("replies to {}'s {}: {}", peer, name_of(fact.operation), reply);
      }
      const std::string round = fact.extra != 0 ? fmt::format(" (round {})", fact.extra) : std::string();
      const std::string source = application::op::all.has(fact.operation) ? trace_.payload(fact.value).source() : "";
      return fmt::format("asks {}: {}{}", peer, request(fact), source.empty() ? round : " (" + source + ")");
    }
    case FactKind::message_delivered:
      return delivery_phrase(index);
    case FactKind::message_lost: {
      const auto sent = sent_.find({fact.message, fact.process});
      const bool is_reply = sent != sent_.end() && trace_.facts()[sent->second].outcome != Outcome::none;
      const Operation operation = sent == sent_.end() ? no_operation : trace_.facts()[sent->second].operation;
      const std::string what =
          is_message(operation)
              ? fmt::format("its {} to {}", name_of(operation), peer)
              : fmt::format("its {} to {} ({})", is_reply ? "reply" : "request", peer, name_of(operation));
      if (fact.value == 0) return fmt::format("loses {} in the network", what);
      return fmt::format("loses {} for the {} time; retransmitted at {} s", what, ordinal(fact.value),
                         seconds(fact.extra, 6));
    }
    case FactKind::message_duplicated:
      return fmt::format("has a message to {} duplicated by the network", peer);
    case FactKind::message_ignored:
      return fmt::format("ignores a late message from {}", peer);
    case FactKind::request_timed_out:
      return fmt::format("times out waiting for {}", fact.peer ? peer : "a server");
    case FactKind::connection_failed:
      return fmt::format("cannot connect to {}", peer);
    case FactKind::link_cut:
      if (fact.value == 1) return fmt::format("has its link to {} stalled", peer);
      return fmt::format("can no longer send to {} (partition)", peer);
    case FactKind::link_healed:
      if (fact.value == 1) return fmt::format("has its stalled link to {} restored", peer);
      return fmt::format("can send to {} again", peer);
    case FactKind::link_changed:
      if (fact.value == 1000 && fact.extra == 0) return fmt::format("has a normal link to {} again", peer);
      return fmt::format("has a link to {} with {} times the delay and {} loss", peer, times_words(fact.value),
                         percent(fact.extra));
    case FactKind::command_executed: {
      const std::string of = fact.resource ? fmt::format(" {}", trace_.name_of(fact.resource)) : std::string();
      if (fact.extra != 0)
        return fmt::format("{} {}'s {}{}", fact.outcome == Outcome::none ? "defers" : "rejects", peer,
                           name_of(fact.operation), of);
      const bool has_number = fact.value != 0 && !words_of(fact.operation).has_payload;
      const std::string result = has_number ? fmt::format(" ({})", fact.value) : std::string();
      return fmt::format("executes {}'s {}{}: {}{}", peer, name_of(fact.operation), of, name_of(fact.outcome),
                         result);
    }
    case FactKind::key_set:
    case FactKind::key_retimed:
    case FactKind::key_deleted:
    case FactKind::key_expired:
      return key_phrase(fact);
    case FactKind::memory_lost:
      return "has lost every key";
    case FactKind::slow_command_began:
    case FactKind::slow_command_ended:
    case FactKind::key_evicted:
    case FactKind::fsynced:
    case FactKind::snapshot_saved:
    case FactKind::key_lost:
    case FactKind::data_loaded:
      return node_phrase(fact);
    case FactKind::acquire_started:
    case FactKind::granted:
    case FactKind::refused:
    case FactKind::extended:
    case FactKind::extension_failed:
    case FactKind::lease_abandoned:
    case FactKind::release_started:
    case FactKind::released:
    case FactKind::entered_without_lock:
    case FactKind::left_without_lock:
    case FactKind::write_started:
      if (fact.kind == FactKind::released && fact.outcome == Outcome::no && has_failed_request(trace_, index))
        return fmt::format("ends its release of {} without success", trace_.name_of(fact.resource));
      return lock_phrase(fact);
    case FactKind::cancelled: {
      const auto call = static_cast<LockCallKind>(fact.value);
      if (call == LockCallKind::none) return "is cancelled";
      const char* const verb = call == LockCallKind::acquire ? "acquires" : call == LockCallKind::renewal ? "renews" : "releases";
      return fmt::format("is cancelled while it {} {}", verb, trace_.name_of(fact.resource));
    }
    case FactKind::store_read:
    case FactKind::store_written:
    case FactKind::store_rejected:
      return store_phrase(fact);
    case FactKind::job_due:
      return fmt::format("job {} is due", fact.value);
    case FactKind::job_begun:
      return fmt::format("starts job {}", fact.value);
    case FactKind::job_ended:
      return fmt::format("{} job {}", fact.outcome == Outcome::yes ? "finishes" : "abandons", fact.value);
    case FactKind::ended:
      return "the run ends";
    case FactKind::role_changed:
      return fact.value == 1 ? std::string("becomes master") : fmt::format("becomes a replica of {}", peer);
    case FactKind::suspected:
      return fmt::format("suspects that {} is down", peer);
    case FactKind::declared_down:
      return fmt::format("declares {} down: a quorum agrees", peer);
    case FactKind::found_well:
      return fmt::format("finds {} up again", peer);
    case FactKind::vote_granted:
      return fmt::format("votes for {} in epoch {}", peer, fact.value);
    case FactKind::elected:
      return fmt::format("is elected in epoch {} with {} vote{}", fact.value, fact.extra, fact.extra == 1 ? "" : "s");
    case FactKind::clients_closed:
      return "closes its clients' connections";
  }
  return fill(words_of(fact.kind).phrase.of(fact), fact);
}

}  // namespace lockstep::exports
