#include "algorithms/sql/for_update.hpp"

#include "sim/service/settings.hpp"

namespace lockstep {
namespace {

constexpr Word if_locked_words[] = {{"wait", "it blocks until the row is unlocked"},
                                    {"nowait", "NOWAIT: it returns an error"},
                                    {"skip_locked", "SKIP LOCKED: it skips the row"}};

constexpr Setting for_update_rows[] = {
    setting<&ForUpdateOptions::if_locked>("if_locked", "what SELECT does if another session has locked the row")
        .one_of(if_locked_words).quiet(),
    setting<&ForUpdateOptions::needs_row>(
        "needs_row", "check that the SELECT found a row to lock; XXL-JOB does not").quiet()};

}  // namespace

constexpr ObjectSettings for_update_settings =
    describes<ForUpdateOptions>("for_update_options", "SELECT ... FOR UPDATE options", for_update_rows);

Task<AcquireResult> SqlForUpdate::acquire(Client& client, Resource resource) {
  const ForUpdateOptions& own = options_.own.as<ForUpdateOptions>();
  const OwnerToken owner = client.unique_token();  // for the trace: the database knows whose session it is
  const Request select = sql::select_for_update(resource, owner, own.if_locked, rows_.empty(), client.patience());
  const Reply reply = co_await client.ask(database_, select, options_.node_timeout);

  const bool found_nothing = reply.no() && reply.error == ReplyError::none;
  if (reply.yes() || (found_nothing && !own.needs_row)) {
    rows_.push_back(owner);
    co_return Lease{.resource = resource, .owner = owner, .valid_until = LocalTime::never(options_.clock)};
  }
  if (found_nothing && !rows_.empty()) co_return Outcome::no;  // the transaction goes on
  rows_.clear();
  holder_->leases_rolled_back();  // all that it had locked before
  if (reply.unknown()) co_return Outcome::unknown;  // the connection is closed, and the transaction ends with it
  const Request rollback = sql::rollback(resource, owner);
  co_await client.ask(database_, rollback, options_.node_timeout);
  co_return Outcome::no;
}

Task<Outcome> SqlForUpdate::release(Client& client, Lease lease) {
  const bool was_locked = std::erase(rows_, lease.owner) > 0;  // not if an earlier transaction had it
  if (!rows_.empty()) co_return was_locked ? Outcome::yes : Outcome::no;
  const Request commit = sql::commit(lease.resource, lease.owner);
  const Reply reply = co_await client.ask(database_, commit, options_.node_timeout);
  co_return reply.outcome;
}

}  // namespace lockstep
