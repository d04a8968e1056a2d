#include "algorithms/sql/version.hpp"

#include <algorithm>

#include "sim/lock/renewal.hpp"
#include "sim/services/sql/requests.hpp"

namespace lockstep {
namespace {

FencingToken after(std::int64_t version) { return FencingToken(static_cast<std::uint64_t>(version) + 1); }

}  // namespace

Task<AcquireResult> SqlVersion::acquire(Client& client, Resource resource) {
  const Request select = sql::read_row(resource);
  const Reply row = co_await client.ask(database_, select, options_.node_timeout);                           // Step 1
  if (row.unknown()) co_return Outcome::unknown;
  const LocalTime now = client.now(options_.clock);
  const bool is_taken = row.yes() && row.token != 0;
  const std::int64_t version = row.yes() ? row.version : 0;
  if (is_taken && !is_stale({resource, version, now})) co_return Outcome::no;                                // Step 3

  const OwnerToken owner = client.unique_token();
  const Request update = sql::take_version(resource, owner, version);
  const Reply taken = co_await client.ask(database_, update, options_.node_timeout);                         // Step 2
  if (!taken.yes()) co_return taken.outcome;
  co_return Lease{.resource = resource, .owner = owner, .fencing = after(version), .valid_until = now + options_.ttl};
}

/// Whether it is a whole lease since we saw this version for the first time.
bool SqlVersion::is_stale(const Seen& now) {
  const auto known = std::find_if(seen_.begin(), seen_.end(), [&](const Seen& one) { return one.lock == now.lock; });
  if (known == seen_.end()) {
    seen_.push_back(now);
    return false;
  }
  if (known->version != now.version) *known = now;
  return now.since >= known->since + options_.ttl;
}

Task<Outcome> SqlVersion::release(Client& client, Lease lease) {
  const Request update = sql::take_version(lease.resource, {}, static_cast<std::int64_t>(lease.fencing.value));
  const Reply reply = co_await client.ask(database_, update, options_.node_timeout);
  co_return reply.outcome;
}

Task<AcquireResult> SqlVersion::extend(Client& client, Lease lease) {
  const auto version = static_cast<std::int64_t>(lease.fencing.value);
  const LocalTime sent = client.now(options_.clock);
  const Request update = sql::take_version(lease.resource, lease.owner, version);
  const Reply reply = co_await client.ask(database_, update, options_.node_timeout);
  if (!reply.yes()) co_return failed_renewal(reply);
  lease.fencing = after(version);
  lease.valid_until = sent + options_.ttl;
  co_return lease;
}

}  // namespace lockstep
