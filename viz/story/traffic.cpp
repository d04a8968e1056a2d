#include "viz/story/traffic.hpp"

#include <algorithm>

#include "sim/services/list/words.hpp"

namespace lockstep::viz {

void Traffic::apply(const Fact& fact) {
  const std::size_t index = applied++;
  ClientTraffic& who = clients[fact.process.value];
  switch (fact.kind) {
    case FactKind::crashed:
      who = {};
      break;
    case FactKind::message_sent: {
      flights[{fact.message, fact.process}] = {fact.process, fact.peer, fact.operation, fact.outcome, fact.resource,
                                               index,        0};
      if (fact.outcome != Outcome::none) {
        flights.erase({fact.message, fact.peer});  // a request that is reset has no delivery
        break;
      }
      ++who.pending;
      who.asking = fact.operation;
      if (words_of(fact.operation).use == Use::locking) {
        if (fact.extra == 0 || fact.extra != who.last_round) ++who.attempts;
        who.last_round = fact.extra;
      }
      break;
    }
    case FactKind::message_delivered: {
      const auto flight = flights.find({fact.message, fact.peer});
      if (flight == flights.end()) break;  // a second copy
      if (flight->second.outcome != Outcome::none && who.pending > 0) --who.pending;
      flights.erase(flight);
      break;
    }
    case FactKind::message_lost:
      if (const auto flight = flights.find({fact.message, fact.process}); flight != flights.end()) {
        if (fact.value == 0)
          flights.erase(flight);
        else
          ++flight->second.lost;
      }
      break;
    case FactKind::connection_failed:
      flights.erase({fact.message, fact.process});
      [[fallthrough]];
    case FactKind::request_timed_out:
      if (who.pending > 0) --who.pending;
      break;
    case FactKind::link_cut:
      cut.insert({fact.process, fact.peer});
      break;
    case FactKind::link_healed:
      cut.erase({fact.process, fact.peer});
      break;
    case FactKind::acquire_started:
      who = {.pending = who.pending};
      break;
    default:
      break;
  }
}

Playback::Playback(const Trace& trace)
    : trace_(&trace), stride_(std::max<std::size_t>(4096, 16 * trace.processes().size())), now_(trace) {
  kept_.reserve(trace.facts().size() / stride_ + 1);
  Traffic state(trace);
  for (const Fact& fact : trace.facts()) {
    if (state.applied % stride_ == 0) kept_.push_back(state);
    state.apply(fact);
  }
  if (kept_.empty()) kept_.push_back(state);
}

const Traffic& Playback::after(std::size_t count) {
  count = std::min(count, trace_->facts().size());
  if (count < now_.applied || count - now_.applied > stride_) now_ = kept_[std::min(count / stride_, kept_.size() - 1)];
  while (now_.applied < count) now_.apply(trace_->facts()[now_.applied]);
  return now_;
}

}  // namespace lockstep::viz
