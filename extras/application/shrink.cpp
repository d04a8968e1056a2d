#include <algorithm>

#include "extras/application/search.hpp"

namespace lockstep::application {
namespace {

/// Ascending, with two significant digits.
std::vector<Duration> round_lengths(Duration least, Duration below) {
  std::vector<Duration> lengths;
  for (Duration unit = 100us, length = 0ns; length < below; length += unit) {
    if (length >= least) lengths.push_back(length);
    if (length == 100 * unit) unit *= 10;
  }
  return lengths;
}

class Shrinker {
 public:
  Shrinker(const Subject& subject, RunRecord failed, const RunSettings& settings)
      : subject_(subject), best_(std::move(failed)), settings_(settings) {}

  RunRecord take() {
    attempt([&](Schedule& schedule) { schedule.seed = subject_.test.seed; });
    attempt([&](Schedule& schedule) { schedule.starts = subject_.test.plain_schedule().starts; });
    for (int round = 0; round < 2; ++round) {
      for (std::size_t i = best_.schedule.faults.size(); i-- > 0;)
        if (i < best_.schedule.faults.size())
          attempt([i](Schedule& schedule) {
            schedule.faults.erase(schedule.faults.begin() + static_cast<std::ptrdiff_t>(i));
          });
      for (std::size_t i = 0; i < best_.schedule.starts.size(); ++i)
        shorten(0ns, best_.schedule.starts[i], [i](Schedule& schedule, Duration start) { schedule.starts[i] = start; });
      for (std::size_t i = 0; i < best_.schedule.faults.size(); ++i) {
        shorten_fault(i, false);
        if (round == 0 && i < best_.schedule.faults.size()) shorten_fault(i, true);
        if (i < best_.schedule.faults.size()) weaken(i);
      }
    }
    return std::move(best_);
  }

 private:
  bool fails(const Schedule& schedule) {
    if (!subject_.admits(schedule) || settings_.should_stop()) return false;
    RunRecord run = subject_.try_out(subject_.from_zero(schedule), settings_);
    if (!run.failure || !run.failure->is_like(*best_.failure) || !subject_.admits(run)) return false;
    best_ = std::move(run);
    return true;
  }

  void attempt(const std::function<void(Schedule&)>& edit) {
    Schedule schedule = best_.schedule;
    edit(schedule);
    if (schedule != best_.schedule) fails(schedule);
  }

  /// A pause that is no longer than jitter is a race.
  void weaken(std::size_t index) {
    if (const Fault& fault = best_.schedule.faults[index];
        fault.kind == Fault::Kind::pause && fault.point.side == Point::Side::before)
      attempt([index](Schedule& schedule) { schedule.faults[index].kind = Fault::Kind::delay; });
  }

  /// `moves_starts`: those who start after it has begun keep their distance from its end.
  void shorten_fault(std::size_t index, bool moves_starts) {
    const Fault fault = best_.schedule.faults[index];
    const Duration begin = best_.visits[best_.strikes[index]].at;
    shorten(subject_.lengths_of(fault).first, fault.length, [&](Schedule& schedule, Duration length) {
      schedule.faults[index].length = length;
      for (Duration& start : schedule.starts)
        if (moves_starts && start > begin) start = std::max(start + length - fault.length, 0ns);
    });
  }

  void shorten(Duration least, Duration found, const std::function<void(Schedule&, Duration)>& set) {
    const auto passes = [&, original = best_.schedule](Duration length) {
      Schedule schedule = original;
      set(schedule, length);
      return !fails(schedule);
    };
    const std::vector<Duration> shorter = round_lengths(least, found);
    if (!shorter.empty() &&
        (!passes(shorter.front()) || std::partition_point(shorter.begin() + 1, shorter.end(), passes) != shorter.end()))
      return;
    if (const Duration rounded = round_lengths(found, 2 * found + 1ms).front(); rounded != found) passes(rounded);
  }

  const Subject& subject_;
  RunRecord best_;
  const RunSettings& settings_;
};

}  // namespace

RunRecord shrink(const Subject& subject, RunRecord failed, const RunSettings& settings) {
  RunRecord best = Shrinker(subject, failed, for_trials_near(failed, settings)).take();
  if (!best.has_skipped && !best.is_hidden_by_skips) return best;
  // After a skip a lease is noticed at once, so the shortest fault may be too short without one.
  for (int tries = 0; tries < 2 && best.schedule != failed.schedule; ++tries) {
    RunRecord exact = subject.run(best.schedule, settings);
    if (exact.failure && failed.failure && exact.failure->is_like(*failed.failure) && subject.admits(exact))
      return exact;
    for (Fault& fault : best.schedule.faults)
      if (fault.length > 10s) fault.length = std::min(2 * fault.length, subject.lengths_of(fault).second);
  }
  return failed;
}

}  // namespace lockstep::application
