// Which steps of a long run its report shows. They are chosen backwards, from the failure and from its cause.
#pragma once

#include "extras/application/cause.hpp"
#include "extras/application/narration.hpp"

namespace lockstep::application {

/// At most `count` of `all`, in their order.
std::vector<ToldStep> chosen_steps(const std::vector<ToldStep>& all, const RunRecord& run, const Cause& cause,
                                   std::size_t count);

}  // namespace lockstep::application
