#include "viz/story/inspection.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/analysis/index/wording.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::viz {
namespace {

using exports::short_length;
using Claim = ProcessState::Claim;

class Inspector {
 public:
  Inspector(const Told& told, const ProcessLog& log, const Traffic& state, TrueTime at) : told_(told), state_(state), at_(at) {
    for (std::uint32_t id = 0; id <= told.trace.processes().size(); ++id)
      processes_.push_back(log.after(ProcessId(id), std::max<std::size_t>(state.applied, 1) - 1, at));
    if (state.applied > 0) last_ = &told.facts()[state.applied - 1];
  }

  Inspection result() {
    Inspection out;
    out.at = at_;
    out.facts = state_.applied;
    add_clients(out);
    add_keys(out);
    add_flights(out);
    add_registers(out);
    for (const auto& [from, to] : state_.cut) {
      if (out.cuts.size() == rows_max) break;
      out.cuts.push_back(fmt::format("{} \u2192 {}", told_.name(from), told_.name(to)));
    }
    if (last_ != nullptr) out.last = told_.sentence(state_.applied - 1);
    if (state_.applied < told_.facts().size()) {
      const Fact& next = told_.facts()[state_.applied];
      out.next = fmt::format("in {}: {}", short_length(std::max(next.at - at_, Duration(0))),
                             told_.sentence(state_.applied));
    }
    return out;
  }

 private:
  std::optional<Duration> validity_left(ProcessId client, const Claim& claim) const {
    if (claim.phase != Phase::inside || !claim.lease) return std::nullopt;
    return processes_[client.value].left_of(*claim.lease, at_);
  }

  void add_clients(Inspection& out) {
    const auto processes = told_.trace.processes();
    for (std::uint32_t i = 1; i <= processes.size(); ++i) {
      const ProcessState& process = processes_[i];
      const ProcessId id(i);
      if (processes[i - 1].role != Role::client) {
        if (process.halt != Halt::none)
          out.servers_down.push_back(fmt::format("{} is {}", told_.name(id), halt_of(process)));
        continue;
      }
      ClientRow row;
      row.client = id;
      row.halt = process.halt;
      row.pending = state_.clients[i].pending;
      row.asking = state_.clients[i].asking;
      row.changed = last_ != nullptr && last_->process == id;
      // The innermost lock it is inside of, or else what it asks for.
      const Claim* shown = process.claims.empty() ? nullptr : &process.claims.back();
      if (shown != nullptr) {
        row.phase = shown->phase;
        row.lock = shown->lock;
        row.attempts = state_.clients[i].attempts;
        row.fencing = shown->token;
        if (shown->lease) row.clock = shown->lease->clock;
        row.validity_left = validity_left(id, *shown);
        row.is_overdue = (shown->phase == Phase::inside && (shown->is_lost || shown->lacks_lock)) ||
                         (row.validity_left && *row.validity_left <= Duration(0));
      }
      for (const Claim& claim : process.claims) {
        if (claim.phase == Phase::inside) {
          out.inside.push_back(id);
          break;
        }
      }
      row.words = words(row, process);
      out.clients.push_back(std::move(row));
    }
    keep_most(out.clients, [](const ClientRow& row) { return row.changed || row.phase == Phase::inside; });
  }

  std::string words(const ClientRow& row, const ProcessState& process) const {
    std::string text;
    switch (row.phase) {
      case Phase::outside:
        text = "holds no lock";
        break;
      case Phase::asking:
        text = fmt::format("acquiring {}", told_.name(row.lock));
        if (row.attempts > 1) text += fmt::format(", {} attempt", exports::ordinal(row.attempts));
        if (row.pending > 0)
          text += fmt::format(", {} {} pending", row.pending, row.pending == 1 ? "request" : "requests");
        break;
      case Phase::inside:
        text = fmt::format("holds {}", told_.name(row.lock));
        if (process.claims.back().lacks_lock) {
          text = fmt::format("in the critical section of {} without the lock", told_.name(row.lock));
        } else if (process.claims.back().is_lost) {
          text += ", but has been told that it is lost";
        } else if (!row.validity_left) {
          text += told_.trace.observed().leases() ? ", no expiry" : ", no known expiry";
        } else if (row.is_overdue) {
          text += fmt::format(", lease expired {} ago on its {} clock", short_length(-*row.validity_left),
                              exports::name_of(row.clock));
        } else {
          text +=
              fmt::format(", {} left on its {} clock", short_length(*row.validity_left), exports::name_of(row.clock));
        }
        if (row.fencing != 0) text += fmt::format(", fencing token {}", row.fencing);
        break;
      case Phase::releasing:
        text = fmt::format("releasing {}", told_.name(row.lock));
        break;
    }
    for (const Claim& outer : process.claims)
      if (outer.phase == Phase::inside && outer.lock != row.lock) text += fmt::format("; holds {}", told_.name(outer.lock));
    return row.halt == Halt::none ? text : fmt::format("{}; {}", halt_of(process), text);
  }

  KeyRow row_of(ProcessId node, const ProcessState::Key& key) const {
    KeyRow row{.node = node, .owner = key.owner, .key = key.name, .token = told_.narrator.tokens()(key.token)};
    if (key.ttl) {
      row.node_left = processes_[node.value].left_of(*key.ttl, at_);
      const TrueTime ends = told_.story.clocks.first_at(node, key.ttl->clock, key.ttl->deadline, at_);
      if (ends != TrueTime::max()) row.true_left = ends - at_;
    }
    for (const Claim& claim : processes_[key.owner.value].claims) {
      if (claim.lock != key.name || claim.phase != Phase::inside) continue;
      row.owner_is_inside = true;
      row.client_left = validity_left(key.owner, claim);
    }
    row.changed = last_ != nullptr && last_->process == node && last_->resource == key.name &&
                  (last_->kind == FactKind::key_set || last_->kind == FactKind::key_retimed);
    return row;
  }

  void add_keys(Inspection& out) {
    for (std::uint32_t id = 1; id < processes_.size(); ++id)
      if (processes_[id].halt != Halt::crashed)
        for (const ProcessState::Key& key : processes_[id].keys) out.keys.push_back(row_of(ProcessId(id), key));
    keep_most(out.keys, [](const KeyRow& row) { return row.changed || row.owner_is_inside; });
  }

  void add_flights(Inspection& out) {
    for (const auto& [name, flight] : state_.flights) {
      if (out.flights.size() == rows_max) break;
      if (is_routine(flight.operation)) continue;
      FlightRow row;
      row.from = flight.from;
      row.to = flight.to;
      row.fact = flight.fact;
      const Fact& sent = told_.facts()[flight.fact];
      row.words = is_message(flight.operation) ? std::string(name_of(flight.operation))
                  : flight.outcome == Outcome::none
                      ? told_.narrator.request(sent)
                      : fmt::format("reply to {}: {}", name_of(flight.operation), name_of(flight.outcome));
      if (flight.lost > 0) row.words += fmt::format(" (retransmission {})", flight.lost);
      row.under_way = at_ - sent.at;
      row.changed = flight.fact + 1 == state_.applied;
      out.flights.push_back(std::move(row));
    }
    find_arrivals(out.flights);
  }

  /// When they arrive, from Story::trips, which are in the order of sending.
  void find_arrivals(std::vector<FlightRow>& rows) const {
    const auto& trips = told_.story.trips;
    for (FlightRow& row : rows) {
      const TrueTime sent = told_.facts()[row.fact].at;
      auto trip = std::lower_bound(trips.begin(), trips.end(), sent,
                                   [](const exports::Trip& one, TrueTime at) { return one.sent < at; });
      for (; trip != trips.end() && trip->sent == sent; ++trip) {
        if (trip->sent_fact != row.fact || trip->arrivals.empty()) continue;
        row.left = trip->arrivals.front() - at_;
      }
    }
  }

  void add_registers(Inspection& out) {
    for (std::uint32_t id = 1; id < processes_.size(); ++id)
      for (const ProcessState::Register& state : processes_[id].registers) {
        const bool changed = last_ != nullptr && last_->process.value == id && last_->resource == state.resource &&
                             (last_->kind == FactKind::store_written || last_->kind == FactKind::store_rejected);
        out.registers.push_back({ProcessId(id), state.resource, state, changed});
        if (out.registers.size() == rows_max) return;
      }
  }

  template <class Row, class First>
  static void keep_most(std::vector<Row>& rows, First comes_first) {
    if (rows.size() <= rows_max) return;
    std::stable_partition(rows.begin(), rows.end(), comes_first);
    rows.resize(rows_max);
  }

  static std::string_view halt_of(const ProcessState& process) {
    return process.halt == Halt::crashed ? "down" : process.is_suspended ? "suspended" : "paused";
  }
  static std::string_view name_of(Operation operation) { return lockstep::name_of(operation); }
  static std::string_view name_of(Outcome outcome) { return lockstep::name_of(outcome); }

  const Told& told_;
  const Traffic& state_;
  std::vector<ProcessState> processes_;  // by id
  TrueTime at_;
  const Fact* last_ = nullptr;
};

}  // namespace

Inspection inspect(const Told& told, const ProcessLog& log, Playback& playback, std::size_t count, TrueTime at) {
  return Inspector(told, log, playback.after(count), at).result();
}

}  // namespace lockstep::viz
