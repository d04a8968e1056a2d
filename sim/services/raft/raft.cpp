#include "sim/services/raft/raft.hpp"

#include <algorithm>

#include "sim/kernel/assert.hpp"
#include "sim/kernel/sleep.hpp"
#include "sim/trace/raft_facts.hpp"

namespace lockstep::raft {

// --- AppendEntries RPC: receiver implementation -------------------------------------------------------------------

void Raft::receive(ProcessId leader, const AppendEntries& rpc) {
  see(rpc.term);
  // 1. Reply false if term < currentTerm.
  if (rpc.term < current_term_) return send(leader, AppendEntriesResult{.term = current_term_});
  follow(leader);
  restart_election_timer();

  // 2. Reply false if the log has no entry at prevLogIndex whose term is prevLogTerm.
  if (log_.term_at(rpc.prev_log_index) != rpc.prev_log_term) {
    const Index next = std::min(rpc.prev_log_index, log_.last_index() + 1);
    return send(leader, AppendEntriesResult{.term = current_term_, .index = next});
  }

  Index last_new = rpc.prev_log_index;
  for (const LogEntry& entry : rpc.entries) {
    if (log_.term_at(++last_new) == entry.term) continue;
    // 3. If an existing entry conflicts with a new one, delete it and all that follow it.
    if (last_new <= log_.last_index()) {
      record(fact::entries_removed, last_new, log_.last_index() - last_new + 1);
      log_.remove_from(last_new);
    }
    // 4. Append any new entries that are not in the log yet.
    add_to_log(entry);
  }

  // 5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry).
  commit(std::min(rpc.leader_commit, last_new));
  send(leader, AppendEntriesResult{.term = current_term_, .success = true, .index = last_new});
}

// --- RequestVote RPC: receiver implementation ---------------------------------------------------------------------

void Raft::receive(ProcessId candidate, const RequestVote& rpc) {
  // Beyond the figure (section 6): who hears a leader does not listen to candidates, who may only be cut off from it.
  if (hears_leader()) return;
  if (rpc.is_trial) {
    const bool would_grant = rpc.term > current_term_ && is_up_to_date(rpc);
    return send(candidate, RequestVoteResult{.term = current_term_, .vote_granted = would_grant, .is_trial = true});
  }
  see(rpc.term);
  // 1. Reply false if term < currentTerm.
  // 2. If votedFor is null or the candidate, and its log is at least as up-to-date as the receiver's, grant the vote.
  const bool grant = rpc.term == current_term_ && (!voted_for_ || voted_for_ == candidate) && is_up_to_date(rpc);
  if (grant) {
    vote_for(candidate);
    restart_election_timer();
  }
  send(candidate, RequestVoteResult{.term = current_term_, .vote_granted = grant});
}

/// Of two logs the one with the later last term is more up-to-date; with the same last term, the longer one (5.4.1).
bool Raft::is_up_to_date(const RequestVote& candidate) const {
  if (candidate.last_log_term != log_.last_term()) return candidate.last_log_term > log_.last_term();
  return candidate.last_log_index >= log_.last_index();
}

// --- Rules for all servers ----------------------------------------------------------------------------------------

/// If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to the state machine.
void Raft::commit(Index up_to) {
  if (up_to <= commit_index_) return;
  commit_index_ = up_to;
  record(fact::entries_committed, commit_index_);
  while (last_applied_ < commit_index_) {
    const LogEntry entry = log_[++last_applied_];  // a copy, since the state machine may have the leader append another one
    state_machine_->apply(entry);
  }
}

/// If an RPC request or response contains a term T > currentTerm: set currentTerm = T, convert to follower.
void Raft::see(Term term) {
  if (term <= current_term_) return;
  current_term_ = term;
  voted_for_ = {};
  follow({});
  begin_term();
}

// --- Rules for followers and candidates ---------------------------------------------------------------------------

/// If the election timeout elapses without an AppendEntries RPC from the current leader and without a vote for a
/// candidate: convert to candidate. If it elapses for a candidate: start a new election.
Task<void> Raft::wait_for_election_timeout() {
  for (;;) {
    if (leads()) restart_election_timer();
    const Duration left = timer_started_ + election_timeout_ - server_->monotonic_now();
    if (left > Duration(0)) {
      // In short steps, since a new term may have a shorter timeout.
      co_await sleep_for(server_->strand(), std::min(left, settings_.election_timeout));
    } else if (settings_.pre_vote && role_ == Role::follower) {
      follow({});
      restart_election_timer();
      ask_for_votes(true);
    } else {
      start_election();
    }
  }
}

/// On conversion to candidate: increment currentTerm, vote for self, reset the election timer, send RequestVote RPCs to
/// all other servers.
void Raft::start_election() {
  recorder_->record({.kind = fact::election_started,
                     .process = self_,
                     .token = static_cast<std::uint64_t>(current_term_ + 1),
                     .extra = role_ == Role::candidate ? 1 : 0});
  see(current_term_ + 1);
  role_ = Role::candidate;
  vote_for(self_);
  restart_election_timer();
  ask_for_votes(false);
}

void Raft::ask_for_votes(bool is_trial) {
  for (Peer& voter : peers_) {
    voter.votes_for_us = false;
    send(voter.id, RequestVote{.term = is_trial ? current_term_ + 1 : current_term_,
                               .last_log_index = log_.last_index(),
                               .last_log_term = log_.last_term(),
                               .is_trial = is_trial});
  }
}

/// If votes are received from a majority of the servers: become leader.
void Raft::receive(ProcessId voter, const RequestVoteResult& result) {
  see(result.term);
  const bool is_awaited = result.is_trial ? role_ == Role::follower && !leader_
                                          : role_ == Role::candidate && result.term == current_term_;
  if (!is_awaited || !result.vote_granted) return;
  peer(voter).votes_for_us = true;
  const std::size_t votes = 1 + count([](const Peer& peer) { return peer.votes_for_us; });
  if (recorder_->wants_details() && !result.is_trial)
    recorder_->record_detail({.kind = Detail::Kind::votes, .server = self_, .value = static_cast<std::int64_t>(votes)});
  if (!is_majority(votes)) return;
  if (result.is_trial) return start_election();
  become_leader(votes);
}

// --- Rules for leaders --------------------------------------------------------------------------------------------

void Raft::become_leader(std::size_t votes) {
  role_ = Role::leader;
  leader_ = self_;
  for (Peer& follower : peers_) {
    follower.next_index = log_.last_index() + 1;
    follower.match_index = 0;
    follower.has_answered = true;
  }
  record(FactKind::elected, current_term_, static_cast<std::int64_t>(votes));
  server_->strand().spawn(lead(current_term_));
}

/// Upon election: send AppendEntries RPCs to all other servers; repeat during idle periods to prevent election timeouts.
Task<void> Raft::lead(Term term) {
  // Beyond the figure (section 8): the first ones carry a blank entry, with which those of earlier terms are committed.
  append({});
  MonotonicTime looked = server_->monotonic_now();
  for (;;) {
    co_await sleep_for(server_->strand(), settings_.heartbeat_interval);
    if (!leads() || current_term_ != term) co_return;
    restart_election_timer();
    for (Peer& follower : peers_) replicate_to(follower);

    // Beyond the figure: Settings::leader_timeout.
    if (server_->monotonic_now() - looked < settings_.leader_timeout) continue;
    looked = server_->monotonic_now();
    const std::size_t answers = 1 + count([](const Peer& peer) { return peer.has_answered; });
    for (Peer& follower : peers_) follower.has_answered = false;
    if (is_majority(answers)) continue;
    follow({});
    record(fact::leadership_given_up, current_term_);
    co_return;
  }
}

/// If a command is received from a client: append it to the local log. The client is answered when it has been applied.
void Raft::append(const Command& command) {
  SIM_ASSERT(leads(), "only the leader appends commands");
  add_to_log({current_term_, command});
  for (Peer& follower : peers_) replicate_to(follower);
}

/// If last log index >= nextIndex for a follower: send an AppendEntries RPC with the log entries from nextIndex on.
/// Deviation: what is on its way counts as received, so that the next command does not wait for the answer.
void Raft::replicate_to(Peer& follower) {
  const Index before = follower.next_index - 1;
  follower.next_index = log_.last_index() + 1;
  send(follower.id, AppendEntries{.term = current_term_,
                                  .prev_log_index = before,
                                  .prev_log_term = log_.term_at(before),
                                  .entries = log_.from(before + 1),
                                  .leader_commit = commit_index_});
}

/// If successful: update nextIndex and matchIndex for the follower. If it fails because of log inconsistency: decrement
/// nextIndex and retry.
void Raft::receive(ProcessId follower, const AppendEntriesResult& result) {
  see(result.term);
  if (!leads() || result.term != current_term_) return;
  Peer& from = peer(follower);
  from.has_answered = true;
  if (result.success) {
    from.match_index = std::max(from.match_index, result.index);
    advance_commit_index();
  } else if (result.index > 0) {  // 0: it rejects an RPC that this server sent in an earlier term
    from.next_index = result.index;
    replicate_to(from);
  }
}

/// If there is an N such that N > commitIndex, a majority of matchIndex[i] >= N, and log[N].term == currentTerm: set
/// commitIndex = N.
void Raft::advance_commit_index() {
  for (Index n = log_.last_index(); n > commit_index_ && log_.term_at(n) == current_term_; --n) {
    if (!is_majority(1 + count([n](const Peer& peer) { return peer.match_index >= n; }))) continue;
    commit(n);
    for (Peer& follower : peers_) replicate_to(follower);  // they apply it now, and not with the next heartbeat
    return;
  }
}

// --- The server around it -----------------------------------------------------------------------------------------

Raft::Raft(StateMachine& state_machine, Recorder& recorder, ProcessId self, const std::vector<ProcessId>& servers,
           const Settings& settings, Stream timeouts)
    : current_term_(1),
      voted_for_(servers.front()),
      leader_(servers.front()),
      state_machine_(&state_machine),
      recorder_(&recorder),
      self_(self),
      settings_(settings),
      timeouts_(timeouts) {
  for (const ProcessId server : servers)
    if (server != self) peers_.push_back({.id = server});
}

void Raft::start(Server& server) {
  const bool is_first_time = server_ == nullptr;
  server_ = &server;
  if (!is_first_time) follow({});
  commit_index_ = last_applied_;
  begin_term();
  restart_election_timer();
  server.strand().spawn(wait_for_election_timeout());
  if (is_first_time && leader_ == self_) become_leader(peers_.size() + 1);
}

void Raft::lose_disk() {
  current_term_ = 0;
  voted_for_ = {};
  log_ = {};
  last_applied_ = 0;
}

void Raft::begin_term() {
  const Distribution timeout =
      Distribution::uniform(settings_.election_timeout, 2 * settings_.election_timeout);
  election_timeout_ = timeouts_.duration(timeout);
  record(fact::term_begun, current_term_);
  record_election_timer();
}

void Raft::restart_election_timer() {
  timer_started_ = server_->monotonic_now();
  record_election_timer();
}

void Raft::record_election_timer() const {
  if (!recorder_->wants_details()) return;
  recorder_->record_detail({.kind = Detail::Kind::election_timer,
                            .server = self_,
                            .value = (timer_started_ + election_timeout_).ns(),
                            .extra = election_timeout_.count()});
}

void Raft::vote_for(ProcessId candidate) {
  voted_for_ = candidate;
  recorder_->record({.kind = FactKind::vote_granted, .process = self_, .peer = candidate, .value = current_term_});
}

void Raft::follow(ProcessId leader) {
  role_ = Role::follower;
  leader_ = leader;
}

bool Raft::hears_leader() const {
  return leader_ && server_->monotonic_now() - timer_started_ < settings_.election_timeout;
}

void Raft::add_to_log(const LogEntry& entry) {
  log_.append(entry);
  if (!recorder_->on()) return;
  const Request& request = entry.command.request;
  recorder_->record({.kind = fact::entry_appended,
                     .operation = request.operation,
                     .process = self_,
                     .resource = request.resource,
                     .message = entry.command.message,
                     .acquisition = request.acquisition,
                     .token = request.token,
                     .value = log_.last_index(),
                     .extra = entry.term});
}

bool Raft::receive(ProcessId from, const ServerMessage& message) {
  return takes<AppendEntries>(from, message) || takes<AppendEntriesResult>(from, message) ||
         takes<RequestVote>(from, message) || takes<RequestVoteResult>(from, message);
}

template <class Rpc>
bool Raft::takes(ProcessId from, const ServerMessage& message) {
  const auto* parcel = message.as<Parcel<Rpc>>();
  if (parcel == nullptr) return false;
  renew_connection(peer(from));
  peer(from).heard = server_->monotonic_now();
  receive(from, parcel->content);
  return true;
}

template <class Rpc>
void Raft::send(ProcessId to, Rpc rpc) {
  renew_connection(peer(to));
  auto parcel = std::make_unique<Parcel<Rpc>>(std::move(rpc));
  parcel->value = parcel->content.term;
  server_->send(to, std::move(parcel));
}

/// After 5 s without a message from the other server the connection counts as broken (etcd: rafthttp, ConnReadTimeout).
/// After a partition a new one is quicker than the old one, whose system sends what was lost again at ever longer intervals.
void Raft::renew_connection(Peer& other) {
  const MonotonicTime now = server_->monotonic_now();
  if (now - other.heard <= 5s) return;
  server_->reopen(other.id);
  other.heard = now;
}

Raft::Peer& Raft::peer(ProcessId id) {
  return *std::find_if(peers_.begin(), peers_.end(), [id](const Peer& peer) { return peer.id == id; });
}

template <class Condition>
std::size_t Raft::count(const Condition& condition) const {
  return static_cast<std::size_t>(std::count_if(peers_.begin(), peers_.end(), condition));
}

void Raft::record(FactKind kind, std::int64_t value, std::int64_t extra) const {
  recorder_->record({.kind = kind, .process = self_, .value = value, .extra = extra});
}

}  // namespace lockstep::raft
