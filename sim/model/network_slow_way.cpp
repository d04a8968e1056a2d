// The way of a message that meets anything but one calm link: handshakes, losses and what is sent again.
#include "sim/model/network.hpp"

#include <algorithm>
#include <utility>

namespace lockstep {
namespace {

/// At 1, 2, 3, 4, 5, 7, 11 and 19 s. Source: Linux 6.5, ip-sysctl.rst, tcp_syn_linear_timeouts.
Duration syn_timeout(int lost) { return Duration(1s) * (std::int64_t{1} << std::max(lost - 5, 0)); }

constexpr Duration longest_retransmission_delay = 120s;

/// After a segment was lost so many times.
Duration retransmission_delay(const NetworkRules& rules, int lost) {
  return std::min(rules.retransmission_timeout * (std::int64_t{1} << (lost - 1)), longest_retransmission_delay);
}

}  // namespace

void Network::transmit_slow(MessageHandle handle) {
  Message& message = messages_[handle];
  Wire& wire = wire_of(message);
  SlowWire& slow = slow_of(wire);
  if (is_kept(message.wire)) return kept_.at(message.wire / 2).requests.push_back(handle);
  if (!wire.datagrams && !message.orphan && !slow.queue.empty()) {
    slow.queue.push_back(handle);  // TCP: wait behind the segment that is being retransmitted
    return;
  }
  transmit_now(handle);
}

void Network::transmit_now(MessageHandle handle) {
  Message& message = messages_[handle];
  Wire& wire = wire_of(message);
  SlowWire& slow = slow_of(wire);
  LinkState& link = *slow.state;
  if (message.unsent) return never_sent(handle);
  if (message.orphan && message.attempts > orphan_retransmissions_max) return give_up(handle);
  if (slow.reset && message.fate == Fate::arrives) {
    slow.reset = false;
    message.fate = Fate::refused;
  }
  if (link.stalls > 0) {
    link.held.push_back(handle);
    return;
  }
  if (lost(wire, link.loss) || link.cuts > 0) {
    transmission_lost(handle, wire);
    return;
  }
  if (is_down(wire.to) && message.fate == Fate::arrives) message.fate = Fate::too_late;
  Duration delay = draw_delay(wire);
  const bool is_refused = message.fate == Fate::too_late && is_heard(message);
  if (!wire.established && !message.orphan && !is_refused) {
    // SYN and SYN-ACK first: one round trip, if the server is there to answer.
    Wire& back = wires_[message.wire ^ 1];
    const SlowWire& slow_back = slow_of(back);
    if (slow_back.state->cuts > 0 || is_down(wire.to) ||
        lost(back, slow_back.state->loss)) {
      transmission_lost(handle, wire);
      return;
    }
    const Duration round_trip = draw_delay(wire) + draw_delay(back);
    delay += round_trip;
    wire.established = true;
    connecting_since_.erase(handle);
    // The connection is one to the server as it is now, for all that waited for it.
    message.fate = Fate::arrives;
    for (MessageHandle waiting : slow.queue) messages_[waiting].fate = Fate::arrives;
  }
  if (wire.datagrams) {
    double duplication = 0;
    for (const LinkQuality* quality : slow.route) duplication = std::max(duplication, quality->duplication);
    if (duplication > 0 && slow.loss.chance(duplication)) {
      recorder_->record({.kind = FactKind::message_duplicated, .process = origin(wire), .peer = wire.to, .message = message.id});
      const Message original = message;
      const MessageHandle copy = make(original.wire / 2);
      messages_[copy] = original;
      messages_[copy].copy = true;
      arrive_after(copy, wire_of(original), draw_delay(wire_of(original)), kind_of(original));
      arrive_after(handle, wire_of(original), delay, kind_of(original));
      return;
    }
  }
  arrive_after(handle, wire, delay, kind_of(message));
  if (message.orphan) return follow(handle);
  slow.is_connecting = false;
  if (slow.queue.empty()) return refresh(static_cast<std::size_t>(&wire - wires_.data()));
  if (slow.queue.front() == handle) head_is_through(wire);
}

/// An orphan has left: what was sent after it on the same connection goes on its way.
void Network::follow(MessageHandle orphan) {
  const MessageHandle next = std::exchange(messages_[orphan].next, none);
  if (next != none) transmit_now(next);
}

/// An orphan whose sender lost power: so did what waits behind it.
void Network::never_sent(MessageHandle orphan) {
  const MessageHandle next = std::exchange(messages_[orphan].next, none);
  lose(orphan);
  if (next != none) never_sent(next);
}

/// The system forgets a closed socket. A server that waits to hear of its end is left to its keep-alives.
void Network::give_up(MessageHandle orphan) {
  for (MessageHandle next = orphan; next != none;) {
    const MessageHandle handle = next;
    Message& message = messages_[handle];
    next = std::exchange(message.next, none);
    if (message.fate != Fate::closes) {
      lose(handle);
      continue;
    }
    message.request.version = static_cast<std::int64_t>(ConnectionEnd::timed_out);
    simulator_->post(simulator_->now() + keep_alives_.at(receiver(message)), request_kind_, handle);
  }
}

bool Network::lost(Wire& wire, double extra) {
  SlowWire& slow = slow_of(wire);
  double survives = 1.0 - extra;
  for (const LinkQuality* quality : slow.route) survives *= 1.0 - quality->loss;
  return survives < 1.0 && slow.loss.chance(1.0 - survives);
}

Duration Network::draw_delay(Wire& wire) {
  const SlowWire& slow = slow_of(wire);
  Duration delay{0};
  for (const LinkQuality* quality : slow.route) delay += wire.delay.duration(quality->delay);
  if (slow.state->factor != 1)
    delay = Duration(static_cast<std::int64_t>(static_cast<double>(delay.count()) * slow.state->factor));
  return delay;
}

void Network::transmission_lost(MessageHandle handle, Wire& wire) {
  Message& message = messages_[handle];
  SlowWire& slow = slow_of(wire);
  if (wire.datagrams || message.attempts == retransmissions_max) {
    const bool head = !slow.queue.empty() && slow.queue.front() == handle;
    if (message.orphan) follow(handle);
    lose(handle);
    if (head) head_is_through(wire);
    return;
  }
  if (message.orphan && message.attempts >= orphan_retransmissions_max) return give_up(handle);
  ++message.attempts;
  const bool connecting = !wire.established && !message.orphan;
  if (connecting) connecting_since_.try_emplace(handle, simulator_->now());
  const bool is_syn = connecting || (slow.is_connecting && !message.orphan);
  const Duration wait = is_syn ? std::min(syn_timeout(message.attempts), longest_retransmission_delay)
                               : retransmission_delay(rules_, message.attempts);
  TrueTime next = simulator_->now() + wait;
  if (connecting) next = std::min(next, connecting_since_.at(handle) + rules_.connection_timeout);
  if (message.fate != Fate::closes)
    recorder_->record({.kind = FactKind::message_lost,
                       .process = origin(wire),
                       .peer = wire.to,
                       .message = message.id,
                       .value = message.attempts,
                       .extra = next.ns()});
  if (!message.orphan && slow.queue.empty()) slow.queue.push_back(handle);
  wire.plain = false;
  simulator_->post(next, retry_kind_, handle);
}

Duration Network::retransmitted_for(ConnectionIndex connection) const {
  int lost = 0;
  for (const std::size_t index : {std::size_t{connection} * 2, std::size_t{connection} * 2 + 1})
    if (slow_[index] != nullptr && !slow_[index]->queue.empty())
      lost = std::max<int>(lost, messages_[slow_[index]->queue.front()].attempts);
  Duration total{0};
  for (int before = 1; before < lost; ++before) total += retransmission_delay(rules_, before);
  return total;
}

void Network::retry(MessageHandle handle) {
  const auto kept = kept_.find(messages_[handle].wire / 2);
  if (kept != kept_.end() && kept->second.requests.front() == handle) return reconnect(kept->first);
  const auto connecting = connecting_since_.find(handle);
  if (!messages_[handle].unsent && connecting != connecting_since_.end() &&
      simulator_->now() >= connecting->second + rules_.connection_timeout) {
    connecting_since_.erase(connecting);
    connection_attempt_failed(handle);
    return;
  }
  transmit_now(handle);
}

void Network::connection_attempt_failed(MessageHandle handle) {
  Message& message = messages_[handle];
  Wire& wire = wire_of(message);
  SlowWire& slow = slow_of(wire);
  // Everything that waited for this connection fails with it.
  std::vector<MessageHandle> failed(slow.queue.begin(), slow.queue.end());
  if (failed.empty()) failed.push_back(handle);
  slow.queue.clear();
  refresh(static_cast<std::size_t>(&wire - wires_.data()));
  for (MessageHandle each : failed) {
    recorder_->record({.kind = FactKind::connection_failed,
                       .process = sender(messages_[each]),
                       .peer = receiver(messages_[each]),
                       .message = messages_[each].id});
    wires_[messages_[each].wire ^ 1].receiver->connection_failed(each);
  }
}

/// The head of a wire's queue has left: the next one follows.
void Network::head_is_through(Wire& wire) {
  const std::size_t index = static_cast<std::size_t>(&wire - wires_.data());
  slow_[index]->queue.pop_front();
  if (slow_[index]->queue.empty())
    refresh(index);
  else
    transmit_now(slow_[index]->queue.front());  // comes back here when it gets away
}

}  // namespace lockstep
