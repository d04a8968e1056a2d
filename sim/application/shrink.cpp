#include <algorithm>

#include "sim/application/search.hpp"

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
        shorten(0ns, [i](Schedule& schedule) -> Duration& { return schedule.starts[i]; });
      for (std::size_t i = 0; i < best_.schedule.faults.size(); ++i) {
        shorten(subject_.lengths_of(best_.schedule.faults[i]).first,
                [i](Schedule& schedule) -> Duration& { return schedule.faults[i].length; });
        if (i < best_.schedule.faults.size()) weaken(i);
      }
    }
    return std::move(best_);
  }

 private:
  bool fails(const Schedule& schedule) {
    if (!subject_.admits(schedule) || settings_.should_stop()) return false;
    RunRecord run = subject_.run(subject_.from_zero(schedule), settings_);
    if (!run.failure || !run.failure->is_like(*best_.failure) || !subject_.admits(run)) return false;
    best_ = std::move(run);
    return true;
  }

  void attempt(const std::function<void(Schedule&)>& edit) {
    Schedule schedule = best_.schedule;
    edit(schedule);
    fails(schedule);
  }

  /// A pause that is no longer than jitter is a race.
  void weaken(std::size_t index) {
    if (const Fault& fault = best_.schedule.faults[index];
        fault.kind == Fault::Kind::pause && fault.point.side == Point::Side::before)
      attempt([index](Schedule& schedule) { schedule.faults[index].kind = Fault::Kind::delay; });
  }

  void shorten(Duration least, const std::function<Duration&(Schedule&)>& length_in) {
    Schedule schedule = best_.schedule;
    Duration& length = length_in(schedule);
    const Duration found = length;
    const auto passes = [&](Duration other) {
      length = other;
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
  return Shrinker(subject, std::move(failed), settings).take();
}

}  // namespace lockstep::application
