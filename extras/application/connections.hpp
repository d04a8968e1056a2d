// The network of a run. Each connection delivers in order, and its close arrives after all that was sent on it, even if
// its process has crashed. Only a reset loses what is under way.
#pragma once

#include "extras/application/postgres/relay.hpp"
#include "extras/application/process_state.hpp"
#include "extras/application/redis_service.hpp"

namespace lockstep::application {

class Connections {
 public:
  Connections(RunContext& run, Deliver deliver);

  RedisService& redis() { return redis_; }
  postgres::Relay& postgres() { return postgres_; }

  // The actions of a process.
  void connect(ProcessState& process, const Json& action);
  void close(ProcessState& process, const Json& action);
  void describe(const ProcessState& process, const ProcessAction& request, Step& step);
  void send(ProcessState& process, const ProcessAction& request);

  /// False: a fault has taken the reply.
  bool read_reply(const ProcessState& process, const ProcessEvent& reply);
  bool awaits_reply(const ProcessState& process) const;
  void hang_up(const ProcessState& process);
  void reset_all_to(const Service& service);

  /// A fork has the sockets of the setup, each with a connection of its own.
  void inherit(ProcessState& process);
  /// Those on which no reply is to come, so that the next one cannot be mistaken.
  std::vector<std::size_t> idle_of(const ProcessState& process) const;
  /// Needs: it has closed.
  void reopen(ProcessState& process, std::size_t connection);

 private:
  struct Link {
    ProcessState* process = nullptr;
    Service* service = nullptr;
    std::size_t start = 0;
    std::int64_t socket = 0;
    Duration busy_until{0};
    std::size_t last_step = none;
    bool is_awaited = false;  // the process has not read the reply to its last request
  };

  Service& service_for(bool is_sql);
  void add(ProcessState& process, Service& service, Service::Opening opening);
  void hang_up(std::size_t connection);
  void reset(std::size_t connection);
  void forward(const Service::Output& output);

  RunContext& run_;
  Deliver deliver_;
  RedisService redis_;
  postgres::Relay postgres_;
  std::deque<Link> links_;
};

}  // namespace lockstep::application
