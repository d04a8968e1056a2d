#include "sim/study/explore/handshakes.hpp"

#include <algorithm>
#include <array>
#include <boost/algorithm/string/predicate.hpp>

#include "sim/redis/command_payloads.hpp"

namespace lockstep::explore {

bool Handshakes::is_setup_request(const Fact& sent) const {
  if (sent.operation != redis::op::command) return sent.operation != redis::op::lock_command;
  constexpr std::array<std::string_view, 6> setup = {"hello", "client", "info", "select", "auth", "ping"};
  const std::vector<std::string>& argv = trace_->payload<redis::CommandPayload>(sent.value).argv;
  return !argv.empty() &&
         std::any_of(setup.begin(), setup.end(), [&argv](std::string_view name) { return boost::iequals(argv.front(), name); });
}

bool Handshakes::has(const Fact& fact) {
  has_sockets_ = has_sockets_ || (fact.kind == FactKind::message_sent && fact.operation == redis::op::connect);
  if (!has_sockets_ || !redis::op::has_payload(fact.operation)) return false;
  if (fact.kind == FactKind::command_executed && messages_.contains(fact.message) && fact.operation == redis::op::command)
    answering_.insert(fact.process);
  if (fact.kind == FactKind::message_sent) {
    const bool is_request = trace_->role_of(fact.process) == Role::client;
    if (is_request ? is_setup_request(fact) : answering_.erase(fact.process) != 0 || fact.operation == redis::op::connect)
      messages_.insert(fact.message);
  }
  return (fact.kind == FactKind::message_sent || fact.kind == FactKind::message_delivered) && messages_.contains(fact.message);
}

}  // namespace lockstep::explore
