// What a client does when its task is cancelled, as by asyncio's Task.cancel() or a context in Go.
//
// The wait ends at once, and the code behind it does not run, also in the lock: a request that was sent still takes
// effect, but nobody learns of it. Then the task runs its releases, the last lock first, as `finally` or `defer` would,
// and closes its session. A further cancellation interrupts only the release that is under way.
#include <algorithm>

#include "lab/scenario/program.hpp"

namespace lockstep {
namespace {

bool releases_always(const std::vector<BoundStep>& steps, Resource lock) {
  return std::any_of(steps.begin(), steps.end(), [lock](const BoundStep& bound) {
    return (bound.step->always && bound.resource == lock) || releases_always(bound.body, lock);
  });
}

}  // namespace

void ClientProgram::cancel(Client& client) {
  if (memory_ == nullptr || memory_->lock == nullptr || memory_->is_idle) return;  // not begun, or done
  if (memory_->doing.done()) return;  // with a shutdown's releases, and the process is about to end
  const auto is_called = [](const auto& one) { return one->call != LockCallKind::none; };
  const auto called = std::find_if(memory_->held.rbegin(), memory_->held.rend(), is_called);
  Fact fact{.kind = FactKind::cancelled, .process = client.process().id()};
  if (called != memory_->held.rend()) {
    fact.resource = (*called)->lease.resource;
    fact.acquisition = (*called)->acquisition;
    fact.value = static_cast<std::int64_t>((*called)->call);
  }
  world_->recorder().record(fact);
  if (called != memory_->held.rend()) {
    Held& held = **called;
    const LockCallKind call = std::exchange(held.call, LockCallKind::none);
    if (call == LockCallKind::acquire) record(client, FactKind::refused, held);
    if (call == LockCallKind::release) record(client, FactKind::released, held, Outcome::unknown);
    // As after a refusal, a nested acquire leaves nothing to release.
    const auto is_outer = [&held](const auto& one) {
      return one->granted && one->lease.resource == held.lease.resource;
    };
    if (call == LockCallKind::release ||
        (call == LockCallKind::acquire && std::any_of(memory_->held.begin(), memory_->held.end(), is_outer)))
      memory_->drop(held);
  }
  if (memory_->is_doing_job) record_job(client, FactKind::job_ended, Outcome::no);
  if (memory_->job != nullptr) cancelled_job_ = memory_->job->number;
  for (const CodePosition::Kind code : {CodePosition::Kind::step, CodePosition::Kind::lua})
    client.note_position(code, 0);
  memory_->timer = MonotonicTime::max();
  memory_->was_cancelled = true;
  memory_->doing.replace_with(release_after_cancellation(client));
}

Task<void> ClientProgram::release_after_cancellation(Client& client) {
  while (!memory_->held.empty()) {
    co_await client.strand().checkpoint();
    Held& last = *memory_->held.back();
    if (std::exchange(last.is_unlocked, false)) record(client, FactKind::left_without_lock, last);
    client.serve(last.acquisition);
    if ((last.granted && !last.has_expired) || releases_always(*steps_, last.lease.resource))
      co_await give_back(client, last);
    memory_->drop(last);
  }
  client.serve({});
  co_await memory_->lock->end(client);
  // Drivers discard a connection that was left in mid-request. For a database, that ends the session and its locks.
  for (const NodeId node : place_->nodes)
    if (!is_place(node)) client.close_connection(node);
}

}  // namespace lockstep
