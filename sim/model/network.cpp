#include "sim/model/network.hpp"

#include <utility>

#include "sim/kernel/assert.hpp"
#include "sim/model/subjects.hpp"
#include "sim/model/server.hpp"

namespace lockstep {

Network::Network(Simulator& simulator, Recorder& recorder, Choices& choices, Topology topology,
                 const NetworkRules& rules)
    : simulator_(&simulator),
      recorder_(&recorder),
      request_kind_(simulator.register_handler(
          [](void* self, std::uint32_t handle) { static_cast<Network*>(self)->arrived<false>(handle); }, this,
          &Network::subject_of)),
      reply_kind_(simulator.register_handler(
          [](void* self, std::uint32_t handle) { static_cast<Network*>(self)->arrived<true>(handle); }, this,
          &Network::subject_of)),
      retry_kind_(simulator.register_handler(
          [](void* self, std::uint32_t handle) { static_cast<Network*>(self)->retry(handle); }, this,
          &Network::subject_of)),
      choices_(&choices),
      topology_(std::move(topology)),
      rules_(rules),
      hosts_(1),
      incarnations_(1) {
  messages_.reserve(16);
}

Subject Network::subject_of(void* self, std::uint32_t handle) {
  const Network& network = *static_cast<Network*>(self);
  const Message& message = network.messages_[handle];
  return subjects::link(network.sender(message), network.receiver(message), !network.wires_[message.wire].datagrams);
}

void Network::attach(ProcessId process, Topology::Host host, Endpoint* endpoint) {
  if (hosts_.size() <= process.value) {
    hosts_.resize(process.value + 1);
    incarnations_.resize(process.value + 1);
  }
  hosts_[process.value] = {host, endpoint};
}

void Network::expect(std::size_t hosts) {
  hosts_.reserve(hosts_.size() + hosts);
  incarnations_.reserve(incarnations_.size() + hosts);
  wires_.reserve(wires_.size() + 2 * hosts);
  slow_.reserve(slow_.size() + 2 * hosts);
  opened_before_.reserve(opened_before_.size() + hosts);
}

ConnectionIndex Network::connect(ProcessId client, ProcessId server) { return open(client, server, nullptr); }

ConnectionIndex Network::connect_stream(ProcessId from, ProcessId to, Endpoint& both) { return open(from, to, &both); }

ConnectionIndex Network::open(ProcessId from, ProcessId to, Endpoint* both) {
  SIM_ASSERT(to && to.value < hosts_.size(), "a connection to a node that does not exist");
  const auto index = static_cast<ConnectionIndex>(wires_.size() / 2);
  wires_.resize(wires_.size() + 2);
  slow_.resize(slow_.size() + 2);
  opened_before_.push_back(std::exchange(hosts_[from.value].last_opened, index));
  wires_[index * 2].to = to;
  wires_[index * 2 + 1].to = from;
  setup_wire(index * 2, both);
  setup_wire(index * 2 + 1, both);
  refresh(index * 2);
  refresh(index * 2 + 1);
  return index;
}

Stream Network::link_stream(std::size_t index, std::string_view purpose) const {
  const Wire& wire = wires_[index];
  const Trace& trace = recorder_->trace();
  // Of two servers each opens a connection to the other. The way back of one carries its handshake alone, and must not
  // draw the numbers of the other one's messages.
  const bool is_for_itself = wire.receiver == hosts_[wire.to.value].endpoint;
  const std::string_view way = index % 2 != 0 && !is_for_itself ? "/handshake/" : "/";
  return choices_->stream_of_parts({"link/", trace.name_of(origin(wire)), "-", trace.name_of(wire.to), way, purpose});
}

void Network::setup_wire(std::size_t index, Endpoint* both) {
  Wire& wire = wires_[index];
  wire.receiver = both != nullptr ? both : hosts_[wire.to.value].endpoint;
  wire.delay = link_stream(index, "delay");
  wire.datagrams = rules_.datagrams && both == nullptr;
  wire.established = !rules_.handshake || index % 2 == 1;
  wire.distribution = nullptr;
  const LinkQuality* const link = topology_.only_link(hosts_[origin(wire).value].host, hosts_[wire.to.value].host);
  if (link != nullptr && link->loss == 0 && link->duplication == 0) wire.distribution = &link->delay;
}

void Network::make_slow(std::size_t index) {
  Wire& wire = wires_[index];
  const ProcessId from = origin(wire);
  slow_[index] = std::make_unique<SlowWire>();
  SlowWire& slow = *slow_[index];
  slow.loss = link_stream(index, "loss");
  slow.route = topology_.route(hosts_[from.value].host, hosts_[wire.to.value].host);
  slow.state = &state(from, wire.to);
}

/// Decides whether messages on this wire may take the fast path.
void Network::refresh(std::size_t index) {
  Wire& wire = wires_[index];
  bool calm = false;
  if (slow_[index] == nullptr && wire.distribution != nullptr) {
    const auto link = states_.find({origin(wire), wire.to});
    calm = link == states_.end() || link->second.calm();
  } else {
    const SlowWire& slow = slow_of(wire);
    bool lossless = true;
    for (const LinkQuality* quality : slow.route) lossless = lossless && quality->loss == 0 && quality->duplication == 0;
    wire.distribution = &slow.route.front()->delay;
    calm = slow.route.size() == 1 && lossless && slow.queue.empty() && !slow.reset &&
           slow.state->calm();
  }
  wire.plain = calm && !wire.datagrams && wire.established && !is_down(wire.to) && !is_kept(index);
}

void Network::new_message() {
  SIM_ASSERT(messages_.size() < EventQueue::handle_max, "too many messages in flight");
  messages_.emplace_back();
  free(static_cast<MessageHandle>(messages_.size() - 1));
}

// Facts: out of the way of those who do not record any.

void Network::send_on_record(MessageHandle handle, std::int64_t round) {
  record_request(messages_[handle], round);
  transmit(handle, wire_of(messages_[handle]), request_kind_);  // a fact may set off a fault: both may have moved
}

void Network::reply_on_record(MessageHandle handle) {
  record_reply(messages_[handle]);
  transmit(handle, wire_of(messages_[handle]), reply_kind_);
}

void Network::record_request(const Message& message, std::int64_t round) {
  recorder_->record_inline({.kind = FactKind::message_sent,
                            .operation = message.request.operation,
                            .process = sender(message),
                            .peer = receiver(message),
                            .resource = message.request.resource,
                            .message = message.id,
                            .acquisition = message.request.acquisition,
                            .token = message.request.token,
                            .value = message.request.argument,
                            .extra = round});
}

void Network::record_reply(const Message& message) {
  recorder_->record_inline({.kind = FactKind::message_sent,
                            .operation = message.request.operation,
                            .outcome = message.reply.outcome,
                            .process = sender(message),
                            .peer = receiver(message),
                            .resource = message.request.resource,
                            .message = message.id,
                            .acquisition = message.request.acquisition,
                            .token = message.reply.token,
                            .value = message.reply.value,
                            .extra = static_cast<std::int64_t>(message.reply.error)});
}

void Network::deliver_on_record(MessageHandle handle) {
  const Message& message = messages_[handle];
  recorder_->record_inline({.kind = FactKind::message_delivered,
                            .operation = message.request.operation,
                            .outcome = message.is_reply() ? message.reply.outcome : Outcome::none,
                            .process = receiver(message),
                            .peer = sender(message),
                            .resource = message.request.resource,
                            .message = message.id,
                            .acquisition = message.request.acquisition});
  wire_of(messages_[handle]).receiver->receive(handle);  // the fact may have moved the message
}

std::vector<AcquisitionId> Network::acquisitions_in_flight() const {
  std::vector<bool> is_free(messages_.size());
  for (MessageHandle one = free_; one != none; one = messages_[one].next) is_free[one] = true;
  std::vector<AcquisitionId> all;
  for (std::size_t i = 0; i < messages_.size(); ++i)
    if (!is_free[i]) all.push_back(messages_[i].request.acquisition);
  return all;
}

void Network::lose(MessageHandle handle) {
  const Message& message = messages_[handle];
  connecting_since_.erase(handle);
  if (message.fate != Fate::closes)
    recorder_->record(
        {.kind = FactKind::message_lost, .process = sender(message), .peer = receiver(message), .message = message.id});
  free(handle);
}

/// The receiver is down, has been meanwhile, or has closed the connection; or it was closed from here.
void Network::arrived_too_late(MessageHandle handle) {
  const Message& message = messages_[handle];
  if (message.fate == Fate::closes) return connection_ended(handle);
  if (powerless_.count(receiver(message)) != 0)
    if (auto* server = dynamic_cast<Server*>(hosts_[receiver(message).value].endpoint)) server->reset_streams_at_restart(sender(message));
  if (message.fate == Fate::too_late) wire_of(message).receiver->reached_closed_socket(handle);
  if (awaits_reboot(message)) return transmission_lost(handle, wire_of(message));
  if (message.fate != Fate::refused || is_down(receiver(message)))
    return is_heard(message) ? died_with_server(handle, Outcome::no) : lose(handle);
  reply(handle, {.outcome = Outcome::unknown, .error = ReplyError::closed});
}

template <bool is_reply>
void Network::arrived(MessageHandle handle) {
  const Message& message = messages_[handle];
  if (message.fate != Fate::arrives) [[unlikely]] return arrived_too_late(handle);
  const Wire& wire = wires_[message.wire];
  ++delivered_;
  if (recorder_->on()) [[unlikely]] return deliver_on_record(handle);
  wire.receiver->receive(handle);
}

}  // namespace lockstep
