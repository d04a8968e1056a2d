// Messages between processes: delay, loss, duplication, partitions, and connections that keep their order.
//
// By default a connection is TCP: first in, first out, and a lost segment is a delay, not a vanished
// request. It is sent again after the retransmission timeout, which doubles each time (RFC 6298; Linux
// starts at 200 ms, doubles up to 120 s and gives up after 15 tries), and what was sent after it on the same
// connection waits behind it. A cut link loses every segment while it is cut, so a request into a partition
// arrives some time after the partition heals, unless nobody sends it any more. Most clients that give up on a
// request close that connection; their next request travels on a new one and may overtake the old, which is
// retransmitted up to 8 times. With datagrams there is no order, no retransmission, and duplicates are possible.
//
// A packet that has left when a link is cut still arrives. A message to a process that is down, or that went
// down since the message was sent, disappears.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/kernel/choices.hpp"
#include "sim/kernel/simulator.hpp"
#include "sim/model/connection_end.hpp"
#include "sim/model/recorder.hpp"
#include "sim/model/request.hpp"
#include "sim/model/server_death.hpp"
#include "sim/model/topology.hpp"

namespace lockstep {

/// Index of a message in the network's slab: valid from send() until it was delivered or lost.
using MessageHandle = std::uint32_t;
using ConnectionIndex = std::uint32_t;

/// What becomes of a message that is under way.
enum class Fate : std::uint8_t {
  arrives,
  too_late,  ///< its receiver is down, or has been since it was sent
  refused,   ///< its receiver has closed the connection
  closes     ///< it is no request: with it the server learns that the connection is gone
};

/// A request on its way there, which turns into its reply on the way back. Two cache lines.
struct alignas(64) Message {
  Request request;
  Reply reply;
  WaitRef wait;               ///< who waits for the reply
  MessageId id{};
  std::uint32_t wire = 0;     ///< that it travels on: twice the connection's number, and one more on the way back
  MessageHandle next = 0;     ///< link in a queue of the receiver, or in the list of the free ones
  std::uint8_t branch = 0;    ///< which reply slot of the waiter
  bool orphan = false;        ///< its connection was closed meanwhile; `next` follows it on that connection
  bool copy = false;          ///< a duplicate
  bool unsent = false;        ///< an orphan: its sender is gone and will not send it again
  Fate fate = Fate::arrives;
  std::uint8_t attempts = 0;  ///< transmissions that were lost

  bool is_reply() const { return wire % 2 != 0; }
};

/// Who receives messages.
class Endpoint {
 public:
  virtual ~Endpoint() = default;
  /// A message has arrived; the receiver now owns the handle, and frees it or sends it back as a reply.
  virtual void receive(MessageHandle handle) = 0;
  virtual void connection_failed(MessageHandle handle) = 0;
  /// The message has reached the machine, but the process that it was for has died.
  virtual void reached_closed_socket(MessageHandle /*message*/) {}
  /// For servers that asked for it: see Service::client_gone.
  virtual void client_gone(ProcessId /*client*/, MessageId /*next*/, ConnectionEnd) {}
};

struct NetworkRules {
  bool datagrams = false;
  Duration retransmission_timeout = 200ms;
  bool handshake = false;            ///< a new connection costs a round trip before its first request
  Duration connection_timeout = 1s;
};

/// One direction between two hosts, as the faults see it.
struct LinkState {
  int cuts = 0;                ///< partitions in force
  int stalls = 0;              ///< stalls in force: packets are held and go on when the last stall ends
  double factor = 1;           ///< delays times this
  double loss = 0;             ///< added probability of loss
  std::vector<MessageHandle> held;
  std::size_t held_orphans = 0;  ///< so many at its beginning are orphans, which closing a connection need not visit again
  bool calm() const { return cuts == 0 && stalls == 0 && factor == 1 && loss == 0; }
};

class Network {
 public:
  Network(Simulator& simulator, Recorder& recorder, Choices& choices, Topology topology, const NetworkRules& rules);
  Network(const Network&) = delete;
  Network& operator=(const Network&) = delete;

  /// Hosts are declared in order of ProcessId.
  void attach(ProcessId process, Topology::Host host, Endpoint* endpoint);

  ConnectionIndex connect(ProcessId client, ProcessId server);
  /// Makes room for so many further hosts with one connection each.
  void expect(std::size_t hosts);
  /// A connection whose messages `both` receives on either side, and which is TCP even where clients use datagrams.
  ConnectionIndex connect_stream(ProcessId from, ProcessId to, Endpoint& both);

  /// A new message of a client, to be filled in and sent.
  MessageHandle make(ConnectionIndex connection) {
    if (free_ == none) [[unlikely]] new_message();
    const MessageHandle handle = free_;
    Message& message = messages_[handle];
    free_ = message.next;
    message.wire = connection * 2;
    message.id = MessageId(next_id_++);
    message.orphan = message.unsent = message.copy = false;
    message.fate = Fate::arrives;
    message.attempts = 0;
    return handle;
  }
  Message& at(MessageHandle handle) { return messages_[handle]; }
  /// Those for which a message is on its way, or waits at a server.
  std::vector<AcquisitionId> acquisitions_in_flight() const;
  void free(MessageHandle handle) {
    messages_[handle].next = free_;
    free_ = handle;
  }

  ProcessId sender(const Message& message) const { return wires_[message.wire ^ 1].to; }
  ProcessId receiver(const Message& message) const { return wires_[message.wire].to; }

  void send(MessageHandle handle, std::int64_t round = 0) {
    if (recorder_->on()) [[unlikely]] return send_on_record(handle, round);
    transmit(handle, wires_[messages_[handle].wire], request_kind_);
  }
  /// Turns an executed request into its reply and sends it back.
  void reply(MessageHandle handle, const Reply& reply) {
    Message& message = messages_[handle];
    // Field by field: the service has just stored them one by one, and a wider load would have to wait for that.
    message.reply.outcome = reply.outcome;
    message.reply.error = reply.error;
    message.reply.token = reply.token;
    message.reply.value = reply.value;
    message.reply.version = reply.version;
    message.wire |= 1;
    message.unsent = false;  // whatever has become of who sent the request
    message.fate = Fate::arrives;
    message.attempts = 0;
    if (recorder_->on()) [[unlikely]] return reply_on_record(handle);
    transmit(handle, wires_[message.wire], reply_kind_);
  }

  /// From now on this server hears when a client's connection to it is gone; after `keep_alive` where nothing says so.
  void report_ends_to(ProcessId server, Duration keep_alive) { keep_alives_[server] = keep_alive; }

  /// The first message, or a number before it, of the connection over which this one came to such a server. A client that
  /// closes its connection opens another one, and messages of both may be under way at once.
  MessageId connection_began(ProcessId client, ProcessId server, MessageId message) const;

  /// The client closed this connection: what is under way still travels, later messages do not wait for it.
  void abandon(ConnectionIndex connection) {
    if (!keep_alives_.empty()) [[unlikely]] client_closes(connection, ConnectionEnd::closed);
    close(connection, Closed::politely);
  }
  /// Closed as well, and what has not left yet is gone.
  void drop(ConnectionIndex connection) { close(connection, Closed::dropped); }
  /// As drop(), and until a message gets through, it is retransmitted at the times of a SYN.
  void connect_again(ConnectionIndex connection);
  /// What its closed sockets still have to send is lost: to `peer`, or else to anybody.
  void lose_orphans_of(ProcessId process, ProcessId peer = {});
  /// Whether a message of this connection was lost and waits to be retransmitted.
  bool is_retransmitting(ConnectionIndex connection) const {
    const std::unique_ptr<SlowWire>& slow = slow_[std::size_t{connection} * 2];
    return slow != nullptr && !slow->queue.empty();
  }
  /// For how long a message of this connection, or a reply, had been retransmitted when it was last lost.
  Duration retransmitted_for(ConnectionIndex connection) const;
  /// A server closes its clients' connections: a request that is still under way comes back without an answer.
  void refuse_requests_to(ProcessId server);
  /// A process died or came back: its connections are gone, and what is under way to it is lost. What its system had
  /// accepted still leaves, unless its machine died with it.
  void reset_connections_of(ProcessId process, bool system_lives = true);

  /// From now on this client hears of its servers' deaths. `reconnect`: from one attempt to connect again to the next.
  void tell_of_deaths(ProcessId client, ServerDeath death, const Distribution& reconnect, const std::string& name);
  /// This request was with its server when that died; `outcome`: what its client may conclude, if it hears of it.
  void died_with_server(MessageHandle request, Outcome outcome);

  // Faults, per direction.
  void cut(ProcessId from, ProcessId to);
  void heal(ProcessId from, ProcessId to);
  void stall(ProcessId from, ProcessId to);
  void unstall(ProcessId from, ProcessId to);
  void scale_delay(ProcessId from, ProcessId to, double factor);
  void add_loss(ProcessId from, ProcessId to, double loss);

  std::uint64_t delivered() const { return delivered_; }
  const Trace& trace() const { return recorder_->trace(); }

 private:
  struct alignas(64) Wire {  // one direction of a connection: one cache line
    Stream delay;
    const Distribution* distribution = nullptr;  // of the only link; longer routes take the slow path
    TrueTime last_arrival{};
    bool plain = false;                 // one link, no loss, no retransmission to come, no fault
    bool established = false;
    bool datagrams = false;
    ProcessId to{};
    Endpoint* receiver = nullptr;
  };
  struct SlowWire {  // what the plain case never touches: made when it is first needed
    Stream loss;
    std::vector<const LinkQuality*> route;
    std::deque<MessageHandle> queue;  // head: being retransmitted; the others wait behind it
    LinkState* state = nullptr;
    bool reset = false;               // the receiver has given the connection up: the next message finds out
    bool is_connecting = false;       // see connect_again()
  };
  struct Listener {  // a client that hears of deaths
    ServerDeath death;
    Distribution reconnect;
    Stream draws;
  };
  struct Kept {  // what waits for a connection
    std::vector<MessageHandle> requests;
    std::uint16_t incarnation = 0;  // of the client: what a dead one has kept is gone
    TrueTime next_try{};
  };
  static constexpr ConnectionIndex no_connection = ~ConnectionIndex{0};
  struct Host {
    Topology::Host host = 0;
    Endpoint* endpoint = nullptr;
    ConnectionIndex last_opened = no_connection;  // by it; `opened_before_` leads to the others
  };

  static constexpr MessageHandle none = ~MessageHandle{0};
  static constexpr int retransmissions_max = 15;
  /// Of a closed socket: the last one is 51 s after the first transmission. Source: Linux, tcp(7), tcp_orphan_retries.
  static constexpr int orphan_retransmissions_max = 8;
  static_assert(sizeof(Wire) == 64);
  bool is_down(ProcessId process) const { return incarnations_[process.value] % 2 != 0; }
  /// Where the messages of a wire come from: where those of the other direction go.
  ProcessId origin(const Wire& wire) const { return wires_[static_cast<std::size_t>(&wire - wires_.data()) ^ 1].to; }
  Wire& wire_of(const Message& message) { return wires_[message.wire]; }
  SlowWire& slow_of(const Wire& wire) {
    const auto index = static_cast<std::size_t>(&wire - wires_.data());
    if (!slow_[index]) [[unlikely]] make_slow(index);
    return *slow_[index];
  }

  /// `kind`: how a message of this direction arrives.
  void transmit(MessageHandle handle, Wire& wire, EventKind kind) {
    if (!wire.plain) [[unlikely]] return transmit_slow(handle);
    arrive_after(handle, wire, wire.delay.duration(*wire.distribution), kind);
  }
  void arrive_after(MessageHandle handle, Wire& wire, Duration delay, EventKind kind) {
    TrueTime arrival = simulator_->now() + delay;
    if (arrival < wire.last_arrival) [[unlikely]] arrival = in_order(wire, arrival);
    wire.last_arrival = arrival;
    simulator_->post(arrival, kind, handle);
  }
  static Subject subject_of(void* self, std::uint32_t handle);
  EventKind kind_of(const Message& message) const { return message.is_reply() ? reply_kind_ : request_kind_; }
  TrueTime in_order(const Wire& wire, TrueTime arrival) const { return wire.datagrams ? arrival : wire.last_arrival; }
  [[gnu::cold, gnu::noinline]] void new_message();
  [[gnu::noinline]] void send_on_record(MessageHandle handle, std::int64_t round);
  [[gnu::noinline]] void reply_on_record(MessageHandle handle);
  [[gnu::noinline]] void record_request(const Message& message, std::int64_t round);
  [[gnu::noinline]] void record_reply(const Message& message);
  [[gnu::noinline]] void deliver_on_record(MessageHandle handle);
  [[gnu::noinline]] void transmit_slow(MessageHandle handle);
  void transmit_now(MessageHandle handle);
  void transmission_lost(MessageHandle handle, Wire& wire);
  void head_is_through(Wire& wire);
  void connection_attempt_failed(MessageHandle handle);
  bool lost(Wire& wire, double extra);
  Duration draw_delay(Wire& wire);
  /// Two kinds of event and two copies of the code, so that the processor learns each one's way.
  template <bool is_reply>
  void arrived(MessageHandle handle);
  [[gnu::cold, gnu::noinline]] void arrived_too_late(MessageHandle handle);
  void lose(MessageHandle handle);
  // For servers that hear of the end of a connection: network_ends.cpp.
  std::optional<MessageHandle> tell_of_end(ConnectionIndex connection, ConnectionEnd how);
  void watch_keep_alives(ProcessId one, ProcessId other);
  void connection_ended(MessageHandle handle);
  void reset(std::size_t index);
  /// What a partition has begun for the old connection takes its course, and does not concern the next one.
  void client_closes(ConnectionIndex connection, ConnectionEnd how);
  // For clients that hear when a server dies: network_deaths.cpp.
  bool is_heard(const Message& request) const;
  bool awaits_reboot(const Message& request) const;
  void keep(MessageHandle request);
  void try_to_reconnect(ConnectionIndex connection);
  void reconnect(ConnectionIndex connection);
  bool is_kept(std::size_t wire) const { return wire % 2 == 0 && kept_.count(static_cast<ConnectionIndex>(wire / 2)) != 0; }
  void follow(MessageHandle orphan);
  void retry(MessageHandle handle);
  void make_slow(std::size_t index);
  /// A wire's stream "link/FROM-TO/PURPOSE".
  Stream link_stream(std::size_t index, std::string_view purpose) const;
  /// `both`: receives on either side; nullptr: each process does itself.
  ConnectionIndex open(ProcessId from, ProcessId to, Endpoint* both);
  void setup_wire(std::size_t index, Endpoint* both);
  /// What becomes of messages that have not got through when a connection is closed.
  enum class Closed : std::uint8_t {
    politely,    ///< they go on their way
    powerless,   ///< those that wait to be sent again are gone, with the machine that would send them
    dropped      ///< all are gone
  };
  void orphan_all(std::size_t index, Closed how);
  void never_sent(MessageHandle orphan);
  void give_up(MessageHandle orphan);
  std::vector<MessageHandle> in_use() const;
  void close(ConnectionIndex connection, Closed how);
  void refresh(std::size_t index);
  LinkState& state(ProcessId from, ProcessId to);
  /// Whichever of them has opened it, in order.
  std::vector<ConnectionIndex> connections_between(ProcessId one, ProcessId other) const;
  void changed(ProcessId from, ProcessId to);
  void record_change(ProcessId from, ProcessId to, const LinkState& link);

  // What every message touches comes first.
  Simulator* simulator_;
  Recorder* recorder_;
  std::vector<Message> messages_;
  std::vector<Wire> wires_;    // two per connection: there, back
  std::uint64_t next_id_ = 1;
  std::uint64_t delivered_ = 0;
  MessageHandle free_ = none;  // the first of a list
  EventKind request_kind_, reply_kind_, retry_kind_;

  Choices* choices_;
  Topology topology_;
  NetworkRules rules_;
  std::vector<Host> hosts_;                   // by process number
  std::vector<std::uint16_t> incarnations_;   // likewise; odd while it is down
  std::vector<std::unique_ptr<SlowWire>> slow_;  // by wire
  std::vector<ConnectionIndex> opened_before_;   // by connection: the previous one of the same host
  std::map<std::pair<ProcessId, ProcessId>, LinkState> states_;
  std::map<MessageHandle, TrueTime> connecting_since_;
  std::map<ProcessId, Duration> keep_alives_;          // of servers that hear when a client's connection is gone
  std::map<std::pair<ProcessId, ProcessId>, std::vector<MessageId>> reopened_;  // with which message, by client and server
  std::map<ProcessId, Listener> listeners_;
  std::map<ConnectionIndex, Kept> kept_;
  std::set<ProcessId> powerless_;                      // servers that are down with their machines
  std::map<ConnectionIndex, MessageHandle> silent_;    // behind a partition: what will tell the server of their end
};

}  // namespace lockstep
