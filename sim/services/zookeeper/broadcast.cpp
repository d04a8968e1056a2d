#include "sim/services/zookeeper/broadcast.hpp"

#include <algorithm>

#include "sim/model/server.hpp"
#include "sim/services/zookeeper/facts.hpp"
#include "sim/services/zookeeper/replies.hpp"

namespace lockstep::zookeeper {
namespace {

constexpr int epoch_shift = 32;
constexpr Zxid beginning_of(std::int64_t epoch) { return epoch << epoch_shift; }

}  // namespace

Transaction Broadcast::Log::pop() {
  const Transaction oldest = writes_[first_++];
  if (first_ == writes_.size()) clear();
  return oldest;
}

Broadcast::Broadcast(Executor& executor, Recorder& recorder, ProcessId self, std::vector<ProcessId> servers,
                     const ServerSettings& settings)
    : executor_(&executor),
      recorder_(&recorder),
      self_(self),
      settings_(settings),
      leader_(servers.back()),
      election_(self, servers.size() / 2 + 1) {
  for (const ProcessId server : servers)
    if (server != self) others_.push_back({.id = server});
}

void Broadcast::hand_over(ProcessId to, std::unique_ptr<ServerMessage> message) { server_->send(to, std::move(message)); }

MonotonicTime Broadcast::now() const { return server_->monotonic_now(); }

// --- life ---------------------------------------------------------------------------------------------------------

void Broadcast::started(Server& server) {
  server_ = &server;
  if (!ever_started_) {
    ever_started_ = true;
    constexpr Link first_link = 1;
    latest_ = executed_ = beginning_of(1);
    link_ = links_ = first_link;
    heard_ = now();
    for (Follower& other : others_) other = {other.id, first_link, latest_, true, now()};
    role_ = leader_ == self_ ? Role::leading : Role::following;
    in_step_ = serves_ = true;
    due_ = leads() ? next_half_tick() : heard_ + patience();
    executor_->begins_to_serve();
  } else if (others_.empty()) {
    lead();
  } else {
    look();
  }
  server.strand().spawn(keep_time());
}

/// The system of a killed process closes its connections; a machine that has lost power does not.
void Broadcast::crashed(bool system_lives) {
  role_ = Role::looking;
  serves_ = false;
  if (!system_lives) return;
  for (const Follower& other : others_) send(other.id, HangUp{});
}

void Broadcast::lose_memory() {
  log_.clear();
  latest_ = executed_ = 0;
}

Task<void> Broadcast::keep_time() {
  for (;;) {
    co_await pause_.sleep_for(server_->strand(), due_ - now());
    if (now() >= due_) look_at_the_time();
  }
}

void Broadcast::look_again_at(MonotonicTime when) {
  const bool is_sooner = when < due_;
  due_ = when;
  if (is_sooner) pause_.wake();
}

MonotonicTime Broadcast::next_half_tick() const {
  const Duration step = others_.empty() ? settings_.tick : settings_.tick / 2;
  return MonotonicTime((now().since_zero() / step + 1) * step);
}

void Broadcast::receive(ProcessId from, const ServerMessage& message) {
  if (const auto* vote = message.as<VoteMessage>()) return hear_ballot(from, vote->ballot);
  if (role_ == Role::following && from == leader_) return hear_leader(message);
  for (Follower& other : others_) {
    if (other.id != from) continue;
    if (const auto* asks = message.as<Follow>()) return let_follow(other, asks->link);
    if (leads()) return hear_follower(other, message);
  }
}

// --- writes -------------------------------------------------------------------------------------------------------

Reply Broadcast::submit(const Transaction& write) {
  if (!leads()) {
    Forward forward;
    forward.link = link_;
    forward.write = write;
    forward.resource = write.request.resource;
    send(leader_, std::move(forward));
    return later;
  }
  if (!others_.empty()) {
    propose(write);
    return later;
  }
  Transaction alone = write;
  alone.zxid = latest_ = executed_ = latest_ + 1;
  return executor_->apply(alone);
}

void Broadcast::propose(Transaction write) {
  write.zxid = ++latest_;
  log_.push(write);
  for (const Follower& follower : others_) {
    if (follower.link == 0) continue;
    Proposal proposal;
    proposal.link = follower.link;
    proposal.write = write;
    proposal.resource = write.request.resource;
    send(follower.id, std::move(proposal));
  }
}

std::size_t Broadcast::count_followers(Zxid with) const {
  return static_cast<std::size_t>(std::count_if(others_.begin(), others_.end(), [with](const Follower& follower) {
    return follower.link != 0 && follower.has >= with;
  }));
}

void Broadcast::commit_what_a_majority_has() {
  while (leads() && serves_ && !log_.empty() && count_followers(log_.front().zxid) + 1 >= majority()) {
    const Transaction write = log_.pop();
    executed_ = write.zxid;
    for (const Follower& follower : others_) {
      if (follower.link == 0) continue;
      Commit commit;
      commit.link = follower.link;
      commit.zxid = write.zxid;
      commit.resource = write.request.resource;
      send(follower.id, std::move(commit));
    }
    const Reply reply = executor_->apply(write);
    if (write.server == self_) server_->answer(write.message, reply);
  }
}

// --- the leader ---------------------------------------------------------------------------------------------------

void Broadcast::lead() {
  role_ = Role::leading;
  leader_ = self_;
  serves_ = false;
  while (!log_.empty()) {
    executed_ = log_.front().zxid;
    executor_->apply(log_.pop());
  }
  for (Follower& other : others_) other = {.id = other.id};
  gives_up_at_ = now() + settings_.init_limit * settings_.tick;
  look_again_at(next_half_tick());
  if (others_.empty()) begin_to_lead();
}

void Broadcast::begin_to_lead() {
  latest_ = executed_ = beginning_of((latest_ >> epoch_shift) + 1);
  serves_ = true;
  const std::size_t with = count_followers(0) + 1;
  for (Follower& follower : others_)
    if (follower.link != 0) let_serve(follower);
  executor_->begins_to_serve();
  if (!others_.empty())
    recorder_->record({.kind = FactKind::elected,
                       .process = self_,
                       .value = latest_ >> epoch_shift,
                       .extra = static_cast<std::int64_t>(with)});
}

void Broadcast::let_follow(Follower& follower, Link link) {
  if (!leads()) {
    HangUp refusal;
    refusal.link = link;
    return send(follower.id, std::move(refusal));
  }
  follower = {.id = follower.id, .link = link, .has = -1, .heard = now()};
  StateMessage state;
  state.link = link;
  state.zxid = executed_;
  state.state = std::make_shared<const State>(executor_->state());
  send(follower.id, std::move(state));
  for (const Transaction& write : log_) {
    Proposal proposal;
    proposal.link = link;
    proposal.write = write;
    proposal.resource = write.request.resource;
    send(follower.id, std::move(proposal));
  }
}

void Broadcast::let_serve(Follower& follower) {
  follower.serves = true;
  Serve serve;
  serve.link = follower.link;
  serve.zxid = executed_;
  send(follower.id, std::move(serve));
}

void Broadcast::hear_follower(Follower& follower, const ServerMessage& message) {
  if (const auto* gone = message.as<HangUp>()) {
    if (gone->link == 0 || gone->link == follower.link) follower.link = 0;
    return;
  }
  if (const auto* has = message.as<Acknowledge>(); has != nullptr && has->link == follower.link) {
    follower.heard = now();
    follower.has = has->zxid;
    if (!serves_ && count_followers(0) + 1 >= majority()) begin_to_lead();
    if (serves_ && !follower.serves) let_serve(follower);
    commit_what_a_majority_has();
  } else if (const auto* ping = message.as<FollowerPing>(); ping != nullptr && ping->link == follower.link) {
    follower.heard = now();
    executor_->hear_of_sessions(ping->sessions);
  } else if (const auto* asks = message.as<Forward>(); asks != nullptr && asks->link == follower.link && serves_) {
    follower.heard = now();
    propose(asks->write);
  }
}

void Broadcast::half_tick() {
  look_again_at(next_half_tick());
  const auto ticks = [this](MonotonicTime time) { return time.since_zero() / settings_.tick; };
  std::size_t with = 1;
  for (const Follower& follower : others_) {
    if (follower.link == 0) continue;
    if (ticks(now()) <= ticks(follower.heard) + settings_.sync_limit) ++with;
    LeaderPing ping;
    ping.link = follower.link;
    send(follower.id, std::move(ping));
  }
  if (with >= majority()) {
    if (serves_) executor_->half_tick();
    return;
  }
  if (!serves_ && now() < gives_up_at_) return;  // its followers are still on their way
  const bool led = serves_;
  look();
  if (led) recorder_->record({.kind = fact::majority_lost, .process = self_});
}

// --- a follower ---------------------------------------------------------------------------------------------------

void Broadcast::hear_leader(const ServerMessage& message) {
  if (const auto* gone = message.as<HangUp>()) {
    if (gone->link == 0 || (gone->link == link_ && in_step_)) return lose_leader();
    if (gone->link == link_) be_refused();
    return;
  }
  const auto is_current = [this](const auto* of_kind) {
    if (of_kind == nullptr || of_kind->link != link_) return false;
    heard_ = now();
    return true;
  };
  if (const auto* ping = message.as<LeaderPing>(); is_current(ping)) {
    FollowerPing answer;
    answer.link = link_;
    executor_->report_sessions(answer.sessions);
    send(leader_, std::move(answer));
  } else if (const auto* proposal = message.as<Proposal>(); is_current(proposal)) {
    log_.push(proposal->write);
    latest_ = proposal->write.zxid;
    acknowledge();
  } else if (const auto* commit = message.as<Commit>(); is_current(commit)) {
    const Transaction write = log_.pop();
    executed_ = write.zxid;
    const Reply reply = executor_->apply(write);
    if (write.server == self_) server_->answer(write.message, reply);
  } else if (const auto* state = message.as<StateMessage>(); is_current(state)) {
    take_state(*state);
  } else if (const auto* serve = message.as<Serve>(); is_current(serve)) {
    latest_ = std::max(latest_, serve->zxid);
    serves_ = true;
    executor_->begins_to_serve();
    recorder_->record({.kind = fact::leader_found, .process = self_, .peer = leader_});
  }
}

void Broadcast::take_state(const StateMessage& message) {
  in_step_ = true;
  log_.clear();
  latest_ = executed_ = message.zxid;
  look_again_at(heard_ + patience());
  executor_->take(*message.state);
  acknowledge();
}

void Broadcast::acknowledge() {
  Acknowledge has;
  has.link = link_;
  has.zxid = latest_;
  send(leader_, std::move(has));
}

}  // namespace lockstep::zookeeper
