// How each real server is found, configured and asked whether it is ready. A new one is a row in recipes.cpp.
#pragma once

#include <array>
#include <string_view>

#include "extras/spawn/process_tree.hpp"
#include "lab/scenario/format/scenario.hpp"

namespace lockstep::confirm {

/// One start of one server, in a working directory that it keeps for all starts and runs.
struct ServerStart {
  const Scenario& scenario;
  const NodeSpec& node;
  std::string program;
  std::string data;                  ///< the folder for its data; it is not there at first, or after a loss of data
  std::array<std::string, 2> ports;  ///< for clients, and for whatever else it needs
};

struct Recipe {
  std::string_view service;  ///< as scenarios write it
  std::string_view title;
  /// The program, or ZooKeeper's class path. `chosen`: by the user, or empty. Errors: CannotEnact, which names the
  /// package.
  std::string (*find)(const std::string& chosen, const Scenario& scenario);
  Launch (*launch)(const ServerStart& start);
  std::string (*probe)();  ///< sent to it until the answer has `ready`
  std::string_view ready;
  /// The product and its version, from that answer: "Valkey 9.1.0". Errors: CannotEnact, if it is too old.
  std::string (*identify)(std::string_view answer);
  int shutdown_signal;
  /// Adds a sentence for each setting of the servers that a real one cannot be given.
  void (*check)(const Scenario& scenario, std::vector<std::string>& problems);
};

/// nullptr: there is no real server for this scenario's service.
const Recipe* recipe_of(const Scenario& scenario);
bool runs_on_redis(const Scenario& scenario);
/// Whether the node's data survive a crash unless the fault says otherwise.
bool has_disk(const Deployment& deployment, const NodeSpec& node);
/// Sessions expire when the machine's monotonic clock is a multiple of this; zero: they do not.
Duration expiry_tick(const Scenario& scenario);

}  // namespace lockstep::confirm
