#include "lab/scenario/program.hpp"

#include <algorithm>

#include "sim/kernel/lock_error.hpp"
#include "sim/lock/retry.hpp"
#include "sim/model/store_requests.hpp"
#include "lab/scenario/format/client_defaults.hpp"

namespace lockstep {
namespace {

/// How long a client waits for its store: the usual timeout of an HTTP client.
constexpr Duration store_timeout = 30s;

bool has_release(std::span<const BoundStep> steps, Resource lock) {
  return std::any_of(steps.begin(), steps.end(), [lock](const BoundStep& bound) {
    return bound.step->kind == StepKind::release && bound.resource == lock;
  });
}

std::int64_t declared_others_max(const Terms& terms, const Client& client) {
  if (!client.wants_shared()) return terms.permits - 1;
  if (!terms.shared) fail_lock("the scenario acquires in shared mode, but the lock does not declare the term shared");
  return INT64_MAX;
}

}  // namespace

ClientProgram::ClientProgram(World& world, const Algorithm& algorithm, const LockOptions& options,
                             const LockPlace& place, const ClientSpec& spec, const std::vector<BoundStep>& steps)
    : world_(&world),
      algorithm_(&algorithm),
      options_(&options),
      place_(&place),
      spec_(&spec),
      steps_(&steps),
      starts_(world.choices().stream_of_parts({"client/", spec.name, "/start"})),
      works_(world.choices().stream_of_parts({"client/", spec.name, "/work"})),
      sleeps_(world.choices().stream_of_parts({"client/", spec.name, "/sleep"})),
      watches_(watches_for_loss(spec, algorithm)) {}

Task<void> ClientProgram::run(Client& client) {
  for (;;) {
    Memory memory(*this);  // lives in this frame, so a crash takes it along, with all that runs in the background
    if (arrivals_ != nullptr) {
      co_await await_arrival(client);  // so that a client that is never needed opens no session
    } else if (world_->simulator().now() == TrueTime()) {
      const Duration starts = begins_ ? *begins_ : starts_.duration(spec_->starts);
      if (spec_->starts_by == StartsBy::wall_clock)
        co_await wait_for_wall_clock(client, starts);
      else
        co_await client.sleep_for(starts);
    }
    memory.client = &client;
    memory.lock = algorithm_->factory ? algorithm_->factory(*options_, *place_) : algorithm_->make(*options_, *place_);
    memory.lock->begin(client, *this);
    memory.declaration = memory.lock->declaration();
    if (memory.declaration != nullptr) world_->trace().set_terms(memory.declaration->terms);
    memory.is_idle = jobs_ != nullptr;
    memory.doing = do_all(client);
    co_await std::move(memory.doing);
    // A cancellation ends one job or arrival. The next one gets a new lock object, since the old one was left in mid-call.
    if (!memory.was_cancelled || (jobs_ == nullptr && arrivals_ == nullptr)) co_return;
  }
}

Task<void> ClientProgram::do_all(Client& client) {
  if (arrivals_ != nullptr) co_await serve_arrivals(client);
  if (jobs_ != nullptr && jobs_->every) co_await do_planned_jobs(client);
  if (jobs_ != nullptr && jobs_->between) co_await do_jobs(client);
  co_await run_steps(client, *steps_);
  client.note_position(CodePosition::Kind::step, 0);
  co_await memory_->lock->end(client);
}

/// It runs beside run(), which owns the lock. So it does not use the lock itself, but replaces what run() waits for.
/// Then run() never goes on, and the end of the process destroys the calls of the lock before the lock.
Task<void> ClientProgram::take_leave(Client& client) {
  if (memory_ == nullptr || memory_->lock == nullptr) co_return;  // it has done all it had to do, or not begun
  memory_->doing = release_all_and_end(client);
  co_await std::move(memory_->doing);
}

Task<void> ClientProgram::release_all_and_end(Client& client) {
  memory_->timer = MonotonicTime::max();
  for (; !memory_->held.empty(); memory_->held.pop_back()) {
    Held& last = *memory_->held.back();
    if (last.granted && !last.has_expired) co_await give_back(client, last);
  }
  co_await memory_->lock->end(client);
}

/// It looks at its clock again at least once a minute, as cron does, and so notices when somebody sets it.
Task<void> ClientProgram::wait_for_wall_clock(Client& client, Duration shown) {
  const WallTime begins(Process::unix_epoch_of_start + shown);
  while (client.wall_now() < begins)
    co_await client.sleep_for(std::clamp<Duration>(begins - client.wall_now(), 1us, 60s));
}

Task<ClientProgram::Flow> ClientProgram::run_steps(Client& client, const std::vector<BoundStep>& steps) {
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const BoundStep& bound = steps[i];
    const Step& step = *bound.step;
    // A fault that a fact has just triggered takes effect here, before the client looks at any clock.
    co_await client.strand().checkpoint();
    const std::span<const BoundStep> rest = std::span(steps).subspan(i);
    if (bound.draw != nullptr) [[unlikely]] {
      // A refused acquire may have left the round before its release.
      if (const Held* left = held(bound.resource); left != nullptr && !left->granted) forget(client, *left);
      if (held(bound.resource) == nullptr) bound.draw->next();
    }
    if (skips(rest)) continue;
    world_->recorder().record_position(client.process().id(), CodePosition::Kind::step, bound.line);
    switch (step.kind) {
      case StepKind::acquire: {
        const Flow flow = co_await acquire(client, bound);
        if (flow != Flow::next) {  // of several locks it gets all or none
          for (std::size_t at = i; at > 0 && steps[at].step->joins_previous; --at) co_await release(client, steps[at - 1]);
          if (flow != Flow::next_refused) co_return flow;
          while (i + 1 < steps.size() && steps[i + 1].step->joins_previous) ++i;
        }
        if (Held& mine = *held(bound.resource); !mine.granted) mine.enters_unlocked = has_release(rest, bound.resource);
        break;
      }
      case StepKind::release:
        co_await release(client, bound);
        break;
      case StepKind::extend:
        co_await extend(client, bound.resource);
        break;
      case StepKind::work: {
        const Duration length = work_draws_->duration(step.duration);
        enter_unlocked(client);
        co_await work(client, length);
        break;
      }
      case StepKind::sleep: {
        const Duration length = sleep_draws_->duration(step.duration);
        if (listens() && innermost() != nullptr)
          co_await sleep_watching(client, length);
        else
          co_await client.sleep_for(length);
        break;
      }
      case StepKind::loop:
        for (std::uint64_t round = 0; !step.times || round < *step.times; ++round) {
          const std::uint64_t events = world_->simulator().executed();
          const std::size_t locks = memory_->held.size();
          const Flow flow = co_await run_steps(client, bound.body);
          if (flow == Flow::stop) co_return flow;
          // There was nothing to do in it, as for a client that has left its critical section inside the loop. Every
          // further round would be the same, for ever, in this very instant.
          if (world_->simulator().executed() == events && memory_->held.size() == locks) break;
        }
        break;
      case StepKind::take: {
        const bool was_left = co_await ask_store(client, bound);
        if (was_left || step.if_refused == IfRefused::go_on) break;
        while (!memory_->held.empty()) {
          Held& lock = *memory_->held.back();
          if (lock.granted) co_await give_back(client, lock);
          forget(client, lock);
        }
        co_return step.if_refused == IfRefused::stop ? Flow::stop : Flow::next_round;
      }
      case StepKind::read:
      case StepKind::write:
      case StepKind::raise_fence:
        co_await ask_store(client, bound);
        break;
    }
  }
  co_return Flow::next;
}

bool ClientProgram::skips(std::span<const BoundStep> rest) {
  const Held* left = innermost();
  if (left == nullptr || !left->abandoned) return false;
  const StepKind kind = rest.front().step->kind;
  if (kind != StepKind::acquire && kind != StepKind::release) return true;
  Held* same = held(rest.front().resource);
  // Without a release that ends the critical section, the acquire of another lock does.
  if (same == nullptr) return kind == StepKind::release || has_release(rest, left->lease.resource);
  if (kind == StepKind::release && same->skipped_acquires == 0) return false;
  kind == StepKind::acquire ? ++same->skipped_acquires : --same->skipped_acquires;
  return true;
}

void ClientProgram::enter_unlocked(Client& client) {
  for (const auto& held : memory_->held)
    if (held->enters_unlocked && !std::exchange(held->is_unlocked, true))
      record(client, FactKind::entered_without_lock, *held);
}

bool ClientProgram::backs_off(const BoundStep& bound) {
  const Held* outer = innermost();
  if (outer == nullptr || outer->last_refused == bound.resource) return false;  // trying again and again is waiting
  if (bound.step->within == Duration(0)) return true;
  return options_->retry_count == 0 && (algorithm_->blocks == nullptr || !algorithm_->blocks(*options_));
}

Task<ClientProgram::Flow> ClientProgram::acquire(Client& client, const BoundStep& bound) {
  if (const Held* refused = held(bound.resource); refused != nullptr && !refused->granted) forget(client, *refused);
  const Held* outer = held(bound.resource);  // it stays held, whatever becomes of this acquire
  Held& mine = memory_->add(bound.resource);
  mine.acquisition = world_->next_acquisition();
  client.serve(mine.acquisition);
  if (algorithm_->terms_are_declared) client.want_shared(bound.step->shared);
  record(client, FactKind::acquire_started, mine, backs_off(bound) ? Outcome::no : Outcome::none);
  mine.call = LockCallKind::acquire;
  AcquireResult result = Outcome::no;
  if (algorithm_->retries_itself)
    result = co_await memory_->lock->acquire(client, bound.resource);
  else
    result = co_await acquire_with_retries(client, *memory_->lock, bound.resource, *options_, bound.step->within);
  mine.call = LockCallKind::none;
  if (!result.granted()) {
    record(client, FactKind::refused, mine);
    if (Held* still_held = innermost()) {
      still_held->last_refused = bound.resource;
      client.serve(still_held->acquisition);
    }
    const bool goes_on = bound.step->if_refused == IfRefused::go_on;
    if (!goes_on || outer != nullptr) memory_->drop(mine);
    if (goes_on) co_return Flow::next_refused;
    co_return bound.step->if_refused == IfRefused::stop ? Flow::stop : Flow::next_round;
  }
  mine.lease = result.lease;
  mine.granted = true;
  if (outer != nullptr && algorithm_->is_reentrant && outer->lease.owner == mine.lease.owner) {  // one lease, held twice
    mine.lost = outer->lost;
    if (mine.lost || mine.lease.valid_until < outer->lease.valid_until) mine.lease.valid_until = outer->lease.valid_until;
  }
  record(client, FactKind::granted, mine);
  if (options_->extension) start_renewing(client, bound.resource);
  co_return Flow::next;
}

Task<void> ClientProgram::release(Client& client, const BoundStep& bound) {
  Held* mine = held(bound.resource);
  // "finally": it releases what it never asked for
  if (mine == nullptr && bound.step->always) mine = &memory_->add(bound.resource);
  if (mine == nullptr) co_return;
  if ((!mine->granted || mine->has_expired) && !bound.step->always) {
    forget(client, *mine);
    if (const Held* outer = innermost()) client.serve(outer->acquisition);
    co_return;
  }
  if (std::exchange(mine->is_unlocked, false)) record(client, FactKind::left_without_lock, *mine);
  co_await give_back(client, *mine);
  memory_->drop(*mine);
  const Held* outer = innermost();
  client.serve(outer == nullptr ? AcquisitionId() : outer->acquisition);
}

Task<void> ClientProgram::give_back(Client& client, Held& mine) {
  mine.renewal.reset();
  mine.signal.reset();
  mine.granted = false;
  // The id of its process is known without a grant.
  if (!mine.lease.owner && spec_->owner_id == OwnerId::process) mine.lease.owner = client.owner_id();
  record(client, FactKind::release_started, mine);
  mine.call = LockCallKind::release;
  const Outcome outcome = co_await memory_->lock->release(client, mine.lease);
  mine.call = LockCallKind::none;
  record(client, FactKind::released, mine, outcome);
}

Task<void> ClientProgram::extend(Client& client, Resource lock) {
  Held* mine = held(lock);
  if (mine == nullptr || !mine->granted) co_return;
  mine->call = LockCallKind::renewal;
  const AcquireResult longer = co_await memory_->lock->extend(client, mine->lease);
  mine->call = LockCallKind::none;
  renewed(client, *mine, longer);
}

Task<void> ClientProgram::work(Client& client, Duration length) {
  const bool has_timer = spec_->on_expiry == OnExpiry::abort;
  Held* lock = innermost();
  if (lock == nullptr || !(has_timer || listens())) {
    co_await client.work_for(length);
    co_return;
  }
  while (length > Duration(0)) {
    if (lock->abandoned || (has_timer && too_late(client))) co_return;
    // A timer at the end of the validity, on the clock that the lease is counted on. A renewal moves the end.
    const LocalTime& valid_until = lock->lease.valid_until;
    const Duration left = has_timer ? valid_until - client.now(valid_until.clock) : Duration::max();
    const Duration whole = client.stretched(length);
    const MonotonicTime began = client.monotonic_now();
    const Duration stopped = client.strand().stopped_for();
    co_await client.process().interruptible_work().sleep_for(client.strand(), std::min(whole, left));
    const Duration done = client.monotonic_now() - began - (client.strand().stopped_for() - stopped);
    if (done >= whole) break;
    length -= whole == length ? done
                              : Duration(static_cast<std::int64_t>(static_cast<double>(done.count()) *
                                                                   static_cast<double>(length.count()) /
                                                                   static_cast<double>(whole.count())));
  }
  if (has_timer) too_late(client);
}

Task<bool> ClientProgram::ask_store(Client& client, const BoundStep& bound) {
  enter_unlocked(client);
  const bool writes = bound.step->kind != StepKind::read;
  if (writes && spec_->on_expiry != OnExpiry::go_on && too_late(client)) co_return true;
  const std::optional<Request> request = store_request(bound);
  if (!request) co_return false;
  if (writes && records_write_starts_)
    world_->recorder().record({.kind = FactKind::write_started,
                               .process = client.process().id(),
                               .peer = process_of(bound.store),
                               .resource = bound.resource,
                               .acquisition = client.serving()});
  const Reply reply = co_await client.ask(bound.store, *request, store_timeout);
  if (writes && reply.outcome == Outcome::no) memory_->was_turned_away = true;
  if (request->operation == store::op::read) {
    LastRead& read = last_read(bound.resource);
    read.has_failed = !reply.yes();
    if (reply.yes()) {
      read.value = reply.value;
      read.version = reply.version;
    }
  }
  co_return reply.outcome != Outcome::no;
}

std::optional<Request> ClientProgram::store_request(const BoundStep& bound) {
  const Step& step = *bound.step;
  const LastRead& read = last_read(bound.resource);
  const Held* lock = innermost();
  const FencingToken token = lock == nullptr ? FencingToken() : lock->lease.fencing;
  const Resource name = bound.resource;
  const std::int64_t value = step.value.value_or(read.value + 1);
  Request request;
  switch (step.kind) {
    case StepKind::read:
      request = store::read(name);
      break;
    case StepKind::raise_fence:
      request = store::raise_fence(name, token);
      break;
    case StepKind::write:
      if (read.has_failed && (!step.value || step.if_version)) return std::nullopt;
      request = step.if_version ? store::write_if(name, value, read.version)
                : token         ? store::write_fenced(name, value, token)
                                : store::write(name, value);
      break;
    case StepKind::take:
      if (!step.atomic && (read.has_failed || read.value < 1)) return std::nullopt;  // sold out, as far as we read
      request = step.atomic      ? store::decrement(name, 1)
                : step.overwrite ? store::write(name, read.value - 1)
                                 : store::add(name, -1);
      break;
    default:
      return std::nullopt;
  }
  request.token = token.value;  // shown with whatever it asks
  return request;
}

ClientProgram::Held& ClientProgram::Memory::add(Resource name) {
  if (free.empty()) free.push_back(std::make_unique<Held>());
  held.push_back(std::move(free.back()));
  free.pop_back();
  held.back()->lease.resource = name;
  return *held.back();
}

void ClientProgram::Memory::drop(const Held& dropped) {
  const auto at = std::find_if(held.begin(), held.end(), [&dropped](const auto& one) { return one.get() == &dropped; });
  **at = Held();
  if (pools_recycle) free.push_back(std::move(*at));
  held.erase(at);
}

/// The last one, if it was taken several times.
ClientProgram::Held* ClientProgram::held(Resource lock) {
  for (auto held = memory_->held.rbegin(); held != memory_->held.rend(); ++held)
    if ((*held)->lease.resource == lock) return held->get();
  return nullptr;
}

ClientProgram::Held* ClientProgram::innermost() {
  for (auto held = memory_->held.rbegin(); held != memory_->held.rend(); ++held)
    if ((*held)->granted) return held->get();
  return nullptr;
}

void ClientProgram::forget(Client& client, const Held& held) {
  if (held.is_unlocked) record(client, FactKind::left_without_lock, held);
  memory_->drop(held);
}

ClientProgram::LastRead& ClientProgram::last_read(Resource name) {
  for (LastRead& read : memory_->reads)
    if (read.name == name) return read;
  return memory_->reads.emplace_back(LastRead{.name = name});
}

void ClientProgram::record(Client& client, FactKind kind, const Held& held, Outcome outcome) {
  Fact fact{.kind = kind,
            .outcome = outcome,
            .process = client.process().id(),
            .resource = held.lease.resource,
            .acquisition = held.acquisition};
  switch (kind) {
    case FactKind::acquire_started:
      fact.extra = std::exchange(memory_->queued_for, Duration(0)).count();
      if (algorithm_->others_max != nullptr) fact.value = algorithm_->others_max(*options_);
      if (algorithm_->terms_are_declared)
        fact.value = declared_others_max(memory_->declaration != nullptr ? memory_->declaration->terms : algorithm_->terms, client);
      break;
    case FactKind::granted:
      fact.extra = static_cast<std::int64_t>(held.lease.fencing.value);
      [[fallthrough]];
    case FactKind::extended:
      fact.clock = held.lease.valid_until.clock;
      fact.token = held.lease.owner.value;
      fact.value = held.lease.valid_until.ends() ? held.lease.valid_until.reading.count() : never_ends;
      break;
    case FactKind::release_started:
      fact.token = held.lease.owner.value;
      break;
    default:
      break;
  }
  const bool is_claim = kind == FactKind::granted || kind == FactKind::extended;
  world_->recorder().record(fact, is_claim && memory_->declaration != nullptr && memory_->declaration->states_validity ? 1 : 0);
}

}  // namespace lockstep
