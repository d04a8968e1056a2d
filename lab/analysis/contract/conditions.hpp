// What a run has done to a lock so far: the faults in force, the clocks, and whether data was lost. Read fact by fact.
#pragma once

#include <tuple>

#include "lab/analysis/contract/excuse.hpp"
#include "lab/analysis/contract/pooled.hpp"
#include "sim/kernel/clock_segment.hpp"

namespace lockstep::analysis {

inline bool is_power_loss(const Fact& fact) { return fact.kind == FactKind::crashed && fact.value == 1; }

class Conditions {
 public:
  /// Needs: all three outlive this.
  Conditions(const Contract& contract, const Scenario& scenario, const Run& run);

  /// Whether this fact may change the conditions.
  bool is_changed_by(const Fact& fact) const;
  void apply(const Fact& fact);

  const ClockSegment& clock(ProcessId process, ClockKind kind) const {
    return clocks_[2 * std::size_t{process.value} + static_cast<std::size_t>(kind)];
  }
  /// As it was before it was last set.
  const ClockSegment& earlier_wall_clock(ProcessId process) const { return earlier_wall_clocks_[process.value]; }

  /// From when on no fault has been in force, and no message or reconnect is still delayed by one; may be in the
  /// future. A quorum lock has to do without a minority of its nodes, so their faults count only when they begin and
  /// end.
  TrueTime calm_since() const;
  /// The excuses of which that is the latest end.
  std::array<std::pair<Excuse, TrueTime>, 4> ends() const;
  bool is_impaired(ProcessId node) const;
  bool has_fault_in_force() const { return !faults_.empty(); }
  /// From when on the process has not been paused; TrueTime::max(): it is.
  TrueTime running_since(ProcessId process) const { return running_since_[process.value]; }

  bool has_only_paused_clients() const { return !has_other_fault_ && !has_crashed_client_ && !has_crashed_server_; }
  /// No fault so far.
  bool is_faultless() const { return has_only_paused_clients() && !has_paused_client_; }
  bool has_only_crashed_clients() const { return !has_crashed_server_ && !has_paused_client_ && !has_other_fault_; }
  bool has_only_crashed_servers() const { return !has_crashed_client_ && !has_paused_client_ && !has_other_fault_; }
  /// Nothing: none has been wrong. TrueTime::max(): one still is.
  std::optional<TrueTime> wrong_clock_until() const { return wrong_clock_until_; }
  std::optional<TrueTime> lost_data_at() const { return lost_data_at_; }
  /// The last data loss, or a later election before the cluster had recovered, whose winner may have other data.
  std::optional<TrueTime> rolled_back_at() const { return std::max(lost_data_at_, unsafe_election_at_); }
  bool has_lost_data() const { return lost_data_at_.has_value(); }

 private:
  /// The kind of fact that began it, its process and peer, and a number that tells those of one link apart.
  using Fault = std::tuple<FactKind, ProcessId, ProcessId, std::int64_t>;
  struct InForce {
    ProcessId node;  ///< the one that it impairs, if any
    TrueTime since;
  };

  void set(const Fault& fault, bool is_in_force, TrueTime now);
  void set_clock(const Fact& fact);
  void delay(const Fact& fact, TrueTime until);
  void note_error(const Fact& reply);
  bool has_quorum() const;
  ProcessId node_among(ProcessId a, ProcessId b) const;

  const Contract& contract_;
  const Trace& trace_;
  bool is_on_simulated_redis_;
  Duration usual_delay_;
  PooledVector<ClockSegment> clocks_, earlier_wall_clocks_;
  PooledVector<bool> has_clock_, is_wrong_;
  int wrong_clocks_ = 0;
  std::optional<Duration> first_wall_reading_;
  PooledMap<Fault, InForce> faults_;
  PooledMap<std::pair<ProcessId, ProcessId>, Duration> link_delays_;
  PooledVector<TimeSpan> service_faults_;  // which only their service knows
  PooledVector<TrueTime> running_since_, in_flight_until_;
  TrueTime now_{}, calm_since_{}, backoff_until_{}, keep_alive_until_{};
  TrueTime first_error_{}, last_error_{}, errors_until_{};  // of the present series
  bool has_crashed_client_ = false, has_crashed_server_ = false, has_paused_client_ = false, has_other_fault_ = false;
  std::optional<TrueTime> wrong_clock_until_, lost_data_at_, unsafe_election_at_;
  TrueTime last_recovered_{};  // by then no fault had been in force for the patience
};

}  // namespace lockstep::analysis
