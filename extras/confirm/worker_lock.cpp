#include "extras/confirm/worker_lock.hpp"

#include <fmt/format.h>

#include "algorithms/command/alarm.hpp"
#include "extras/confirm/program_events.hpp"
#include "sim/model/client_exit.hpp"

namespace lockstep::confirm {

WorkerLock::~WorkerLock() {
  if (worker_ != nullptr) worker_->on_report = [](const WorkerLine&) {};
}

void WorkerLock::begin(Client& client, LeaseHolder& holder) {
  client_ = &client;
  holder_ = &holder;
  worker_ = &worker_of_(client.process());
  worker_->on_report = [this](const WorkerLine& line) { take_report(line); };
}

Task<WorkerLock::Answer> WorkerLock::call(std::string_view verb, std::string rest) {
  struct Pending {
    explicit Pending(Strand& strand) : completion(strand) {}
    Completion completion;
    Answer answer;
  };
  co_await client_->strand().checkpoint();  // a pause may have just begun
  const auto pending = std::make_shared<Pending>(client_->strand());
  const TrueTime began = client_->process().simulator().now();
  worker_->call(verb, rest, [this, began, wanted = std::weak_ptr(pending)](const WorkerLine& line) {
    if (const std::shared_ptr<Pending> waiting = wanted.lock()) {
      waiting->answer = {line, validity_of(line, began)};
      waiting->completion.complete();
    }
  });
  Completion& answered = pending->completion;
  co_await answered;
  co_return pending->answer;
}

LocalTime WorkerLock::validity_of(const WorkerLine& line, TrueTime since) const {
  const ClockKind clock = line.clock.value_or(options_.clock);
  if (line.valid_for.value_or(options_.ttl) >= LockOptions::no_ttl) return LocalTime::never(clock);
  if (line.valid_for) return client_->now(clock) + *line.valid_for;
  TrueTime from = std::max(worker_->last_request, since);
  if (worker_->last_key_write > since) from = std::min(from, worker_->last_key_write);
  return client_->now(clock) + (options_.ttl - (client_->process().simulator().now() - from));
}

Task<AcquireResult> WorkerLock::acquire(Client& client, Resource resource) {
  const Duration patience = client.patience();
  std::string rest = fmt::format("{} {}", patience == Client::no_timeout ? "forever" : std::to_string(patience / 1ms),
                                 client.name_of(resource));
  const OwnerToken owner = owner_token_of(client.serving());
  const Answer answer = co_await call("acquire", std::move(rest));
  if (answer.line.outcome != Outcome::yes) co_return answer.line.outcome;
  const Lease lease{resource, owner, FencingToken(answer.line.token), answer.valid_until};
  leases_.add(lease, answer.line.number);
  co_return lease;
}

Task<Outcome> WorkerLock::release(Client& /*client*/, Lease lease) {
  const std::optional<std::int64_t> number = leases_.handle_of(lease);
  if (!number) co_return Outcome::no;
  leases_.remove(*number);
  std::string rest = std::to_string(*number);
  const Answer answer = co_await call("release", std::move(rest));
  co_return answer.line.outcome;
}

Task<AcquireResult> WorkerLock::extend(Client& /*client*/, Lease lease) {
  const std::optional<std::int64_t> number = leases_.handle_of(lease);
  if (!number) co_return Outcome::no;
  std::string rest = std::to_string(*number);
  const Answer answer = co_await call("extend", std::move(rest));
  if (answer.line.outcome != Outcome::yes) co_return answer.line.outcome;
  lease.valid_until = answer.valid_until;
  co_return lease;
}

Task<void> WorkerLock::end(Client& /*client*/) {
  std::string nothing;
  co_await call("close", std::move(nothing));
}

void WorkerLock::take_report(const WorkerLine& line) {
  if (line.kind == WorkerLine::Kind::exit) return crash_client(*client_, line.text);
  reports_.start(tell_program(line, validity_of(line, TrueTime())));
}

/// After the program has taken the grant, which may have come in the same instant, and after its pause.
Task<void> WorkerLock::tell_program(WorkerLine line, LocalTime valid_until) {
  co_await client_->sleep_for(1ns);
  const auto* held = leases_.find_if([&line](const HeldLeases::Entry& one) { return one.handle == line.number; });
  if (held == nullptr) co_return;
  const Resource lock = held->lease.resource;
  if (line.kind == WorkerLine::Kind::renewed)
    holder_->lease_extended(lock, valid_until);
  else if (line.kind == WorkerLine::Kind::doubt)
    holder_->lease_in_doubt(lock);
  else
    holder_->lease_lost(lock);
}

}  // namespace lockstep::confirm
