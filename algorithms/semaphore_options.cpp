#include "algorithms/semaphore_options.hpp"

#include "sim/service/settings.hpp"

namespace lockstep {
namespace {

constexpr Setting semaphore_rows[] = {
    setting<&SemaphoreOptions::permits>("permits", "maximum number of concurrent holders").from(1, 1'000'000),
};

}  // namespace

constexpr ObjectSettings semaphore_settings =
    describes<SemaphoreOptions>("semaphore_options", "Semaphore options", semaphore_rows);

std::int64_t other_permits(const LockOptions& options) { return options.own.as<SemaphoreOptions>().permits - 1; }

}  // namespace lockstep
