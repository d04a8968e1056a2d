// What Redis calls its operations, facts and errors, and how they are told: see sim/service/words.hpp.
#include "sim/service/words.hpp"

#include "sim/services/redis/errors.hpp"
#include "sim/services/redis/facts.hpp"
#include "sim/services/redis/lock_service.hpp"
#include "sim/services/redis/operations.hpp"

namespace lockstep::redis {
namespace {

// clang-format off

std::string_view change_of_a_master(const Fact& sent) {
  if (sent.resource) return "a write to {resource} (offset {value})";
  return sent.value != 0 ? "{operation} {value}" : "{operation}";
}

constexpr OperationWords operations[] = {
    {op::set_nx_px,          "SET NX PX",          Use::locking, "SET {resource} {token} NX PX {value:ms}"},
    {op::set_nx,             "SETNX",              Use::locking, "SETNX {resource} {token}"},
    {op::get,                "GET"},
    {op::del,                "DEL"},
    {op::expire,             "PEXPIRE",            Use::request, "PEXPIRE {resource} {value:ms}"},
    {op::pttl,               "PTTL"},
    {op::get_set,            "GETSET",             Use::locking, "GETSET {resource} {token}"},
    {op::incr,               "INCR"},
    {op::compare_and_delete, "compare-and-delete", Use::request, "delete {resource} if it is {token}", "EVAL"},
    {op::compare_and_expire, "compare-and-expire", Use::request, "PEXPIRE {resource} {value:ms} if it is {token}", "EVAL"},
    {op::compare_and_prolong, "compare-and-prolong", Use::request, "extend {resource} by {value:ms} if it is {token}", "EVAL"},
    {op::wait,               "WAIT",               Use::request, "WAIT for {token:number} replicas, {value:ms}"},
    {op::wait_aof,           "WAITAOF",            Use::request, "WAITAOF for {token:number} replicas, {value:ms}"},
    {op::count_replicas,     "INFO replication",   Use::request, "INFO replication"},
    {op::get_master,         "get master",         Use::request, "which node is the master"},

    {op::command,            "command",            Use::request, {}, "", true},
    {op::lock_command,       "lock command",       Use::locking, {}, "", true},
    {op::connect,            "TCP connect",        Use::request, "connect"},
    {op::receive,            "receive",            Use::request, "stay connected", "", true},
    {op::disconnect,         "TCP close",          Use::request, "close the connection"},

    {op::next_message,       "next message",       Use::request, "wait for a pub/sub message"},
    {op::unsubscribe,        "UNSUBSCRIBE",        Use::request, "UNSUBSCRIBE"},
    {op::set_or_keep,        "set or keep",        Use::locking, "SET {resource} {token} PX {value:ms}, if it is free or has that value", "EVAL"},
    {op::redisson_lock, "Redisson lock", Use::locking, "lock {resource} for {value:ms}"},
    {op::redisson_unlock, "Redisson unlock", Use::request, "unlock {resource}"},
    {op::redisson_forget_unlock, "Redisson forget unlock", Use::request, "DEL the latch of an unlock of {resource}"},
    {op::redisson_renew, "Redisson renew", Use::request, "renew {resource} for {value:ms}"},
    {op::redisson_subscribe, "Redisson subscribe", Use::request, "SUBSCRIBE to the channel of {resource}"},
    {op::redisson_fair_lock, "Redisson fair lock", Use::locking, "lock {resource} in FIFO order, for {value:ms}"},
    {op::redisson_fair_unlock, "Redisson fair unlock", Use::request, "unlock {resource}"},
    {op::redisson_fair_leave, "Redisson fair leave", Use::request, "leave the queue of {resource}"},
    {op::redisson_fair_subscribe, "Redisson fair subscribe", Use::request, "SUBSCRIBE to its own channel of {resource}"},
    {op::redisson_fenced_lock, "Redisson fenced lock", Use::locking, "lock {resource} for {value:ms}, with a token"},
    {op::redisson_read_lock, "Redisson read lock", Use::locking, "lock {resource} to read, for {value:ms}"},
    {op::redisson_read_unlock, "Redisson read unlock", Use::request, "unlock {resource} after reading"},
    {op::redisson_read_renew, "Redisson read renew", Use::request, "renew {resource} for {value:ms}"},
    {op::redisson_write_lock, "Redisson write lock", Use::locking, "lock {resource} to write, for {value:ms}"},
    {op::redisson_write_unlock, "Redisson write unlock", Use::request, "unlock {resource} after writing"},
    {op::redisson_write_renew, "Redisson write renew", Use::request, "renew {resource} for {value:ms}"},
    {op::redisson_read_write_subscribe, "Redisson read-write subscribe", Use::request, "SUBSCRIBE to the channel of {resource}"},
    {op::redisson_set_permits, "Redisson set permits", Use::request, "SETNX {resource} {value}"},
    {op::redisson_take, "Redisson take", Use::locking, "acquire a permit of {resource}"},
    {op::redisson_give, "Redisson give", Use::request, "release a permit of {resource}"},
    {op::redisson_take_permit, "Redisson take permit", Use::locking, "acquire a permit of {resource} for {value:ms}"},
    {op::redisson_give_permit, "Redisson give permit", Use::request, "release a permit of {resource}"},
    {op::redisson_semaphore_subscribe, "Redisson semaphore subscribe", Use::request, "SUBSCRIBE to the channel of {resource}"},
    {op::redisson_set_count, "Redisson set count", Use::request, "set {resource} to {value} if absent"},
    {op::redisson_await, "Redisson await", Use::locking, "GET {resource}"},
    {op::redisson_count_down, "Redisson count down", Use::request, "count {resource} down"},
    {op::redisson_latch_subscribe, "Redisson latch subscribe", Use::request, "SUBSCRIBE to the channel of {resource}"},
    {op::laravel_first_server, "Laravel onOneServer", Use::request, "SET {resource}:{value} NX (onOneServer)"},
    {op::sidekiq_lock, "Sidekiq lock", Use::locking, "lock {resource}"},
    {op::sidekiq_unlock, "Sidekiq unlock", Use::request, "unlock {resource}"},
    {op::sidekiq_heartbeat, "Sidekiq heartbeat", Use::request, "heartbeat: working on {resource}"},
    {op::sidekiq_reap, "Sidekiq reaper", Use::request, "free {resource} if its process is dead"},

    {op::replicate,          "stream",             Use::message, change_of_a_master},
    {op::replica_hello,      "PSYNC",              Use::message},
    {op::replica_sync,       "synchronization",    Use::message},
    {op::replica_ack,        "ACK",                Use::routine},
    {op::replica_get_ack,    "GETACK",             Use::routine},
    {op::link_closed,        "link closed",        Use::message},

    {op::replica_of,         "REPLICAOF",          Use::message},
    {op::ping,               "PING",               Use::routine},
    {op::pong,               "PONG",               Use::routine},
    {op::info_request,       "INFO",               Use::routine},
    {op::info_report,        "INFO report",        Use::routine},
    {op::sentinel_hello,     "sentinel hello",     Use::routine},
    {op::down_request,       "is master down",     Use::routine},
    {op::down_report,        "master down report", Use::routine},

    {op::cluster_ping,       "cluster ping",       Use::routine},
    {op::cluster_pong,       "cluster pong",       Use::routine},
    {op::cluster_fail,       "FAIL",               Use::message},
    {op::vote_request,       "vote request",       Use::message},
    {op::vote,               "vote",               Use::message},
    {op::cluster_update,     "cluster update",     Use::message},
    {op::import_slot,        "SETSLOT IMPORTING",  Use::message},
    {op::open_slot,          "SETSLOT MIGRATING",  Use::message},
    {op::migrate,            "MIGRATE",            Use::message},
    {op::migrated,           "migrated",           Use::message},
    {op::assign_slot,        "SETSLOT NODE",       Use::message},
};

constexpr ErrorWords errors[] = {
    {err::readonly,    "READONLY"},    {err::moved,         "MOVED"},    {err::ask,         "ASK"},
    {err::cluster_down, "CLUSTERDOWN"}, {err::no_replicas,   "NOREPLICAS"}, {err::loading,     "LOADING"},
    {err::master_down, "MASTERDOWN"},  {err::out_of_memory, "OOM"},      {err::busy,        "BUSY"},
    {err::wrong_type,  "WRONGTYPE"},   {err::not_allowed,   "ERR"},      {err::try_again,   "TRYAGAIN"},
};

// clang-format on

// --- facts whose words depend on how it went ---

std::string_view synchronized(const Fact& fact) {
  if (fact.outcome == Outcome::yes) return "resumes replication from {peer} at offset {value} (partial resync)";
  return "replaces its data with {peer}'s at offset {value} (full resync)";
}

std::string_view aborted(const Fact& fact) {
  if (fact.value == 1) return "aborts the failover of {peer}: not elected";
  if (fact.value == 2) return "aborts the failover of {peer}: no eligible replica";
  return "aborts the failover of {peer}: the promotion timed out";
}
std::string_view aborted_sentence(const Fact& fact) {
  if (fact.value == 1) return "{process} aborts the failover of {peer}: it was not elected";
  if (fact.value == 2) return "{process} aborts the failover of {peer}: there is no eligible replica";
  return "{process} aborts the failover of {peer}: the promotion timed out";
}

std::string_view reconfigured(const Fact& fact) {
  return fact.value == 0 ? "promotes {peer} to master" : "tells {peer} to replicate {value:process}";
}

std::string_view tilt(const Fact& fact) {
  if (fact.outcome == Outcome::yes) return "enters TILT mode: {value} ms between two timer ticks";
  return "leaves TILT mode";
}
std::string_view tilt_sentence(const Fact& fact) {
  if (fact.outcome == Outcome::yes) return "{process} enters TILT mode: it distrusts its clock and stops acting";
  return "{process} leaves TILT mode";
}
std::string_view tilt_label(const Fact& fact) {
  return fact.outcome == Outcome::yes ? "enters TILT" : "leaves TILT";
}

std::string_view cluster_state(const Fact& fact) {
  return fact.outcome == Outcome::yes ? "serves its slots" : "stops serving: CLUSTERDOWN";
}
std::string_view cluster_state_sentence(const Fact& fact) {
  if (fact.outcome == Outcome::yes) return "{process} considers the cluster healthy again and serves requests";
  return "{process} considers the cluster down and rejects requests (CLUSTERDOWN)";
}

std::string_view migrated(const Fact& fact) {
  const bool refused = fact.outcome == Outcome::no;
  if (fact.extra == 0 && refused) return "aborts the migration of slot {value} to {peer}: it is not possible now";
  if (fact.extra == 0) return "aborts the migration of slot {value} to {peer}: no reply";
  if (refused) return "keeps the keys of slot {value}: {peer} rejects them";
  if (fact.outcome == Outcome::yes) return "has migrated {extra:key} of slot {value} to {peer}";
  return "keeps the keys of slot {value}, and does not know whether {peer} has them too";
}
std::string_view migrated_sentence(const Fact& fact) {
  const bool refused = fact.outcome == Outcome::no;
  if (fact.extra == 0 && refused) return "{process} aborts the migration of slot {value} to {peer}: it is not possible now";
  if (fact.extra == 0) return "{process} aborts the migration of slot {value} to {peer}: no reply";
  if (refused) return "{process} keeps the keys of slot {value}: {peer} rejects them";
  if (fact.outcome == Outcome::yes) return "{process} has migrated keys to {peer}, but still owns slot {value}";
  return "{process} keeps the keys of slot {value}, and does not know whether {peer} has them too";
}

constexpr FactWords fact_words[] = {
    {.kind = fact::replica_synchronized,
     .name = "replica_synchronized",
     .phrase = synchronized,
     .mark = FactMark::synchronized},
    {.kind = fact::replica_link_lost,
     .name = "replica_link_lost",
     .phrase = "loses its replication link to {peer} at offset {value}",
     .mark = FactMark::cut_off},
    {.kind = fact::write_dropped,
     .name = "write_dropped",
     .phrase = "loses {resource} = {token}, which its master does not have",
     .sentence = "{process} discards {key}: its master {peer} does not have it",
     .is_turn = true,
     .mark = FactMark::lost,
     .label = "drops {resource}",
     .metric = "dropped_values"},
    {.kind = fact::memory_full,
     .name = "memory_full",
     .phrase = "rejects {operation} {resource}: out of memory ({value} of {extra} bytes)",
     .sentence = "{process} rejects {peer}'s {operation}: out of memory",
     .is_turn = true,
     .is_once = true,
     .hinders = Hindrance::requests},
    {.kind = fact::failover_started,
     .name = "failover_started",
     .phrase = "requests votes to fail over {peer} in epoch {value}",
     .sentence = "{process} starts a failover of {peer} and requests votes from the other sentinels"},
    {.kind = fact::failover_aborted,
     .name = "failover_aborted",
     .phrase = aborted,
     .sentence = aborted_sentence},
    {.kind = fact::replica_chosen,
     .name = "replica_chosen",
     .phrase = "selects replica {peer}, at offset {value}",
     .sentence = "{process} chooses {peer} as the new master"},
    {.kind = fact::replica_promoted,
     .name = "replica_promoted",
     .phrase = "sees that {peer} has been promoted",
     .metric = "failovers"},
    {.kind = fact::reconfigured,
     .name = "reconfigured",
     .phrase = reconfigured,
     .mark = FactMark::switched},
    {.kind = fact::master_switched,
     .name = "master_switched",
     .phrase = "switches to the new master {peer}",
     .mark = FactMark::switched,
     .label = "{peer} is master"},
    {.kind = fact::tilt,
     .name = "tilt",
     .phrase = tilt,
     .sentence = tilt_sentence,
     .mark = FactMark::distrustful,
     .label = tilt_label,
     .hinders = Hindrance::replacement},
    {.kind = fact::cluster_state,
     .name = "cluster_state",
     .phrase = cluster_state,
     .sentence = cluster_state_sentence,
     .not_serving = "CLUSTERDOWN"},
    {.kind = fact::slot_opened,
     .name = "slot_opened",
     .phrase = "starts migrating slot {value} to {peer}; requests for missing keys get an ASK redirect",
     .sentence = "{process} starts migrating slot {value} to {peer}, and redirects requests for missing keys "
                 "there (ASK)",
     .mark = FactMark::switched,
     .hinders = Hindrance::redirection},
    {.kind = fact::keys_migrated,
     .name = "keys_migrated",
     .phrase = migrated,
     .sentence = migrated_sentence,
     .is_turn = true},
    {.kind = fact::slot_taken,
     .name = "slot_taken",
     .phrase = "takes over slot {value} from {peer}",
     .sentence = "{process} now owns slot {value}",
     .is_turn = true,
     .mark = FactMark::switched},
};

constexpr PurposeWords purposes[] = {{op::compare_and_delete, "release script"}, {op::compare_and_expire, "renewal"}};

}  // namespace

constexpr ServiceWords words{.operations = operations, .facts = fact_words, .errors = errors, .node = "Redis", .monitor = "sentinel",
                             .purposes = purposes, .lookups = {op::get}, .counters = {op::incr},
                             .confirmations = {op::wait, op::wait_aof}};

}  // namespace lockstep::redis
