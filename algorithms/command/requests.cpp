#include "algorithms/command/requests.hpp"

#include <algorithm>
#include <array>
#include <boost/algorithm/string/predicate.hpp>

#include "sim/redis/command_payloads.hpp"

namespace lockstep {

bool is_on_socket(const Fact& fact) { return redis::op::has_payload(fact.operation); }

bool is_connect_request(const Fact& fact) {
  return fact.kind == FactKind::message_sent && fact.operation == redis::op::connect && fact.outcome == Outcome::none;
}

bool is_lock_request(const Fact& fact) {
  return fact.kind == FactKind::message_sent && fact.operation == redis::op::lock_command &&
         fact.outcome == Outcome::none;
}

bool is_setup_request(const Payload& request) {
  constexpr std::array<std::string_view, 6> setup = {"hello", "client", "info", "select", "auth", "ping"};
  const std::vector<std::string>& argv = dynamic_cast<const redis::CommandPayload&>(request).argv;
  return argv.empty() || std::any_of(setup.begin(), setup.end(),
                                     [&argv](std::string_view name) { return boost::iequals(argv.front(), name); });
}

}  // namespace lockstep
