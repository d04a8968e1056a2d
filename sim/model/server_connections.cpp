#include "sim/model/server_connections.hpp"

#include "sim/kernel/assert.hpp"

namespace lockstep {

void ServerConnections::attach(ProcessId process, ServerMessageReceiver* receiver) {
  if (receivers_.size() <= process.value) receivers_.resize(process.value + 1, nullptr);
  receivers_[process.value] = receiver;
}

void ServerConnections::send(ProcessId from, ProcessId to, std::unique_ptr<ServerMessage> payload) {
  SIM_ASSERT(from != to, "nobody sends messages to itself");
  const auto [at, added] = connections_.try_emplace({from, to});
  if (added) at->second = network_->connect_stream(from, to, *this);
  const MessageHandle handle = network_->make(at->second);
  Message& message = network_->at(handle);
  message.request = {.operation = payload->operation, .resource = payload->resource, .argument = payload->value};
  message.reply = {};
  if (payloads_.size() <= handle) payloads_.resize(handle + 1);
  payloads_[handle] = std::move(payload);  // over one that was lost, perhaps
  network_->send(handle);
}

void ServerConnections::reopen(ProcessId from, ProcessId to) {
  if (const auto found = connections_.find({from, to}); found != connections_.end()) network_->drop(found->second);
}

void ServerConnections::reconnect(ProcessId from, ProcessId to) {
  const auto [at, added] = connections_.try_emplace({from, to});
  if (added) at->second = network_->connect_stream(from, to, *this);
  network_->connect_again(at->second);
  reconnecting_.emplace(from, to);
}

bool ServerConnections::is_retransmitting(ProcessId from, ProcessId to) const {
  const auto found = connections_.find({from, to});
  return found != connections_.end() && network_->is_retransmitting(found->second);
}

std::unique_ptr<ServerMessage> ServerConnections::take(MessageHandle handle) {
  network_->free(handle);
  return std::move(payloads_[handle]);
}

void ServerConnections::receive(MessageHandle handle) {
  const Message& message = network_->at(handle);
  const ProcessId from = network_->sender(message), to = network_->receiver(message);
  // Answers take the new connection, and do not wait behind those that the old one still retransmits.
  if (!reconnecting_.empty() && reconnecting_.erase({from, to}) != 0 && is_retransmitting(to, from))
    network_->abandon(connections_.at({to, from}));
  std::unique_ptr<ServerMessage> payload = take(handle);
  if (payload->shares_connection()) {
    if (is_retransmitting(to, from))
      unacknowledged_.emplace(from, to);
    else
      unacknowledged_.erase({from, to});
  }
  if (to.value < receivers_.size() && receivers_[to.value] != nullptr)
    receivers_[to.value]->receive_server_message(from, std::move(payload));
}

// New data for a closed socket makes Linux reset it, and drop what it had queued. A sender whose earlier data is
// unacknowledged only retransmits that, which resets nothing. Source: Redis 7.0.15, killed in a one-way partition.
void ServerConnections::reached_closed_socket(MessageHandle handle) {
  const Message& message = network_->at(handle);
  if (handle < payloads_.size() && payloads_[handle] != nullptr && payloads_[handle]->shares_connection() &&
      !unacknowledged_.contains({network_->sender(message), network_->receiver(message)}))
    network_->lose_orphans_of(network_->receiver(message), network_->sender(message));
}

void ServerConnections::connection_failed(MessageHandle handle) { take(handle); }

}  // namespace lockstep
