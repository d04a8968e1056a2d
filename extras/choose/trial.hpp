// One trial: how likely is it that this job runs twice through one kind of incident?
//
// A pause of half a minute is too rare to wait for. But whatever a pause breaks, a longer one breaks too. So a trial
// fixes the job and the moment, finds by bisection the shortest pause that causes a duplicate, and reads the
// probability of one that long from the distribution (conditional Monte Carlo). That pause stands for the longest of
// the job; shorter ones occur around it at their own rate. Overruns, partitions and clock skew are searched in the same
// way. A server crash has no length to search: its moment is drawn, with extra weight just after the grant.
//
// Trial i has the same numbers under every lock: point i of a low-discrepancy sequence.
#pragma once

#include <optional>
#include <vector>

#include "extras/choose/trial_scenario.hpp"
#include "extras/choose/trials.hpp"

namespace lockstep::choose {

struct TrialResult {
  /// An estimate of the duplicates per job; of a leader, per month.
  double duplicates = 0;
  bool is_harmed = false;
  bool is_harmed_when_fenced = false;
  Duration threshold{0};  ///< the shortest incident that caused one, of pauses by itself (else Duration::max());
                          ///< of a server crash, its time after the grant
  Example example;
};

class Trial {
 public:
  /// Needs: `system` and `option` outlive it.
  /// Errors: UnsupportedOption; TooMuchWork from whatever runs.
  Trial(const JobSystem& system, const Option& option, Incident incident);

  TrialResult measure(std::uint64_t number);
  /// The longest wait for the lock after its holder died; nothing: it never became free. Needs: kills_holder().
  std::optional<Duration> recovery_time(std::uint64_t samples);
  /// Uncontended acquire latencies, sorted.
  std::vector<Duration> latencies(std::uint64_t samples);
  Scenario scenario_of(const Example& example, bool fenced) const;

  /// Incidents per job that are long enough to matter: bounds the estimate when no trial finds a duplicate.
  double exposure() const;
  std::uint64_t runs() const { return runs_; }
  std::uint64_t events() const { return events_; }

 private:
  enum class Until : std::uint8_t { grant, duplicate, end };
  struct Seen;
  /// A range of quantiles of the job duration, and the probability with which trials draw from it.
  struct Band {
    double from = 0;
    double width = 0;
    double chance = 0;
  };
  struct Drawn {
    TrialNumbers numbers;
    double weight = 1;
  };

  void weigh_bands();
  double danger_of(Duration length) const;
  Drawn draw(const Example& example) const;
  Duration size_at(double severity) const;
  double chance_of(Duration length, double severity) const;
  double late_share(Duration lateness) const;
  double chance_of_late_host(const TrialNumbers& numbers, Duration threshold) const;
  void fill(Scenario& scenario, const Example& example) const;
  void add_shorter_pauses(Scenario& scenario, const Example& example, Duration work) const;
  Seen observe(const Scenario& scenario, Until until);
  Seen probe(Scenario& scenario, Example& example, Until until);
  bool fails_without_incident(const Example& example);
  double bisect(Example& example);
  bool is_orphaned_by_acquire();
  void shorten_single_pause(const Example& example);

  const JobSystem* system_;
  const Option* option_;
  Incident incident_;
  Scenario plain_;
  std::optional<Scenario> fenced_;
  std::vector<Band> bands_;
  std::vector<Duration> pauses_;  ///< evenly spaced quantiles
  /// Of an uneven or delayed schedule: the ticks that run, by the time to the next.
  std::vector<std::pair<Duration, std::size_t>> ticks_;
  Duration shortest_gap_{0};
  double severity_max_ = 0;
  Duration single_pause_ = Duration::max();  ///< the shortest so far
  std::uint64_t runs_ = 0;
  std::uint64_t events_ = 0;
};

/// It repeats a scheduled run that has finished, so no write is stale. All other incidents make two runs overlap.
bool repeats_a_tick(Incident incident);

/// What the estimates of trials are multiplied by to give a month.
double trials_a_month(const JobSystem& system);
/// The same, without the ticks that are skipped because the lock is held.
double runs_a_month(const JobSystem& system, const Option& option);

}  // namespace lockstep::choose
