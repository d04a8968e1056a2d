#include "sim/services/zookeeper/state/reader.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/service/state/queue_reader.hpp"
#include "sim/services/zookeeper/facts.hpp"
#include "sim/services/zookeeper/operations.hpp"

namespace lockstep::zookeeper {
namespace {

class ZooKeeperReader final : public QueueReader {
 public:
  ZooKeeperReader(const Trace& of, Sink* sink)
      : QueueReader(of, sink, {"znode", "session", "Sessions", "timeout"}),
        is_ensemble_(nodes().size() > 1),
        has_semaphore_(std::any_of(of.facts().begin(), of.facts().end(),
                                   [](const Fact& event) { return event.operation == op::watch_count; })) {}

 private:
  /// Of the znode that is the whole lock; sequential ones have their numbers.
  static constexpr auto only_znode = static_cast<std::uint64_t>(-1);

  std::string label_of(Resource lock, std::uint64_t id) const override {
    return id == only_znode ? "/" + name(lock) : fmt::format("{:010}", id);
  }

  void on_event(const Fact& event) override {
    if (event.kind == FactKind::memory_lost) forget_queues_of(event.process);
    if (event.kind == fact::session_ended) end_session(event.token, true);
    if (event.kind == FactKind::key_deleted) leave(event.resource, only_znode);
    if (!is_ensemble_) return;
    if (!std::exchange(has_begun_, true)) show_first_roles();
    show_role(event);
  }

  /// An ensemble starts in epoch 1 under its last server, without an election.
  void show_first_roles() const {
    const ProcessId leader = nodes().back();
    for (const ProcessId node : nodes())
      show_role({.kind = node == leader ? FactKind::elected : fact::leader_found,
                 .process = node,
                 .peer = leader,
                 .value = 1});
  }

  void show_role(const Fact& event) const {
    if (event.kind == FactKind::elected)
      set_bar(event.process, StateRow::role,
              {{fmt::format("leader, epoch {}", event.value), "leader"}, StateTone::strong});
    else if (event.kind == fact::leader_found)
      set_bar(event.process, StateRow::role, {{"follows " + name(event.peer), name(event.peer)}});
    else if (event.kind == fact::leader_lost || event.kind == fact::majority_lost ||
             (event.kind == FactKind::restarted && trace().role_of(event.process) == Role::node))
      set_bar(event.process, StateRow::role, {{"looking for a leader", "looking"}, StateTone::pending});
    else if (event.kind == FactKind::crashed)
      set_bar(event.process, StateRow::role, {});
  }

  void on_request(const Fact& request) override {
    if (request.operation == op::watch_node)
      watch(request.process, request.resource, static_cast<std::uint64_t>(request.value));
  }

  void on_reply(const Fact& request, const Fact& reply) override {
    const bool yes = reply.outcome == Outcome::yes;
    if (request.operation == op::watch_node) end_watch(request.process, reply.at, yes);
    if (request.operation == op::connect && reply.outcome == Outcome::no && reply.extra == 0)
      end_session(request.token, true);
    if (request.operation == op::delete_node && reply.outcome != Outcome::unknown) {
      const auto created = numbers_.extract({request.resource, request.value});
      if (created) leave(request.resource, created.mapped());
    }
    if (!yes) return;
    renew_session(request.token, reply.at);
    if (request.operation == op::connect) open_session(reply, reply.value * 1ms);
    if (request.operation == op::close_session) end_session(request.token, false);
    if (request.operation == op::create_node)
      join(request.resource, {request.process, request.token, only_znode, label_of(request.resource, only_znode)});
    if ((request.operation == op::create_numbered || request.operation == op::find_numbered) && !has_semaphore_) {
      const auto number = static_cast<std::uint64_t>(reply.value);
      numbers_[{request.resource, request.value}] = number;
      join(request.resource, {request.process, request.token, number, label_of(request.resource, number)});
    }
  }

  bool is_ensemble_;
  bool has_begun_ = false;
  bool has_semaphore_;  // it has two series of numbers, which the trace does not tell apart
  std::map<std::pair<Resource, std::int64_t>, std::uint64_t> numbers_;  // by the random part of the znode's name
};

}  // namespace

std::unique_ptr<StateReader> make_state_reader(const Trace& trace, StateReader::Sink* sink) {
  return std::make_unique<ZooKeeperReader>(trace, sink);
}

}  // namespace lockstep::zookeeper
