#include "tests/viz/oracle/truth.hpp"

#include <algorithm>
#include <cstring>

#include "lab/scenario/build.hpp"
#include "lab/scenario/program.hpp"
#include "sim/model/store.hpp"
#include "sim/services/chubby/operations.hpp"
#include "sim/services/chubby/server.hpp"
#include "sim/services/consul/server.hpp"
#include "sim/services/etcd/member.hpp"
#include "sim/services/etcd/queue.hpp"
#include "sim/services/list/words.hpp"
#include "sim/services/redis/node.hpp"
#include "sim/services/redis/replication/replication.hpp"
#include "sim/services/sql/database_server.hpp"
#include "sim/services/wlock/server.hpp"
#include "sim/services/zookeeper/member.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep::oracle {
namespace {

class Probe final : public Recorder::Watcher {
 public:
  explicit Probe(const picture::Recording& recording)
      : recording_(recording), built_(recording.scenario, recording.run.seed, true) {
    for (const Fact& fact : recording.trace().facts())
      if (fact.kind == FactKind::message_sent && words_of(fact.operation).use == Use::locking &&
          recording.trace().role_of(fact.process) == Role::client)
        senders_[fact.token].insert(fact.process);
    world_.recorder().add_watcher(*this);
  }

  std::map<Instant, Truth> sample(const std::set<Instant>& instants) {
    for (const Instant& instant : instants)
      if (is_interrupted(instant)) within_events_[instant.second];
    std::map<Instant, Truth> truths;
    world_.run_until(TrueTime(), 0);
    for (const auto& [at, fact] : instants) {
      if (!is_interrupted({at, fact})) {
        world_.run_until(at);
        truths[{at, fact}] = look();
        continue;
      }
      if (at > world_.simulator().now()) world_.run_until(at - Duration(1));
      while (world_.trace().facts().size() <= fact) world_.run_until(at, 1);
      const bool is_within = world_.trace().facts().size() > fact + 1 && !within_events_[fact].empty();
      truths[{at, fact}] = is_within ? within_events_[fact] : look();
    }
    return truths;
  }

 private:
  bool is_interrupted(const Instant& instant) const {
    using enum FactKind;
    if (instant.second + 1 >= recording_.fact_count()) return false;
    const Fact& next = recording_.fact(instant.second + 1);
    return next.at == instant.first &&
           (next.kind <= restarted || (next.kind >= link_cut && next.kind <= link_changed) ||
            next.kind == slow_command_began || (next.kind == acquire_started && next.at == TrueTime()));
  }

  void saw(const Fact& fact) override {
    if (fact.kind == FactKind::message_sent || fact.kind == FactKind::message_delivered) remember_message(fact);
    if (fact.resource && fact.process && recording_.trace().role_of(fact.process) != Role::client) remember_data(fact);
    if (fact.kind == FactKind::granted)
      exchanged_[fact.process.value].at_grant = exchanged_[fact.process.value].attempts;
    if (fact.kind == FactKind::crashed) last_holds_.erase(fact.process);
    if (fact.kind >= FactKind::granted && fact.kind <= FactKind::released) remember_holds(fact.process);
    // A process is stopped just after that is recorded.
    const std::size_t previous = world_.trace().facts().size() - 2;
    if (const auto sampled = within_events_.find(previous); sampled != within_events_.end() && !sampled->second.empty())
      if (const Fact& stop = recording_.fact(previous);
          stop.kind == FactKind::stopped || stop.kind == FactKind::suspended)
        sampled->second[stop.process.value].is_paused = world_.process(stop.process).stops_ > 0;
    if (const auto wanted = within_events_.find(world_.trace().facts().size() - 1); wanted != within_events_.end())
      wanted->second = look();
  }

  void remember_data(const Fact& fact) {
    const auto server =
        std::ranges::find(world_.all_servers(), fact.process, [](const auto& one) { return one->id(); });
    if (server == world_.all_servers().end() || !(*server)->alive()) return;
    TrueProcess& out = exchanged_[fact.process.value];
    if (auto* const node = dynamic_cast<RedisNode*>(&(*server)->service()))
      out.counters.insert(static_cast<std::int64_t>(node->data().record(fact.resource).number));
    const auto* const store = dynamic_cast<const Store*>(&(*server)->service());
    if (store == nullptr || (fact.kind != FactKind::store_written && fact.kind != FactKind::store_rejected)) return;
    const Store::Register& now = store->registers_[fact.resource.value];
    const Store::Register before = std::exchange(registers_[{fact.process, fact.resource}], now);
    const bool has_raised = fact.operation == store::op::raise_fence && now.fence == fact.token;
    out.last_write = {fact.peer, fact.token, before.fence, now.version != before.version || has_raised};
  }

  void remember_message(const Fact& fact) {
    const Trace& trace = recording_.trace();
    if (trace.role_of(fact.process) != Role::client || !fact.peer) return;
    TrueProcess& client = exchanged_[fact.process.value];
    if (fact.kind == FactKind::message_sent) {
      const TrueRequest request{fact.message};
      if (words_of(fact.operation).use == Use::locking) client.attempts[fact.peer] = request;
      remember_holds(fact.process);
      if (!last_holds_[fact.process].empty()) client.renewals[fact.peer] = request;
      return;
    }
    const Network& network = world_.network();
    const std::vector<bool> is_free = free_messages();
    for (std::size_t i = 0; i < is_free.size(); ++i) {
      const Message& message = network.messages_[i];
      if (is_free[i] || message.id != fact.message || network.sender(message) != fact.peer) continue;
      for (auto* const requests : {&client.attempts, &client.renewals, &client.at_grant})
        if (const auto sent = requests->find(fact.peer); sent != requests->end() && sent->second.id == message.id)
          sent->second.reply = sent->second.reply.value_or(message.reply);
    }
  }

  Truth look() {
    Truth truth = exchanged_;
    for (std::uint32_t id = 1; id < truth.size(); ++id) {
      const Process& process = world_.process(ProcessId(id));
      truth[id].wall_clock = process.wall_now().since_zero();
      truth[id].is_down = !process.alive();
      truth[id].is_paused = process.alive() && process.stops_ > 0;
    }
    for (const auto& client : world_.clients())
      if (client->alive()) look_at(*client, truth[client->id().value]);
    for (const auto& server : world_.all_servers())
      if (server->alive())
        look_as<Store, RedisNode, raft::ReplicatedService, etcd::Member, consul::ConsulServer, chubby::ChubbyServer,
                wlock::WLockServer, zookeeper::Member, sql::DatabaseServer>(*server, truth[server->id().value]);
    look_at_network(truth);
    return truth;
  }

  std::vector<bool> free_messages() {
    const Network& network = world_.network();
    std::vector<bool> is_free(network.messages_.size());
    for (MessageHandle one = network.free_; one < is_free.size(); one = network.messages_[one].next)
      is_free[one] = true;
    return is_free;
  }

  void look_at_network(Truth& truth) {
    const Network& network = world_.network();
    const std::vector<bool> is_free = free_messages();
    for (std::size_t i = 0; i < is_free.size(); ++i)
      if (!is_free[i]) truth[network.sender(network.messages_[i]).value].messages.insert(network.messages_[i].id);
  }

  template <class... Services>
  void look_as(Server& server, TrueProcess& out) {
    const auto look_if = [&](auto* service) {
      if (service != nullptr) look_at(*service, server, out);
    };
    (look_if(dynamic_cast<Services*>(&server.service())), ...);
  }

  /// A program that ends without a release counts as inside, for the checks too.
  void remember_holds(ProcessId client) {
    const auto* const memory = built_.program(client.value - world_.clients().front()->id().value).memory_;
    if (memory == nullptr) return;
    auto& holds = last_holds_[client] = {};
    for (const auto& held : memory->held)
      if (held->granted && !held->abandoned) holds.emplace_back(held->lease, held->lost);
  }

  void look_at(const Process& client, TrueProcess& out) {
    remember_holds(client.id());
    for (const auto& [lease, is_lost] : last_holds_[client.id()]) {
      const LocalTime end = lease.valid_until;
      const Duration now =
          end.clock == ClockKind::wall ? client.wall_now().since_zero() : client.monotonic_now().since_zero();
      out.holds.push_back(
          {lease.resource, end.ends() ? std::optional(end.reading - now) : std::nullopt, is_lost, lease.fencing.value});
    }
    if (const auto* const memory = built_.program(client.id().value - world_.clients().front()->id().value).memory_)
      for (const auto& held : memory->held)
        if (held->is_unlocked) out.holds.push_back({held->lease.resource, std::nullopt});
  }

  static void look_at(const Store& store, const Server&, TrueProcess& out) {
    for (std::uint32_t id = 1; id < store.registers_.size(); ++id) {
      out.registers[Resource(id)] = store.registers_[id].value;
      out.fences[Resource(id)] = store.registers_[id].fence;
    }
  }

  void look_at(RedisNode& node, const Server& server, TrueProcess& out) {
    const Duration now = server.wall_now().since_zero();
    for (const Resource lock : recording_.story.locks) {
      const Record& key = node.data().record(recording_.trace().key_of(lock));
      if (!key.present()) continue;
      if (key.expired(now / 1ms)) {
        out.expired.insert(lock);
        continue;
      }
      out.records.push_back({lock, senders_[redis::Data::token_of(key)]});
      if (key.deadline != Record::no_deadline) out.records.back().left = key.deadline * 1ms - now;
    }
    if (node.replication() != nullptr) out.role = node.replication()->is_replica() ? "replica" : "master";
  }

  static void look_at(const raft::ReplicatedService& service, const Server& server, TrueProcess& out) {
    const raft::Raft* const raft = service.raft();
    if (raft == nullptr) return;
    out.role = raft->leads() ? "leader" : raft->role_ == raft::Raft::Role::candidate ? "candidate" : "follower";
    out.term = raft->current_term_;
    out.voted_for = raft->voted_for_;
    out.votes = 1 + static_cast<std::size_t>(std::count_if(raft->peers_.begin(), raft->peers_.end(),
                                                           [](auto& peer) { return peer.votes_for_us; }));
    if (!raft->leads())
      out.election_timer =
          std::max(0.0, 1 - std::chrono::duration<double>(server.monotonic_now() - raft->timer_started_) /
                                raft->election_timeout_);
  }

  void look_at(etcd::Member& member, const Server& server, TrueProcess& out) {
    for (const Resource lock : recording_.story.locks) {
      const std::string name(recording_.trace().name_of(lock));
      etcd::Range all = etcd::oldest_under(name + '/');
      all.limit = 0;
      if (const auto keys = member.state().range(all).reply.kvs; !keys.empty()) {
        TrueRecord& record =
            out.records.emplace_back(TrueRecord{lock, senders_[static_cast<std::uint64_t>(keys[0].lease)]});
        if (member.leads()) record.left = member.state_->leases().left(keys[0].lease, server.monotonic_now());
        for (const auto& key : keys)
          if (const auto& owners = senders_[static_cast<std::uint64_t>(key.lease)]; !owners.empty())
            record.queue.push_back(*owners.begin());
      }
      for (const auto& lease_object : member.state().range({.keys = {name}}).reply.kvs) {
        std::uint64_t holder = 0;
        std::memcpy(&holder, lease_object.value.data(), sizeof holder);
        if (holder != 0) out.records.push_back({lock, senders_[holder]});
      }
    }
  }

  template <class Service, class Locks>
  void look_at_sessions(const Service& service, const Locks& locks, const Server& server, TrueProcess& out) {
    for (std::uint32_t id = 1; id < locks.size(); ++id) {
      if (locks[id].session == 0) continue;
      out.records.push_back({Resource(id), senders_[locks[id].session]});
      if (service.leads())
        out.records.back().left = service.sessions_.at(locks[id].session).ends - server.monotonic_now();
    }
  }
  void look_at(consul::ConsulServer& service, const Server& server, TrueProcess& out) {
    look_at_sessions(service, service.keys_, server, out);
  }
  void look_at(chubby::ChubbyServer& service, const Server& server, TrueProcess& out) {
    look_at_sessions(service, service.locks_, server, out);
    // Once its end is in the log, a session's deadline is only that of a retry.
    for (TrueRecord& record : out.records)
      for (raft::Index i = 1; record.left && service.raft() != nullptr && i <= service.raft()->log().last_index(); ++i)
        if (const auto& [term, command] = service.raft()->log()[i];
            term == service.raft()->current_term_ && !command.client &&
            command.request.operation == chubby::op::end_session &&
            command.request.token == service.locks_[record.lock.value].session)
          record.left = 0s;
  }

  void look_at(wlock::WLockServer& service, const Server& server, TrueProcess& out) {
    for (std::uint32_t id = 1; id < service.records_.size(); ++id)
      if (const auto& record = service.records_[id]; record.owner != 0)
        out.records.push_back({Resource(id), senders_[record.owner], record.ends - server.wall_now()});
  }

  void look_at(zookeeper::Member& member, const Server&, TrueProcess& out) {
    const zookeeper::DataTree& tree = member.tree();
    for (const Resource lock : recording_.story.locks) {
      std::map<zookeeper::Zxid, ProcessId> znodes;
      const auto add = [&](const zookeeper::DataTree::Node& node) {
        if (node.owner != zookeeper::no_session) znodes[node.czxid] = member.state_.sessions.at(node.owner).client;
      };
      const std::string built_in = "/lock-" + std::to_string(lock.value);
      for (const std::string& path :
           {built_in, built_in + "/leases", '/' + std::string(recording_.trace().name_of(lock))})
        if (const auto* const parent = tree.find(path)) {
          add(*parent);
          for (const auto child : parent->children) add(tree.at(child));
        }
      if (znodes.empty()) continue;
      out.records.push_back({lock, {znodes.begin()->second}});
      for (const auto& [created, client] : znodes) out.records.back().queue.push_back(client);
    }
    if (recording_.scenario.nodes.size() == 1) return;
    out.role = !member.broadcast_.serves() ? "looking" : member.leads() ? "leader" : "follows";
    if (member.broadcast_.serves() && !member.leads()) out.leader = member.broadcast_.leader_;
  }

  void look_at(sql::DatabaseServer& service, const Server& server, TrueProcess& out) {
    using sql::Column;
    const auto record_of = [&](Resource name) -> const sql::Record* {
      for (const sql::Record* const record : service.database_->table().by_name())
        if (record->name == recording_.trace().name_of(name)) return record;
      return nullptr;
    };
    const auto committed = [](const sql::Record* record, Column column) {
      return record == nullptr || record->past.empty() || !record->past.back().exists
                 ? sql::null
                 : record->past.back().row[static_cast<std::size_t>(column)];
    };
    for (const auto& [name, first] : service.registers_) out.registers[name] = committed(record_of(name), Column::n);
    const auto add_holders = [&](Resource lock, const sql::LockQueue& queue) {
      for (const auto& connection : service.connections_)
        if (std::any_of(queue.claims.begin(), queue.claims.end(),
                        [&](auto& claim) { return claim.held && claim.session == connection.session; }))
          out.records.push_back(
              {lock, service.settings_.is_pooled ? std::set<ProcessId>() : std::set{connection.client}});
    };
    for (const Resource lock : recording_.story.locks) {
      const sql::Record* const record = record_of(lock);
      if (const auto advisory = service.database_->advisory_.find(lock.value);
          advisory != service.database_->advisory_.end())
        add_holders(lock, advisory->second);
      if (const sql::Value owner = committed(record, Column::owner); owner != sql::null && owner != 0) {
        out.records.push_back({lock, senders_[static_cast<std::uint64_t>(owner)]});
        if (const sql::Value until = committed(record, Column::until); until != sql::null)
          out.records.back().left = Duration(until) - server.wall_now().since_zero();
      } else if (record != nullptr && record->writer == nullptr) {
        add_holders(lock, record->locks);
      }
    }
  }

  const picture::Recording& recording_;
  BuiltWorld built_;
  Truth exchanged_ = Truth(recording_.trace().processes().size() + 1);   // what it remembers of requests and data
  std::map<std::pair<ProcessId, Resource>, Store::Register> registers_;  // after the last write
  std::map<ProcessId, std::vector<std::pair<Lease, bool>>> last_holds_;  // with whether it is lost
  World& world_ = built_.world();
  std::map<std::uint64_t, std::set<ProcessId>> senders_;  // of each token, in a request for a lock
  std::map<std::size_t, Truth> within_events_;            // as each of these facts was recorded
};

}  // namespace

std::map<Instant, Truth> truth_at(const picture::Recording& recording, const std::set<Instant>& instants) {
  return Probe(recording).sample(instants);
}

}  // namespace lockstep::oracle
