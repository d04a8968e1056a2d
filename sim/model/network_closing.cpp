// What becomes of messages when a connection is closed, politely or by a death.
#include "sim/model/network.hpp"

#include <algorithm>
#include <span>

#include "sim/model/broken_connection.hpp"

namespace lockstep {

void Network::close(ConnectionIndex connection, Closed how) {
  for (std::size_t index : {connection * 2, connection * 2 + 1}) {
    if (slow_[index]) {
      orphan_all(index, wires_[index].established ? how : Closed::dropped);
      slow_[index]->reset = slow_[index]->is_connecting = false;
    }
    wires_[index].last_arrival = TrueTime();
    wires_[index].established = !rules_.handshake || index % 2 == 1;
    refresh(index);
  }
}

void Network::connect_again(ConnectionIndex connection) {
  drop(connection);
  Wire& wire = wires_[std::size_t{connection} * 2];
  slow_of(wire).is_connecting = true;
  wire.plain = false;
}

/// The closing client's system goes on with what it had accepted, in its order: each orphan leads to the next.
void Network::orphan_all(std::size_t index, Closed how) {
  SlowWire& slow = *slow_[index];
  const bool unsent = how != Closed::politely;
  const auto orphaned = [this](MessageHandle handle, bool gone) {
    messages_[handle].orphan = true;
    messages_[handle].unsent = gone;
    messages_[handle].next = none;
  };
  for (std::size_t i = 0; i < slow.queue.size(); ++i) {
    orphaned(slow.queue[i], unsent);
    if (i > 0 && !unsent) messages_[slow.queue[i - 1]].next = slow.queue[i];
    if (i > 0 && unsent) lose(slow.queue[i]);  // it will not be sent again; the head has a retry to come
  }
  LinkState& link = *slow.state;
  while (link.held_orphans < link.held.size() && messages_[link.held[link.held_orphans]].orphan) ++link.held_orphans;
  for (MessageHandle handle : std::span(link.held).subspan(link.held_orphans))
    if (&wire_of(messages_[handle]) == &wires_[index] && !messages_[handle].orphan)
      orphaned(handle, how == Closed::dropped);
  slow.queue.clear();
}

std::vector<MessageHandle> Network::in_use() const {
  std::vector<bool> is_free(messages_.size());
  for (MessageHandle handle = free_; handle != none; handle = messages_[handle].next) is_free[handle] = true;
  std::vector<MessageHandle> used;
  for (MessageHandle handle = 0; handle < messages_.size(); ++handle)
    if (!is_free[handle]) used.push_back(handle);
  return used;
}

void Network::refuse_requests_to(ProcessId server) {
  for (const MessageHandle handle : in_use()) {
    Message& message = messages_[handle];
    if (message.is_reply() || message.fate == Fate::closes) continue;
    const Wire& wire = wires_[message.wire];
    const bool from_client = wires_[message.wire ^ 1].receiver == hosts_[origin(wire).value].endpoint;
    if (wire.to == server && from_client) message.fate = Fate::refused;
  }
}

void Network::reset_connections_of(ProcessId process, bool system_lives) {
  ++incarnations_[process.value];
  // After a power loss the connections break, for their clients, when the machine is back.
  const bool breaks = is_down(process) || powerless_.count(process) != 0;
  if (system_lives)
    powerless_.erase(process);
  else
    powerless_.insert(process);
  for (const MessageHandle handle : in_use()) {
    Message& message = messages_[handle];
    if (message.fate == Fate::arrives && receiver(message) == process) message.fate = Fate::too_late;
    if (breaks && !message.is_reply() && receiver(message) == process) mark_as_under_way(message.reply, message.id);
  }
  const bool tells = !keep_alives_.empty() && is_down(process);
  for (std::size_t index = 0; index < wires_.size(); index += 2) {
    const auto connection = static_cast<ConnectionIndex>(index / 2);
    const bool is_client = origin(wires_[index]) == process;
    if (tells && is_client) client_closes(connection, system_lives ? ConnectionEnd::closed : ConnectionEnd::timed_out);
    if (is_client || (wires_[index].to == process && wires_[index].established))
      close(connection, system_lives ? Closed::politely : Closed::powerless);
  }
  // A client that is still connecting goes on trying.
  if (!system_lives) lose_orphans_of(process);
}

/// Those of earlier lives too: none is sent again by a machine without power. What a stall holds has left it.
void Network::lose_orphans_of(ProcessId process, ProcessId peer) {
  std::vector<MessageHandle> held;
  for (const auto& [link, state] : states_)
    if (link.first == process) held.insert(held.end(), state.held.begin(), state.held.end());
  for (const MessageHandle handle : in_use()) {
    Message& message = messages_[handle];
    if (message.orphan && origin(wire_of(message)) == process && (!peer || receiver(message) == peer) &&
        std::find(held.begin(), held.end(), handle) == held.end())
      message.unsent = true;
  }
}

}  // namespace lockstep
