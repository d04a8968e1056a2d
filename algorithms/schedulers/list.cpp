// The locks of job schedulers, and the key that one may use instead: on Redis and on SQL databases.
#include "algorithms/lists.hpp"
#include "algorithms/redis/common.hpp"
#include "algorithms/schedulers/idempotency_key.hpp"
#include "algorithms/schedulers/laravel.hpp"
#include "algorithms/schedulers/pages.hpp"
#include "algorithms/schedulers/quartz.hpp"
#include "algorithms/schedulers/sidekiq.hpp"

namespace lockstep::schedulers {
namespace {

using Made = std::unique_ptr<Lock>;

template <class LockType>
Made make_on_redis(const LockOptions& options, const LockPlace& place) {
  return redis::on_one_node(std::make_unique<LockType>(options, place), options, place);
}

/// Who is refused leaves the task out, or the job.
const LockOptions& laravel_defaults() {
  static const LockOptions options{.ttl = 24h,
                                   .node_timeout = 60s,
                                   .retry_count = 0,
                                   .retry_delay = Distribution::constant(250ms),
                                   .own = Values(laravel_settings)};
  return options;
}

const LockOptions& sidekiq_defaults() {
  static const LockOptions options{
      .retry_count = 0, .retry_delay = Distribution::constant(1s), .own = Values(sidekiq_settings)};
  return options;
}

/// The times of check-ins: a node is dead after `ttl`, and checks in twice as often.
const LockOptions& quartz_defaults() {
  static const LockOptions options{
      .ttl = 15s, .retry_delay = Distribution::constant(7500ms), .clock = ClockKind::wall, .own = Values(quartz_settings)};
  return options;
}

const LockOptions& idempotency_key_defaults() {
  static const LockOptions options{.ttl = 90s,
                                   .retry_count = 0,
                                   .retry_delay = Distribution::constant(1s),
                                   .clock = ClockKind::wall,
                                   .own = Values(idempotency_key_settings)};
  return options;
}

}  // namespace

std::vector<Algorithm> locks() {
  return {
    {.name = "laravel-scheduler",
     .summary = "Laravel: a 24-hour withoutOverlapping key, acquired twice, and an onOneServer key",
     .source = "laravel/framework, Console/Scheduling",
     .service = "redis",
     .options = redis::with_common({"ttl", "clock"}),
     .defaults = laravel_defaults(),
     .make = make_on_redis<LaravelScheduler>,
     .page = page_of_laravel,
     .version = "Laravel 13.26"},
    {.name = "sidekiq-unique-jobs",
     .summary = "a hash without a TTL; a reaper frees the locks of dead processes every ten minutes",
     .source = "mhenrixon/sidekiq-unique-jobs",
     .service = "redis",
     .options = redis::with_common({"clock"}),
     .defaults = sidekiq_defaults(),
     .make = make_on_redis<SidekiqUniqueJobs>,
     .page = page_of_sidekiq,
     .version = "sidekiq-unique-jobs 9.0.0.alpha1"},
    {.name = "quartz-cluster",
     .summary = "Quartz: a row per firing, which others take over when its node has not checked in for 15 s",
     .source = "quartz-scheduler/quartz, JobStoreSupport",
     .service = "sql",
     .options = {"node_timeout", "retry_count", "retry_delay", "ttl", "clock"},
     .defaults = quartz_defaults(),
     .make = make<QuartzCluster>,
     .page = page_of_quartz,
     .stays_alive = true,
     .version = "Quartz 2"},
    {.name = "idempotency-key",
     .summary = "not a lock: whoever inserts a request's key executes the request; keys are retained for a day",
     .source = "brandur/rocket-rides-atomic",
     .service = "sql",
     .options = {"node_timeout", "retry_count", "retry_delay", "ttl", "clock"},
     .defaults = idempotency_key_defaults(),
     .make = make<IdempotencyKey>,
     .page = page_of_idempotency_key,
     .grants_once = true},
  };
}

}  // namespace lockstep::schedulers
