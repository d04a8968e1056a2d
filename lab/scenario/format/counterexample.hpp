// How a scenario without the key "counterexample", as releases before 0.7.0 wrote it, shows that it is one.
#pragma once

#include <string_view>

namespace lockstep {

inline bool is_title_of_counterexample(std::string_view title) { return title.starts_with("Counterexample for "); }

}  // namespace lockstep
