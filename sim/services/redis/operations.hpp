// What a client asks of Redis, and what its servers tell each other: the operations of this service. `words.cpp` says
// how each is named and told.
//
// An operation's number goes into the digest of every run that has it, so it stays what it is.
#pragma once

#include "sim/trace/operation.hpp"

// clang-format off
namespace lockstep::redis::op {

// Of one key.
inline constexpr Operation set_nx_px{1};           ///< SET key token NX PX ttl
inline constexpr Operation set_nx{2};              ///< SETNX key token
inline constexpr Operation get{3};                 ///< GET key
inline constexpr Operation del{4};                 ///< DEL key
inline constexpr Operation expire{5};              ///< EXPIRE / PEXPIRE key ttl
inline constexpr Operation pttl{6};                ///< PTTL key
inline constexpr Operation get_set{7};             ///< GETSET key token
inline constexpr Operation incr{8};                ///< INCR key
inline constexpr Operation compare_and_delete{9};  ///< the published release script: delete if the value is ours
inline constexpr Operation compare_and_expire{10}; ///< the published extend script: re-time if the value is ours
inline constexpr Operation compare_and_prolong{45}; ///< redis-py's extend script: add to the time left if the value is ours
// Of no single key.
inline constexpr Operation wait{18};        ///< WAIT replicas timeout: how many replicas have what this client wrote
inline constexpr Operation get_master{19};  ///< SENTINEL GET-MASTER-ADDR-BY-NAME: which node a sentinel takes for the master

inline constexpr Operation wait_aof{59};    ///< WAITAOF local replicas timeout: who has that in an fsynced AOF

inline constexpr Operation count_replicas{53};  ///< INFO replication, for its connected_slaves

/// Those that change nothing.
inline constexpr OperationSet reads = {get, pttl, wait, wait_aof, get_master, count_replicas};

// Messages between servers, which no reply answers. Replication:
inline constexpr Operation replicate{20};        ///< a piece of a master's replication stream
inline constexpr Operation replica_hello{21};    ///< PSYNC: a replica asks for the stream from where it stands
inline constexpr Operation replica_sync{22};     ///< the answer: CONTINUE, or everything anew
inline constexpr Operation replica_ack{23};      ///< REPLCONF ACK: how far a replica has got
inline constexpr Operation replica_get_ack{24};  ///< REPLCONF GETACK: tell me at once
inline constexpr Operation link_closed{25};      ///< one end of a replication link has closed it
// Sentinels:
inline constexpr Operation replica_of{26};       ///< REPLICAOF, from a sentinel
inline constexpr Operation ping{27};             ///< are you there?
inline constexpr Operation pong{28};             ///< I am
inline constexpr Operation info_request{29};     ///< INFO, from a sentinel
inline constexpr Operation info_report{30};      ///< and what it says
inline constexpr Operation sentinel_hello{31};   ///< one sentinel tells the others of itself and of the master
inline constexpr Operation down_request{32};     ///< SENTINEL IS-MASTER-DOWN-BY-ADDR
inline constexpr Operation down_report{33};      ///< and the opinion, perhaps with a vote
// The cluster bus:
inline constexpr Operation cluster_ping{34};     ///< gossip that asks for an answer
inline constexpr Operation cluster_pong{35};     ///< the answer, or news for everybody
inline constexpr Operation cluster_fail{36};     ///< a node has failed
inline constexpr Operation vote_request{37};     ///< a replica asks the masters for their votes
inline constexpr Operation vote{38};             ///< a master's vote
inline constexpr Operation cluster_update{39};   ///< your slots have another owner by now
// A slot moves:
inline constexpr Operation import_slot{40};      ///< CLUSTER SETSLOT IMPORTING, from an operator: a slot shall come here
inline constexpr Operation open_slot{41};        ///< CLUSTER SETSLOT MIGRATING: a slot is to go there
inline constexpr Operation migrate{42};          ///< MIGRATE: the keys of a slot, from its old owner to the new one
inline constexpr Operation migrated{43};         ///< its answer
inline constexpr Operation assign_slot{44};      ///< CLUSTER SETSLOT NODE: the slot is yours

// What libraries send, as text and scripts (libraries/), comes last:
inline constexpr Operation set_or_keep{46};          ///< SET key token PX ttl, if the key is free, or ours already
inline constexpr Operation next_message{224};        ///< no command: the next message of a subscription
inline constexpr Operation unsubscribe{225};         ///< UNSUBSCRIBE, from all channels
inline constexpr Operation redisson_lock{226};
inline constexpr Operation redisson_unlock{227};
inline constexpr Operation redisson_renew{228};
inline constexpr Operation redisson_subscribe{229};
inline constexpr Operation redisson_fair_lock{230};
inline constexpr Operation redisson_fair_unlock{231};
inline constexpr Operation redisson_fair_subscribe{232};
inline constexpr Operation redisson_fenced_lock{233};
inline constexpr Operation redisson_read_lock{234};
inline constexpr Operation redisson_read_unlock{235};
inline constexpr Operation redisson_read_renew{236};
inline constexpr Operation redisson_write_lock{237};
inline constexpr Operation redisson_write_unlock{238};
inline constexpr Operation redisson_write_renew{239};
inline constexpr Operation redisson_read_write_subscribe{240};
inline constexpr Operation redisson_set_permits{241};
inline constexpr Operation redisson_take{242};
inline constexpr Operation redisson_give{243};
inline constexpr Operation redisson_take_permit{244};
inline constexpr Operation redisson_give_permit{245};
inline constexpr Operation redisson_semaphore_subscribe{246};
inline constexpr Operation laravel_first_server{247};
inline constexpr Operation sidekiq_lock{248};
inline constexpr Operation sidekiq_unlock{249};
inline constexpr Operation sidekiq_heartbeat{250};
inline constexpr Operation sidekiq_reap{251};
inline constexpr Operation redisson_forget_unlock{47};
inline constexpr Operation redisson_fair_leave{48};
inline constexpr Operation redisson_set_count{49};
inline constexpr Operation redisson_await{50};
inline constexpr Operation redisson_count_down{51};
inline constexpr Operation redisson_latch_subscribe{52};

// Any command, as a payload (command_payloads.hpp):
inline constexpr Operation command{54};
inline constexpr Operation lock_command{55};  ///< the same, of an acquire, and it can create the lock's key
inline constexpr Operation connect{56};       ///< the TCP handshake
inline constexpr Operation receive{57};       ///< no command: what the server writes unasked, or its closing
inline constexpr Operation disconnect{58};

constexpr bool has_payload(Operation operation) { return operation >= command && operation <= disconnect; }
constexpr bool is_sent_as_text(Operation operation) {
  return operation >= set_or_keep && operation != count_replicas && operation != wait_aof;
}

}  // namespace lockstep::redis::op
// clang-format on
