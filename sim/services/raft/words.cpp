#include "sim/services/raft/words.hpp"

#include "sim/services/raft/errors.hpp"
#include "sim/services/raft/operations.hpp"
#include "sim/trace/raft_facts.hpp"

namespace lockstep::raft {
namespace {

std::string_view forwarded(const Fact& fact) {
  return fact.resource ? "a client's request about {resource}, for the leader" : "a client's request, for the leader";
}
std::string_view forwarded_back(const Fact& fact) {
  return fact.resource ? "the leader's reply about {resource}" : "the leader's reply";
}

// clang-format off
constexpr OperationWords operations[] = {
    {op::request_vote,          "RequestVote",          Use::message, "RequestVote for term {value}"},
    {op::request_vote_result,   "RequestVote result",   Use::message, "reply to RequestVote, term {value}"},
    {op::append_entries,        "AppendEntries",        Use::routine, "AppendEntries of term {value}"},
    {op::append_entries_result, "AppendEntries result", Use::routine, "reply to AppendEntries, term {value}"},
    {op::forward,               "forward",              Use::message, forwarded},
    {op::forward_result,        "forward result",       Use::message, forwarded_back},
};

constexpr ErrorWords errors[] = {{err::timed_out, "request timed out"}};
// clang-format on

std::string_view appended(const Fact& fact) {
  if (fact.operation == no_operation) return "appends no-op entry {value} of term {extra} to its log";
  return "appends entry {value} of term {extra} to its log: {operation}";
}

std::string_view removed(const Fact& fact) {
  if (fact.extra == 1) return "removes entry {value} from its log: it conflicts with the leader's";
  return "removes {extra} log entries from index {value} on: they conflict with the leader's";
}
std::string_view removed_sentence(const Fact& fact) {
  if (fact.extra == 1) return "{process} removes its last log entry, which conflicts with the leader's";
  return "{process} removes its last {extra} log entries, which conflict with the leader's";
}

std::string_view candidacy(const Fact& fact) {
  return fact.extra == 0 ? "times out and starts an election for term {token:number}"
                         : "was not elected, and starts another election for term {token:number}";
}
std::string_view candidacy_sentence(const Fact& fact) {
  return fact.extra == 0 ? "{process} hears from no leader and starts an election"
                         : "{process}'s election times out, and it starts another";
}

constexpr FactWords facts[] = {
    {.kind = fact::term_begun, .name = "term_begun", .phrase = "enters term {value}"},
    {.kind = fact::entry_appended, .name = "entry_appended", .phrase = appended},
    {.kind = fact::entries_removed,
     .name = "entries_removed",
     .phrase = removed,
     .sentence = removed_sentence,
     .mark = FactMark::lost},
    {.kind = fact::entries_committed,
     .name = "entries_committed",
     .phrase = "advances its commit index to {value}"},
    {.kind = fact::leadership_given_up,
     .name = "leadership_given_up",
     .phrase = "steps down as leader of term {value}: no quorum",
     .sentence = "{process} cannot reach a majority and steps down",
     .mark = FactMark::cut_off,
     .label = "steps down"},
    {.kind = fact::election_started,
     .name = "election_started",
     .phrase = candidacy,
     .sentence = candidacy_sentence,
     .mark = FactMark::candidate,
     .label = "candidate",
     .metric = "elections"},
};

}  // namespace

constexpr ServiceWords words{.operations = operations, .facts = facts, .errors = errors, .node = "", .monitor = ""};

}  // namespace lockstep::raft
