#include "lab/analysis/account/quorums.hpp"

#include <algorithm>
#include <map>
#include <ranges>

#include "sim/services/list/words.hpp"

namespace lockstep::account {
namespace {

using exports::Exchange;
using exports::Trip;

/// Requests of one kind, each to another node. Whether they are a round of votes shows only in the end.
struct Series {
  QuorumRound round;
  Operation operation{};
  std::int64_t batch = 0;  ///< see Trip::round
};

Vote vote_of(const Account& run, const Exchange& exchange) {
  Vote vote{.node = exchange.server, .asked = run.story.trips[exchange.trip].sent_fact};
  if (exchange.end != Exchange::End::cut_short) vote.known = exchange.life.end;
  if (exchange.end != Exchange::End::answered || !exchange.reply) return vote;
  const Trip& reply = run.story.trips[*exchange.reply];
  const Entry* const answer = run.answer_to(exchange);
  // A duplicate of a reply is ignored too.
  if ((reply.ignored && reply.arrivals.size() == 1) || run.trace.facts()[reply.sent_fact].extra != 0) return vote;
  // A script's reply may mean anything, so what counts is whether the node has written its key.
  const bool is_yes =
      answer != nullptr && run.is_scripted(*answer) ? answer->answer == Answer::changed : reply.outcome == Outcome::yes;
  vote.kind = is_yes ? Vote::Kind::yes : Vote::Kind::no;
  return vote;
}

/// Whoever asks one node after the other may ask the last one again until it agrees, and keeps the earlier votes.
bool is_new_round(const Series& series, ProcessId node) {
  const std::vector<Vote>& votes = series.round.votes;
  const bool asks_again = series.batch == 0 && !series.round.is_renewal && votes.back().node == node &&
                          votes.back().kind != Vote::Kind::yes && votes.front().node != node;
  return !asks_again && std::ranges::count(votes, node, &Vote::node) > 0;
}

std::size_t nodes_asked(const QuorumRound& round) {
  std::size_t count = 1;
  for (std::size_t i = 1; i < round.votes.size(); ++i)
    count += round.votes[i].node != round.votes[i - 1].node ? 1U : 0U;
  return count;
}

/// By client, in the order of their first requests.
std::vector<std::vector<Series>> series_in(const Account& run) {
  std::vector<std::vector<Series>> all(run.trace.processes().size() + 1);
  std::map<AcquisitionId, std::size_t> open;
  for (const Exchange& exchange : run.story.exchanges) {
    const Trip& request = run.story.trips[exchange.trip];
    const Acquisition* const call = run.history.find(request.acquisition);
    if (call == nullptr || !run.has_role(exchange.server, Role::node)) continue;
    const Phase phase = call->phase_after(request.sent_fact);
    if (phase != Phase::inside && (phase != Phase::asking || words_of(request.operation).use != Use::locking)) continue;
    std::vector<Series>& own = all[exchange.client.value];
    const auto [last, is_first] = open.try_emplace(call->id, own.size());
    if (is_first || own[last->second].operation != request.operation || own[last->second].batch != request.round ||
        own[last->second].round.is_renewal != (phase == Phase::inside) ||
        is_new_round(own[last->second], exchange.server)) {
      last->second = own.size();
      own.push_back({{call->id, call->resource, phase == Phase::inside}, request.operation, request.round});
    }
    own[last->second].round.votes.push_back(vote_of(run, exchange));
  }
  return all;
}

/// Nothing: the entry ends no call that may have a round.
std::optional<bool> ends_renewal(const Entry& entry) {
  if (entry.decision != nullptr) return entry.decision->is_renewal;
  if (entry.mark == nullptr || entry.mark->kind == LuaMark::Kind::releases || entry.mark->returned == Outcome::none)
    return std::nullopt;
  return entry.mark->kind > LuaMark::Kind::releases;
}

void add_outcomes(const Selection& entries, std::vector<Series>& all) {
  std::map<std::pair<Resource, bool>, QuorumRound*> last;  // by lock, and whether it renews
  auto next = all.begin();
  for (const Entry* const entry : entries) {
    const std::optional<bool> is_renewal = ends_renewal(*entry);
    if (!is_renewal) continue;
    for (; next != all.end() && next->round.votes.front().asked <= entry->fact; ++next)
      last[{next->round.lock, next->round.is_renewal}] = &next->round;
    // A script's function may return without a request.
    if (QuorumRound* const round = last[{entry->lock, *is_renewal}];
        round != nullptr && (entry->decision != nullptr || round->outcomes.empty()))
      round->outcomes.push_back(entry);
  }
}

/// A client that follows a failover or a redirect also asks one node after another, but only one of them grants.
bool shows_quorum(const Series& series) {
  return (series.batch != 0 && series.round.votes.size() > 1) ||
         (!series.round.is_renewal && series.round.count(Vote::Kind::yes) > 1);
}

}  // namespace

Quorums::Quorums(const Account& run, std::size_t masters, std::optional<std::size_t> needed)
    : by_client_(run.trace.processes().size() + 1) {
  if (masters < 2 || run.has_leader()) return;
  std::vector<const LockDecision*> rules(by_client_.size());
  for (const LockDecision& decision : run.trace.decisions())
    if (decision.voters > 1) rules[decision.client.value] = &decision;
  std::vector<std::vector<Series>> all = series_in(run);
  for (std::uint32_t client = 1; client < all.size(); ++client) {
    const LockDecision* const rule = rules[client];
    if (rule == nullptr && std::ranges::none_of(all[client], shows_quorum)) continue;
    add_outcomes(run.of_process(ProcessId(client)), all[client]);
    for (auto& [round, operation, batch] : all[client]) {
      if (round.is_renewal && batch == 0 && round.outcomes.empty()) continue;  // each node's key is renewed by itself
      round.voters = std::max(nodes_asked(round), rule != nullptr ? rule->voters : batch != 0 ? 0 : masters);
      round.needed = rule != nullptr ? rule->needed : needed;
      by_client_[client].push_back(std::move(round));
      is_empty_ = false;
    }
  }
}

const QuorumRound* Quorums::last_of(ProcessId client, std::size_t fact) const {
  const std::vector<QuorumRound>& own = by_client_[client.value];
  const auto next =
      std::ranges::partition_point(own, [fact](const QuorumRound& one) { return one.votes.front().asked <= fact; });
  return next == own.begin() ? nullptr : &*std::prev(next);
}

const QuorumRound* Quorums::round_of(const Acquisition& granted) const {
  const QuorumRound* const last = last_of(granted.client, granted.granted.fact);
  if (last == nullptr) return nullptr;
  for (const QuorumRound& round : std::span(by_client_[granted.client.value].data(), last + 1) | std::views::reverse) {
    if (round.acquisition == granted.id) return &round;
    if (round.votes.front().asked < granted.started.fact) break;
  }
  return nullptr;
}

std::vector<ProcessId> shared_voters(const QuorumRound& one, const QuorumRound& other) {
  std::vector<ProcessId> shared;
  for (const Vote& a : one.votes)
    for (const Vote& b : other.votes)
      if (a.node == b.node && a.kind == Vote::Kind::yes && b.kind == Vote::Kind::yes) shared.push_back(a.node);
  return shared;
}

}  // namespace lockstep::account
