#include "algorithms/redis/setnx_getset.hpp"

#include <algorithm>

#include "sim/model/lock_notes.hpp"
#include "sim/services/redis/requests.hpp"

namespace lockstep {
namespace {

/// A wall-clock reading as the number that is stored under the key: Unix milliseconds.
std::uint64_t stamp(WallTime time) { return static_cast<std::uint64_t>(time.ns() / 1'000'000); }

bool is_ahead(std::uint64_t deadline, const Client& client, const LockNotes& notes, LockLine line) {
  const std::uint64_t now = stamp(client.wall_now());
  // Another kind of lock may have left any number there, so the difference is cut to what a Duration holds.
  constexpr std::uint64_t far = LockOptions::no_ttl / 1ms;
  notes.times(line, 1ms * static_cast<std::int64_t>(std::min(deadline, now + far) - now));
  return deadline > now;
}

Lease held_until(Resource resource, std::uint64_t deadline) {
  const Duration reading = std::chrono::milliseconds(static_cast<std::int64_t>(deadline));
  return {.resource = resource, .owner = OwnerToken(deadline), .valid_until = {ClockKind::wall, reading}};
}

}  // namespace

Task<AcquireResult> SetnxGetset::acquire(Client& client, Resource resource) {
  std::uint64_t deadline = stamp(client.wall_now() + options_.ttl + 1ms);
  const Request setnx = redis::set_nx(resource, OwnerToken(deadline));
  const LockNotes notes(client, resource);
  notes.call(LockProcedure::setnx_getset);
  notes.request(LockLine::set);
  const Reply created = co_await client.ask(node_, setnx, options_.node_timeout);    // Step 1
  notes.reply(LockLine::set, created);
  if (created.yes()) co_return held_until(resource, deadline);
  if (created.unknown()) co_return Outcome::unknown;

  const Request get = redis::get(resource);
  notes.request(LockLine::get_deadline);
  const Reply found = co_await client.ask(node_, get, options_.node_timeout);        // Step 2
  notes.reply(LockLine::get_deadline, found);
  if (!found.yes() || is_ahead(found.token, client, notes, LockLine::found_deadline)) co_return Outcome::no;

  deadline = stamp(client.wall_now() + options_.ttl + 1ms);
  const Request get_set = redis::get_set(resource, OwnerToken(deadline));
  notes.request(LockLine::get_set);
  const Reply old = co_await client.ask(node_, get_set, options_.node_timeout);      // Step 3
  notes.reply(LockLine::get_set, old);
  if (old.unknown()) co_return Outcome::unknown;
  if (old.yes() && is_ahead(old.token, client, notes, LockLine::replaced_deadline))
    co_return Outcome::no;                                                           // Step 4
  co_return held_until(resource, deadline);
}

Task<Outcome> SetnxGetset::release(Client& client, Lease lease) {
  const LocalTime now = client.now(ClockKind::wall);
  const LockNotes notes(client, lease.resource);
  notes.call(LockProcedure::del_in_time);
  notes.times(LockLine::own_deadline, lease.valid_until.reading - now.reading);
  if (now >= lease.valid_until) co_return Outcome::no;                               // Step 5
  const Request del = redis::del(lease.resource);
  notes.request(LockLine::del);
  const Reply reply = co_await client.ask(node_, del, options_.node_timeout);
  notes.reply(LockLine::del, reply);
  co_return reply.outcome;
}

}  // namespace lockstep
