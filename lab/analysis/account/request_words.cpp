// The words for requests, changes of keys, and the store. Those about the record of a lock are its service's.
#include <algorithm>

#include "lab/analysis/account/phrasing.hpp"
#include "sim/check/words.hpp"
#include "sim/kernel/phrases.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/abbreviated.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep::account {
namespace {

using Change = KeyChange::Kind;

bool is_for_store(Operation operation) { return operation >= store::op::read && operation <= store::op::raise_fence; }

/// Empty: a beginner would know no name for it.
std::string plain_command(const Account& run, const Entry& request) {
  const exports::Trip& sent = run.request_of(request);
  if (is_for_store(sent.operation))
    return sent.operation == store::op::read ? "read" : sent.operation == store::op::raise_fence ? "token" : "write";
  for (const PurposeWords& purpose : run.service.purposes)
    if (purpose.operation == sent.operation) return std::string(purpose.name);
  const OperationWords& row = words_of(sent.operation);
  if (run.is_scripted(request)) {
    const Payload& payload = run.trace.payload(sent.value);
    if (payload.is_command("EVAL") || payload.is_command("EVALSHA")) return "script";
    const std::string typed = payload.text();
    std::string name = typed.substr(0, std::min<std::size_t>(typed.find(' '), 24));
    for (const char* const option : {"NX", "XX", "PX", "EX"})
      if (payload.is_command(fmt::format("SET {}", option))) name += fmt::format(" {}", option);
    return name;
  }
  // One operation may serve several calls, so it is named after its client's call, and not after its effect.
  if (row.use == Use::locking && request.phase == Phase::releasing) return "unlock request";
  if (row.use == Use::locking && request.phase == Phase::inside) return "renewal";
  if (row.also == "EVAL") return "script";
  if (std::none_of(row.name.begin(), row.name.end(), [](char c) { return c >= 'a'; })) return std::string(row.name);
  return row.use == Use::locking ? "lock request" : "";
}

std::string error_words(const Entry& request) {
  const auto error = static_cast<ReplyError>(request.value);
  return error == ReplyError::closed ? "fails, since the connection is closed"
                                     : fmt::format("fails with an error ({})", name_of(error));
}

/// Its server ends the record in the instant in which the request has made it, as when the connection was closed.
bool is_gone_at_once(const Account& run, const Entry& request) {
  const auto instant = during(run.of_lock(request.lock), {request.at, request.at});
  const auto last = std::find_if(instant.rbegin(), instant.rend(), [&request](const Entry* one) {
    return one->server == request.server && one->subject == request.subject && !one->changes.empty();
  });
  return last != instant.rend() && (*last)->kind == EntryKind::change && (*last)->changes.front().ends_key();
}

std::string change_words(const Account& run, const Part& part, const KeyChange& change) {
  const Entry& request = *part.entry;
  const bool is_lock = change.key == request.lock;
  const RecordWords words = is_lock ? run.record : RecordWords();
  const std::string record =
      record_of(run, is_lock && change.owner != request.subject ? change.owner : ProcessId(), change.key);
  const std::string ttl = length_text(change.ttl.value_or(0s));
  if (change.kind == Change::deleted) return say(words.deletes, record).words;
  if (change.kind == Change::retimed) {
    if (!change.ttl) return "removes the TTL of " + record;
    if (*change.ttl <= 0ns) return fmt::format("lets {} expire at once", record);
    if (part.varies) return (change.shortens_ttl() ? "cuts the TTL of " : "renews ") + record;
    if (change.left && as_told(*change.ttl) < as_told(*change.left))
      return fmt::format("cuts the TTL of {} from {} to {}", record, length_text(*change.left), ttl);
    return say(words.renews, record, ttl).words;
  }
  if (change.kind == Change::overwritten && !change.owner && is_lock && !run.is_scripted(request))
    return "updates " + record;
  std::string text = say(change.kind == Change::created ? words.creates : words.overwrites, record).words;
  if (is_lock && !part.varies && part.places.size() == 1 && change.ttl.value_or(1s) > 0ns &&
      is_gone_at_once(run, request))
    return text + ", which is gone at once";
  if (!change.ttl && change.left) return text + ", which removes its TTL";
  if (!change.ttl)
    return is_lock && run.service.expiry == RecordExpiry::removed && run.trace.observed().key_ttls
               ? text + " without a TTL"
               : text;
  if (part.varies) return text;
  if (*change.ttl <= 0ns) return text + ", with an expiry time that has passed already";
  // The TTL is that of a session, which may be older than the record.
  return run.has_leader() ? fmt::format("{}, with {} until it expires", text, ttl) : text + " with a TTL of " + ttl;
}

std::string changes_words(const Account& run, const Part& part) {
  constexpr std::size_t changes_max = 3;
  const Entry& request = *part.entry;
  const auto is_lock = [&request](const KeyChange& one) { return one.key == request.lock; };
  // What a built-in lock keeps beside its key is its own affair.
  const bool tells_all =
      run.is_scripted(request) || std::none_of(request.changes.begin(), request.changes.end(), is_lock);
  std::vector<std::string> told;
  std::size_t further = 0;
  for (const KeyChange& change : request.changes)
    if (is_lock(change) || (tells_all && told.size() < changes_max))
      told.push_back(change_words(run, part, change));
    else if (tells_all)
      ++further;
  if (further > 0) told.push_back("changes " + counted(further, "further key"));
  const auto* const shared = run.trace.shared_process_of(request.subject);
  if (shared != nullptr && shared->shares_owner_id &&
      std::any_of(request.changes.begin(), request.changes.end(), [&](const KeyChange& one) {
        return one.owner && one.owner != request.subject && run.trace.shared_process_of(one.owner) == shared;
      }))
    told.back() += " (both have one owner id)";
  if (request.value == 0) return in_a_row(told);
  // A statement that fails changes nothing but by its rollback.
  return run.service.expiry == RecordExpiry::kept ? error_words(request) + "; the rollback " + in_a_row(told)
                                                  : in_a_row(told) + ", but " + error_words(request);
}

std::string found_words(const Account& run, const Entry& request) {
  const std::optional<ProcessId> owner = request.peer ? request.peer : request.found;
  if (owner && owner != request.subject) return record_of(run, *owner, request.lock);
  return fmt::format("{} {}", owner ? "its own" : "no", run.record.name);
}

/// A record ends, and the next one in its queue has the same owner.
bool is_followed_by_own(const Account& run, const Entry& end) {
  const KeyChange& change = end.changes.front();
  if (!run.has_leader() || !change.ends_key() || !change.owner) return false;
  const auto instant = during(run.of_lock(end.lock), {end.at, end.at});
  return std::any_of(instant.begin(), instant.end(), [&change](const Entry* one) {
    return one->has(Change::handed_over) && one->subject == change.owner;
  });
}

}  // namespace

std::size_t node_count(const Account& run) {
  const std::span<const ProcessInfo> all = run.trace.processes();
  return static_cast<std::size_t>(
      std::count_if(all.begin(), all.end(), [](auto& one) { return one.role == Role::node; }));
}

std::string servers_of(const Account& run, const Part& part) {
  const std::size_t count = part.places.size();
  return count > 3 && count == node_count(run) ? fmt::format("all {} nodes", count) : names_of(run.trace, part.places);
}

std::string record_of(const Account& run, ProcessId owner, Resource key) {
  if (key && !run.history.is_lock(key)) return fmt::format("the key \"{}\"", run.trace.key_name(key));
  const std::string text = owner ? fmt::format("{}'s {}", run.trace.name_of(owner), run.record.name)
                                 : fmt::format("the {}", run.record.name);
  // A script gives its records names of its own.
  const bool is_in_queue = run.has_leader() && !run.trace.lua_marks().empty();
  return key && run.story.locks.size() > 1 ? text + (is_in_queue ? " for " : " ") + quoted(run.trace, key) : text;
}

bool has_plain_command(const Account& run, const Entry& request) { return !plain_command(run, request).empty(); }

std::string command_of(const Account& run, const Entry& request) {
  if (std::string plain = plain_command(run, request); !plain.empty()) return plain;
  if (request.has(Change::deleted)) return "unlock request";
  if (request.has(Change::retimed)) return request.phase == Phase::releasing ? "unlock request" : "renewal";
  const std::string_view name = name_of(run.request_of(request).operation);
  return name.find(' ') == std::string_view::npos ? std::string(name) : fmt::format("request \"{}\"", name);
}

std::string reply_of(const Account& run, const Entry& request) {
  if (!run.is_scripted(request) || !request.exchange->reply || request.answer < Answer::refused) return "";
  const Fact& reply = run.trace.facts()[run.story.trips[*request.exchange->reply].sent_fact];
  if (reply.extra != 0 || reply.value == 0) return "";
  const std::string text = run.trace.payload(reply.value).text();
  // A few digits tell a random token from another. A time in milliseconds is shorter, and stays whole.
  const bool is_token =
      text.size() > 16 && text.starts_with('"') && text.find_first_not_of("0123456789", 1) == text.size() - 1;
  return is_token ? text.substr(0, 7) + "...\"" : abbreviated(text, run.has_leader() ? 128 : 32);
}

std::string effect_of(const Account& run, const Part& request, bool is_brief) {
  const Entry& entry = *request.entry;
  const std::string found =
      request.owner_varies ? fmt::format("another client's {}", run.record.name) : found_words(run, entry);
  const std::string after = request.varies || is_brief ? "" : " after " + length_text(entry.length.value_or(0s));
  // The trace does not say what a script makes of a reply, so the reply itself is told.
  if (const std::string reply = is_brief ? "" : reply_of(run, entry); !reply.empty()) {
    // The replies of services with a leader are phrases.
    const std::string answer =
        fmt::format("is {}answered {}", request.varies ? "first " : "", run.has_leader() ? '"' + reply + '"' : reply);
    if (entry.answer == Answer::queued)
      return fmt::format("adds a {} to the queue behind {}, and {}", run.record.name, found, answer);
    if (entry.answer == Answer::changed) return changes_words(run, request) + (request.varies ? "" : ", and " + answer);
    // Nor does it say which keys a command reads.
    if (run.trace.payload(run.request_of(entry).value).is_command("GET") && !entry.found &&
        entry.answer == Answer::unchanged)
      return "finds no key, and " + answer;
    // In a queue there is always another's record.
    const bool meets_key =
        entry.found && entry.found != entry.subject && (!run.has_leader() || entry.answer == Answer::refused);
    return meets_key ? fmt::format("{}, while {} exists", answer, found) : answer;
  }
  if (run.is_scripted(entry) && entry.answer >= Answer::waits && entry.answer < Answer::changed &&
      entry.answer != Answer::queued) {
    const std::string reply = reply_of(run, entry);
    return entry.answer == Answer::waits     ? "is kept waiting by the server"
           : reply.empty() || request.varies ? "is answered"
                                             : "is answered " + reply;
  }
  switch (entry.answer) {
    case Answer::no_connection:
      return "cannot connect";
    case Answer::undelivered:
      return "times out" + after + ", undelivered";
    case Answer::timed_out:
      return "times out" + after;
    case Answer::unanswered:
      return "gets no reply";
    case Answer::error:
      return error_words(entry);
    case Answer::waits:
      return entry.found ? "waits behind " + found : "waits at the server";
    case Answer::refused:
      return entry.found ? say(run.record.is_refused, found).words : "is refused";
    case Answer::queued:
      return "queues behind " + found;
    case Answer::unchanged:
      if (entry.found == entry.subject && entry.phase == Phase::releasing && !run.record.misses_session.empty())
        return std::string(run.record.misses_session);
      return run.has_leader() ? "changes nothing" : fmt::format("finds {} and changes nothing", found);
    case Answer::found:
      return "finds " + found;
    case Answer::drawn:
      return request.varies ? "draws a number" : fmt::format("draws the number {}", entry.value);
    case Answer::confirmed:
      return "confirms that enough replicas have the key";
    case Answer::unconfirmed:
      return "ends before enough replicas have the key";
    case Answer::acknowledged:
      if (entry.found && entry.phase == Phase::releasing)
        return fmt::format("takes back only one of several acquires, so the {} remains", run.record.name);
      if (entry.found == entry.subject) return fmt::format("acquires {} once more", found);
      if (entry.found) return say(run.record.shares_session, found).words;
      return run.service.watches.has(run.request_of(entry).operation) ? "is answered with a watch event"
                                                                      : "is answered";
    case Answer::changed:
      break;
  }
  return changes_words(run, request);
}

std::string reply_label_of(const Account& run, const Entry& request) {
  if (request.kind == EntryKind::rejection) return "rejected";
  if (std::string reply = request.is_access() ? "" : reply_of(run, request); !reply.empty()) return reply;
  if (request.kind == EntryKind::read || request.answer == Answer::drawn) return std::to_string(request.value);
  switch (request.answer) {
    case Answer::error:
      return "error";
    case Answer::changed:
      return request.value != 0 ? "error" : std::string(request.has(Change::deleted) ? run.record.was_deleted : "OK");
    case Answer::confirmed:
      return "confirmed";
    case Answer::unconfirmed:
      return "not confirmed";
    case Answer::found:
      return found_words(run, request);
    case Answer::queued:
      return "queued";
    case Answer::refused:
      return "refused";
    case Answer::unchanged:
      return "no change";
    default:
      return "OK";
  }
}

std::string label_of(const Account& run, const exports::Exchange& request) {
  const exports::Trip& sent = run.story.trips[request.trip];
  if (sent.operation == store::op::write_fenced) return fmt::format("write {}, token {}", sent.value, sent.token);
  if (sent.operation == store::op::write) return fmt::format("write {}", sent.value);
  if (!words_of(sent.operation).has_payload || sent.value == 0) return std::string(name_of(sent.operation));
  return command_of(run, {.kind = EntryKind::request, .exchange = &request});
}

std::string reply_label_of(const Account& run, const exports::Exchange& request) {
  if (run.service.watches.has(run.story.trips[request.trip].operation)) return "notification";
  const Entry* const answer = run.answer_to(request);
  return answer == nullptr || (answer->changes.empty() && !answer->has_no_result() && !has_plain_command(run, *answer))
             ? ""
             : reply_label_of(run, *answer);
}

Clause change_clause(const Account& run, const Part& part, bool names_servers) {
  const Entry& entry = *part.entry;
  const KeyChange& change = entry.changes.front();
  const std::string record = is_followed_by_own(run, entry)
                                 ? fmt::format("{}'s older {}", run.trace.name_of(change.owner), run.record.name)
                                 : record_of(run, change.owner, change.key);
  const std::string servers = servers_of(run, part);
  const std::string_view plural = part.places.size() == 1 ? "s" : "";
  const auto about_record = [&](std::string_view pattern) {
    Clause clause = say(pattern, record, run.trace.name_of(change.owner));
    clause.keeps_case = change.owner && change.key == entry.lock;
    if (!names_servers) return clause;
    return run.has_leader() ? say("on {}, {}", servers, clause.words)
                            : Clause{clause.words + " on " + servers, clause.keeps_case};
  };
  switch (change.kind) {
    case Change::expired:
      return about_record(change.key == entry.lock ? run.record.expires : RecordWords().expires);
    case Change::lost:
      if (names_servers && run.fact_of(entry).kind != FactKind::key_deleted)
        return say("{} restart{} without {}", servers, plural, record);
      return about_record("{} is lost");
    case Change::evicted:
      return say("{} evict{} {} to free memory", servers, plural, record);
    case Change::restored:
      return say("{} restore{} {} from disk", servers, plural, record);
    case Change::copied:
      return say("{} copies {} to {}", run.trace.name_of(entry.peer), record, servers);
    case Change::retimed:
      return say("{} begin{} the TTL of {} anew", servers, plural, record);
    case Change::deleted:
      if (is_by_operator(run.fact_of(entry))) return say("an operator deletes {} on {}", record, servers);
      if (entry.peer) return say("{} drop{} {}, as {} has", servers, plural, record, run.trace.name_of(entry.peer));
      return say("{} {}", servers, say(run.record.deletes, record).words);
    default:
      // A script may not take that for its turn.
      if (!run.trace.lua_marks().empty() && change.owner)
        return say("{} is now first in the queue", record_of(run, change.owner, change.key));
      return say("the lock passes to {}",
                 run.trace.name_of(run.fact_of(entry).peer ? run.fact_of(entry).peer : entry.subject));
  }
}

Clause access_clause(const Account& run, const Part& part) {
  const Entry& entry = *part.entry;
  const std::string_view who = run.trace.name_of(entry.subject);
  if (part.varies && entry.kind != EntryKind::rejection)
    return say(entry.kind == EntryKind::read    ? "{} reads"
               : entry.kind == EntryKind::write ? "{} writes"
                                                : "{} presents a token",
               who);
  if (entry.kind == EntryKind::read) return say("{} reads {}", who, entry.value);
  if (entry.kind == EntryKind::fence)
    return say("{} presents token {}, and lower ones are rejected from now on", who, entry.token);
  if (entry.kind == EntryKind::write)
    return say(entry.token != 0 ? "{} writes {} with token {}" : "{} writes {}", who, entry.value, entry.token);
  constexpr std::string_view reasons[] = {"the value has been written since the read", "nothing is left",
                                          "it has seen a higher token", "another holder has already used token {}"};
  return say("{} rejects {}'s {}, since {}", run.trace.name_of(entry.server), who, command_of(run, entry),
             say(reasons[entry.value], entry.token).words);
}

}  // namespace lockstep::account
