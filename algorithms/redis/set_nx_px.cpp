#include "algorithms/redis/set_nx_px.hpp"

#include <algorithm>

#include "sim/lock/renewal.hpp"
#include "sim/model/lock_notes.hpp"
#include "sim/services/redis/requests.hpp"

namespace lockstep {

Task<AcquireResult> SetNxPx::acquire(Client& client, Resource resource) {
  const auto [owner, began] = attempts_.next(client, options_);
  const Request set = lasts_ ? redis::set_nx(resource, owner) : redis::set_nx_px(resource, owner, options_.ttl);
  const LockNotes notes(client, resource);
  notes.call(LockProcedure::set_nx_px, began);
  notes.request(LockLine::set);
  Reply reply = co_await client.ask(node_, set, options_.node_timeout);
  if (repeats_after(reply)) reply = co_await repeat(client, set);
  const LocalTime answered = client.now(options_.clock);
  notes.reply(LockLine::set, reply);
  if (reply.no()) co_return Outcome::no;

  const Lease lease{.resource = resource, .owner = owner, .valid_until = end_of_validity(began, answered)};
  const bool used_up = options_.check_elapsed && answered >= lease.valid_until;
  if (!lasts_) notes.times(LockLine::validity, answered - began, lease.valid_until - answered);
  notes.decision(LockLine::decision, reply.yes() && !used_up);
  if (reply.yes() && !used_up) co_return lease;
  if (reply.yes()) note_decision(client, resource, {.elapsed = answered - began, .validity = lease.valid_until - answered});

  // An unknown reply may hide a key that was set. Deviation: a client that deletes blindly leaves it alone, since it could not
  // tell whose key it would remove. So do redis-py and Laravel, which only raise an error.
  const bool leaves_it = reply.unknown() && after_no_answer_ != AfterNoAnswer::release;
  if (release_by_ != ReleaseBy::blind_delete && !leaves_it) co_await release(client, lease);
  co_return reply.unknown() ? Outcome::unknown : Outcome::no;
}

Task<Outcome> SetNxPx::release(Client& client, Lease lease) {
  const Request del = redis::del(lease.resource);
  const LockNotes notes(client, lease.resource);
  switch (release_by_) {
    case ReleaseBy::blind_delete: {
      notes.call(LockProcedure::del);
      notes.request(LockLine::del);
      const Reply reply = co_await client.ask(node_, del, options_.node_timeout);
      notes.reply(LockLine::del, reply);
      co_return reply.outcome;
    }
    case ReleaseBy::get_then_delete: {
      const Request get = redis::get(lease.resource);
      notes.call(LockProcedure::get_then_del);
      notes.request(LockLine::get_owner);
      const Reply found = co_await client.ask(node_, get, options_.node_timeout);
      notes.reply(LockLine::get_owner, found);
      const bool is_ours = found.yes() && found.token == lease.owner.value;
      if (!found.unknown()) notes.decision(LockLine::is_owner, is_ours);
      if (!is_ours) co_return found.unknown() ? Outcome::unknown : Outcome::no;
      notes.request(LockLine::del);
      const Reply reply = co_await client.ask(node_, del, options_.node_timeout);
      notes.reply(LockLine::del, reply);
      co_return reply.outcome;
    }
    case ReleaseBy::compare_and_delete:
      break;
  }
  const Request compare_and_delete = redis::compare_and_delete(lease.resource, lease.owner);
  notes.call(LockProcedure::compare_and_delete);
  notes.request(LockLine::del);
  Reply reply = co_await client.ask(node_, compare_and_delete, options_.node_timeout);
  if (repeats_after(reply)) reply = co_await repeat(client, compare_and_delete);
  notes.reply(LockLine::del, reply);
  co_return reply.outcome;
}

bool SetNxPx::repeats_after(const Reply& reply) const {
  return after_no_answer_ == AfterNoAnswer::repeat && (reply.unknown() || reply.error == ReplyError::closed);
}

/// Source: redis-py, redis/_defaults.py and ExponentialWithJitterBackoff.
Task<Reply> SetNxPx::repeat(Client& client, Request request) {
  constexpr int retries = 10;
  const Request handshake = redis::count_replicas({});  // Deviation: INFO stands for the HELLO of a new connection
  for (int failures = 1;; ++failures) {
    const Duration backoff = std::min<Duration>(client.random_delay(Distribution::uniform(0ms, 10ms * (1 << failures))), 1s);
    co_await client.sleep_for(backoff);
    Reply reply = co_await client.ask(node_, handshake, options_.node_timeout);
    if (!repeats_after(reply)) reply = co_await client.ask(node_, request, options_.node_timeout);
    if (failures == retries || !repeats_after(reply)) co_return reply;
  }
}

LocalTime SetNxPx::end_of_validity(LocalTime sent, LocalTime answered) const {
  if (lasts_) return LocalTime::never(options_.clock);
  return (options_.validity_from == ValidityFrom::reply ? answered : sent) + options_.ttl;
}

/// As published: compare and expire. Deviations: libraries that add time, or ask for no owner.
Request SetNxPx::renewal_of(const Lease& lease) const {
  if (options_.renewal == Renewal::add) return redis::compare_and_prolong(lease.resource, lease.owner, options_.ttl);
  if (options_.renewal == Renewal::set_any) return redis::expire(lease.resource, options_.ttl);
  return redis::compare_and_expire(lease.resource, lease.owner, options_.ttl);
}

Task<AcquireResult> SetNxPx::extend(Client& client, Lease lease) {
  const Request renewal = renewal_of(lease);
  const LocalTime sent = client.now(options_.clock);
  const LockNotes notes(client, lease.resource);
  notes.call(LockProcedure::renewal, sent);
  notes.request(LockLine::renew);
  Reply reply = co_await client.ask(node_, renewal, options_.node_timeout);
  if (repeats_after(reply)) reply = co_await repeat(client, renewal);
  const LocalTime answered = client.now(options_.clock);
  notes.reply(LockLine::renew, reply);
  if (!reply.yes()) co_return failed_renewal(reply);
  const bool adds = options_.renewal == Renewal::add;
  lease.valid_until = adds ? lease.valid_until + options_.ttl : end_of_validity(sent, answered);
  if (!lasts_) notes.times(LockLine::renewal_validity, answered - sent, lease.valid_until - answered);
  co_return lease;
}

}  // namespace lockstep
