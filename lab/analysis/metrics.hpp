// The numbers of one run, by the names that a scenario's "expect.numbers" and the JSON report use
// (vocabulary.hpp has the same names for the reader).
//
//   simulated                       how far the run got
//   events, messages, requests, timeouts
//   jobs                            that were due; share.ran_twice, share.never_ran of them
//   acquisitions, refusals, releases (begun), extensions
//   failovers                       replicas that sentinels made masters
//   dropped_values                  keys' values that nodes threw away when they synchronized with another master
//   elections                       terms of Raft in which a server asked for votes
//   evicted_keys                    lock keys that nodes removed to make room
//   violations, violations.<check>
//   first_violation.at, first_violation.<check>.at   absent when there is none
//   last_violation.at, last_violation.<check>.at     end of the one that was over last; absent likewise
//   longest.<check>                 the longest violation of that check; zero for those of a single moment
//   acquire_latency.count           grants; .mean, .p50, .max and so on of the time from the wish to the grant
//                                   (nearest rank, so always a time that occurred; absent without a grant)
//   throughput, served, fairness, messages_per_grant, longest_outage, makespan: lab/scenario/cost/costs.hpp
//   holders_max                     most clients inside one lock's critical section at once
//   time_inside                     of all clients together
//   overlaps                        grants during which another client was inside too; share.overlaps
//   time_overlapped                 in which two or more were inside one lock
//   late_releases                   that began after the lease had ended; share.late_releases
//   accepted_writes, rejected_writes
//   final.<register>                the last value: "final.disk" or "final.shop/stock"
//   taken.<register>                accepted additions and decrements of a counter
//   oversold.<register>             how far below zero it ever was
//   first_grant.<client>            absent when the client never got a lock
//   stuck_at_end.<lock>             how long the lock has been wanted and held by nobody when the run ends
//
//   commands.<server>, busy.<server>, waited.<server>
//   abandoned                       critical sections that their holder left early
//   entered_without_lock            critical sections run by a client that was refused
//   lost_updates                    accepted writes that are missing from the final values
//
// Times are true times and lengths of true time, in nanoseconds. Shares are in billionths, and absent when there is nothing
// to have a share of. Throughput, fairness and messages per grant are in millionths.
#pragma once

#include <bitset>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "lab/scenario/run.hpp"

namespace lockstep {

struct Metric {
  std::string name;
  std::int64_t value = 0;
  bool is_share = false;
  bool is_in_millionths = false;

  /// In ns, as a share from 0 to 1, or as itself.
  double number() const { return static_cast<double>(value) * (is_share ? 1e-9 : is_in_millionths ? 1e-6 : 1); }
};

class Metrics {
 public:
  /// What a long run's retired facts add to each count, by name; of a maximum, its value so far.
  using Sums = std::map<std::string, std::int64_t, std::less<>>;
  /// For Retiring::look.
  static void add_sums(const Run& part, const Scenario& scenario, std::vector<std::string> wanted, int sign, Sums& sums);

  /// With names in `wanted`, any other number may be left out: making all of them takes as long as a short run.
  /// `costs`: those of the run, if the caller has them.
  Metrics(const Run& run, const Scenario& scenario, std::vector<std::string> wanted = {},
          std::shared_ptr<const cost::Costs> costs = nullptr);

  /// Null if no wanted number needs them.
  const cost::Costs* costs() const { return costs_.get(); }

  /// Nothing when there is no such number, or none in this run (the first violation of a run without any).
  std::optional<std::int64_t> value(std::string_view name) const;

  /// Every number this run has, in the order of the list above.
  const std::vector<Metric>& all() const { return all_; }

 private:
  explicit Metrics(std::vector<std::string> wanted);
  /// With what the retired facts add.
  std::int64_t summed(std::string_view name, std::int64_t value);
  std::int64_t largest(std::string_view name, std::int64_t value);
  void add_sum(std::string_view name, std::int64_t value) { if (wants(name)) add(name, summed(name, value)); }
  void count_facts(const Run& run);
  /// Whether a number is wanted whose name begins like this.
  bool wants(std::string_view prefix) const;
  void add(std::string_view name, std::int64_t value);
  /// The number `family + subject + suffix`, whose name is built only if it may be wanted.
  void add_of(std::string_view family, std::string_view subject, std::int64_t value, std::string_view suffix = {});
  const Metric* find(std::string_view name) const;
  void add_share(std::string_view name, std::int64_t part, std::int64_t whole);
  static std::int64_t count_own(const Trace& trace, std::string_view metric);
  void count_violations(const Run& run);
  void measure_overlaps(const History& history);
  void measure_holds(const Run& run);
  void measure_locks(const Run& run, const Scenario& scenario);
  void measure_costs(const Run& run, const Scenario& scenario);
  void measure_stores(const Run& run, const Scenario& scenario);
  void measure_servers(const Run& run);

  std::vector<std::string> wanted_;
  std::shared_ptr<const cost::Costs> costs_;
  std::vector<Metric> all_;
  const Sums* retired_ = nullptr;
  Sums* collected_ = nullptr;  // only in add_sums(), which makes no numbers
  int sign_ = 1;
  std::map<std::string, std::size_t, std::less<>> index_;  // only if all are wanted: a few are searched
  std::bitset<256> initials_, lengths_;                    // of the wanted names; lengths modulo 256
};

/// One number, for a caller who wants no more than that.
std::optional<double> metric(const Run& run, const Scenario& scenario, std::string_view name);

/// "12" or, for a time, "1.5 s", for a share "4.2 %".
std::string words_of_metric(const Scenario& scenario, std::string_view name, std::int64_t value);

/// "26.3 %"
std::string words_of_share(std::int64_t billionths);

/// Nearest rank: the smallest of the values that at least `percent` in a hundred do not exceed.
/// Needs: `sorted` is in ascending order and not empty; 0 < percent <= 100.
std::int64_t percentile(const std::vector<std::int64_t>& sorted, std::int64_t percent);

}  // namespace lockstep
