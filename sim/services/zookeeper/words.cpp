// What ZooKeeper calls its operations and facts, and how they are told: see sim/service/words.hpp.
#include "sim/service/words.hpp"

#include "sim/services/zookeeper/facts.hpp"
#include "sim/services/zookeeper/lock_service.hpp"
#include "sim/services/zookeeper/operations.hpp"

namespace lockstep::zookeeper {
namespace {

/// A write on its way through the ensemble; those that open and end sessions are about no lock.
std::string_view of_a_write(const Fact& sent) {
  return sent.resource ? "{operation}: a write to {resource}" : "{operation}: a session change";
}

// clang-format off
constexpr OperationWords operations[] = {
    {op::connect,         "connect",            Use::request, "connect"},
    {op::await_end,       "stay connected",     Use::request, "stay connected"},
    {op::ping,            "ping",               Use::request, "ping"},
    {op::close_session,   "closeSession",       Use::request, "close the session"},
    {op::create_node,     "create",             Use::locking, "create {resource}, ephemeral"},
    {op::create_numbered, "create sequential",  Use::locking, "create an ephemeral sequential znode under {resource}"},
    {op::find_numbered,   "getChildren",        Use::request, "find its own znode under {resource}"},
    {op::node_before,     "getChildren before", Use::request, "list the children of {resource} to find its predecessor"},
    {op::owner_of_node,   "exists",             Use::request, "read the owner of {resource}"},
    {op::watch_node,      "exists, watch",      Use::request, "watch the blocking znode of {resource}"},
    {op::watch_count,     "getChildren, watch", Use::request, "watch the leases of {resource}"},
    {op::delete_node,     "delete",             Use::request, "delete the znode of {resource}"},
    {op::write,           "znode write",        Use::locking, {}, "", true},
    {op::read,            "znode read",         Use::request, {}, "", true},
    {op::next_event,      "watch event",        Use::request, {}, "", true},

    {op::vote,            "vote",               Use::message},
    {op::follow,          "FOLLOWERINFO",       Use::message},
    {op::state,           "SNAP",               Use::message},
    {op::serve,           "UPTODATE",           Use::message},
    {op::hang_up,         "connection closed",  Use::message},
    {op::leader_ping,     "PING",               Use::routine},
    {op::follower_ping,   "PING with sessions", Use::routine},
    {op::forward,         "REQUEST",            Use::message, of_a_write},
    {op::proposal,        "PROPOSAL",           Use::message, of_a_write},
    {op::acknowledge,     "ACK",                Use::routine},
    {op::commit,          "COMMIT",             Use::message, of_a_write},
};
// clang-format on

constexpr FactWords facts[] = {
    {.kind = fact::session_ended,
     .name = "session_ended",
     .phrase = "expires {peer}'s session {token}: no heartbeat within the session timeout",
     .sentence = "{process} decides to expire {peer}'s session: no heartbeat within the session timeout",
     .is_turn = true,
     .mark = FactMark::lost,
     .label = "expires {peer}'s session"},
    {.kind = fact::leader_lost,
     .name = "leader_lost",
     .phrase = "loses its leader {peer} and stops serving clients",
     .sentence = "{process} loses its leader {peer} and closes its client connections",
     .mark = FactMark::cut_off},
    {.kind = fact::majority_lost,
     .name = "majority_lost",
     .phrase = "loses its quorum and steps down",
     .sentence = "{process} loses its quorum and steps down",
     .mark = FactMark::cut_off},
    {.kind = fact::leader_found,
     .name = "leader_found",
     .phrase = "now follows {peer}",
     .sentence = "{process} now follows {peer}",
     .mark = FactMark::synchronized},
};

constexpr RecordWords records[] = {{.name = "znode",
                                    .expires = "{0} is deleted with its expired session",
                                    .holder_learns = "has lost its connection or its session"}};

}  // namespace

constexpr ServiceWords words{.operations = operations, .facts = facts, .node = "ZooKeeper",
                             .expiry = RecordExpiry::by_leader, .records = records, .watches = {op::watch_node},
                             .blocks = false};

}  // namespace lockstep::zookeeper
