// The world's side of a client: a process that runs one program and receives replies.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "sim/kernel/choices.hpp"
#include "sim/model/client.hpp"
#include "sim/model/network.hpp"
#include "sim/model/process.hpp"
#include "sim/model/routed_requests.hpp"

namespace lockstep {

class ClientProcess : public Process, public Endpoint {
 public:
  /// What the client does from its start, and again from the beginning after a restart.
  using Program = std::function<Task<void>(Client&)>;

  ClientProcess(Simulator& simulator, Recorder& recorder, Network& network, Choices& choices, ProcessId id,
                const std::string& name, const ClockStart& clocks);
  ~ClientProcess() override { strand().kill(); }  // its coroutines use the program and the router

  Client& view() { return view_; }
  void set_program(Program program) { program_ = std::move(program); }
  /// What it does when it is told to end, before it does. Nothing: it ends at once.
  /// It runs beside the program, which may end first: see Strand::spawn.
  void set_farewell(Program farewell) { farewell_ = std::move(farewell); }
  /// Called when its task is cancelled, or if it is paused then, as soon as it runs again.
  void set_on_cancel(std::function<void(Client&)> on_cancel) { on_cancel_ = std::move(on_cancel); }
  /// The tasks of a shared process form a ring. A client by itself is its own next task.
  void set_next_task(ClientProcess& task) { next_task_ = &task; }
  ClientProcess& next_task() const { return *next_task_; }
  /// Client::new_owner_token() gives Client::owner_id() from now on.
  void use_owner_id_of_process() { uses_owner_id_ = true; }
  /// Before it runs: who finds the node for each request to a place.
  void set_router(std::unique_ptr<Router> router) {
    routed_ = std::make_unique<RoutedRequests>(*this, std::move(router));
  }
  /// A request to a node that times out closes its connection only if that has been retransmitting for so long.
  void keep_connections_for(Duration silence) { keeps_connections_for_ = silence; }
  void start();
  /// Starts the program unless a fault of the very beginning has crashed or restarted the client.
  void start_first() {
    if (alive() && !started_) start();
  }

  void shut_down() override;
  void cancel() override;
  void receive(MessageHandle handle) override;
  void connection_failed(MessageHandle handle) override;

  std::uint64_t requests() const { return requests_; }
  std::uint64_t timeouts() const { return timeouts_; }

  /// For work that its program may cut short. A change of the process's speed wakes it too.
  Waker& interruptible_work() { return work_; }

 private:
  friend class Client;
  friend class PendingReplies;
  friend class RoutedRequests;

  ConnectionIndex connection_to(NodeId node) {
    // Below the first node the difference wraps around, to something beyond the end.
    const std::uint32_t at = node.value - first_node_;
    if (at < in_a_row_) [[likely]] return first_connection_ + at;
    return other_connection_to(node);
  }
  [[gnu::noinline]] ConnectionIndex other_connection_to(NodeId node);
  void close_connection(NodeId node);
  void timed_out(NodeId node);
  Task<void> run_when_resumed();
  Task<void> take_leave();
  Task<void> cancel_when_running();
  void hand_over(MessageHandle handle);
  [[gnu::cold, gnu::noinline]] void not_now(MessageHandle handle);
  [[gnu::noinline]] void ignore(MessageHandle handle);
  [[gnu::noinline]] void refused(PendingReplies& asking, MessageHandle handle);
  void on_resume() override;
  void on_slow() override { work_.wake(); }
  void on_crash(Ending how) override;
  void on_restart(std::optional<bool> data_kept) override;

  // What every request touches, side by side.
  Network* network_;
  // Whoever asks several nodes connects to them in a row: then a node's number gives its connection's.
  std::uint32_t first_node_ = 0, in_a_row_ = 0;
  ConnectionIndex first_connection_ = 0;
  bool started_ = false;
  bool uses_owner_id_ = false;
  AcquisitionId serving_{};
  std::uint64_t requests_ = 0;
  Client view_;
  Stream tokens_, delays_;

  std::vector<std::pair<NodeId, ConnectionIndex>> other_connections_;  // in the order in which they were made
  std::int64_t rounds_ = 0;
  std::uint64_t timeouts_ = 0;
  std::unique_ptr<std::vector<MessageHandle>> inbox_;  // replies that came while stopped; made with the first
  std::unique_ptr<RoutedRequests> routed_;             // only where keys live in places
  Program program_, farewell_;
  std::function<void(Client&)> on_cancel_;
  ClientProcess* next_task_ = this;
  bool leaving_ = false;  // told to end, and not yet gone
  MonotonicTime patient_until_ = MonotonicTime::max();
  bool wants_shared_ = false;
  Duration keeps_connections_for_{0};
  Waker work_;
};

}  // namespace lockstep
