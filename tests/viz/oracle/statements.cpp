#include "tests/viz/oracle/statements.hpp"

#include <algorithm>
#include <regex>
#include <sstream>
#include <utility>

#include "sim/services/list/words.hpp"

namespace lockstep::oracle {
namespace {

/// In a pattern, @ is a name, & a list of names, and % a lock's record with the lock's name if it has one.
bool reads(const std::string& text, const std::string& pattern, std::smatch& found) {
  static std::map<std::string, std::regex> compiled;
  if (!compiled.contains(pattern)) {
    std::string whole;
    for (const char c : pattern)
      whole += c == '@'   ? R"(([\w.-]*\w))"
               : c == '&' ? R"(((?:[\w-]+, )*(?:[\w-]+ and )?[\w-]+))"
               : c == '%' ? R"re((?:key|row|lock|znode|Lease)(?: (?:for )?"([^"]*)")?)re"
                          : std::string(1, c);
    compiled.emplace(pattern, whole);
  }
  return std::regex_search(text, found, compiled.at(pattern));
}

class Reader {
 public:
  Reader(const Trace& trace, const Truth& truth) : trace_(trace), truth_(truth) {}

  std::vector<Statement> read_sentence(const std::string& text) {
    read_clients(text);
    read_servers(text);
    std::smatch m;
    if (!reads(text, R"((?:^|, )@'s )", m)) return out_;
    const ProcessId client = id_of(m[1]);
    std::istringstream clauses(text);
    for (std::string clause; std::getline(clauses, clause, ';');) read_request(clause, client);
    return out_;
  }

  std::vector<Statement> read_note(const std::string& text, ProcessId box, const Instant& instant) {
    std::smatch m;
    if (reads(text, "^@'s % (?:expired|lost|evicted|deleted|freed|released|overwritten|taken)", m))
      out_.push_back({"note of an end", !has_record(box, id_of(m[1]), "", false).value_or(false)});
    if (reads(text, "^(?:two|too many|\\d+) holders", m)) out_.push_back({"note of holders", holders() > 1});
    if (!reads(text, "^error from @", m)) return out_;
    std::set<MessageId> errors;
    bool has_arrived = false;
    const ProcessId server = id_of(m[1]);
    for (const Fact& fact : std::span(trace_.facts()).first(instant.second + 1)) {
      if (fact.kind == FactKind::message_sent && fact.process == server && fact.extra != 0) errors.insert(fact.message);
      has_arrived |= fact.kind == FactKind::message_delivered && fact.process == box && errors.contains(fact.message);
    }
    return {{"note of an error", has_arrived}};
  }

  std::vector<Statement> read_narration(const std::string& text, std::size_t fact) {
    std::smatch m;
    if (reads(text, "@ is still in (?:it|the critical section)", m))
      out_.push_back({"narration of a holder", !of(m[1]).holds.empty()});
    if (reads(text, "^@ resumes", m))
      out_.push_back({"narration of a pause", trace_.facts()[fact].kind == FactKind::resumed});
    if (reads(text, R"( has (\d+ of \d+) votes and needs \d+, and enters)", m))
      out_.push_back({"narration of a quorum", m[1] == votes_before(fact)});
    return out_;
  }

 private:
  /// "3 of 5": the nodes whose reply has given the client the lock, of those that its last round has asked.
  std::string votes_before(std::size_t grant) const {
    const Fact& call = trace_.facts()[grant];
    std::map<ProcessId, MessageId> requests;
    std::int64_t round = 0;
    std::set<MessageId> sent, arrived, given_up;
    for (const Fact& fact : trace_.facts().first(grant)) {
      if (fact.kind == FactKind::message_sent && fact.peer == call.process && fact.outcome == Outcome::yes)
        sent.insert(fact.message);
      if (fact.process != call.process) continue;
      if (fact.kind == FactKind::message_sent && fact.acquisition == call.acquisition &&
          trace_.role_of(fact.peer) == Role::node && words_of(fact.operation).use == Use::locking) {
        if (std::exchange(round, fact.extra) != fact.extra) requests.clear();
        requests[fact.peer] = fact.message;
      }
      if (fact.kind == FactKind::message_delivered) arrived.insert(fact.message);
      if (fact.kind == FactKind::request_timed_out) given_up.insert(fact.message);
    }
    // A client that was paused finds several replies, and reads only as many as it needs.
    for (const Fact& fact : trace_.facts().subspan(grant))
      if (fact.kind == FactKind::message_ignored && fact.process == call.process) given_up.insert(fact.message);
    const auto count = std::count_if(requests.begin(), requests.end(), [&](const auto& one) {
      return sent.contains(one.second) && arrived.contains(one.second) && !given_up.contains(one.second);
    });
    return std::to_string(count) + " of " + std::to_string(requests.size());
  }

  ProcessId id_of(const std::string& name) const {
    for (std::uint32_t id = 1; id < truth_.size(); ++id)
      if (trace_.name_of(ProcessId(id)) == name) return ProcessId(id);
    return {};
  }
  const TrueProcess& of(const std::string& name) const { return truth_[id_of(name).value]; }
  std::ptrdiff_t holders() const {
    return std::count_if(truth_.begin(), truth_.end(), [](auto& one) { return !one.holds.empty(); });
  }

  /// Nothing: a record does not tell its owner.
  std::optional<bool> has_record(ProcessId server, ProcessId owner, const std::string& lock, bool counts_queue) const {
    for (const TrueRecord& record : truth_[server.value].records) {
      if ((!lock.empty() && trace_.name_of(record.lock) != lock) || (!counts_queue && record.left.value_or(1s) <= 0ns))
        continue;
      if (record.owners.size() != 1) return std::nullopt;
      if (record.owners.contains(owner) ||
          (counts_queue && std::count(record.queue.begin(), record.queue.end(), owner) > 0))
        return true;
    }
    return false;
  }

  /// On each of the servers that the clause names, or else on some server.
  void expect_record(const char* kind, const std::string& clause, ProcessId owner, const std::string& lock,
                     bool exists) {
    // Of a lock's other keys, the truth has no record.
    const auto asks_for_it = [&](const Fact& fact) {
      return fact.kind == FactKind::acquire_started && trace_.name_of(fact.resource) == lock;
    };
    if (!lock.empty() && std::none_of(trace_.facts().begin(), trace_.facts().end(), asks_for_it)) return;
    std::smatch m;
    const bool is_named = reads(clause, R"((?:^| )[Oo]n &(?:, [\w.-]+'s| it |\.$))", m);
    std::string names = ' ' + m[1].str() + ' ';
    std::erase(names, ',');
    std::set<bool> answers;
    for (std::uint32_t id = 1; id < truth_.size(); ++id)
      if (const ProcessId server(id);
          trace_.role_of(server) == Role::node &&
          (!is_named || names.find(' ' + std::string(trace_.name_of(server)) + ' ') != std::string::npos))
        answers.insert(has_record(server, owner, lock, exists).value_or(exists) == exists);
    out_.push_back({kind, is_named ? !answers.contains(false) : answers.contains(true)});
  }

  bool is_next_in_queue(ProcessId first, ProcessId next) const {
    const auto are_they = [&](ProcessId a, ProcessId b) { return a == first && b == next; };
    for (const TrueProcess& server : truth_)
      for (const TrueRecord& record : server.records)
        if (std::adjacent_find(record.queue.begin(), record.queue.end(), are_they) != record.queue.end()) return true;
    return false;
  }

  void read_request(const std::string& clause, ProcessId client) {
    std::smatch m;
    if (reads(clause, "(?:since|because of|behind|finds|while) @'s %", m))
      expect_record("sentence of a refusal", clause, id_of(m[1]), m[2], true);
    if (reads(clause, "queues behind @'s", m))
      out_.push_back({"sentence of a queue", is_next_in_queue(id_of(m[1]), client)});
    if (reads(clause, "(?:creates|takes|acquires|takes over|overwrites) (?:the|\\S+'s) %", m))
      expect_record("sentence of an acquire", clause, client, m[1], clause.find("gone at once") == std::string::npos);
    else if (reads(clause, "(?:deletes|frees|releases) (?:the|@'s) %", m))
      expect_record("sentence of a release", clause, m[1].matched ? id_of(m[1]) : client, m[2], false);
    if (reads(clause, "@'s % (?:expires|is deleted with|ends with|is lost)", m))
      expect_record("sentence of an expiry", clause, id_of(m[1]), m[2], false);
  }

  void read_clients(const std::string& text) {
    std::smatch m;
    if (reads(
            text,
            R"((?:^|[;,] |but |while )(?!and )@ (?:has \d+ of \d+ votes[^;]*, and )?(?:enters|is still in|pauses in) the critical section(?!(?: of \S+)? and leaves))",
            m))
      out_.push_back({"sentence of a holder", !of(m[1]).holds.empty()});
    if (reads(text, "@ and @ are in the critical section at once", m))
      out_.push_back({"sentence of holders", !of(m[1]).holds.empty() && !of(m[2]).holds.empty()});
    if (reads(text, "@'s lease expires", m))
      out_.push_back({"sentence of a lease", std::any_of(of(m[1]).holds.begin(), of(m[1]).holds.end(),
                                                         [](auto& hold) { return hold.left.value_or(1s) <= 1us; })});
    if (reads(text, R"(^@ writes (-?\d+))", m))
      out_.push_back({"sentence of a write", std::any_of(truth_.begin(), truth_.end(), [&](auto& store) {
                        return std::any_of(store.registers.begin(), store.registers.end(),
                                           [&](auto& one) { return std::to_string(one.second) == m[2]; });
                      })});
  }

  void read_servers(const std::string& text) {
    std::smatch m;
    if (reads(text, "^@ (pauses|resumes)", m))
      out_.push_back({"sentence of a pause", of(m[1]).is_paused == (m[2] == "pauses")});
    if (reads(text, "^@ (crashes|loses power|shuts down|restarts)", m))
      out_.push_back({"sentence of a crash", of(m[1]).is_down == (m[2] != "restarts")});
    if (reads(text, "^@ restarts with empty memory", m))
      out_.push_back({"sentence of a crash", of(m[1]).records.empty()});
    if (reads(text, "@ (?:is elected|to|becomes) (leader|master)", m) && !of(m[1]).role.empty())
      out_.push_back({"sentence of a role", of(m[1]).role == m[2]});
    if (reads(text, "^@ votes for @", m) && of(m[1]).term)
      out_.push_back({"sentence of a vote", of(m[1]).voted_for == id_of(m[2])});
  }

  const Trace& trace_;
  const Truth& truth_;
  std::vector<Statement> out_;
};

}  // namespace

std::vector<Statement> statements_in(const std::string& sentence, const Trace& trace, const Truth& truth) {
  return Reader(trace, truth).read_sentence(sentence);
}

std::vector<Statement> statements_in_narration(const std::string& sentence, std::size_t fact, const Trace& trace,
                                               const Truth& truth) {
  return Reader(trace, truth).read_narration(sentence, fact);
}

std::vector<Statement> statements_in_note(const std::string& note, ProcessId box, const Trace& trace,
                                          const Instant& instant, const Truth& truth) {
  return Reader(trace, truth).read_note(note, box, instant);
}

}  // namespace lockstep::oracle
