#include "tests/bench/lua_twins.hpp"

#include <fmt/format.h>

#include <array>
#include <ctime>

#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep::bench {

void print_lua_twins(double seconds, bool json) {
  constexpr std::pair<const char*, const char*> twins[] = {{"set-nx-px.lua", "set-token"},
                                                           {"redlock.lua", "redlock"},
                                                           {"zookeeper-queue.lua", "zookeeper-queue"},
                                                           {"etcd-mutex.lua", "etcd-mutex"}};
  constexpr int runs_per_round = 50;
  for (const auto& [file, twin] : twins) {
    Json values = *read_values_of_file(LOCKSTEP_SOURCE_DIR "/docs/examples/two-workers.json").json;
    values["algorithm"]["name"] = twin;
    const Scenario built_in = *read_scenario_json(values, "twin.json", "").scenario;
    values["algorithm"].erase("name");
    values["algorithm"]["lua"] = file;
    const Scenario in_lua = *read_scenario_json(values, "lua.json", LOCKSTEP_SOURCE_DIR "/examples/lua").scenario;

    std::array<double, 2> spent{};
    int runs = 0;
    for (; spent[0] + spent[1] < seconds; runs += runs_per_round)
      for (const std::size_t side : {0U, 1U}) {
        const std::clock_t begin = std::clock();
        for (int i = 0; i < runs_per_round; ++i) run(side == 0 ? in_lua : built_in);
        spent[side] += static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC;
      }
    const double lua_us = spent[0] * 1e6 / runs, twin_us = spent[1] * 1e6 / runs;
    if (json)
      fmt::print("{}\n", Json{{"lock", file}, {"lua_us", lua_us}, {"twin_us", twin_us}}.dump());
    else
      fmt::print("{:<20} {:6.1f} us a run, {:<16} {:6.1f} us: {:.1f} times\n", file, lua_us, twin, twin_us,
                 lua_us / twin_us);
  }
}

}  // namespace lockstep::bench
