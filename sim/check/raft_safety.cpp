#include "sim/check/raft_safety.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string>
#include <tuple>

#include "sim/check/words.hpp"
#include "sim/trace/raft_facts.hpp"
#include "sim/check/violation_text.hpp"

namespace lockstep {
namespace {

/// What tells a log entry from all others: its term, its command, and the term of the entry before it.
struct Entry {
  std::int64_t term = 0;
  std::int64_t term_before = 0;
  std::uint64_t request = 0;  // the client's, or what a server wanted by itself
  Operation operation{};
  std::uint64_t token = 0;

  friend bool operator==(const Entry&, const Entry&) = default;
};

struct Log {
  bool is_one = false;  // it belongs to a server of Raft
  std::int64_t term = 0;
  bool leads = false;
  std::vector<Entry> entries;
  std::size_t committed = 0;
};

class RaftSafety {
 public:
  RaftSafety(const Trace& trace, std::vector<Violation>& violations)
      : trace_(trace), violations_(violations), logs_(trace.processes().size() + 1) {}

  void read(std::size_t index) {
    fact_ = index;
    const Fact& fact = trace_.facts()[index];
    Log& log = logs_[fact.process.value];
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wswitch"  // the facts of Raft are no enumerators of FactKind
    switch (fact.kind) {
      case raft::fact::term_begun:
        log.is_one = true;
        log.term = fact.value;
        log.leads = false;
        break;
      case raft::fact::leadership_given_up:
        log.leads = false;
        break;
      case FactKind::elected:
        if (log.is_one) elect(fact, log);
        break;
      case raft::fact::entry_appended:
        append(fact, log);
        break;
      case raft::fact::entries_removed:
        if (log.leads) broken("leader append-only", fact, {}, "removed entries from its own log while it led");
        log.entries.resize(std::min(log.entries.size(), static_cast<std::size_t>(fact.value - 1)));
        break;
      case raft::fact::entries_committed:
        commit(fact, log);
        break;
      case FactKind::memory_lost:
        log = {.is_one = log.is_one};
        break;
      default:
        break;
    }
#pragma GCC diagnostic pop
  }

 private:
  void elect(const Fact& fact, Log& log) {
    log.leads = true;
    ProcessId& leader = leaders_[{.first = static_cast<std::uint64_t>(fact.value)}];
    if (leader && leader != fact.process)
      broken("election safety", fact, leader,
             fmt::format("was elected in term {}, which {} led", fact.value, trace_.name_of(leader)));
    leader = fact.process;
    // If it has the last one, log matching says that it has them all.
    if (!committed_.empty() && !has(log, committed_.size() - 1))
      broken("leader completeness", fact, {},
             fmt::format("leads term {} without entry {}, which was committed", fact.value, committed_.size()));
    if (!newest_leader_ || logs_[newest_leader_.value].term <= log.term) newest_leader_ = fact.process;
  }

  bool has(const Log& log, std::size_t place) const {
    return log.entries.size() > place && log.entries[place] == committed_[place];
  }

  void append(const Fact& fact, Log& log) {
    const Entry entry{.term = fact.extra,
                      .term_before = log.entries.empty() ? 0 : log.entries.back().term,
                      .request = fact.message.value,
                      .operation = fact.operation,
                      .token = fact.token};
    log.entries.push_back(entry);
    Known& known = known_[{.first = static_cast<std::uint64_t>(fact.value),
                           .second = static_cast<std::uint64_t>(fact.extra)}];
    if (known.server && known.entry != entry)
      broken("log matching", fact, known.server,
             fmt::format("differs in entry {} of term {} from {}, or in an earlier entry", fact.value, fact.extra,
                         trace_.name_of(known.server)));
    if (!known.server) known = {entry, fact.process};
  }

  void commit(const Fact& fact, Log& log) {
    const auto up_to = static_cast<std::size_t>(fact.value);
    for (; log.committed < up_to && log.committed < log.entries.size(); ++log.committed) {
      if (log.committed == committed_.size()) {
        committed_.push_back(log.entries[log.committed]);
        committed_by_.push_back(fact.process);
      } else if (!has(log, log.committed)) {
        broken("state machine safety", fact, committed_by_[log.committed],
               fmt::format("applies a different entry {} than {} did", log.committed + 1,
                           trace_.name_of(committed_by_[log.committed])));
      }
    }
    const Log& newest = logs_[newest_leader_.value];
    if (newest.leads && newest.term > log.term && !committed_.empty() && !has(newest, committed_.size() - 1))
      broken("leader completeness", fact, newest_leader_,
             fmt::format("committed entry {} in term {}, which {}, the leader of term {}, does not have",
                         committed_.size(), log.term, trace_.name_of(newest_leader_), newest.term));
  }

  void broken(std::string_view property, const Fact& fact, ProcessId other, const std::string& how) {
    if (!reported_.insert({property, fact.process, logs_[fact.process.value].term}).second) return;
    std::vector<ProcessId> servers{fact.process};
    if (other) servers.push_back(other);
    violations_.push_back({.check = Check::raft_safety,
                           .at = fact.at,
                           .clients = std::move(servers),
                           .fact = fact_});
    append_text(violations_.back(), "Violation of {}: at {} {} {}.", property, fact.at, trace_.name_of(fact.process), how);
  }

  struct Known {
    Entry entry;
    ProcessId server;  // nobody: no such entry has been seen
  };

  const Trace& trace_;
  std::vector<Violation>& violations_;
  std::size_t fact_ = 0;
  std::vector<Log> logs_;            // by process number
  FlatIndex<ProcessId> leaders_;     // by term
  FlatIndex<Known> known_;           // by index and term
  std::vector<Entry> committed_;     // as the first server had them that knew them to be committed
  std::vector<ProcessId> committed_by_;
  ProcessId newest_leader_{};
  std::set<std::tuple<std::string_view, ProcessId, std::int64_t>> reported_;
};

}  // namespace

void check_raft_safety(const Trace& trace, const History& history, std::vector<Violation>& violations) {
  if (history.raft_facts().empty()) return;
  RaftSafety safety(trace, violations);
  for (const std::size_t index : history.raft_facts()) safety.read(index);
}

}  // namespace lockstep
