// The locks on Chubby.
#include "algorithms/chubby/lock.hpp"
#include "algorithms/chubby/pages.hpp"
#include "algorithms/lists.hpp"

namespace lockstep::chubby {
namespace {

const LockOptions& chubby_defaults() {
  static const LockOptions options{
      .lock_delay = 60s, .retry_delay = Distribution::constant(1s), .own = Values(chubby_settings)};
  return options;
}

}  // namespace

std::vector<Algorithm> locks() {
  return {
    {.name = "chubby-lock",
     .summary = "a session-bound lock, with a sequencer as its fencing token",
     .source = "M. Burrows, The Chubby lock service (2006)",
     .service = "chubby",
     .options = {"node_timeout", "retry_count", "retry_delay", "lock_delay", "clock"},
     .defaults = chubby_defaults(),
     .make = make<ChubbyLock>,
     .has_owner_id = false,
     .page = page_of_lock,
     .stays_alive = true,
     .has_tokens = true,
     .loss_signal_name = "the session's expired event",
     .blocks = always_blocks},
  };
}

}  // namespace lockstep::chubby
