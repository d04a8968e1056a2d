// One run of an application test: its processes, servers and recorders under a schedule, and then the final check.
#pragma once

#include "extras/application/adapter.hpp"
#include "extras/application/record.hpp"

namespace lockstep::application {

struct RunSettings {
  Conversations::Cache cache = Conversations::Cache::used;
  std::function<bool()> should_stop = [] { return false; };
  RealRedis* real = nullptr;
  /// The process in whose memory the final check runs and reports its assertions. Its own number means a clean copy.
  std::size_t inspected = none;
  /// Changes what may differ between two final checks anyway: their random numbers, and the server's statistics.
  bool varies_check = false;
  /// Idle time is skipped (idle_time.hpp) from so long after the last start or fault on, and while a fault lasts.
  std::optional<Duration> skips_from{};
  Duration exact_until{0};    ///< no skip begins before this time
  bool trusts_skips = false;  ///< to show a recovery. Never for a verdict: recovery.hpp
  std::size_t most_steps = steps_max;
  /// To measure a lease: after a crash its process restarts whatever the test says, or so do all that have ended. A
  /// failure then ends only its own process.
  enum class Restarts : std::uint8_t { as_declared, crashed, all } restarts = Restarts::as_declared;
  /// If given, the only process is the setup. Gives the result of its `explore`, or nothing to end the run there.
  std::function<std::optional<Json>(const Json& action, const RunRecord& so_far,
                                    const std::function<InitialData()>& save)>
      explore{};
  postgres::Installation* postgres = nullptr;  ///< with `explore`
};

/// Ends at the first failure. Errors: RunError.
RunRecord run_test(const Test& test, const Schedule& schedule, Adapter& adapter, const RunSettings& settings);

}  // namespace lockstep::application
