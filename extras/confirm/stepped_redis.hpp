// A real Redis for an application test. Its wall clock shows the run's time, so a TTL of an hour takes no real time.
#pragma once

#include "extras/application/observed_redis.hpp"

namespace lockstep::confirm {

/// Errors: CannotEnact, also from the result's methods.
std::unique_ptr<application::RealRedis> start_stepped_redis(const std::string& program_folder);

}  // namespace lockstep::confirm
