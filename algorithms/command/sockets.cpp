#include "algorithms/command/sockets.hpp"

#include <algorithm>

#include "sim/services/redis/command_payloads.hpp"

namespace lockstep {

Sockets::Socket* Sockets::find(std::int64_t number) {
  const auto found = open_.find(number);
  return found == open_.end() ? nullptr : &found->second;
}

std::string Sockets::connect(std::int64_t number, NodeId node) {
  if (find(number) != nullptr) return "uses the number of a socket twice";
  if (open_.size() == open_max) return "has over " + std::to_string(open_max) + " open sockets in one client";
  const std::uint64_t connection = new_redis_connection(*client_);
  open_[number] = {.node = node, .connection = connection};
  tasks_.start(stay_connected(number, node, connection));
  return "";
}

Task<void> Sockets::stay_connected(std::int64_t number, NodeId node, std::uint64_t connection) {
  const Request handshake = redis_connection_request(*client_, redis::op::connect, connection);
  const Reply accepted = co_await client_->ask(node, handshake, Client::no_timeout);
  if (find(number) == nullptr) co_return;
  if (!accepted.yes()) co_return deliver(number, "", false);
  find(number)->is_connected = true;
  owner_->socket_connected(number);
  const Request receive = redis_connection_request(*client_, redis::op::receive, connection);
  while (find(number) != nullptr) {
    const Reply pushed = co_await client_->ask(node, receive, Client::no_timeout);
    if (pushed.error != ReplyError::none && pushed.error != ReplyError::closed) {  // the server is busy with a script
      co_await client_->sleep_for(100ms);
      continue;
    }
    std::string bytes;
    const bool stays_open = append_output(pushed, bytes);
    deliver(number, bytes, stays_open);
  }
}

std::string Sockets::write(std::int64_t number, std::string_view bytes, const std::vector<std::string>& stack) {
  Socket* socket = find(number);
  if (socket == nullptr) return "";
  if (!socket->is_connected) return "writes to a socket that is not connected yet";
  socket->parser.add(bytes);
  while (std::optional<std::vector<std::string>> argv = socket->parser.next()) {
    for (const char* name : {"subscribe", "psubscribe", "ssubscribe"})
      socket->has_subscribed = socket->has_subscribed || is_redis_command(*argv, name);
    tasks_.start(send(number, std::move(*argv), stack));
  }
  return socket->parser.problem().empty() ? ""
                                          : "writes something that is no Redis command: " + socket->parser.problem() +
                                                ". --lock-command simulates Redis only";
}

Task<void> Sockets::send(std::int64_t number, std::vector<std::string> argv, std::vector<std::string> stack) {
  Socket* socket = find(number);
  const std::uint64_t index = socket->first_unanswered + socket->replies.size();
  socket->replies.emplace_back();
  const std::shared_ptr<LockCall> call = owner_->call_of(argv);
  call->library_lines = std::move(stack);
  const Request request = call->redis_command(*client_, std::move(argv), socket->connection, false);
  const LocalTime sent = client_->now(ClockKind::monotonic);
  const Reply reply = co_await client_->ask(socket->node, request, Client::no_timeout);
  socket = find(number);
  if (socket == nullptr) co_return;
  call->note_redis_reply(reply);
  const bool is_refused = call->first_write == "set" && reply.no();  // what a script's reply means is not known
  if (request.operation == redis::op::lock_command && !is_refused) last_lock_request_ = sent;
  socket->replies[static_cast<std::size_t>(index - socket->first_unanswered)] = reply;
  std::string bytes;
  bool stays_open = true;
  for (; stays_open && !socket->replies.empty() && socket->replies.front(); ++socket->first_unanswered) {
    stays_open = append_output(*socket->replies.front(), bytes);
    socket->replies.pop_front();
  }
  deliver(number, bytes, stays_open);
}

bool Sockets::append_output(const Reply& reply, std::string& bytes) const {
  if (reply.unknown() || reply.error == ReplyError::closed) return false;
  if (reply.error != ReplyError::none) {
    bytes += redis::to_resp(redis::error_reply(reply.error));
    return true;
  }
  const auto& output = static_cast<const redis::OutputPayload&>(client_->payload(reply.value));
  for (const redis::RespReply& value : output.values) bytes += redis::to_resp(value);
  return !output.closes;
}

void Sockets::deliver(std::int64_t number, std::string_view bytes, bool stays_open) {
  if (!bytes.empty() && find(number) != nullptr) owner_->socket_received(number, bytes);
  if (!stays_open && open_.erase(number) != 0) owner_->socket_closed(number);
}

void Sockets::close(std::int64_t number) {
  const auto entry = open_.extract(number);
  if (!entry) return;
  const Socket& socket = entry.mapped();
  const bool is_waiting = !socket.is_connected || !socket.replies.empty();
  // Only then does it matter to the server.
  if (socket.has_subscribed || !socket.replies.empty()) tasks_.start(disconnect(socket.node, socket.connection));
  // All sockets to a node share one simulated connection. The next one need not wait behind a retransmission on it.
  const auto shares_it = [&socket](const auto& other) { return other.second.node == socket.node; };
  if (is_waiting && std::none_of(open_.begin(), open_.end(), shares_it)) client_->close_connection(socket.node);
}

Task<void> Sockets::disconnect(NodeId node, std::uint64_t connection) {
  const Request request = redis_connection_request(*client_, redis::op::disconnect, connection);
  co_await client_->ask(node, request, Client::no_timeout);
}

}  // namespace lockstep
