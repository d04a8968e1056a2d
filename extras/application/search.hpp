// The search of an application test. Each run with a new partial order (races.hpp) adds its neighbours (neighbours.hpp)
// to a queue, until none is left. A change at lines where it has been tried least goes first, so a loop cannot use up
// the budget. Single reorderings and single faults take turns, before anything deeper. The runs and their order are the
// same for any number of threads.
#pragma once

#include "extras/application/leases.hpp"

namespace lockstep::application {

struct Coverage {
  /// A single reordering is one delay or late start, and races are all other runs without a fault. Single faults strike
  /// the plain run, and retimed ones are all other runs with one fault.
  enum Tier : std::uint8_t { reordered, single, races, retimed, several, random, tiers };
  struct KeyUse {
    Duration ttl{0};
    std::uint64_t contended = 0, expired = 0;  ///< runs
    bool is_claimed = false;
  };

  std::array<std::uint64_t, tiers> runs{};
  std::array<bool, tiers> is_complete{};
  std::uint64_t orders = 0;    ///< without a fault
  std::uint64_t too_long = 0;  ///< runs
  std::uint64_t digest = 0;
  std::uint64_t untried_faults = 0;  ///< single ones that were never begun
  bool has_write = false;
  std::map<Fault::Kind, std::uint64_t> faults;   ///< the runs that each has struck
  std::map<std::string, KeyUse> keys;            ///< of the plain run
  std::map<std::string, std::uint64_t> effects;  ///< the runs that called each recorder
  /// The first few runs after the plain one in which a line got a new kind of reply, and so may take a new branch.
  std::vector<Schedule> samples;
  std::optional<ExcusedFailure> excused;  ///< the one that took longest
  std::uint64_t excused_runs = 0;
  MeasuredLease lease;
  bool omits_delayed_work = false;
  std::optional<LateFailure> failing_duration;  ///< leases.hpp

  std::uint64_t all_runs() const;
  bool is_all_complete() const;
};

struct SearchSettings {
  std::size_t jobs = 1;
  /// Called on any thread.
  std::function<bool(bool has_minimum)> should_stop;
  std::function<void(std::uint64_t runs, std::size_t queued)> progress;
  bool is_brief = false;  ///< only single faults and reorderings, with Subject::run_briefly
};

/// Returns the first run that fails. Needs: `plain` has a visit.
std::optional<RunRecord> search(const Subject& subject, const RunRecord& plain, const SearchSettings& settings,
                                Coverage& coverage);

/// The same failure with the fewest faults, delays and late starts, and with short and round lengths.
RunRecord shrink(const Subject& subject, RunRecord failed, const RunSettings& settings);

}  // namespace lockstep::application
