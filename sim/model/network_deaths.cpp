// How a client hears that its server's process has died, and what its library does then: ServerDeath.
//
// The server's system outlives the process, unless its machine has lost power; then nobody hears. It closes the
// connections, and refuses those that clients try to open. Some libraries tell their caller at once; others keep what has
// no answer, try to connect again from time to time, and send it then. What the server had carried out before it died is
// carried out twice, and what its caller has given up on is sent all the same.
#include "sim/model/network.hpp"

#include <algorithm>
#include <utility>

#include "sim/model/broken_connection.hpp"
#include "sim/model/server.hpp"

namespace lockstep {

void Network::tell_of_deaths(ProcessId client, ServerDeath death, const Distribution& reconnect,
                             const std::string& name) {
  listeners_.emplace(client, Listener{death, reconnect, choices_->stream("client/" + name + "/reconnect")});
}

bool Network::is_heard(const Message& request) const {
  return !request.is_reply() && listeners_.count(sender(request)) != 0 && powerless_.count(receiver(request)) == 0;
}

/// Its server has lost power, and it is retransmitted until the rebooted host resets the connection.
bool Network::awaits_reboot(const Message& request) const {
  const auto listener = listeners_.find(sender(request));
  if (listener == listeners_.end() || powerless_.count(receiver(request)) == 0 || simulator_->find(request.wait) == nullptr)
    return false;
  auto* server = dynamic_cast<Server*>(hosts_[receiver(request).value].endpoint);
  return listener->second.death == ServerDeath::fails_after_reboot ||
         (server != nullptr && server->service().is_stream(request.request));
}

void Network::died_with_server(MessageHandle request, Outcome outcome) {
  if (!is_heard(messages_[request])) return free(request);
  if (listeners_.at(sender(messages_[request])).death == ServerDeath::resends) return keep(request);
  const Message& message = messages_[request];
  const auto* server = dynamic_cast<const Process*>(hosts_[receiver(message).value].endpoint);
  if (message.fate == Fate::arrives || is_marked_as_under_way(message.reply, message.id) || server == nullptr)
    return reply(request, broken_under_way(outcome));
  reply(request, refused_after(simulator_->now() - server->down_since()));
}

void Network::keep(MessageHandle request) {
  const Message& message = messages_[request];
  const ConnectionIndex connection = message.wire / 2;
  const auto [at, is_first] = kept_.try_emplace(connection);
  Kept& kept = at->second;
  kept.requests.push_back(request);
  if (is_first) {
    kept.incarnation = incarnations_[sender(message).value];
    wires_[message.wire].plain = false;  // what comes later waits too
    try_to_reconnect(connection);
  }
  recorder_->record({.kind = FactKind::message_lost,
                     .process = sender(message),
                     .peer = receiver(message),
                     .message = message.id,
                     .value = 1,
                     .extra = kept.next_try.ns()});
}

void Network::try_to_reconnect(ConnectionIndex connection) {
  Kept& kept = kept_.at(connection);
  Listener& listener = listeners_.at(origin(wires_[connection * 2]));
  kept.next_try = simulator_->now() + std::max<Duration>(listener.draws.duration(listener.reconnect), 1us);
  simulator_->post(kept.next_try, retry_kind_, kept.requests.front());
}

void Network::reconnect(ConnectionIndex connection) {
  const Wire& wire = wires_[connection * 2];
  const ProcessId client = origin(wire), server = wire.to;
  const bool client_lives = kept_.at(connection).incarnation == incarnations_[client.value];
  if (client_lives && (is_down(server) || state(client, server).cuts > 0)) return try_to_reconnect(connection);
  const std::vector<MessageHandle> requests = std::move(kept_.at(connection).requests);
  kept_.erase(connection);
  refresh(connection * 2);
  for (const MessageHandle request : requests) {
    if (!client_lives) {
      lose(request);
      continue;
    }
    Message& message = messages_[request];
    message.fate = Fate::arrives;
    message.orphan = message.unsent = false;
    transmit(request, wires_[connection * 2], request_kind_);
  }
}

}  // namespace lockstep
