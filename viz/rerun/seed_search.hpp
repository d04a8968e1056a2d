// The search for the next seed whose run has a violation. Meant for the working thread of a Latest.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "lab/scenario/format/scenario.hpp"

namespace lockstep::viz {

struct SeedSearch {
  std::uint64_t tried = 0;
  std::optional<std::uint64_t> found;
  bool is_finished = false;
};
void search_seed(const Scenario& scenario, std::uint64_t after, std::uint64_t most,
                 const std::function<bool()>& is_outdated, const std::function<void(SeedSearch)>& publish);

}  // namespace lockstep::viz
