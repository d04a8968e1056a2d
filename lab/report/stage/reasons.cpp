#include "lab/report/stage/reasons.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/analysis/account/vocabulary.hpp"

namespace lockstep::stage {
namespace {

using account::Entry;
using account::EntryKind;
using account::QuorumRound;
using account::Vote;
using picture::ProcessState;
using picture::Tone;

/// A decision has no event of its own. It shares one with what comes just before it, such as the end of a pause.
bool has_happened(const Entry& entry, const Moment& moment) {
  if (entry.decision == nullptr && entry.mark == nullptr) return entry.fact <= moment.fact;
  if (entry.at != moment.at) return entry.at < moment.at;
  // A prediction may ask for it between two steps of one instant.
  return moment.told != nullptr && moment.told->at == moment.at ? &entry <= moment.told : entry.fact < moment.fact;
}

const Entry* last_of(const account::Selection& entries, const Moment& moment) {
  const auto next = std::ranges::partition_point(entries, [&](const Entry* one) { return has_happened(*one, moment); });
  return next == entries.begin() ? nullptr : *std::prev(next);
}

/// A client that has given up still shows why.
bool is_current(AcquisitionId acquisition, const ProcessState& state, const Acquisition* call, const Moment& moment) {
  const auto claim = std::ranges::find(state.claims, acquisition, &ProcessState::Claim::acquisition);
  if (claim != state.claims.end()) return claim->phase != Phase::releasing;
  return state.claims.empty() && state.claim_end == picture::ClaimEnd::gave_up && call != nullptr && call->refused &&
         call->refused.fact <= moment.fact;
}

Tone tone_of(const Entry& outcome) {
  const bool is_unchecked =
      outcome.decision != nullptr && outcome.decision->elapsed && outcome.decision->validity <= 0ns;
  return outcome.is_rejected_attempt() || is_unchecked ? Tone::turn : Tone::good;
}

}  // namespace

Reasons::Reasons(const picture::Recording& recording)
    : recording_(recording),
      writes_(recording.trace().processes().size() + 1),
      tokens_(writes_.size()),
      decisions_(writes_.size()) {
  for (const Entry& entry : recording.account.entries()) {
    if (entry.is_access() && entry.kind != EntryKind::read) writes_[entry.server.value].push_back(&entry);
    if (entry.decision != nullptr) decisions_[entry.subject.value].push_back(&entry);
    if (entry.kind != EntryKind::request || entry.answer != account::Answer::drawn) continue;
    for (const ProcessId process : {entry.server, entry.subject}) tokens_[process.value].push_back(&entry);
  }
}

void Reasons::add_to_client(BoxState& box, ProcessId client, const ProcessState& state, const Moment& moment) const {
  if (state.halt == Halt::crashed) return;
  const auto is_shown = [&](AcquisitionId id) {
    return is_current(id, state, recording_.run.history.find(id), moment);
  };
  if (const QuorumRound* const round = recording_.quorums.last_of(client, moment.fact)) {
    if (is_shown(round->acquisition)) add_votes(box, *round, state, moment);
  } else if (const Entry* const decision = last_of(decisions_[client.value], moment);
             decision != nullptr && decision->is_rejected_attempt() && !state.has_claim(Phase::inside) &&
             is_shown(decision->acquisition)) {
    box.notes.push_back({account::outcome_wordings(*decision), Tone::turn});
  }
  const Entry* const drawn = last_of(tokens_[client.value], moment);
  for (const ProcessState::Claim& claim : state.claims)
    if (drawn != nullptr && claim.phase == Phase::inside && claim.acquisition == drawn->acquisition &&
        claim.token == drawn->value) {
      const std::string_view node = recording_.trace().name_of(drawn->server);
      box.notes.push_back({{fmt::format("token {} from {}'s counter", claim.token, node),
                            fmt::format("token {} from {}", claim.token, node), fmt::format("from {}", node)}});
    }
}

void Reasons::add_votes(BoxState& box, const QuorumRound& round, const ProcessState& state,
                        const Moment& moment) const {
  using enum VoteMark::Kind;
  const Entry* const outcome = last_of(round.outcomes, moment);
  for (const Vote& vote : round.votes) {
    if (vote.asked > moment.fact) break;
    // Whoever asks one node after the other has read the earlier replies.
    const bool has_gone_on = &vote != &round.votes.back() && (&vote + 1)->asked <= moment.fact &&
                             recording_.fact((&vote + 1)->asked).at >= vote.known &&
                             recording_.fact((&vote + 1)->asked).extra == 0;
    const bool is_unread =
        outcome == nullptr && !has_gone_on && state.halt == Halt::paused && vote.known >= state.halted_at;
    if (!box.votes.marks.empty() && box.votes.marks.back().node == vote.node)
      box.votes.marks.pop_back();  // asked again
    box.votes.marks.push_back({vote.node, std::string(recording_.trace().name_of(vote.node)),
                               vote.known > moment.at             ? (outcome != nullptr ? missing : awaited)
                               : vote.kind == Vote::Kind::missing ? missing
                               : is_unread                        ? unread
                               : vote.kind == Vote::Kind::yes     ? yes
                                                                  : no});
  }
  std::ranges::sort(box.votes.marks, {}, &VoteMark::node);
  box.votes.marks.resize(round.voters);
  const auto count = [&box](VoteMark::Kind kind) { return std::ranges::count(box.votes.marks, kind, &VoteMark::kind); };
  box.votes.tally = account::tally_wordings(round, static_cast<std::size_t>(count(yes)));
  if (outcome != nullptr)
    box.votes.outcome = {account::outcome_wordings(*outcome), tone_of(*outcome)};
  else if (const auto replies = count(unread); replies > 0)
    box.votes.outcome = {{fmt::format("{} {} unread", replies, replies == 1 ? "reply" : "replies")}, Tone::world};
}

bool Reasons::add_to_server(BoxState& box, ProcessId server, const Moment& moment) const {
  if (const Entry* const drawn = last_of(tokens_[server.value], moment))
    box.notes.push_back({{fmt::format("counter gave token {}", drawn->value),
                          fmt::format("gave token {}", drawn->value), fmt::format("token {}", drawn->value)}});
  const Entry* const write = last_of(writes_[server.value], moment);
  const auto store = std::ranges::find(recording_.scenario.stores, box.name, &StoreSpec::name);
  if (write == nullptr || store == recording_.scenario.stores.end()) return false;
  Wordings comparison = account::comparison_wordings(recording_.account, *write, store->checks_fencing_token);
  if (comparison.empty()) return false;
  box.notes.push_back({std::move(comparison), write->kind != EntryKind::rejection ? Tone::plain
                                              : recording_.verdict.passed()       ? Tone::good
                                                                                  : Tone::turn});
  return true;
}

void Reasons::mark_shared_voters(Snapshot& snapshot, const Cast& cast, std::span<const Acquisition* const> holders,
                                 const Moment& moment) const {
  if (holders.size() != 2) return;
  const std::array rounds = {recording_.quorums.round_of(*holders[0]), recording_.quorums.round_of(*holders[1])};
  if (rounds[0] == nullptr || rounds[1] == nullptr) return;
  const std::vector<ProcessId> shared = shared_voters(*rounds[0], *rounds[1]);
  for (const ProcessId node : shared)
    if (cast.has_own_box(node)) {
      BoxState& box = snapshot.boxes[cast.box_of(node)];
      box.has_voted_twice = true;
      box.notes.push_back({{"voted for both", "voted twice"}, Tone::danger});
    }
  for (std::size_t i = 0; i < holders.size(); ++i) {
    const ProcessId client = holders[i]->client;
    if (!cast.has_own_box(client)) continue;
    BoxState& box = snapshot.boxes[cast.box_of(client)];
    if (shared.empty()) box.notes.push_back({{"no node voted for both", "no shared vote"}, Tone::turn});
    if (recording_.quorums.last_of(client, moment.fact) != rounds[i]) continue;
    for (VoteMark& mark : box.votes.marks) mark.is_shared = std::ranges::count(shared, mark.node) > 0;
  }
}

}  // namespace lockstep::stage
