// The locks on Redis as they were published, in the order of their history.
#include "algorithms/lists.hpp"
#include "algorithms/redis/common.hpp"
#include "algorithms/redis/pages.hpp"
#include "algorithms/redis/redlock.hpp"
#include "algorithms/redis/set_nx_px.hpp"
#include "algorithms/redis/setnx.hpp"
#include "algorithms/redis/setnx_expire.hpp"
#include "algorithms/redis/setnx_getset.hpp"

namespace lockstep::redis {
namespace {

Made make_setnx(const LockOptions& options, const LockPlace& place) {
  return on_one_node(std::make_unique<Setnx>(options, place), options, place);
}

Made make_setnx_expire(const LockOptions& options, const LockPlace& place) {
  return on_one_node(std::make_unique<SetnxThenExpire>(options, place, false), options, place);
}

Made make_setnx_expire_always(const LockOptions& options, const LockPlace& place) {
  return on_one_node(std::make_unique<SetnxThenExpire>(options, place, true), options, place);
}

Made make_setnx_getset(const LockOptions& options, const LockPlace& place) {
  return on_one_node(std::make_unique<SetnxGetset>(options, place), options, place);
}

template <ReleaseBy release_by>
Made make_set_nx_px(const LockOptions& options, const LockPlace& place) {
  return on_one_node(std::make_unique<SetNxPx>(options, place, release_by), options, place);
}

Made make_redlock(const LockOptions& options, const LockPlace& place) {
  return wrapped(std::make_unique<Redlock>(options, place), options, place, place.nodes);
}

const LockOptions& one_node_defaults() {
  static const LockOptions options{.retry_delay = Distribution::constant(100ms)};
  return options;
}

const LockOptions& redlock_defaults() {
  static const LockOptions options{.node_timeout = 50ms,
                                   .retry_delay = Distribution::uniform(100ms, 300ms),
                                   .own = Values(redlock_settings)};
  return options;
}

}  // namespace

std::vector<Algorithm> locks() {
  return {
    {.name = "setnx",
     .summary = "SETNX without expiry, blind DEL",
     .source = "redis.io, SETNX",
     .service = "redis",
     .options = with_common({}),
     .defaults = one_node_defaults(),
     .make = make_setnx,
     .has_owner_id = false,
     .page = page_of_setnx},
    {.name = "setnx-expire",
     .summary = "SETNX, then EXPIRE in a second command, blind DEL",
     .source = "the combination that SET NX EX replaced",
     .service = "redis",
     .options = with_common({"ttl", "clock"}),
     .defaults = one_node_defaults(),
     .make = make_setnx_expire,
     .has_owner_id = false,
     .page = page_of_setnx_expire},
    {.name = "setnx-expire-always",
     .summary = "like setnx-expire, but EXPIRE is sent even when SETNX fails",
     .source = "a common mistake",
     .service = "redis",
     .options = with_common({"ttl", "clock"}),
     .defaults = one_node_defaults(),
     .make = make_setnx_expire_always,
     .has_owner_id = false,
     .page = page_of_setnx_expire_always},
    {.name = "setnx-getset",
     .summary = "SETNX with a timestamp, GETSET to take over",
     .source = "redis.io, SETNX (Handling deadlocks)",
     .service = "redis",
     .options = with_common({"ttl"}),
     .defaults = one_node_defaults(),
     .make = make_setnx_getset,
     .has_owner_id = false,
     .page = page_of_setnx_getset},
    {.name = "set-blind-del",
     .summary = "SET NX PX, blind DEL",
     .source = "redis.io, SET",
     .service = "redis",
     .options = with_common({"ttl", "clock", "validity_from", "check_elapsed", "owner_token", "extension", "renewal"}),
     .defaults = one_node_defaults(),
     .make = make_set_nx_px<ReleaseBy::blind_delete>,
     .page = page_of_set_blind_del,
     .may_last = true},
    {.name = "set-get-del",
     .summary = "SET NX PX with owner token, GET then DEL",
     .source = "redis.io, SET",
     .service = "redis",
     .options = with_common({"ttl", "clock", "validity_from", "check_elapsed", "owner_token", "extension", "renewal"}),
     .defaults = one_node_defaults(),
     .make = make_set_nx_px<ReleaseBy::get_then_delete>,
     .page = page_of_set_get_del,
     .may_last = true},
    {.name = "set-token",
     .summary = "SET NX PX with owner token, atomic compare-and-delete",
     .source = "redis.io, Distributed Locks with Redis (single instance)",
     .service = "redis",
     .options = with_common({"ttl", "clock", "validity_from", "check_elapsed", "owner_token", "extension", "renewal"}),
     .defaults = one_node_defaults(),
     .make = make_set_nx_px<ReleaseBy::compare_and_delete>,
     .page = page_of_set_token,
     .may_last = true,
     .is_usual = true},
    {.name = "redlock",
     .summary = "a majority of independent nodes, with validity time",
     .source = "redis.io, Distributed Locks with Redis",
     .service = "redis",
     .options = with_common({"ttl", "clock", "validity_from", "check_elapsed", "owner_token", "extension"}),
     .defaults = redlock_defaults(),
     .make = make_redlock,
     .page = page_of_redlock,
     .majority = true,
     .is_usual = true,
     .drift_allowance = Redlock::drift_allowance},
  };
}

}  // namespace lockstep::redis
