// Whether a candidate gives this lock its symptom, and from which size on. A search places the fault.
#pragma once

#include "extras/choose/diagnosis/candidates.hpp"

namespace lockstep::choose {

struct Reproduction {
  std::optional<Scenario> scenario{};  ///< nothing: no run showed the symptom
  Duration size{0};                    ///< the least of the fault, the job or the rival's delay that did
  Duration blocked{0};                 ///< of a stuck lock; Duration::max(): to the end of the run
  bool is_cut_short = false;           ///< by `events_max`
};

Reproduction reproduce(JobSystem system, Option option, const Candidate& candidate, std::uint64_t events_max);

}  // namespace lockstep::choose
