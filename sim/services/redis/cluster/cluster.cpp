#include "sim/services/redis/cluster/cluster.hpp"

#include <algorithm>

#include "sim/kernel/combinators.hpp"
#include "sim/model/server.hpp"
#include "sim/services/redis/cluster/bus.hpp"
#include "sim/services/redis/cluster/slots.hpp"
#include "sim/services/redis/facts.hpp"

namespace lockstep::redis {
namespace {

constexpr Duration bus_tick = 100ms;
constexpr Duration writable_delay = 2s;     // CLUSTER_WRITABLE_DELAY
constexpr Duration rejoin_delay_min = 500ms, rejoin_delay_max = 5s;

constexpr std::uint16_t unknown_slot = 0xffff;

}  // namespace

Cluster::Cluster(Data& data, Replication& replication, Recorder& recorder, ProcessId self,
                 const ClusterOptions& options, Stream draws)
    : data_(&data),
      replication_(&replication),
      recorder_(&recorder),
      self_(self),
      options_(options),
      draws_(draws) {
  // Every master of the start has the epoch of its place, as redis-cli --cluster create gives them.
  std::uint64_t epoch = 0;
  for (const ClusterOptions::Member& member : options_.members) {
    const bool is_master = !member.master;
    if (is_master) {
      ++epoch;
      owners_.assign({member.first_slot, member.last_slot}, member.id);
    }
    if (member.id == self)
      config_epoch_ = is_master ? epoch : 0;
    else
      peers_.push_back(
          {.id = member.id, .is_master = is_master, .master = member.master, .config_epoch = is_master ? epoch : 0});
  }
  current_epoch_ = epoch;
}

void Cluster::started(Server& server) {
  server_ = &server;
  booted_ = now();
  rebooted_ = ever_started_;
  ever_started_ = true;
  ok_ = !rebooted_;
  in_minority_.reset();
  underway_.reset();
  election_set_ = election_asked_ = false;
  for (Peer& peer : peers_) {
    peer.pinged.reset();
    peer.ponged = peer.heard = peer.linked = now();
    peer.suspected = peer.failed = false;
    peer.reports.clear();
    peer.voted.reset();
  }
  server.strand().spawn(cron());
}

MonotonicTime Cluster::now() const { return server_->monotonic_now(); }

Cluster::Peer* Cluster::find(ProcessId id) {
  for (Peer& peer : peers_)
    if (peer.id == id) return &peer;
  return nullptr;
}
const Cluster::Peer* Cluster::find(ProcessId id) const { return const_cast<Cluster*>(this)->find(id); }

std::uint64_t Cluster::epoch_of(ProcessId node) const {
  const Peer* peer = find(node);
  return peer == nullptr ? config_epoch_ : peer->config_epoch;
}

std::uint64_t Cluster::greatest_epoch() const {
  std::uint64_t greatest = current_epoch_;
  for (const Peer& peer : peers_) greatest = std::max(greatest, peer.config_epoch);
  return greatest;
}

std::size_t Cluster::size() const {
  std::size_t masters = owns_slots(self_) ? 1 : 0;
  for (const Peer& peer : peers_) masters += owns_slots(peer.id) ? 1 : 0;
  return masters;
}

unsigned Cluster::slot_of_key(Resource key) {
  if (slots_of_keys_.size() <= key.value) slots_of_keys_.resize(key.value + 1, unknown_slot);
  std::uint16_t& slot = slots_of_keys_[key.value];
  if (slot == unknown_slot) slot = static_cast<std::uint16_t>(slot_of(data_->names().name_of(key)));
  return slot;
}

// --- requests ---------------------------------------------------------------------------------------------------

Reply Cluster::admits(const Request& request, UnixMs now) {
  SlotQuery query{.slot = slot_of_key(request.resource), .asking = request.asking};
  if (is_open(query.slot)) query.some_missing = !data_->look(request.resource, now).present();
  return admits(query);
}

// --- time -------------------------------------------------------------------------------------------------------

Task<void> Cluster::cron() {
  const std::uint64_t first = draws_.below(static_cast<std::uint64_t>(bus_tick.count()));
  ticks_ = draws_.below(10);
  co_await sleep_for(server_->strand(), Duration(static_cast<std::int64_t>(first)));
  // Each new connection begins with a PING.
  for (Peer& peer : peers_) {
    if (!rebooted_) break;
    ClusterPing greeting;
    greeting.is_after_restart = true;
    peer.pinged = now();
    send(peer.id, greeting);
  }
  for (;;) {
    if (!server_->occupied()) tick();
    co_await sleep_for(server_->strand(), bus_tick);
  }
}

void Cluster::tick() {
  if (++ticks_ % 10 == 0) ping_somebody();
  for (Peer& peer : peers_) check(peer);
  if (replication_->is_replica()) consider_failover();
  update_state();
}

void Cluster::update_state() {
  const bool is_master = !replication_->is_replica();
  if (rebooted_ && is_master && !ok_ && now() - booted_ < writable_delay) return;
  bool well = true;
  if (options_.require_full_coverage)
    for (const SlotMap::Part& part : owners_.parts())
      if (const Peer* peer = find(part.owner); peer != nullptr && peer->failed) well = false;
  std::size_t reachable = owns_slots(self_) ? 1 : 0;
  for (const Peer& peer : peers_) reachable += owns_slots(peer.id) && !peer.suspected && !peer.failed ? 1 : 0;
  if (reachable < majority()) {
    well = false;
    in_minority_ = now();
  }
  if (well == ok_) return;
  const Duration rejoin_delay = std::clamp<Duration>(options_.node_timeout, rejoin_delay_min, rejoin_delay_max);
  if (well && is_master && in_minority_ && now() - *in_minority_ < rejoin_delay) return;
  ok_ = well;
  recorder_->record(
      {.kind = fact::cluster_state, .outcome = ok_ ? Outcome::yes : Outcome::no, .process = self_});
}

// --- messages ------------------------------------------------------------------------------------------------------

BusHeader Cluster::header() const {
  BusHeader header;
  header.current_epoch = current_epoch_;
  header.is_master = !replication_->is_replica();
  header.master = replication_->master();
  header.offset = replication_->offset();
  const ProcessId owner = header.is_master ? self_ : header.master;
  header.config_epoch = epoch_of(owner);
  header.owned = owners_.slots_of(owner);
  for (const Peer& peer : peers_)
    if (peer.suspected || peer.failed) header.failing.push_back(peer.id);
  return header;
}

bool Cluster::receive(ProcessId from, const ServerMessage& message, bool takes_writes) {
  if (hear_of_move(from, message, takes_writes)) return true;
  Peer* sender = find(from);
  if (sender == nullptr) return false;
  if (const auto* asked = message.as<ClusterPing>()) {
    ClusterPong answer;
    answer.answers = true;
    send(from, answer);
    hear(*sender, asked->header);
    // Its connections were refused meanwhile, and it has tried a new one at each tick.
    if (asked->is_after_restart && sender->pinged) ping(*sender);
  } else if (const auto* answer = message.as<ClusterPong>()) {
    hear(*sender, answer->header);
    if (answer->answers) hear_pong(*sender);
  } else if (const auto* fail = message.as<ClusterFail>()) {
    hear(*sender, fail->header);
    if (Peer* failed = find(fail->failed); failed != nullptr && !failed->failed) mark_failed(*failed);
  } else if (const auto* request = message.as<VoteRequest>()) {
    hear(*sender, request->header);
    hear_request(*sender, request->header);
  } else if (const auto* vote = message.as<Vote>()) {
    hear(*sender, vote->header);
    hear_vote(*sender, vote->header);
  } else if (const auto* update = message.as<ClusterUpdate>()) {
    hear(*sender, update->header);
    hear_update(*update);
  } else {
    return false;
  }
  return true;
}

}  // namespace lockstep::redis
