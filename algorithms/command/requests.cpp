#include "algorithms/command/requests.hpp"

#include <algorithm>
#include <array>
#include <boost/algorithm/string/predicate.hpp>
#include <boost/lexical_cast/try_lexical_convert.hpp>
#include <set>

#include "sim/services/redis/command_payloads.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep {

bool is_on_socket(const Fact& fact) { return redis::op::has_payload(fact.operation); }

bool is_connect_request(const Fact& fact) {
  return fact.kind == FactKind::message_sent && fact.operation == redis::op::connect && fact.outcome == Outcome::none;
}

bool is_setup_request(const Payload& request) {
  constexpr std::array<std::string_view, 6> setup = {"hello", "client", "info", "select", "auth", "ping"};
  const std::vector<std::string>& argv = dynamic_cast<const redis::CommandPayload&>(request).argv;
  return argv.empty() || std::any_of(setup.begin(), setup.end(),
                                     [&argv](std::string_view name) { return boost::iequals(argv.front(), name); });
}

std::string first_error_reply(const Trace& trace) {
  std::set<MessageId> setup;
  std::multiset<ProcessId> in_setup;  // servers whose next messages reply to such requests
  for (const Fact& fact : trace.facts()) {
    if (fact.kind == FactKind::command_executed && setup.contains(fact.message)) in_setup.insert(fact.process);
    if (fact.kind != FactKind::message_sent || !is_on_socket(fact) || fact.value == 0) continue;
    const Payload& payload = trace.payload(fact.value);
    if (trace.role_of(fact.process) == Role::client) {
      if (is_setup_request(payload)) setup.insert(fact.message);
    } else if (const std::string reply = payload.text();
               in_setup.extract(fact.process).empty() &&
               (reply.starts_with("-ERR") || reply.starts_with("-WRONGTYPE"))) {
      return abbreviated(reply.substr(1), 100);
    }
  }
  return "";
}

std::int64_t awaited_replicas(const Trace& trace) {
  std::int64_t most = 0;
  for (const Fact& fact : trace.facts()) {
    if (fact.kind != FactKind::message_sent || !is_on_socket(fact) || trace.role_of(fact.process) != Role::client)
      continue;
    const std::vector<std::string>& argv = trace.payload<redis::CommandPayload>(fact.value).argv;
    std::int64_t replicas = 0;
    if (argv.size() == 3 && boost::iequals(argv[0], "wait") &&
        boost::conversion::try_lexical_convert(argv[1], replicas))
      most = std::max(most, replicas);
  }
  return most;
}

}  // namespace lockstep
