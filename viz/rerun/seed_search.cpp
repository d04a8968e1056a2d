#include "viz/rerun/seed_search.hpp"

#include "lab/scenario/run.hpp"

namespace lockstep::viz {

void search_seed(const Scenario& scenario, std::uint64_t after, std::uint64_t most,
                 const std::function<bool()>& is_outdated, const std::function<void(SeedSearch)>& publish) {
  SeedSearch search;
  RunOptions options;
  options.observers = {[&](const RunProgress&) { return is_outdated() ? WatchWord::give_up : WatchWord::go_on; }};
  for (std::uint64_t seed = after + 1; search.tried < most && !is_outdated(); ++seed) {
    options.seed = seed;
    Run one;
    try {
      one = run(scenario, options);
    } catch (const RunError&) {  // and so is every further one
      search.is_finished = true;
      return publish(search);
    }
    if (one.given_up) return;
    ++search.tried;
    if (!one.violations.empty()) search.found = seed;
    search.is_finished = search.found.has_value() || search.tried == most;
    if (search.is_finished || search.tried % 16 == 0) publish(search);
    if (search.found) return;
  }
}

}  // namespace lockstep::viz
