// Compiled with -fno-access-control.
#include "tests/teach/schedule/network_truth.hpp"

#include "lab/scenario/build.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::schedule {

NetworkTruth network_at(const Scenario& scenario, TrueTime at) {
  BuiltWorld built(scenario, scenario.seed, true, nullptr);
  built.world().run_until(at);
  Network& network = built.world().network();
  NetworkTruth truth;
  const auto add = [&](NetworkTruth::Messages& messages, MessageHandle handle) {
    const Message& message = network.at(handle);
    if (message.fate != Fate::closes && !is_routine(message.request.operation))
      messages.insert({message.id, network.sender(message)});
  };
  for (const MessageHandle handle : network.in_use()) {
    add(truth.existing, handle);
    if (network.at(handle).attempts > 0) add(truth.lost, handle);
  }
  for (const auto& link : network.states_)
    for (const MessageHandle handle : link.second.held) add(truth.held, handle);
  for (const auto& connection : network.kept_)
    for (const MessageHandle handle : connection.second.requests) add(truth.kept, handle);
  return truth;
}

}  // namespace lockstep::schedule
