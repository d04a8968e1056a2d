#include "sim/services/etcd/state/reader.hpp"

#include <fmt/format.h>

#include <set>
#include <utility>

#include "sim/service/state/queue_reader.hpp"
#include "sim/services/etcd/operations.hpp"

namespace lockstep::etcd {
namespace {

class EtcdReader final : public QueueReader {
 public:
  EtcdReader(const Trace& of, Sink* sink) : QueueReader(of, sink, {"key", "lease", "Leases", "TTL"}) {}

 private:
  std::string label_of(Resource lock, std::uint64_t id) const override {
    return fmt::format("{}/{:x}", name(lock), id);
  }

  void on_event(const Fact& event) override {
    if (event.kind == FactKind::memory_lost) forget_queues_of(event.process);
    if (event.kind == FactKind::key_expired) end_session(event.token, true);
    if (event.kind == FactKind::key_deleted) released_.insert(event.token);
    if (event.kind == FactKind::key_set) lead(event.resource, event.token);
  }

  void on_request(const Fact& request) override {
    if (request.operation == op::watch_deletion) watch(request.process, request.resource, request.token);
    if (request.operation == op::delete_key || request.operation == op::revoke_lease) released_.insert(request.token);
    if (request.operation == op::create_key) released_.erase(request.token);
  }

  void on_reply(const Fact& request, const Fact& reply) override {
    const bool yes = reply.outcome == Outcome::yes, no = reply.outcome == Outcome::no && reply.extra == 0;
    switch (request.operation) {
      case op::grant_lease:
        if (yes) open_session(reply, reply.value * 1s);
        break;
      case op::keep_alive:
        if (yes) renew_session(request.token, reply.at);
        if (no) end_session(request.token, true);
        break;
      case op::revoke_lease:
        if (yes || no) end_session(request.token, false);
        break;
      case op::create_key:
        if (yes)
          join(request.resource,
               {request.process, request.token, request.token, label_of(request.resource, request.token)});
        break;
      case op::delete_key:
        if (yes || no) leave(request.resource, request.token);
        break;
      case op::watch_deletion:
        // A key that is gone, although its owner has not deleted it, has expired.
        if (yes && released_.count(request.token) == 0) end_session(request.token, true);
        if (yes) leave(request.resource, request.token);
        end_watch(request.process, reply.at, yes);
        break;
      default:
        break;
    }
  }

  std::set<std::uint64_t> released_;  // leases whose owner has asked to delete their key
};

/// What an API server of Kubernetes stores for a leader election.
class LeaseObjectReader final : public StateReader {
 public:
  using StateReader::StateReader;

  void add_tables(TrueTime now, std::vector<StateTable>& tables) const override {
    for (const auto& [lock, lease] : leases_) {
      const Duration age = now - lease.renewed;
      const StateTone tone = lease.holder && age > lease.duration ? StateTone::trouble : StateTone::plain;
      tables.push_back({.title = "Kubernetes Lease " + name(lock),
                        .rows = {{{"holderIdentity"}, {lease.holder ? name(lease.holder) : "none", StateTone::strong}},
                                 {{"renewTime"}, {length_text(age) + " ago", tone}},
                                 {{"leaseDurationSeconds"}, {std::to_string(lease.duration / 1s)}},
                                 {{"leaseTransitions"}, {std::to_string(lease.transitions)}}}});
    }
  }

  std::string summary() const override {
    if (leases_.empty()) return "";
    const LeaseObject& lease = leases_.begin()->second;
    if (lease.transitions == 0) return fmt::format("The Kubernetes Lease has had one holder, {}.", name(lease.first));
    return fmt::format("The Kubernetes Lease passed from {} to {} at {}.", name(lease.first), name(lease.second),
                       length_text(lease.first_transition - TrueTime()));
  }

 private:
  struct LeaseObject {
    ProcessId holder{}, last{}, first{}, second{};
    Duration duration{0};
    TrueTime renewed{}, first_transition{};
    std::size_t transitions = 0;
  };

  void on_event(const Fact&) override {}

  void on_reply(const Fact& request, const Fact& reply) override {
    if (request.operation != op::update_record || reply.outcome != Outcome::yes) return;
    LeaseObject& lease = leases_[request.resource];
    lease.holder = request.token == 0 ? ProcessId() : request.process;
    lease.duration = request.value * 1s;
    lease.renewed = request.at;
    if (!lease.first) lease.first = lease.last = request.process;
    if (!lease.holder || std::exchange(lease.last, lease.holder) == lease.holder || ++lease.transitions > 1) return;
    lease.second = lease.holder;
    lease.first_transition = reply.at;
  }

  std::map<Resource, LeaseObject> leases_;
};

}  // namespace

std::unique_ptr<StateReader> make_state_reader(const Trace& trace, StateReader::Sink* sink) {
  return std::make_unique<EtcdReader>(trace, sink);
}

std::unique_ptr<StateReader> make_lease_object_reader(const Trace& trace, StateReader::Sink* sink) {
  return std::make_unique<LeaseObjectReader>(trace, sink);
}

}  // namespace lockstep::etcd
