#include "extras/application/redis_service.hpp"

#include <utility>

#include "sim/kernel/lock_error.hpp"
#include "sim/services/redis/number.hpp"

namespace lockstep::application {

void RedisService::open(const Opening& opening) {
  const std::uint64_t id = opening.is_inherited   ? redis_.open_like(opening.socket)
                           : opening.like != none ? redis_.open(clients_.at(opening.like).last_mode)
                                                  : redis_.open();
  clients_[opening.connection] = {id, opening.socket};
  connections_[id] = opening.connection;
}

void RedisService::close(std::size_t connection) {
  Client& client = clients_.at(connection);
  if (is_open(connection)) client.last_mode = redis_.mode_of(client.id);
  redis_.close(client.id);
}

void RedisService::describe(std::size_t, const ProcessAction& request, Step& step) {
  const Command& first = request.commands.at(0);
  step.kind = is_handshake(first) ? Step::Kind::handshake : Step::Kind::command;
  step.name = redis::upper_case(first[0]);
  step.can_block = can_block(first);
  for (const Command& command : request.commands) {
    texts_.add(command, step);
    run_.record.secrets.add_from_command(std::vector<std::string_view>(command.begin(), command.end()));
  }
}

void RedisService::receive(std::size_t connection, const ProcessAction& request) {
  advance();
  if (!is_open(connection)) return;
  Client& client = clients_.at(connection);
  try {
    run_.take_effect(request.step).accesses = redis_.execute(client.id, request.commands);
  } catch (const RunError& error) {
    run_.refuse(request.step, error.what());
  }
  if (run_.is_setup())
    for (const Command& command : request.commands) sent_by_setup_.push_back({run_.now(), client.socket, command});
  if (client.unanswered == none) client.unanswered = request.step;
  send_replies();
}

void RedisService::advance() {
  for (Access& access : redis_.advance(run_.now()))
    run_.note({.kind = Step::Kind::expiry, .accesses = {std::move(access)}});
  send_replies();
}

void RedisService::send_replies() {
  for (ObservedRedis::Output& output : redis_.take_output()) {
    const std::size_t connection = connections_.at(output.connection);
    const std::size_t step = std::exchange(clients_.at(connection).unanswered, none);
    if (step != none) {
      run_.record.steps[step].reply = output.text;
      run_.record.steps[step].answered = run_.now();
    }
    send_({.connection = connection, .bytes = std::move(output.bytes), .step = step, .closes = output.closes});
  }
  if (const Duration due = redis_.next_due(); std::exchange(due_, due) != due && due != never)
    run_.at(due, [this] { advance(); });
}

void RedisService::vary_statistics() {
  const std::uint64_t spare = redis_.open();
  redis_.execute(spare, {{"PING"}});
  redis_.close(spare);
  redis_.open();
}

void RedisService::finish() {
  for (const auto& [deadline, key] : redis_.deadlines())
    run_.note({.kind = Step::Kind::expiry, .accesses = {{key, true, true, false, true}}}).at = deadline;
  run_.record.secrets.add_all(redis_.secrets());
  run_.record.difference = redis_.difference();
}

}  // namespace lockstep::application
