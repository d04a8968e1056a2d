#include "extras/application/neighbours.hpp"

#include <algorithm>
#include <utility>

#include "extras/application/postgres/conflicts.hpp"
#include "extras/application/step_relations.hpp"
#include "sim/kernel/random.hpp"

namespace lockstep::application {
namespace {

std::size_t last_fault_of(const RunRecord& run) {
  for (std::size_t i = run.strikes.size(); i-- > 0;)
    if (run.schedule.faults[i].kind != Fault::Kind::delay) return i;
  return none;
}

std::uint64_t label_of(const Step& step) { return random::hash_of_parts({step.place, step.name}); }

std::uint64_t label_of(Fault::Kind kind, const Visit& visit) {
  return random::hash_of_parts({name_of(kind), visit.place, visit.point.step}) +
         static_cast<std::uint64_t>(visit.point.side);
}

std::uint64_t label_of_faults(const RunRecord& run) {
  std::uint64_t label = 0;
  for (std::size_t i = 0; i < run.strikes.size(); ++i)
    if (const Fault::Kind kind = run.schedule.faults[i].kind; kind != Fault::Kind::delay)
      label = random::mix(label + label_of(kind, run.visits[run.strikes[i]]));
  return label;
}

/// Later delays were aimed at what will now be different.
Schedule without_delays_after(Duration time, const RunRecord& run, Schedule schedule) {
  for (std::size_t i = run.strikes.size(); i-- > 0;)
    if (schedule.faults[i].kind == Fault::Kind::delay && run.visits[run.strikes[i]].at > time)
      schedule.faults.erase(schedule.faults.begin() + static_cast<std::ptrdiff_t>(i));
  return schedule;
}

bool can_strike(Fault::Kind kind, const Visit& visit, const RunRecord& run) {
  using enum Fault::Kind;
  using Side = Point::Side;
  const Side side = visit.point.side;
  if (side == Side::waking) return kind == crash || kind == pause;
  const Step& step = run.steps[visit.step];
  switch (kind) {
    case crash:
      return true;
    case pause:  // the adapter has started the timeout of a request before it is sent
      return side == Side::after || (side == Side::before && !step.can_block);
    case failed_effect:
      return step.kind == Step::Kind::effect && side != Side::during;
    case slow_effect:
      return step.kind == Step::Kind::effect && side != Side::after;
    case disconnect:
      return step.is_on_connection() && side != Side::during;
    case data_loss:
      return side != Side::during;
    case delay:
      break;
  }
  return side == Side::before;
}

/// A plain write commits late, yet no step notices. Such a run is like one without that delay, and leads nowhere new.
bool has_idle_commit_delay(const RunRecord& run) {
  for (std::size_t i = 0; i < run.strikes.size(); ++i) {
    const Fault& fault = run.schedule.faults[i];
    if (fault.kind != Fault::Kind::delay || fault.point.side != Point::Side::during) continue;
    const std::size_t write = run.visits[run.strikes[i]].step;
    for (auto next = std::find(run.order.begin(), run.order.end(), write); next != run.order.end(); ++next) {
      const Step& step = run.steps[*next];
      if (step.request == write && step.side == Point::Side::during && step.at == run.steps[write].at + fault.length)
        return true;
      if (*next != write && postgres::notices_uncommitted(step.accesses) &&
          !conflicting_keys(step, run.steps[write]).empty())
        break;
    }
  }
  return false;
}

class Retimer {
 public:
  Retimer(const Subject& subject, const RunRecord& run, const PartialOrder& order)
      : subject_(subject), run_(run), order_(order), fault_(last_fault_of(run)), label_(label_of_faults(run)) {
    for (std::size_t i = 0; i < run.schedule.starts.size(); ++i) presences_.push_back(subject.presence_of(i, run));
  }

  std::vector<Neighbour> take() {
    if (has_longest_fault(subject_, run_)) {
      start_rivals_late();
      end_fault_sooner();
    }
    for (const Race& race : order_.races)
      if (fault_ == none || run_.steps[race.second].at >= begin_of(fault_)) reverse(race);
    return std::move(found_);
  }

 private:
  Duration begin_of(std::size_t fault) const { return run_.visits[run_.strikes[fault]].at; }

  bool offer(Schedule schedule, Duration changed_at, std::uint64_t label, std::uint64_t goal = 0,
             bool can_miss = false) {
    schedule = subject_.from_zero(without_delays_after(changed_at, run_, std::move(schedule)));
    if (!subject_.admits(schedule)) return false;
    found_.push_back({std::move(schedule), random::mix(label_ + label), goal, can_miss});
    return true;
  }

  void reverse(const Race& race) {
    const Step &first = run_.steps[race.first], &second = run_.steps[race.second];
    const Duration gap = second.at - first.at + 1us;
    const auto offer_it = [&](const std::optional<Schedule>& schedule, std::uint64_t way) {
      return schedule &&
             offer(*schedule, second.sent, random::mix(label_of(first)) + label_of(second) + way, race.reversed, true);
    };
    if (first.commits_at_once) overlap(race);
    if (offer_it(delayed(first, gap), 0) || first.process == second.process) return;
    offer_it(moved(first, gap), 1);
    offer_it(moved(second, -gap), 2);
  }

  /// Puts the second step between an autocommit write and its commit. To a plain query, that is as before the write.
  void overlap(const Race& race) {
    const Step &first = run_.steps[race.first], &second = run_.steps[race.second];
    if (!postgres::notices_uncommitted(second.accesses)) return;
    const Duration gap = second.at - first.at;
    const auto offer_it = [&](std::optional<Schedule> schedule, Duration delay) {
      if (!schedule) return false;
      schedule->faults.push_back(
          {Fault::Kind::delay, {first.process, Point::Side::during, first.name, first.nth}, delay});
      return offer(*schedule, second.sent, random::mix(label_of(first)) + label_of(second) + 3, random::mix(race.order),
                   fault_ == none || presences_.size() > 2);
    };
    if (offer_it(run_.schedule, gap + 1us) || first.process == second.process) return;
    offer_it(moved(first, gap - 1us), 2us);
    offer_it(moved(second, 1us - gap), 2us);
  }

  std::optional<Schedule> delayed(const Step& late, Duration by) const {
    const Step& step = late.request == none ? late : run_.steps[late.request];
    if (!step.is_request()) return std::nullopt;
    Schedule schedule = run_.schedule;
    const Point point{step.process, late.side, step.name, step.nth};
    for (Fault& fault : schedule.faults)
      if (fault.point == point && (fault.kind == Fault::Kind::delay || fault.kind == Fault::Kind::pause) &&
          fault.length + by <= subject_.lengths_of(fault).second) {
        fault.length += by;
        return schedule;
      }
    schedule.faults.push_back({Fault::Kind::delay, point, by});
    return schedule;
  }

  /// By the length of the last fault of its process that allows it, or else by its start.
  std::optional<Schedule> moved(const Step& step, Duration by) const {
    if (step.process == none) return std::nullopt;
    Schedule schedule = run_.schedule;
    for (std::size_t i = run_.strikes.size(); i-- > 0;) {
      Fault& fault = schedule.faults[i];
      if (fault.point.process != step.process || begin_of(i) > step.sent ||
          (fault.kind == Fault::Kind::delay && by > 0ns))
        continue;
      if (const auto [least, most] = subject_.lengths_of(fault);
          fault.length + by >= least && fault.length + by <= most) {
        fault.length += by;
        return schedule;
      }
    }
    const Duration start = schedule.starts[step.process] += by;
    for (std::size_t other = 0; other < presences_.size(); ++other)
      if (other != step.process && start <= presences_[other] + jitter) return schedule;
    return std::nullopt;
  }

  /// A lease that is a timestamp in a value expires without any step to aim at.
  void start_rivals_late() {
    const Fault& fault = run_.schedule.faults[fault_];
    const Duration begin = begin_of(fault_);
    const Duration length = fault.kind == Fault::Kind::crash ? subject_.longest(fault.kind) : fault.length;
    for (std::size_t rival = 0; rival < presences_.size(); ++rival) {
      if (rival == fault.point.process) continue;
      const Duration life = presences_[rival] - run_.schedule.starts[rival];
      std::uint64_t way = 0;
      for (const Duration after : {length - life - jitter, length / 2, Duration(latency)}) {
        Schedule schedule = run_.schedule;
        // At a round time, the rival's answers are in the cache for the faults at the next points too.
        const Duration grid = after > 10 * jitter ? jitter : 1us;
        schedule.starts[rival] = (begin + after) / grid * grid;
        if (++way; after > 0ns) offer(std::move(schedule), begin, way + 4 * subject_.test.processes[rival].group);
      }
    }
  }

  void end_fault_sooner() {
    const Fault& fault = run_.schedule.faults[fault_];
    const Duration begin = begin_of(fault_);
    Duration next = begin + fault.length;  // when its process acts again
    const Step* resumed = nullptr;
    for (const std::size_t index : run_.order)
      if (const Step& step = run_.steps[index];
          step.is_request() && step.process == fault.point.process && step.at >= next) {
        next = step.at;
        resumed = &step;
        break;
      }
    for (const std::size_t index : run_.order) {
      const Step& step = run_.steps[index];
      if (step.at <= begin || step.at >= next || order_.is_repeat[index] || step.accesses.empty()) continue;
      Schedule schedule = run_.schedule;
      schedule.faults[fault_].length -= next - step.at - 1us;
      std::uint64_t shared = 0;  // in the label, since one line may send all commands
      if (fault.kind == Fault::Kind::pause && step.at > begin + jitter && resumed != nullptr && changes_data(step))
        for (const std::string& key : conflicting_keys(step, *resumed)) shared += random::hash(key);
      if (offer(std::move(schedule), step.at, label_of(step) + shared, random::mix(order_.prefix[index])))
        found_.back().is_aimed = shared != 0;
    }
  }

  const Subject& subject_;
  const RunRecord& run_;
  const PartialOrder& order_;
  std::size_t fault_;
  std::uint64_t label_;
  std::vector<Duration> presences_;
  std::vector<Neighbour> found_;
};

}  // namespace

bool has_longest_fault(const Subject& subject, const RunRecord& run) {
  const std::size_t last = last_fault_of(run);
  return last != none && run.schedule.faults[last].length == subject.lengths_of(run.schedule.faults[last]).second;
}

std::vector<Neighbour> retimed(const Subject& subject, const RunRecord& run, const PartialOrder& order) {
  if (has_idle_commit_delay(run)) return {};
  return Retimer(subject, run, order).take();
}

std::vector<Neighbour> with_single_delay(const Subject& subject, const RunRecord& run, const PartialOrder& order) {
  std::vector<Neighbour> found;
  const std::vector<Fault>& faults = run.schedule.faults;
  if (faults.size() > 1 || run.schedule.fault_count() > 0) return found;
  const auto end = run.order.begin() + static_cast<std::ptrdiff_t>(std::min(run.order.size(), ordered_steps_max));
  for (auto first = run.order.begin(); first != end; ++first) {
    const Step& late = run.steps[*first];
    const Point point{late.process, Point::Side::before, late.name, late.nth};
    if (!late.is_request() || late.process >= run.schedule.starts.size() ||
        (faults.empty() ? order.is_repeat[*first] : faults[0].point != point))
      continue;
    for (auto second = first + 1; second != end && run.steps[*second].at <= std::min(late.at + jitter, run.end);
         ++second) {
      const Step& rival = run.steps[*second];
      if (rival.process == late.process || order.is_repeat[*second] || conflicting_keys(late, rival).empty()) continue;
      Schedule schedule = run.schedule;
      if (faults.empty()) schedule.faults.push_back({Fault::Kind::delay, point, 0ns});
      schedule.faults[0].length += rival.at - late.at + 1us;
      if (subject.admits(schedule))
        found.push_back({std::move(schedule), random::mix(random::mix(label_of(late)) + label_of(rival))});
      break;
    }
  }
  return found;
}

std::vector<Neighbour> with_further_fault(const Subject& subject, const RunRecord& run, const PartialOrder& order) {
  std::vector<Neighbour> found;
  if (run.schedule.fault_count() >= subject.test.max_faults) return found;
  const std::size_t last = last_fault_of(run), from = last == none ? 0 : run.strikes[last] + 1;
  // Of a process's timers, the last before each of its requests, and before its end.
  std::vector<const Visit*> next_visits(run.visits.size()), upcoming(run.schedule.starts.size());
  for (std::size_t i = run.visits.size(); i-- > 0;)
    next_visits[i] = std::exchange(upcoming[run.visits[i].point.process], &run.visits[i]);
  for (const auto& [kind, bound] : subject.test.menu)
    for (const bool is_before : {true, false})
      for (std::size_t i = from; i < run.visits.size(); ++i) {
        const Visit &visit = run.visits[i], *next = next_visits[i];
        if ((visit.point.side == Point::Side::before) != is_before || !can_strike(kind, visit, run)) continue;
        const std::size_t step = visit.step != none || next == nullptr ? visit.step : next->step;
        if (step == none ? next != nullptr : order.is_repeat[step]) continue;
        // Only a pause can tell two points of one instant apart, since the process may read a clock between them.
        if ((kind == Fault::Kind::crash || kind == Fault::Kind::data_loss) && !is_before && next != nullptr &&
            next->at == visit.at && next->point.side == Point::Side::before && !order.is_repeat[next->step])
          continue;
        const auto [least, most] = subject.lengths_of({kind, visit.point});
        for (const Duration length : std::set{kind == Fault::Kind::crash ? least : most, most}) {
          Schedule schedule = without_delays_after(visit.at, run, run.schedule);
          schedule.faults.push_back({kind, visit.point, length});
          const std::uint64_t label = random::mix(label_of(kind, visit)) + (length == most ? 0 : 1);
          if (subject.admits(schedule))
            found.push_back({std::move(schedule), label + label_of_faults(run),
                             label + (step == none ? order.signature : order.prefix[step])});
        }
      }
  // Runs that wait for a lease are slow, so the likeliest faults go first.
  if (subject.test.lease > 0ns)
    std::stable_partition(found.begin(), found.end(), [&](const Neighbour& one) {
      return subject.test.recorders.contains(one.schedule.faults.back().point.step);
    });
  return found;
}

std::optional<Schedule> staggered_schedule(const Subject& subject, const RunRecord& plain,
                                           const RunSettings& settings) {
  Schedule staggered = plain.schedule, shifted = plain.schedule;
  for (std::size_t i = 0; i < staggered.starts.size(); ++i) {
    if (!subject.test.processes[i].start) staggered.starts[i] = static_cast<int>(i) * 1ms;
    shifted.starts[i] += 1ms;
  }
  if (staggered == plain.schedule) return std::nullopt;
  const auto content_of = [](const RunRecord& run) {
    std::uint64_t sum = 0;
    for (const Step& step : run.steps) sum += step.process < run.schedule.starts.size() ? step.content : 0;
    return sum;
  };
  if (content_of(subject.replay(shifted, settings)) == content_of(plain)) return std::nullopt;
  return staggered;
}

Schedule random_schedule(const Subject& subject, const RunRecord& plain, std::uint64_t number) {
  const Test& test = subject.test;
  auto draw = [key = random::squares_key(random::mix(test.seed) + number), draws = std::uint64_t{0}](
                  std::size_t limit) mutable { return random::scale(random::squares(++draws, key), limit); };
  // Short ones are as likely as long ones.
  const auto up_to = [&draw](Duration most) {
    const auto scale = static_cast<std::size_t>(most / 1us) >> draw(8);
    return static_cast<std::int64_t>(draw(scale + 1)) * 1us;
  };
  Schedule schedule = test.plain_schedule();
  schedule.seed = draw(1'000'000);
  for (std::size_t i = 0; i < schedule.starts.size(); ++i)
    if (!test.processes[i].start) schedule.starts[i] = up_to(plain.end);
  const auto add = [&](Fault::Kind kind) {
    const Visit& visit = plain.visits[draw(plain.visits.size())];
    const auto [least, most] = subject.lengths_of({kind, visit.point});
    schedule.faults.push_back({kind, visit.point, least + up_to(std::max(most - least, 0ns))});
    if (!can_strike(kind, visit, plain) || !subject.admits(schedule)) schedule.faults.pop_back();
  };
  for (std::size_t tries = draw(8); tries > 0; --tries) add(Fault::Kind::delay);
  for (std::size_t tries = test.menu.empty() ? 0 : draw(4 * test.max_faults + 1); tries > 0; --tries)
    add(std::next(test.menu.begin(), static_cast<std::ptrdiff_t>(draw(test.menu.size())))->first);
  return subject.from_zero(std::move(schedule));
}

}  // namespace lockstep::application
