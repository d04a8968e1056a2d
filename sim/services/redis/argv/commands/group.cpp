// A server's part in a group: ROLE, REPLICAOF, WAIT, and the replication section of INFO.
//
// Nodes are addressed by their names, at port 6379.
// Source: redis/redis 7.0, src/replication.c (roleCommand, replicaofCommand, waitCommand), src/server.c
// (genRedisInfoString).
#include "sim/services/redis/argv/commands/group.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "sim/services/redis/argv/commands/commands.hpp"
#include "sim/services/redis/argv/engine.hpp"
#include "sim/services/redis/persistence.hpp"
#include "sim/services/redis/replication/replication.hpp"

namespace lockstep::redis::commands {
namespace {

std::int64_t seconds(Duration length) { return length / Duration(std::chrono::seconds(1)); }

}  // namespace

std::string long_id(std::uint64_t number) { return fmt::format("{:040x}", number); }

std::string replication_section(const Call& call) {
  const Replication* group = call.engine.replication();
  std::string text = "# Replication\r\n";
  if (group == nullptr)
    return text +
           "role:master\r\nconnected_slaves:0\r\nmaster_failover_state:no-failover\r\n"
           "master_replid:0000000000000000000000000000000000000000\r\n"
           "master_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:0\r\n"
           "second_repl_offset:-1\r\nrepl_backlog_active:0\r\nrepl_backlog_size:1048576\r\n"
           "repl_backlog_first_byte_offset:0\r\nrepl_backlog_histlen:0\r\n";
  text += fmt::format("role:{}\r\n", group->is_replica() ? "slave" : "master");
  if (group->is_replica()) {
    text += fmt::format(
        "master_host:{}\r\nmaster_port:{}\r\nmaster_link_status:{}\r\nmaster_last_io_seconds_ago:{}\r\n"
        "master_sync_in_progress:{}\r\nslave_read_repl_offset:{}\r\nslave_repl_offset:{}\r\n",
        group->name_of(group->master()), port, group->link_up() ? "up" : "down",
        group->link_up() ? seconds(group->data_age()) : -1, group->synchronizes() ? 1 : 0, group->offset(),
        group->offset());
    if (!group->link_up())
      text += fmt::format("master_link_down_since_seconds:{}\r\n", seconds(group->link_down_for()));
    text += fmt::format("slave_priority:{}\r\nslave_read_only:1\r\nreplica_announced:1\r\n", group->priority());
  }
  text += fmt::format("connected_slaves:{}\r\n", group->replicas().size());
  if (group->min_replicas_to_write() != 0)
    text += fmt::format("min_slaves_good_slaves:{}\r\n", group->good_replicas());
  std::size_t number = 0;
  for (const Replication::ReplicaState& replica : group->replicas())
    text += fmt::format("slave{}:ip={},port={},state={},offset={},lag={}\r\n", number++, group->name_of(replica.id),
                        port, replica.state == Replication::ReplicaState::State::online ? "online" : "wait_bgsave",
                        replica.acknowledged, call.now() / 1000 - replica.acknowledged_second);
  text += fmt::format(
      "master_failover_state:no-failover\r\nmaster_replid:{}\r\nmaster_replid2:{}\r\nmaster_repl_offset:{}\r\n"
      "second_repl_offset:{}\r\nrepl_backlog_active:1\r\nrepl_backlog_size:1048576\r\n"
      "repl_backlog_first_byte_offset:{}\r\nrepl_backlog_histlen:{}\r\n",
      long_id(group->id()), long_id(group->second_id()), group->offset(), group->second_offset(),
      group->offset() - group->backlog_length() + 1, group->backlog_length());
  return text;
}

RespReply role(Call& call) {
  const Replication* group = call.engine.replication();
  if (group == nullptr) return array({bulk("master"), integer(0), array()});
  if (group->is_replica()) {
    const char* state = group->link_up() ? "connected" : group->synchronizes() ? "sync" : "connecting";
    return array({bulk("slave"), bulk(group->name_of(group->master())), integer(port), bulk(std::string_view(state)),
                  integer(group->link_up() ? group->offset() : -1)});
  }
  RespReply replicas = array();
  for (const Replication::ReplicaState& replica : group->replicas())
    if (replica.state == Replication::ReplicaState::State::online)
      replicas.items.push_back(array({bulk(group->name_of(replica.id)), bulk(std::to_string(port)),
                                      bulk(std::to_string(replica.acknowledged))}));
  return array({bulk("master"), integer(group->offset()), std::move(replicas)});
}

RespReply replicaof(Call& call) {
  if (call.engine.cluster() != nullptr) return error("ERR REPLICAOF not allowed in cluster mode.");
  Replication* group = call.engine.replication();
  const bool no_one = call.word(1, "no") && call.word(2, "one");
  std::int64_t port_given = 0;
  if (!no_one)
    if (Call::Problem problem = call.read_integer(2, port_given, 0, 65535, "ERR Invalid master port"))
      return std::move(*problem);
  if (group == nullptr)
    return no_one ? ok() : error("ERR this simulated server was not given a part in a group of nodes");
  if (no_one) {
    group->follow({});
    return ok();
  }
  const ProcessId master = group->find_node(call.argv[1]);
  if (!master || master == group->self()) return error("ERR there is no such other node in this simulated world");
  if (master == group->master()) return status("OK Already connected to specified master");
  group->follow(master);
  return ok();
}

// A master is replaced by sentinels, or by the nodes of a cluster; here nobody does it by hand.
RespReply failover(Call& call) {
  if (call.engine.cluster() != nullptr) return error("ERR FAILOVER not allowed in cluster mode.");
  if (call.engine.replication() != nullptr) return not_modelled(call);
  if (call.count() == 2 && call.word(1, "abort")) return error("ERR No failover in progress.");
  for (std::size_t i = 1; i < call.count(); ++i) {
    const bool takes_value = call.word(i, "timeout") && i + 1 < call.count(), names = call.word(i, "to");
    if (names && i + 2 < call.count())
      i += 2;
    else if (takes_value)
      ++i;
    else if (!call.word(i, "force"))
      return syntax_error();
  }
  return error("ERR FAILOVER requires connected replicas.");
}

RespReply wait(Call& call) {
  Replication* group = call.engine.replication();
  if (group != nullptr && group->is_replica())
    return error(
        "ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if a replica is "
        "configured to be writable (which is not the default) writes to replicas are just local and are not "
        "propagated.");
  std::int64_t replicas = 0, timeout = 0;
  if (Call::Problem problem = call.read_integer(1, replicas)) return std::move(*problem);
  if (Call::Problem problem = call.read_integer(2, timeout, INT64_MIN, INT64_MAX - call.now(),
                                                "ERR timeout is not an integer or out of range"))
    return std::move(*problem);
  if (timeout < 0) return error("ERR timeout is negative");
  const std::int64_t offset = call.session.written;
  const std::int64_t count = group == nullptr ? 0 : group->count_acknowledged(offset);
  if (count >= replicas || call.session.blocking_denied || call.scripted) return integer(count);
  call.engine.block(call.session, {.kind = Wait::For::replicas,
                                   .count = replicas,
                                   .until = timeout == 0 ? 0 : call.now() + timeout,
                                   .offset = offset});
  if (group != nullptr) group->ask_for_acks();
  return no_reply();
}

RespReply waitaof(Call& call) {
  std::int64_t local = 0, replicas = 0, timeout = 0;
  if (Call::Problem problem = call.read_integer(1, local)) return std::move(*problem);
  if (local != 0 && local != 1) return error("ERR value is out of range, value must between 0 and 1");
  if (Call::Problem problem = call.read_integer(2, replicas, 0, INT64_MAX, "ERR value is out of range, must be positive"))
    return std::move(*problem);
  if (Call::Problem problem = call.read_integer(3, timeout, INT64_MIN, INT64_MAX - call.now(),
                                                "ERR timeout is not an integer or out of range"))
    return std::move(*problem);
  if (timeout < 0) return error("ERR timeout is negative");
  Replication* group = call.engine.replication();
  const Persistence* disk = call.engine.disk();
  if (group != nullptr && group->is_replica())
    return error(
        "ERR WAITAOF cannot be used with replica instances. Please also note that writes to replicas are just local and "
        "are not propagated.");
  if (local == 1 && (disk == nullptr || disk->takes_snapshots()))
    return error("ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.");
  const AofWaits::Demand demand{local == 1, replicas, call.session.writes, call.session.written};
  if (AofWaits::count(disk, group, demand).meet(demand) || call.session.blocking_denied || call.scripted)
    return call.engine.aof_reply(demand);
  call.engine.block(call.session, {.kind = Wait::For::aof, .until = timeout == 0 ? 0 : call.now() + timeout, .aof = demand});
  if (group != nullptr) group->ask_for_acks();
  return no_reply();
}

}  // namespace lockstep::redis::commands
