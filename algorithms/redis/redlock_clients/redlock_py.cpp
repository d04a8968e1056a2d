#include "algorithms/redis/redlock_clients/redlock_py.hpp"

#include "sim/model/lock_notes.hpp"
#include "sim/services/redis/requests.hpp"

namespace lockstep {

Task<AcquireResult> RedlockPy::acquire(Client& client, Resource resource) {
  const OwnerToken value = client.new_owner_token();
  const Request set = redis::set_nx_px(resource, value, options_.ttl);
  for (std::int64_t retry = 0; options_.retry_count < 0 || retry <= options_.retry_count; ++retry) {
    const LocalTime start = client.now(options_.clock);
    const Votes votes = co_await ask_in_turn(client, set, nodes_.size());
    const LocalTime end = client.now(options_.clock);
    const Duration left = validity(end - start);
    const Lease lease{.resource = resource, .owner = value, .valid_until = end + left};
    const bool is_held = votes.yes >= majority_ && left > Duration::zero();
    const bool has_errors = votes.yes + votes.refused < nodes_.size();
    note_decision(client, resource, decision_on(votes, is_held && !has_errors, end - start, left));
    if (is_held) {
      if (has_errors) co_return Outcome::unknown;  // raise MultipleRedlockException(redis_errors)
      co_return lease;
    }
    co_await release(client, lease);
    co_await client.sleep_for(client.random_delay(options_.retry_delay));
  }
  co_return Outcome::no;
}

}  // namespace lockstep
