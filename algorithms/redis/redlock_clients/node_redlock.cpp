#include "algorithms/redis/redlock_clients/node_redlock.hpp"

#include "sim/model/lock_notes.hpp"
#include "sim/services/redis/requests.hpp"

namespace lockstep {

Duration NodeRedlock::drift(const LockOptions& options) { return options.ttl / 100 + 2ms; }

Task<AcquireResult> NodeRedlock::acquire(Client& client, Resource resource) {
  const OwnerToken value = client.new_owner_token();
  const Request acquire_script = redis::set_nx_px(resource, value, options_.ttl);
  const Execution execution = co_await execute(client, acquire_script, options_.retry_count);
  if (execution.is_for)
    co_return Lease{.resource = resource, .owner = value, .valid_until = expiration(execution.start)};

  const Request release_script = redis::compare_and_delete(resource, value);
  co_await execute(client, release_script, 0);
  co_return Outcome::no;
}

Task<Outcome> NodeRedlock::release(Client& client, Lease lease) {
  const Request release_script = redis::compare_and_delete(lease.resource, lease.owner);
  const Execution execution = co_await execute(client, release_script, options_.retry_count);
  co_return execution.is_for ? Outcome::yes : Outcome::no;
}

Task<AcquireResult> NodeRedlock::extend(Client& client, Lease lease) {
  if (lease.valid_until < client.now(options_.clock)) co_return Outcome::no;  // "Cannot extend an already-expired lock."
  const Request extend_script = redis::compare_and_expire(lease.resource, lease.owner, options_.ttl);
  const Execution execution = co_await execute(client, extend_script, options_.retry_count);
  if (!execution.is_for) co_return Outcome::no;
  lease.valid_until = expiration(execution.start);
  co_return lease;
}

Task<NodeRedlock::Execution> NodeRedlock::execute(Client& client, Request script, std::int64_t retry_count) {
  LocalTime start = client.now(options_.clock);
  for (std::int64_t retries = 0;; ++retries) {
    if (options_.validity_from != ValidityFrom::first_attempt) start = client.now(options_.clock);
    const bool is_for = co_await attempt(client, script);
    if (is_for || retries == retry_count) co_return Execution{is_for, start};
    co_await client.sleep_for(client.random_delay(options_.retry_delay));
  }
}

Task<bool> NodeRedlock::attempt(Client& client, Request script) {
  std::size_t votes_for = 0;
  AskAll votes = client.ask_all(nodes_, script, options_.node_timeout, quorum_, quorum_);
  for (const Reply& vote : co_await votes) votes_for += vote.yes() ? 1 : 0;
  const std::size_t votes_against = nodes_.size() - votes_for;
  if (votes_for < quorum_ && votes_against < quorum_) co_await client.sleep_for(LockOptions::no_ttl);  // a tie
  if (script.operation != redis::op::compare_and_delete)
    note_decision(client, script.resource,
                  {.is_renewal = script.operation == redis::op::compare_and_expire,
                   .is_accepted = votes_for >= quorum_,
                   .votes = votes_for,
                   .voters = nodes_.size(),
                   .needed = quorum_});
  co_return votes_for >= quorum_;
}

}  // namespace lockstep
