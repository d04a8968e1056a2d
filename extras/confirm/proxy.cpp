#include "extras/confirm/proxy.hpp"

#include <algorithm>
#include <boost/asio/write.hpp>

#include "sim/trace/wire_operations.hpp"

namespace lockstep::confirm {

struct Proxy::Listener {
  enum class State : std::uint8_t { refusing, accepting, silent };

  Listener(boost::asio::io_context& io, const Link& its) : link(its), port(io), acceptor(io), plug(io) {}

  Link link;
  ReservedPort port;
  Tcp::acceptor acceptor;
  Tcp::socket plug;  // fills the backlog, so that the kernel drops each SYN as a partition does
  Tcp::endpoint plug_address;
  State state = State::refusing;
};

struct Proxy::Connection {
  struct End {
    explicit End(Tcp::socket its) : socket(std::move(its)) {}

    Tcp::socket socket;
    std::array<char, 16384> block{};
    std::optional<ConnectionIndex> route;  // of what it sends
    std::deque<Chunk> in_flight;           // from it
    std::deque<Chunk> unsent, unread;      // while its process is paused
    bool has_sent_end = false;
  };

  Link link;
  std::array<End, 2> ends;
  Chunk unanswered{};                        // the last request that the server got, without its bytes
  std::optional<TrueTime> retransmits_at{};  // a request that went to a server without power
  Duration backoff{0};

  ProcessId process(Side side) const { return side == client_side ? link.client : link.node; }
};

Proxy::Proxy(Pacer& pacer, World& world, std::vector<NamedLock> locks, Duration retransmission_timeout)
    : pacer_(pacer), world_(world), locks_(std::move(locks)), retransmission_timeout_(retransmission_timeout) {}

Proxy::~Proxy() = default;

std::string Proxy::add(const Link& link) {
  Listener& listener = listeners_.emplace_back(pacer_.io(), link);
  update(listener);
  return "127.0.0.1:" + listener.port.text();
}

ProcessId Proxy::client_at(std::uint16_t port) const {
  const auto found = clients_by_port_.find(port);
  return found != clients_by_port_.end() ? found->second : ProcessId();
}

/// Before time zero, and for a worker that waits for its client's restart, bytes pass at once.
bool Proxy::is_in_run(const Link& link) const {
  const Process& client = world_.process(link.client);
  return pacer_.has_begun() && (link.life < client.life() || (link.life == client.life() && client.alive()));
}

void Proxy::update(Listener& listener) {
  using State = Listener::State;
  const Link& link = listener.link;
  const Host& node = hosts_[link.node];
  const bool is_silent = node.is_powerless || is_cut_[{link.client, link.node}] || is_cut_[{link.node, link.client}];
  const State wanted = is_silent ? State::silent : node.is_down ? State::refusing : State::accepting;
  if (std::exchange(listener.state, wanted) == wanted) return;
  listener.plug.close();
  if (wanted == State::refusing) return listener.acceptor.close();
  if (!listener.acceptor.is_open()) {
    listener.acceptor.open(Tcp::v4());
    listener.acceptor.set_option(Tcp::socket::reuse_address(true));
    listener.acceptor.bind(listener.port.address());
  }
  listener.acceptor.cancel();
  listener.acceptor.listen(wanted == State::silent ? 0 : Tcp::acceptor::max_listen_connections);
  if (wanted == State::accepting) return accept(listener);
  listener.plug.async_connect(listener.port.address(), [](IoError) {});
  listener.plug_address = listener.plug.local_endpoint();
}

void Proxy::accept(Listener& listener) {
  listener.acceptor.async_accept([this, &listener](IoError error, Tcp::socket socket) {
    if (error == boost::asio::error::operation_aborted) return;
    if (error && error != boost::asio::error::connection_aborted)
      throw CannotEnact("the proxy cannot accept a connection: " + error.message());
    if (listener.state == Listener::State::accepting) accept(listener);
    if (error || socket.remote_endpoint(error) == listener.plug_address) return;
    const auto connection = std::make_shared<Connection>(
        Connection{listener.link, {Connection::End(std::move(socket)), Connection::End(Tcp::socket(pacer_.io()))}});
    Tcp::socket& upstream = connection->ends[server_side].socket;
    upstream.async_connect(hosts_[listener.link.node].address, [this, connection, &upstream](IoError failure) {
      if (failure) return;
      clients_by_port_[upstream.local_endpoint(failure).port()] = connection->link.client;
      std::erase_if(connections_, [](const ConnectionPtr& old) {
        return !old->ends[client_side].socket.is_open() && !old->ends[server_side].socket.is_open();
      });
      connections_.push_back(connection);
      for (const Side side : {client_side, server_side}) {
        connection->ends[side].socket.set_option(Tcp::no_delay(true));
        connection->ends[side].socket.non_blocking(true);
        read(connection, side);
      }
    });
  });
}

void Proxy::read(const ConnectionPtr& connection, Side from) {
  Connection::End& end = connection->ends[from];
  end.socket.async_read_some(boost::asio::buffer(end.block), [=, this, &end](IoError error, std::size_t size) {
    pacer_.catch_up();
    if (!end.socket.is_open()) return;
    if (error) end.socket.close();
    take(connection, from, std::string(end.block.data(), size));
    if (!error) read(connection, from);
  });
}

void Proxy::take(const ConnectionPtr& connection, Side from, std::string bytes) {
  const Side to = from == client_side ? server_side : client_side;
  Chunk chunk{std::move(bytes)};
  if (!is_in_run(connection->link)) return write(connection, to, chunk);
  if (from == client_side) {
    chunk.lock = lock_named_in(chunk.bytes, locks_);
    has_carried_requests_ = has_carried_requests_ || !chunk.bytes.empty();
    if (!chunk.bytes.empty()) on_written(connection->link.client);
    if (hosts_[connection->link.node].is_powerless && !connection->retransmits_at) {
      connection->backoff = retransmission_timeout_;
      connection->retransmits_at = world_.simulator().now() + connection->backoff;
    }
  } else if (!chunk.bytes.empty() && connection->unanswered.id) {
    const Chunk request = std::exchange(connection->unanswered, {});
    chunk.lock = request.lock;
    chunk.answers = request.id;
    on_executed(request.id);
  }
  const Host& sender = hosts_[connection->process(from)];
  if (sender.is_powerless) return;
  // A signal comes too late to stop a process just before it writes.
  if (sender.is_paused) return connection->ends[from].unsent.push_back(std::move(chunk));
  send(connection, from, std::move(chunk));
}

void Proxy::send(const ConnectionPtr& connection, Side from, Chunk chunk) {
  Connection::End& end = connection->ends[from];
  if (end.has_sent_end) return;
  end.has_sent_end = chunk.bytes.empty();
  Network& network = world_.network();
  if (!end.route) {
    const ProcessId receiver = connection->process(from == client_side ? server_side : client_side);
    end.route = network.connect_stream(connection->process(from), receiver, *this);
    senders_[*end.route] = {connection, from};
  }
  const MessageHandle handle = network.make(*end.route);
  Message& message = network.at(handle);
  message.request = {.operation = !chunk.lock           ? wire::op::other_data
                                  : from == client_side ? wire::op::lock_request
                                                        : wire::op::lock_reply,
                     .resource = chunk.lock,
                     .argument = static_cast<std::int64_t>(chunk.answers.value)};
  message.reply = {};
  chunk.id = message.id;
  end.in_flight.push_back(std::move(chunk));
  network.send(handle);
}

void Proxy::receive(MessageHandle handle) {
  const auto [connection, from] = senders_.at(world_.network().at(handle).wire / 2);
  const MessageId id = world_.network().at(handle).id;
  world_.network().free(handle);
  // Those before it were lost in a crash, or have been overtaken after one.
  std::deque<Chunk>& in_flight = connection->ends[from].in_flight;
  const Side to = from == client_side ? server_side : client_side;
  for (; !in_flight.empty() && in_flight.front().id.value <= id.value; in_flight.pop_front()) {
    if (hosts_[connection->process(to)].is_paused)
      connection->ends[to].unread.push_back(in_flight.front());
    else
      write(connection, to, in_flight.front());
  }
}

void Proxy::connection_failed(MessageHandle handle) { world_.network().free(handle); }

void Proxy::write(const ConnectionPtr& connection, Side to, const Chunk& chunk) {
  Tcp::socket& socket = connection->ends[to].socket;
  IoError error;
  if (!chunk.bytes.empty()) boost::asio::write(socket, boost::asio::buffer(chunk.bytes), error);
  if (to == server_side && (chunk.lock || !connection->unanswered.lock))
    connection->unanswered = {.id = chunk.id, .lock = chunk.lock};
  if (chunk.bytes.empty()) socket.close();
  if (error && is_in_run(connection->link)) send(connection, to, {});  // a reset
}

void Proxy::resume(ProcessId process) {
  for (const ConnectionPtr& connection : connections_)
    for (const Side side : {client_side, server_side}) {
      if (connection->process(side) != process) continue;
      for (const Chunk& chunk : std::exchange(connection->ends[side].unread, {})) write(connection, side, chunk);
      for (Chunk& chunk : std::exchange(connection->ends[side].unsent, {})) send(connection, side, std::move(chunk));
    }
}

void Proxy::saw(const Fact& fact) {
  Host& host = hosts_[fact.process];
  switch (fact.kind) {
    case FactKind::stopped:
      host.is_paused = true;
      return;
    case FactKind::resumed:
      host.is_paused = false;
      return resume(fact.process);
    case FactKind::crashed:
      host = {.is_down = true, .is_powerless = fact.value == static_cast<std::int64_t>(Ending::power_loss)};
      for (const ConnectionPtr& connection : connections_)
        for (const Side side : {client_side, server_side}) {
          if (connection->process(side) != fact.process || !is_in_run(connection->link)) continue;
          connection->ends[side].unread.clear();
          connection->ends[side].unsent.clear();
          if (host.is_powerless) connection->ends[side].socket.close();
        }
      break;
    case FactKind::restarted:
      host.is_powerless = false;
      break;
    case FactKind::link_cut:
    case FactKind::link_healed:
      if (fact.value == 0) is_cut_[{fact.process, fact.peer}] = fact.kind == FactKind::link_cut;
      break;
    default:
      return;
  }
  for (Listener& listener : listeners_) update(listener);
}

void Proxy::server_is_ready(ProcessId node, const Tcp::endpoint& address) {
  hosts_[node].is_down = false;
  hosts_[node].address = address;
  for (Listener& listener : listeners_) update(listener);
}

bool Proxy::holds_output_of(ProcessId process) const {
  return std::any_of(connections_.begin(), connections_.end(), [process](const ConnectionPtr& connection) {
    return connection->link.client == process && !connection->ends[client_side].unsent.empty();
  });
}

/// The first retransmission after the reboot gets a reset.
void Proxy::poll() {
  for (const ConnectionPtr& connection : connections_) {
    if (!connection->retransmits_at || world_.simulator().now() < *connection->retransmits_at) continue;
    connection->backoff = std::min<Duration>(2 * connection->backoff, 120s);
    connection->retransmits_at = world_.simulator().now() + connection->backoff;
    if (!hosts_[connection->link.node].is_powerless) send(connection, server_side, {});
  }
}

}  // namespace lockstep::confirm
