#include "extras/application/search.hpp"

#include <algorithm>
#include <numeric>

#include "extras/application/neighbours.hpp"
#include "lab/scenario/batch.hpp"
#include "sim/kernel/random.hpp"

namespace lockstep::application {
namespace {

constexpr std::size_t turn_size = 8, first_races = 64, aimed_per_line = 4;
constexpr std::size_t batch_size = 32, queue_max = 100'000, random_runs = 64, samples_max = 8;
/// The user's own assertion says more than a broken obligation, so the search goes on for so many runs.
constexpr std::uint64_t runs_after_breach = 300;

std::uint64_t hash_of(const Schedule& schedule) {
  std::uint64_t hash = schedule.seed;
  for (const Duration start : schedule.starts) hash = random::mix(hash + static_cast<std::uint64_t>(start.count()));
  for (const auto& [kind, point, length] : schedule.faults) {
    std::uint64_t own = random::hash_of_parts({name_of(kind), point.step});
    for (const std::uint64_t part :
         {point.process, point.nth, static_cast<std::size_t>(point.side), static_cast<std::size_t>(length.count())})
      own = random::mix(own + part);
    hash += own;
  }
  return hash;
}

std::uint64_t kind_of_reply(const Step& step) {
  const bool is_error =
      step.reply.starts_with('-') || step.reply.starts_with("ERROR") || step.reply.ends_with("raises");
  const bool is_nothing = step.reply == "0" || step.reply == "[]" || step.reply == "0 rows" || step.reply == "false" ||
                          step.reply.starts_with("(nil");
  return random::hash_of_parts({step.place, step.name, is_error ? "error" : is_nothing ? "nothing" : "value"});
}

class Search {
 public:
  Search(const Subject& subject, const SearchSettings& settings, Coverage& coverage)
      : subject_(subject), settings_(settings), coverage_(coverage) {}

  std::optional<RunRecord> run(const RunRecord& plain) {
    coverage_.is_complete.fill(true);
    for (const Step& step : plain.steps)
      for (const Access& access : step.accesses) {
        Coverage::KeyUse& use = coverage_.keys[access.key];
        use.is_claimed |= access.claims;
        if (access.deadline != never) use.ttl = std::max(use.ttl, access.deadline - step.at);
      }
    starts_[0] = plain.schedule.starts;
    take(Coverage::reordered, {plain, partial_order_of(subject_.test, plain)});
    if (const auto staggered = is_over() ? std::nullopt : staggered_schedule(subject_, plain, {.should_stop = [this] {
                                                                               return settings_.should_stop(false);
                                                                             }})) {
      starts_[1] = staggered->starts;
      enqueue(Coverage::reordered, {.schedule = *staggered, .is_staggered = true});
    }
    for (std::uint64_t i = 0; i < random_runs; ++i) enqueue(Coverage::random, {random_schedule(subject_, plain, i)});
    while (!has_all_single_changes() && !is_over()) run_single_changes();
    while (!settings_.is_brief && !has_minimum() && !is_over()) run_some(Coverage::races, turn_size);
    while (!settings_.is_brief && queued() > 0 && !is_over())
      for (const Tier tier :
           {Coverage::races, Coverage::retimed, Coverage::several, Coverage::retimed, Coverage::random})
        if (!is_over()) run_some(tier, batch_size);
    if (failed_ && failed_->schedule.fault_count() > 0) look_for_failure_without_fault();
    auto& is_complete = coverage_.is_complete;
    for (std::size_t tier = 0; tier < Coverage::tiers; ++tier) is_complete[tier] &= queues_[tier].empty();
    coverage_.untried_faults = queues_[Coverage::single].size();
    is_complete[Coverage::races] &= is_complete[Coverage::reordered];
    is_complete[Coverage::retimed] &= is_complete[Coverage::races] && is_complete[Coverage::single];
    is_complete[Coverage::several] &= is_complete[Coverage::retimed];
    return std::move(failed_);
  }

 private:
  using Tier = Coverage::Tier;
  struct Done {
    RunRecord run;
    PartialOrder order{};
    bool is_stopped = false, is_staggered = false;
  };

  std::size_t queued() const {
    return std::accumulate(queues_.begin(), queues_.end(), std::size_t{0},
                           [](std::size_t sum, const auto& queue) { return sum + queue.size(); });
  }

  bool is_over() const {
    if (failed_ &&
        (failed_->failure->kind != Failure::Kind::obligation || coverage_.all_runs() > failed_at_ + runs_after_breach))
      return true;
    return coverage_.all_runs() >= subject_.test.max_runs || settings_.should_stop(has_minimum());
  }

  bool has_all_single_changes() const {
    return queues_[Coverage::single].empty() && queues_[Coverage::reordered].empty() && aimed_pauses() == 0;
  }
  /// What the default budget grows for.
  bool has_minimum() const {
    return has_all_single_changes() &&
           (queues_[Coverage::races].empty() || coverage_.runs[Coverage::races] >= first_races);
  }
  std::uint64_t aimed_pauses() const { return queues_[Coverage::retimed].count(0); }
  std::uint64_t runs_without_fault() const {
    return coverage_.runs[Coverage::reordered] + coverage_.runs[Coverage::races];
  }

  /// Only the faults are needed for a verdict, so they get what `max_runs` leaves for them, and later the greater
  /// share.
  void run_single_changes() {
    const std::uint64_t left = subject_.test.max_runs - coverage_.all_runs(), faults = queues_[Coverage::single].size();
    const std::uint64_t reorderings = faults == 0 ? batch_size : turn_size;
    run_some(Coverage::reordered, left < faults ? reorderings : std::min(reorderings, left - faults));
    if (!is_over())
      run_some(Coverage::single,
               runs_without_fault() < first_races && !queues_[Coverage::reordered].empty() ? turn_size : batch_size);
    if (queues_[Coverage::single].empty() && !is_over())
      run_some(Coverage::retimed, std::min<std::uint64_t>(aimed_pauses(), batch_size));
  }

  /// A failure that needs no fault should be found as such.
  void look_for_failure_without_fault() {
    std::optional<RunRecord> with_fault = std::exchange(failed_, std::nullopt);
    for (const Tier tier : {Coverage::reordered, Coverage::races})
      while (!queues_[tier].empty() && runs_without_fault() < first_races && !is_over() && !settings_.should_stop(true))
        run_some(tier, turn_size);
    if (!failed_ || !failed_->failure || failed_->failure->kind == Failure::Kind::obligation)
      failed_ = std::move(with_fault);
  }

  bool is_single_reordering(const Neighbour& next) const {
    const std::vector<Duration>&usual = starts_[next.is_staggered ? 1 : 0], &starts = next.schedule.starts;
    std::map<Duration, std::size_t> moved_by;
    std::size_t together = 0;
    for (std::size_t i = 0; i < starts.size(); ++i) together = std::max(together, ++moved_by[starts[i] - usual[i]]);
    return next.schedule.faults.size() + starts.size() - together <= 1;
  }

  void enqueue(Tier tier, Neighbour neighbour) {
    if (reached_.contains(neighbour.goal) || !planned_.insert(hash_of(neighbour.schedule)).second) return;
    auto& queue = queues_[tier];
    const std::size_t delays = neighbour.schedule.faults.size() - neighbour.schedule.fault_count();
    const std::size_t rank =
        uses_[neighbour.label]++ + (tier == Coverage::races || tier == Coverage::reordered ? 0 : delays);
    const bool goes_first = neighbour.is_aimed && rank < aimed_per_line;
    queue.emplace(goes_first ? 0 : rank + 1, std::move(neighbour));
    if (queue.size() <= queue_max) return;
    queue.erase(std::prev(queue.end()));
    coverage_.is_complete[tier] = false;
  }

  void run_some(Tier tier, std::uint64_t most) {
    const bool is_deeper = has_minimum();
    const std::size_t size = std::min<std::uint64_t>(most, subject_.test.max_runs - coverage_.all_runs());
    std::vector<Neighbour> batch;
    std::set<std::uint64_t> goals;
    auto& queue = queues_[tier];
    for (auto next = queue.begin(); next != queue.end() && batch.size() < size;) {
      const std::uint64_t goal = next->second.goal;
      if (goal != 0 && !reached_.contains(goal) && !goals.insert(goal).second) {
        ++next;  // it is needed only if the other misses
        continue;
      }
      if (!reached_.contains(goal)) batch.push_back(std::move(next->second));
      next = queue.erase(next);
    }
    std::atomic<std::size_t> first_failure = none;
    run_batch<Done>(
        batch.size(), settings_.jobs,
        [&](std::size_t i) {
          const auto should_stop = [&] { return first_failure < i || settings_.should_stop(is_deeper); };
          if (should_stop()) return Done{.is_stopped = true};
          const RunSettings settings{.should_stop = should_stop};
          Done done{settings_.is_brief ? subject_.run_briefly(batch[i].schedule, settings)
                                       : subject_.run(batch[i].schedule, settings)};
          done.is_stopped = done.run.is_cut_short && should_stop();
          done.is_staggered = batch[i].is_staggered;
          done.order = partial_order_of(subject_.test, done.run);
          if (done.run.failure && done.run.failure->kind != Failure::Kind::obligation && subject_.admits(done.run))
            first_failure = std::min(first_failure.load(), i);
          return done;
        },
        [&](std::size_t i, Done&& done) {
          if (!batch[i].can_miss && batch[i].goal != 0) reached_.insert(batch[i].goal);
          take(tier, std::move(done));
          settings_.progress(coverage_.all_runs(), queued());
        });
  }

  void take(Tier tier, Done done) {
    const RunRecord& run = done.run;
    if (failed_ && failed_->failure->kind != Failure::Kind::obligation) return;
    if (done.is_stopped || (run.is_cut_short && !run.failure)) {
      coverage_.is_complete[tier] = false;
      coverage_.too_long += done.is_stopped ? 0 : 1;
      return;
    }
    if (!subject_.admits(run)) return;
    const bool is_plain = coverage_.all_runs() == 0;
    count(tier, run);
    if (coverage_.samples.size() < samples_max && has_new_reply(run) && !is_plain)
      coverage_.samples.push_back(run.schedule);
    if (run.failure && (!failed_ || run.failure->kind != Failure::Kind::obligation)) {
      failed_ = run;
      failed_at_ = coverage_.all_runs();
    }
    if (tier == Coverage::random) return;
    // The same order is another state where the clocks read differently.
    const std::uint64_t salt = done.is_staggered ? 2 : 0;
    for (const Race& race : done.order.races) reached_.insert(race.order + salt);
    if (tier == Coverage::reordered) plan_single_delays(done);
    if (!signatures_.insert(done.order.signature + salt + (has_longest_fault(subject_, run) ? 1 : 0)).second) return;
    const std::size_t faults = run.schedule.fault_count();
    const Tier own = faults == 0 ? Coverage::races : faults == 1 ? Coverage::retimed : Coverage::several;
    coverage_.orders += faults == 0 && !done.is_staggered ? 1 : 0;
    coverage_.is_complete[own] &= done.order.is_whole;
    for (Neighbour& next : retimed(subject_, run, done.order)) {
      if (next.can_miss && (own == Coverage::races || subject_.test.processes.size() > 2)) next.goal = 0;
      next.is_staggered = done.is_staggered;
      next.is_aimed &= tier == Coverage::single;
      // What deeper runs find is deeper too, so that the single reorderings come to an end.
      const bool is_single = tier == Coverage::reordered && is_single_reordering(next);
      enqueue(is_single ? Coverage::reordered : own, std::move(next));
    }
    if (done.is_staggered) return;
    for (Neighbour& next : with_further_fault(subject_, run, done.order)) {
      const std::uint64_t goal = std::exchange(next.goal, 0);
      if (reached_.insert(goal).second || is_plain)
        enqueue(is_plain ? Coverage::single : faults == 0 ? Coverage::retimed : Coverage::several, std::move(next));
    }
  }

  void plan_single_delays(const Done& done) {
    const Schedule& schedule = done.run.schedule;
    if (schedule.starts != starts_[done.is_staggered ? 1 : 0]) return;
    // Copies of one function reach the same state. So does a longer delay, if the rival waits for the late request.
    std::uint64_t state = done.order.signature + (done.is_staggered ? 1 : 0);
    for (const std::size_t strike : done.run.strikes) {
      const auto& [point, at, step, place] = done.run.visits[strike];
      state = random::mix(state + random::hash(point.step) + point.nth) + subject_.test.processes[point.process].group;
      state = random::mix(state) + done.order.prefix[step];
    }
    if (!delayed_.insert(state).second) return;
    for (Neighbour& next : with_single_delay(subject_, done.run, done.order)) {
      next.is_staggered = done.is_staggered;
      enqueue(Coverage::reordered, std::move(next));
    }
  }

  bool has_new_reply(const RunRecord& run) {
    const std::size_t known = replies_.size();
    for (const Step& step : run.steps)
      if (step.is_request() && step.at != never) replies_.insert(kind_of_reply(step));
    return replies_.size() > known;
  }

  void count(Tier tier, const RunRecord& run) {
    ++coverage_.runs[tier];
    coverage_.digest = random::mix(coverage_.digest ^ run.digest);
    if (run.excused) {
      ++coverage_.excused_runs;
      if (!coverage_.excused || coverage_.excused->holds_with < run.excused->holds_with)
        coverage_.excused = run.excused;
    }
    std::set<std::uint64_t*> counters;
    for (const Fault& fault : run.schedule.faults) counters.insert(&coverage_.faults[fault.kind]);
    std::map<std::string, std::size_t> holders;
    for (const std::size_t index : run.order) {
      const Step& step = run.steps[index];
      if (step.at > run.end) break;
      coverage_.has_write |=
          step.process < run.schedule.starts.size() &&
          std::any_of(step.accesses.begin(), step.accesses.end(), std::mem_fn(&Access::changes_value));
      if (step.kind == Step::Kind::effect) counters.insert(&coverage_.effects[step.name]);
      for (const Access& access : step.accesses)
        if (const auto key = coverage_.keys.find(access.key); key != coverage_.keys.end()) {
          if (step.kind == Step::Kind::expiry) counters.insert(&key->second.expired);
          if (!access.existed) holders[access.key] = step.process;
          if (step.is_request() && holders[access.key] != step.process) counters.insert(&key->second.contended);
        }
    }
    for (std::uint64_t* counter : counters) ++*counter;
  }

  const Subject& subject_;
  const SearchSettings& settings_;
  Coverage& coverage_;
  std::array<std::multimap<std::size_t, Neighbour>, Coverage::tiers> queues_;
  std::map<std::uint64_t, std::size_t> uses_;
  std::set<std::uint64_t> planned_, reached_, signatures_, replies_, delayed_;
  std::optional<RunRecord> failed_;
  std::uint64_t failed_at_ = 0;
  std::array<std::vector<Duration>, 2> starts_;  // of the plain and the staggered schedule
};

}  // namespace

std::uint64_t Coverage::all_runs() const { return std::accumulate(runs.begin(), runs.end(), std::uint64_t{0}); }
bool Coverage::is_all_complete() const { return std::count(is_complete.begin(), is_complete.end(), false) == 0; }

std::optional<RunRecord> search(const Subject& subject, const RunRecord& plain, const SearchSettings& settings,
                                Coverage& coverage) {
  return Search(subject, settings, coverage).run(plain);
}

}  // namespace lockstep::application
