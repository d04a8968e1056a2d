#include "extras/application/connections.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "algorithms/command/child/protocol.hpp"

namespace lockstep::application {
namespace {

std::size_t connection_of(const ProcessState& process, const Json& action) {
  const auto found = process.life->connections.find(action.at("socket"));
  return found == process.life->connections.end() ? none : found->second;
}

std::string socket_event(std::string_view name, std::int64_t socket) {
  return fmt::format(R"("event":"{}","socket":{})", name, socket);
}

}  // namespace

Connections::Connections(RunContext& run, Deliver deliver)
    : run_(run),
      deliver_(std::move(deliver)),
      redis_(run, [this](const Service::Output& output) { forward(output); }),
      postgres_(run, [this](const Service::Output& output) { forward(output); }) {}

Service& Connections::service_for(bool is_sql) { return is_sql ? static_cast<Service&>(postgres_) : redis_; }

void Connections::add(ProcessState& process, Service& service, Service::Opening opening) {
  opening.connection = process.life->connections[opening.socket] = links_.size();
  opening.process = process.number;
  opening.restarts = process.starts - 1;
  links_.push_back({&process, &service, process.starts, opening.socket});
  if (&service == &postgres_) process.life->actions.expect_sql(opening.socket);
  service.open(opening);
}

void Connections::connect(ProcessState& process, const Json& action) {
  const std::int64_t socket = action.at("socket");
  const bool is_sql = process.life->actions.is_sql(socket);
  if (!is_sql) run_.record.hosts.insert(action.value("host", ""));
  add(process, service_for(is_sql), {.socket = socket});
  if (std::exchange(process.life->has_lost_connection, false)) run_.remark(process.number, "reconnects");
  deliver_(process, process.starts, {socket_event("connected", socket), socket}, run_.latency_of(process.number));
}

void Connections::inherit(ProcessState& process) {
  const InitialData& initial = run_.test.initial;
  for (const std::int64_t socket : initial.open_sockets)
    add(process, service_for(initial.sql_sessions.contains(socket)), {.socket = socket, .is_inherited = true});
}

std::vector<std::size_t> Connections::idle_of(const ProcessState& process) const {
  std::vector<std::size_t> idle;
  for (const auto& [socket, connection] : process.life->connections)
    if (const Link& link = links_[connection];
        link.service->is_open(connection) && !link.is_awaited && process.life->actions.pending.empty())
      idle.push_back(connection);
  return idle;
}

void Connections::reopen(ProcessState& process, std::size_t connection) {
  const Link& link = links_[connection];
  add(process, *link.service, {.socket = link.socket, .like = connection});
}

bool Connections::awaits_reply(const ProcessState& process) const {
  return std::any_of(process.life->connections.begin(), process.life->connections.end(),
                     [this](const auto& entry) { return links_[entry.second].service->owes_reply(entry.second); });
}

void Connections::hang_up(std::size_t connection) {
  run_.in_flight_until(std::max(links_[connection].busy_until, run_.now() + latency),
                       [this, connection] { links_[connection].service->close(connection); });
}

void Connections::hang_up(const ProcessState& process) {
  for (const auto& entry : process.life->connections) hang_up(entry.second);
}

void Connections::close(ProcessState& process, const Json& action) {
  const auto entry = process.life->connections.extract(action.at("socket").get<std::int64_t>());
  if (!entry) return;
  const std::string error = action.value("after", "");
  if (!error.empty() || links_[entry.mapped()].is_awaited) {
    run_.remark(process.number, "closes its connection " + (error.empty() ? "before the reply" : "after " + error),
                error);
    process.life->has_lost_connection = true;
  }
  hang_up(entry.mapped());
}

void Connections::reset(std::size_t connection) {
  const Link& link = links_[connection];
  link.service->close(connection);
  ProcessState& process = *link.process;
  if (process.is_in_life(link.start) && process.life->connections.erase(link.socket) > 0) {
    process.life->has_lost_connection = true;
    deliver_(process, link.start, {socket_event("closed", link.socket)}, 0ns);
  }
}

void Connections::reset_all_to(const Service& service) {
  for (std::size_t connection = 0; connection < links_.size(); ++connection)
    if (links_[connection].service == &service) reset(connection);
}

void Connections::describe(const ProcessState& process, const ProcessAction& request, Step& step) {
  service_for(!request.sql.empty()).describe(connection_of(process, request.fields), request, step);
}

void Connections::send(ProcessState& process, const ProcessAction& request) {
  const std::size_t connection = connection_of(process, request.fields);
  if (connection == none) return;
  if (run_.planned(Fault::Kind::disconnect, Point::Side::before, request.step)) return reset(connection);
  Link& link = links_[connection];
  if (link.last_step != none && link.busy_until > run_.now())
    run_.record.steps[request.step].causes.push_back(link.last_step);
  if (request.expects_reply()) {
    link.last_step = request.step;
    link.is_awaited = true;
  }
  const Duration delay = run_.planned(Fault::Kind::delay, Point::Side::before, request.step).value_or(0ns);
  link.busy_until = std::max(link.busy_until, run_.now() + run_.latency_of(process.number) + delay);
  run_.in_flight_until(link.busy_until,
                       [this, connection, request] { links_[connection].service->receive(connection, request); });
}

bool Connections::read_reply(const ProcessState& process, const ProcessEvent& reply) {
  const std::size_t connection = process.life->connections.at(reply.socket);
  if (run_.planned(Fault::Kind::disconnect, Point::Side::after, reply.step)) {
    reset(connection);
    return false;
  }
  links_[connection].is_awaited = reply.step != links_[connection].last_step;
  return true;
}

void Connections::forward(const Service::Output& output) {
  const Link& link = links_[output.connection];
  if (!output.bytes.empty())
    deliver_(*link.process, link.start,
             {socket_event("data", link.socket) + R"(,"bytes":)" + protocol::json_of_bytes(output.bytes), link.socket,
              output.step, output.continuation},
             0ns);
  if (output.closes) deliver_(*link.process, link.start, {socket_event("closed", link.socket), link.socket}, 0ns);
}

}  // namespace lockstep::application
