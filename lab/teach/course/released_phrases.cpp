#include "lab/teach/course/released_phrases.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "lab/analysis/index/short_times.hpp"
#include "sim/check/words.hpp"
#include "sim/kernel/duration_text.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::course {
namespace {

using account::Answer;
using account::Entry;
using account::EntryKind;
using account::Part;
using Change = account::KeyChange::Kind;

template <class... Values>
std::string text(std::string_view pattern, const Values&... values) {
  return fmt::format(fmt::runtime(pattern), values...);
}

std::string length_words(Duration length) { return duration_text(length, DurationStyle::narration); }

class ReleasedPhrases {
 public:
  ReleasedPhrases(const account::Account& run, const stage::Step& step, bool is_first_release)
      : run_(run), step_(step), is_first_(is_first_release), words_(is_first_release ? RecordWords() : run.record) {}

  std::vector<std::string> sentences() const {
    std::vector<std::string> all;
    if (std::string request = requests(); !request.empty()) all.push_back(std::move(request));
    for (const Entry* const entry : step_.told.entries) {
      if (entry->kind == EntryKind::grant && !all.empty())
        all.back() +=
            text(has_parts() ? "; {} then enters the critical section" : ", and {} enters the critical section",
                 name(entry->subject));
      else if (std::string event = entry->kind == EntryKind::request ? "" : event_words(*entry); !event.empty())
        all.push_back(std::move(event));
    }
    for (std::string& sentence : all) {
      if (step_.repeats > 0 && sentence.starts_with("On ")) sentence.front() = 'o';
      if (step_.repeats > 0)
        sentence = text(step_.repeats == 1 ? "Again, {1}" : "Another {} times, {}", step_.repeats, sentence);
      sentence += '.';
    }
    return all;
  }

 private:
  std::string_view name(ProcessId process) const { return run_.trace.name_of(process); }
  std::string record(ProcessId owner) const {
    return owner ? text("{}'s {}", name(owner), words_.name) : text("the {}", words_.name);
  }
  bool has_parts() const {
    return step_.told.parts.size() > 1 && step_.told.parts[1].entry->kind == EntryKind::request;
  }

  std::string effect(const Entry& request) const {
    const std::string found = request.found && request.found != request.subject
                                  ? record(*request.found)
                                  : text("{} {}", request.found ? "its own" : "no", words_.name);
    std::vector<std::string> changes;
    for (const account::KeyChange& change : request.changes) {
      const std::string whose = record(change.owner == request.subject ? ProcessId() : change.owner),
                        ttl = length_words(change.ttl.value_or(0s));
      if (change.key != request.lock) continue;
      changes.push_back(
          change.kind == Change::retimed       ? text(words_.renews, whose, ttl)
          : change.kind == Change::deleted     ? text(words_.deletes, whose)
          : change.kind == Change::overwritten ? text(words_.overwrites, whose)
          : !change.ttl
              ? text(words_.creates, whose)
              : text(words_.creates, whose) +
                    text(run_.has_leader() && !is_first_ ? ", with {} until it expires" : " with a TTL of {}", ttl));
    }
    if (!changes.empty()) return text("{}", fmt::join(changes, " and "));
    const std::string command = command_of(run_, request);
    if (request.answer == Answer::error)
      return is_first_ ? "fails with an error"
                       : text("fails with an error ({})", name_of(static_cast<ReplyError>(request.value)));
    if (request.has_no_result()) return request.answer <= Answer::undelivered ? "never arrives" : "gets no reply";
    if (request.answer == Answer::drawn) return text("draws the number {}", request.value);
    if (request.answer == Answer::confirmed) return "confirms that enough replicas have the key";
    if (request.answer == Answer::unconfirmed) return "ends before enough replicas have the key";
    if (command == "GET") return "finds " + found;
    if (request.answer == Answer::queued) return "queues behind " + found;
    if (request.answer == Answer::refused && request.found && request.found != request.subject && command != "script")
      return text(words_.is_refused, found);
    return request.answer >= Answer::acknowledged && command != "script" ? "is answered"
                                                                         : text("finds {} and changes nothing", found);
  }

  std::string requests() const {
    std::string all;
    const auto nodes = std::count_if(run_.trace.processes().begin(), run_.trace.processes().end(),
                                     [](auto& one) { return one.role == Role::node; });
    for (const Part& part : step_.told.parts) {
      const Entry& entry = *part.entry;
      // A request had one step, also if it timed out before or after it took effect.
      if (entry.kind != EntryKind::request || entry.answer == Answer::waits ||
          (entry.answer < Answer::error && entry.exchange->executed) ||
          (entry.changes.empty() && !has_plain_command(run_, entry)))
        continue;
      const std::string servers = names_of(run_.trace, part.places), what = effect(entry),
                        own = text("{}'s {}", name(entry.subject), command_of(run_, entry));
      const bool is_lost = entry.answer <= Answer::undelivered;
      all += !all.empty() ? text(is_lost ? "; it never reaches {}" : "; on {} it {}", servers, what)
             : run_.has_role(entry.server, Role::store)
                 ? text("{}'s request to {} {}", name(entry.subject), servers, what)
             : nodes == 1 ? text("{} {}", own, what)
                          : text(is_lost ? "{1} never reaches {0}" : "On {}, {} {}", servers, own, what);
    }
    return all;
  }

  std::string violation_words(const Violation& violation) const {
    const auto client = [&](std::size_t i) { return i < violation.clients.size() ? name(violation.clients[i]) : ""; };
    switch (violation.check) {
      case Check::mutual_exclusion:
        return text("{} are in the critical section at once: mutual exclusion is violated",
                    names_of(run_.trace, violation.clients));
      case Check::stuck_lock:
        return text("For {} the lock has had no holder, and yet nobody could acquire it",
                    length_words(violation.lasted));
      case Check::foreign_release:
        return "";
      case Check::lost_update:
        return text("{} has overwritten {}'s write without having read it: a lost update", client(0), client(1));
      case Check::stale_write:
        return text("That is a stale write: another client has acquired the lock since {} did", client(0));
      default:
        return short_text_of(violation);
    }
  }

  std::string event_words(const Entry& entry) const {
    using enum EntryKind;
    const std::string_view who = name(entry.subject), peer = name(entry.peer), server = name(entry.server);
    const Fact& fact = run_.fact_of(entry);
    const std::string_view where =
        entry.is_fault() && entry.subject && is_in_critical_section(run_, entry) ? " in the critical section" : "";
    constexpr std::string_view rejections[] = {"the value has been written since the read", "nothing is left",
                                               "it has seen a higher token",
                                               "another holder has already used token {}"};
    std::vector<std::string> links;
    for (std::size_t i = 0; entry.cut != nullptr && i < entry.cut->links.size(); ++i)
      if (const auto [from, to] = entry.cut->links[i];
          from < to ||
          !std::binary_search(entry.cut->links.begin(), entry.cut->links.end(), exports::Cut::Link{to, from}))
        links.push_back(text("between {} and {}", name(from), name(to)));
    const bool is_stall = entry.cut != nullptr && entry.cut->is_held && !is_first_;
    // clang-format off
    switch (entry.kind) {
      case change:
        if (entry.changes.front().key != entry.lock) return "";
        if (entry.has(Change::expired)) return text("{} expires on {}", record(entry.subject), server);
        if (entry.has(Change::copied)) return text("{} copies {} to {}", peer, record(entry.subject), server);
        if (entry.has(Change::evicted) && !is_first_) return text("{} evicts {} to free memory", server, record(entry.subject));
        return fact.kind == FactKind::key_lost || entry.has(Change::evicted) ? text("{} is lost on {}", record(entry.subject), server) : "";
      case read: return text("{} reads {}", who, entry.value);
      case write: return text(entry.token != 0 ? "{} writes {} with token {}" : "{} writes {}", who, entry.value, entry.token);
      case fence: return text("{} presents token {}, and lower ones are rejected from now on", who, entry.token);
      case rejection: return text("{} rejects {}'s {}, since {}", server, who, command_of(run_, entry), text(rejections[entry.value], entry.token));
      case grant: return text("{} enters the critical section", who);
      case give_up: return text("{} stops trying to acquire the lock", who);
      case abandon: return text("{} {}, and gives up the work", who, is_first_ || entry.value == 1 ? words_.holder_learns : "is no longer sure of the lock");
      case pause: case suspension: return text("{} pauses{}", who, where);
      case crash: return text("{} {}{}", who, fact.value == 1 ? "loses power" : fact.value == 2 && !is_first_ ? "shuts down" : "crashes", where);
      case resume: return text("{} resumes, unaware of the pause", who);
      case restart: return text("{} restarts{}", who, (is_first_ ? fact.outcome == Outcome::no : entry.value == 1) ? " with empty memory" : entry.value == 2 && !is_first_ ? " with its persisted data" : "");
      case partition: return text(is_stall ? "The network stalls messages {}" : "A network partition stops messages {}", fmt::join(links, " and "));
      case partition_end: return is_stall ? "The stalled messages go on" : "The partition ends";
      case clock_jump: return text("{}'s clock jumps {} {}", who, length_words(std::chrono::abs(*entry.length)), entry.length < 0s ? "back" : "forward");
      case clock_rate: return entry.value == 0 ? "" : text("{}'s clock runs {} from now on", who, entry.value > 0 ? "fast" : "slow");
      case promotion: return entry.peer ? text("{} promotes {} to master", peer, who) : "";
      case candidacy: return text(entry.value == 1 && !is_first_ ? "After a split vote, term {1} has no leader; {0} times out and starts a new election" : "{} hears from no leader and asks the others for their votes", who, fact.token - 1);
      case vote: return text("{} votes for {}", who, peer);
      case election: return text("{} is elected {} with {} votes", who, is_first_ || run_.has_leader() ? "leader" : "master", entry.value);
      case violation: return violation_words(*entry.violation);
      default: return "";
    }
    // clang-format on
  }

  const account::Account& run_;
  const stage::Step& step_;
  bool is_first_;
  RecordWords words_;
};

}  // namespace

std::vector<std::string> released_sentences(const account::Account& run, const stage::Step& step,
                                            bool is_first_release) {
  return ReleasedPhrases(run, step, is_first_release).sentences();
}

}  // namespace lockstep::course
