// How the end of a connection gets to a server that wants to hear of it: connection_end.hpp.
#include "sim/model/network.hpp"

#include <algorithm>

namespace lockstep {

/// The client's end of this connection is gone. A last segment says so, or nothing does until the keep-alives fail.
/// Gives the message that will tell the server, if it wants to hear.
std::optional<MessageHandle> Network::tell_of_end(ConnectionIndex connection, ConnectionEnd how) {
  Wire& wire = wires_[connection * 2];
  const auto keep_alive = keep_alives_.find(wire.to);
  const bool from_client = wires_[connection * 2 + 1].receiver == hosts_[origin(wire).value].endpoint;
  if (keep_alive == keep_alives_.end() || !from_client || wire.datagrams || !wire.established || is_down(wire.to))
    return std::nullopt;
  const MessageHandle handle = make(connection);
  Message& message = messages_[handle];
  message.fate = Fate::closes;
  message.request = {.argument = incarnations_[wire.to.value], .version = static_cast<std::int64_t>(how)};
  if (how == ConnectionEnd::closed)
    transmit(handle, wire, request_kind_);
  else
    simulator_->post(simulator_->now() + keep_alive->second, request_kind_, handle);
  return handle;
}

void Network::client_closes(ConnectionIndex connection, ConnectionEnd how) {
  silent_.erase(connection);
  const std::optional<MessageHandle> end = tell_of_end(connection, how);
  if (end) reopened_[{sender(messages_[*end]), receiver(messages_[*end])}].push_back(messages_[*end].id);
}

MessageId Network::connection_began(ProcessId client, ProcessId server, MessageId message) const {
  const auto known = reopened_.find({client, server});
  if (known == reopened_.end()) return {};
  const std::vector<MessageId>& begins = known->second;
  const auto next = std::upper_bound(begins.begin(), begins.end(), message);
  return next == begins.begin() ? MessageId() : *(next - 1);
}

/// A link has changed: from now on keep-alives over it go unanswered, or are answered again.
void Network::watch_keep_alives(ProcessId one, ProcessId other) {
  const auto blocked = [](const LinkState& link) { return link.cuts > 0 || link.stalls > 0; };
  const bool silence = blocked(state(one, other)) || blocked(state(other, one));
  for (const ConnectionIndex connection : connections_between(one, other)) {
    const auto known = silent_.find(connection);
    if (silence && known == silent_.end()) {
      if (const auto end = tell_of_end(connection, ConnectionEnd::timed_out)) silent_[connection] = *end;
    } else if (!silence && known != silent_.end()) {
      messages_[known->second].unsent = true;
      silent_.erase(known);
    }
  }
}

void Network::connection_ended(MessageHandle handle) {
  const Message ended = messages_[handle];
  free(handle);
  const Wire& wire = wires_[ended.wire];
  const auto known = silent_.find(ended.wire / 2);
  const bool client_knows = known == silent_.end() || known->second != handle;
  if (!client_knows) silent_.erase(known);
  if (ended.unsent || ended.request.argument != incarnations_[wire.to.value]) return;  // answered again; server restarted
  if (!client_knows) reset(ended.wire);
  const MessageId next = client_knows ? ended.id : MessageId(next_id_);
  if (!client_knows) reopened_[{sender(ended), wire.to}].push_back(next);
  wire.receiver->client_gone(sender(ended), next, static_cast<ConnectionEnd>(ended.request.version));
}

/// The server has given the connection up, and its client will find out by what it sends next, or has sent already.
void Network::reset(std::size_t index) {
  SlowWire& slow = slow_of(wires_[index]);
  slow.reset = slow.queue.empty();
  for (const MessageHandle waiting : slow.queue) messages_[waiting].fate = Fate::refused;
  refresh(index);
}

}  // namespace lockstep
