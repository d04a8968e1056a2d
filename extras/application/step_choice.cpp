#include "extras/application/step_choice.hpp"

#include <utility>

#include "extras/application/step_relations.hpp"

namespace lockstep::application {
namespace {

bool waits_for_lock(const Step& step) {
  return step.is_request() && std::any_of(step.accesses.begin(), step.accesses.end(),
                                          [](const Access& access) { return access.key == sql_key("waits"); });
}

class StepChooser {
 public:
  StepChooser(const std::vector<ToldStep>& all, const RunRecord& run, std::size_t count)
      : all_(all), run_(run), count_(count) {
    for (std::size_t row = all.size(); row-- > 0;)
      if (!all[row].is_remark) rows_[latest_first_.emplace_back(all[row].step - run.steps.data())] = row;
  }

  /// In the order of importance, until there is no room.
  std::vector<ToldStep> take(const Cause& cause) {
    for (const Cause::Side& side : cause.sides) add(side.index);
    add_faults();
    add_what_failure_saw();
    add_first(latest(waits_for_lock), 2);  // both sides of a deadlock
    for (const Cause::Side& side : cause.sides) add_uses_like(side.step, 2);
    for (const Cause::Side& side : cause.sides) add_claims_around(side.index);
    for (const Cause::Side& side : cause.sides) add_write_after_read(side.index);
    add_expiries_in_pauses();
    add_last_effects(cause);
    for (const Cause::Side& side : cause.sides) add_later_writes(side.index);
    add_remarks();
    // An order of effects is only how an earlier race shows.
    if (std::none_of(cause.sides.begin(), cause.sides.end(),
                     [](const Cause::Side& side) { return side.step.is_on_connection(); })) {
      add_stale_reads();
      add_predecessors();
    }
    add_overtaking_steps();
    // How a statement that has waited ends.
    for (const std::size_t part : latest([](const Step& step) { return !step.reply.empty(); }))
      if (const auto row = rows_.find(run_.steps[part].request);
          row != rows_.end() && chosen_.contains(row->second) && !run_.steps[row->first].reply.empty())
        add(part);
    std::vector<ToldStep> shown;
    for (const std::size_t row : chosen_) shown.push_back(all_[row]);
    return shown;
  }

 private:
  void add_row(std::size_t row) {
    if (chosen_.size() < count_) chosen_.insert(row);
  }
  void add(std::size_t step) {
    if (!rows_.contains(step)) return;
    if (!run_.steps[step].place.empty()) add(run_.steps[step].request);
    add_row(rows_.at(step));
  }
  void add_first(const StepList& steps, std::size_t most) {
    for (std::size_t i = 0; i < std::min(most, steps.size()); ++i) add(steps[i]);
  }

  StepList latest(const std::function<bool(const Step&)>& is_wanted) const {
    StepList steps = latest_first_;
    std::erase_if(steps, [&](std::size_t step) { return !is_wanted(run_.steps[step]); });
    return steps;
  }

  /// Without commits, which name no row.
  StepList uses_of_data(const Step& model, bool writes) const {
    const auto data = data_of(model);
    StepList steps = latest([&](const Step& step) {
      const auto own = data_of(step);
      return step.kind != Step::Kind::continuation && step.name != "COMMIT" &&
             std::any_of(own.begin(), own.end(),
                         [&](const auto& use) { return use.second == writes && data.contains(use.first); });
    });
    const Duration at = std::min(model.at, run_.end);
    std::stable_sort(steps.begin(), steps.end(), [&](std::size_t one, std::size_t other) {
      return std::chrono::abs(run_.steps[one].at - at) < std::chrono::abs(run_.steps[other].at - at);
    });
    return by_likeness(run_, std::move(steps), model);
  }

  void add_uses_like(const Step& model, std::size_t most) {
    if (model.kind == Step::Kind::continuation || model.name == "COMMIT") return;
    for (const bool writes : {false, true}) add_first(uses_of_data(model, writes), most);
  }

  void add_faults() {
    using enum Step::Kind;
    add_first(latest([](const Step& step) { return step.kind == fault || step.kind == resume || step.kind == start; }),
              count_);
    for (const std::size_t strike : run_.strikes) {
      const Visit& visit = run_.visits[strike];
      add(visit.step);
      if (visit.point.side == Point::Side::during)
        add_first(latest([&](const Step& step) { return step.request == visit.step; }), 1);
    }
  }

  /// What others did to the data that a process had written before a fault.
  void add_later_writes(std::size_t index) {
    if (index == none || run_.schedule.fault_count() == 0 || !changes_data(run_.steps[index])) return;
    const Step& write = run_.steps[index];
    add_first(latest([&](const Step& step) {
                return step.is_request() && step.process != write.process && step.at > write.at && changes_data(step) &&
                       shares_data(step, write);
              }),
              3);
  }

  /// What its process did with the answer, and the same write by another.
  void add_write_after_read(std::size_t index) {
    if (index == none || !run_.steps[index].is_request() || changes_data(run_.steps[index])) return;
    const Step& read = run_.steps[index];
    const StepList writes = latest([&](const Step& step) {
      return step.is_request() && step.process == read.process && step.at > read.at && changes_data(step);
    });
    if (writes.empty()) return;
    add(writes.back());
    add_first(latest([&](const Step& step) {
                return step.process != read.process && step.text == run_.steps[writes.back()].text;
              }),
              1);
  }

  /// With the paused process's next request that misses the key.
  void add_expiries_in_pauses() {
    for (std::size_t i = 0; i < run_.strikes.size(); ++i) {
      const Fault& fault = run_.schedule.faults[i];
      if (fault.kind != Fault::Kind::pause) continue;
      const Duration begin = run_.visits[run_.strikes[i]].at, end = begin + fault.length;
      StepList expiries = latest(
          [&](const Step& step) { return step.kind == Step::Kind::expiry && step.at > begin && step.at <= end; });
      expiries.resize(std::min<std::size_t>(expiries.size(), 2));
      for (const std::size_t expiry : expiries) {
        const StepList uses = latest([&](const Step& step) {
          return step.process == fault.point.process && step.at >= run_.steps[expiry].at &&
                 shares_data(step, run_.steps[expiry]);
        });
        if (uses.empty()) continue;
        add(expiry);
        add(uses.back());
      }
    }
  }

  /// What others did to the data of a request while that was late.
  void add_overtaking_steps() {
    for (std::size_t i = 0; i < run_.strikes.size(); ++i) {
      const Visit& visit = run_.visits[run_.strikes[i]];
      if (run_.schedule.faults[i].kind != Fault::Kind::delay) continue;
      const Step& late = run_.steps[visit.step];
      const Duration begin = late.sent + latency, end = begin + run_.schedule.faults[i].length;
      add_first(latest([&](const Step& step) {
                  return step.is_request() && step.process != late.process && step.at >= begin && step.at <= end &&
                         shares_data(step, late);
                }),
                3);
    }
  }

  /// The last requests of who has failed, and the writes that those have read.
  void add_what_failure_saw() {
    const Failure& failure = *run_.failure;
    StepList requests, on_its_line;
    for (auto next = run_.order.rbegin(); next != run_.order.rend(); ++next)
      if (const Step& step = run_.steps[*next];
          step.process == failure.process && step.is_request() && !step.accesses.empty() && step.name != "ROLLBACK")
        (step.place == failure.place ? on_its_line : requests).push_back(*next);
    if (!on_its_line.empty()) requests = on_its_line;
    requests.resize(std::min<std::size_t>(requests.size(), failure.process == run_.schedule.starts.size() ? 2 : 1));
    for (const std::size_t request : requests) {
      add(request);
      add_first(uses_of_data(run_.steps[request], true), 2);
    }
  }

  /// The lock that its process has taken last, with the end of that and of the one before.
  void add_claims_around(std::size_t index) {
    if (index == none) return;
    const Step& inside = run_.steps[index];
    for (const std::size_t claim :
         latest([&](const Step& step) { return step.process == inside.process && step.at <= inside.at; }))
      for (const Access& access : run_.steps[claim].accesses) {
        if (access.key == sql_key("advisory") && run_.steps[claim].name == "SELECT") return add(claim);
        if (!access.claims || access.existed) continue;
        const StepList ends = latest([&](const Step& step) {
          return std::any_of(step.accesses.begin(), step.accesses.end(), [&](const Access& other) {
            return other.key == access.key && other.existed && !other.exists;
          });
        });
        if (ends.empty()) continue;
        const auto before = std::partition_point(ends.begin(), ends.end(),
                                                 [&](std::size_t end) { return rows_.at(end) > rows_.at(claim); });
        if (before != ends.end()) add(*before);
        add(claim);
        if (before != ends.begin()) add(*std::prev(before));
        return;
      }
  }

  /// With the writes that led to the last, such as those that hand out a job again.
  void add_last_effects(const Cause& cause) {
    const StepList effects = latest([](const Step& step) { return step.kind == Step::Kind::effect; });
    add_first(effects, 2);
    for (const Cause::Side& side : cause.sides) {
      if (effects.empty() || side.index != none) continue;
      const auto leads_there = [&](const Step& step) {
        return step.at < run_.steps[effects[0]].at && changes_data(step) && shares_data(step, side.step);
      };
      add_first(latest(leads_there), 3);
    }
  }

  void add_remarks() {
    constexpr std::size_t most = 3;
    for (std::size_t row = all_.size(), added = 0; row-- > 0 && added < most;)
      if (all_[row].is_remark) {
        add_row(row);
        ++added;
      }
  }

  /// The last writes whose process had read the data before another process changed it.
  void add_stale_reads() {
    constexpr std::size_t most = 2;
    std::map<std::string, std::map<std::size_t, StepList>> reads;  // by process: its read, and the write after that
    std::vector<StepList> found;
    for (auto next = latest_first_.rbegin(); next != latest_first_.rend(); ++next) {
      const Step& step = run_.steps[*next];
      for (const auto& [key, writes] : data_of(step)) {
        if (!writes) {
          reads[key][step.process] = {*next};
          continue;
        }
        if (const auto own = reads[key].extract(step.process); own && own.mapped().size() > 1)
          found.emplace_back(own.mapped()).push_back(*next);
        for (auto& other : reads[key])
          if (other.second.size() == 1) other.second.push_back(*next);
      }
    }
    for (std::size_t i = 0; i < std::min(most, found.size()); ++i) add_first(found[found.size() - 1 - i], count_);
  }

  /// What the processes of the chosen steps did just before those, and before the end.
  void add_predecessors() {
    for (std::size_t size = none; std::exchange(size, chosen_.size()) != chosen_.size();) {
      std::set<std::size_t> wanted = {chosen_.empty() ? all_.back().step->process : run_.failure->process};
      for (std::size_t row = all_.size(); row-- > 0;)
        if (const Step& step = *all_[row].step; chosen_.contains(row))
          wanted.insert(step.process);
        else if (!step.accesses.empty() && wanted.erase(step.process) > 0)
          add_row(row);
    }
  }

  const std::vector<ToldStep>& all_;
  const RunRecord& run_;
  std::size_t count_;
  StepList latest_first_;
  std::map<std::size_t, std::size_t> rows_;  // by step
  std::set<std::size_t> chosen_;
};

}  // namespace

std::vector<ToldStep> chosen_steps(const std::vector<ToldStep>& all, const RunRecord& run, const Cause& cause,
                                   std::size_t count) {
  return all.size() <= count ? all : StepChooser(all, run, count).take(cause);
}

}  // namespace lockstep::application
