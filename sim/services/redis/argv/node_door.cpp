// How a node opens its door for arbitrary commands, and what it does after each of them.
#include "sim/services/redis/argv/client_connections.hpp"
#include "sim/services/redis/argv/engine.hpp"
#include "sim/services/redis/argv/library_door.hpp"
#include "sim/services/redis/memory_limit.hpp"
#include "sim/services/redis/node.hpp"
#include "sim/services/redis/persistence.hpp"

namespace lockstep {

redis::Engine& RedisNode::engine() {
  if (!argv_) {
    auto engine = std::make_unique<redis::Engine>(data_, memory_.get());
    engine->join(replication_.get(), cluster_.get());
    engine->keep_on(persistence_.get());
    if (replication_) replication_->serve(engine.get());
    argv_ = std::move(engine);
  }
  return static_cast<redis::Engine&>(*argv_);
}

redis::LibraryDoor& RedisNode::library_door() {
  if (!libraries_) libraries_ = std::make_unique<redis::CommandSender>(*this, *server_);
  return *libraries_;
}

Reply RedisNode::execute_text(const Request& request, ProcessId client, MessageId message, WallTime started) {
  const bool has_payload = redis::op::has_payload(request.operation);
  if (has_payload && !connections_) connections_ = std::make_unique<redis::ClientConnections>(*this, *server_);
  const Reply reply = (has_payload ? *connections_ : library_door()).execute(request, client, message, started);
  if (const auto& other = has_payload ? libraries_ : connections_) other->send_output();
  return reply;
}

redis::Connection& RedisNode::connect(ProcessId client) { return engine().connect(client); }

redis::RespReply RedisNode::execute(redis::Connection& session, std::span<const std::string_view> argv, WallTime started) {
  if (persistence_ && persistence_->loading()) [[unlikely]]
    return redis::error("LOADING Redis is loading the dataset in memory");
  if (replication_ && replication_->is_shutting_down()) [[unlikely]]
    engine().pause(started.ns() / 1'000'000 + 2 * redis::Replication::shutdown_timeout / 1ms, false);
  const std::uint64_t writes = data_.writes();
  redis::RespReply reply = engine().execute(session, argv, started);
  if (persistence_) [[unlikely]]
    persistence_->command_done();
  if (data_.writes() != writes) session.writes = data_.writes();
  if (replication_) [[unlikely]] {
    replication_->command_done(session.process);
    session.written = replication_->offset();
  }
  return reply;
}

}  // namespace lockstep
