#include "algorithms/sql/shedlock.hpp"

#include <algorithm>

#include "sim/lock/renewal.hpp"
#include "sim/service/settings.hpp"
#include "sim/sql/requests.hpp"

namespace lockstep {
namespace {

constexpr Setting shedlock_rows[] = {setting<&ShedLockOptions::at_least>(
    "at_least", "lockAtLeastFor: minimum time that the row stays locked, however short the job").or_zero()};

sql::Now now(const Client& client, ShedLockTime time) {
  return time == ShedLockTime::client ? sql::Now(client.wall_now()) : sql::Now();
}

/// What lockAtLeastFor is counted by.
LocalTime since(const Client& client, ShedLockTime time) {
  return client.now(time == ShedLockTime::client ? ClockKind::wall : ClockKind::monotonic);
}

}  // namespace

constexpr ObjectSettings shedlock_settings =
    describes<ShedLockOptions>("shedlock_options", "ShedLock options", shedlock_rows);

Task<AcquireResult> ShedLock::acquire(Client& client, Resource resource) {
  if (!locked_by_) locked_by_ = client.new_owner_token();
  const LocalTime created = since(client, time_);
  const LocalTime sent = client.now(options_.clock);
  Reply reply;
  if (known(resource) == nullptr) {                                                                          // Step 1
    const Request insert = sql::insert_row(resource, locked_by_, options_.ttl, now(client, time_));
    reply = co_await client.ask(database_, insert, options_.node_timeout);
    if (reply.unknown() || reply.error != ReplyError::none) co_return Outcome::unknown;  // the row may not exist
    known_.push_back({.lock = resource});
  }
  if (!reply.yes()) {                                                                                        // Step 2
    const Request update = sql::take_row(resource, locked_by_, options_.ttl, now(client, time_));
    reply = co_await client.ask(database_, update, options_.node_timeout);
  }
  if (!reply.yes()) co_return reply.outcome;
  known(resource)->created = created;
  co_return Lease{.resource = resource, .owner = locked_by_, .valid_until = sent + options_.ttl};
}

Task<Outcome> ShedLock::release(Client& client, Lease lease) {
  if (known(lease.resource) == nullptr) co_return Outcome::no;
  const Duration at_least = options_.own.as<ShedLockOptions>().at_least;
  const Duration rest = at_least - (since(client, time_) - known(lease.resource)->created);
  const Request update = sql::end_row(lease.resource, lease.owner, std::max(rest, Duration(0)), now(client, time_));
  const Reply reply = co_await client.ask(database_, update, options_.node_timeout);
  co_return reply.outcome;
}

Task<AcquireResult> ShedLock::extend(Client& client, Lease lease) {
  const LocalTime sent = client.now(options_.clock);
  const Request update = sql::prolong_row(lease.resource, lease.owner, options_.ttl, now(client, time_));
  const Reply reply = co_await client.ask(database_, update, options_.node_timeout);
  if (!reply.yes()) co_return failed_renewal(reply);
  lease.valid_until = sent + options_.ttl;
  co_return lease;
}

ShedLock::Known* ShedLock::known(Resource lock) {
  const auto found = std::find_if(known_.begin(), known_.end(), [lock](const Known& one) { return one.lock == lock; });
  return found == known_.end() ? nullptr : &*found;
}

}  // namespace lockstep
