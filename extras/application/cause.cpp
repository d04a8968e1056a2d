#include "extras/application/cause.hpp"

#include <utility>

#include "extras/application/postgres/conflicts.hpp"
#include "extras/application/races.hpp"
#include "extras/application/step_relations.hpp"
#include "lab/report/table.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/kernel/phrases.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep::application {
namespace {

/// Enough for 500 requests, and too short for most timeouts.
constexpr Duration short_hold = 250ms;
/// For what the other processes would have done, had a failure not ended the run.
constexpr Duration unknown_rest = 5s;

Schedule with_hold(Schedule schedule, const Fault& hold) {
  for (Fault& fault : schedule.faults)
    if (fault.kind == hold.kind && fault.point == hold.point) {
      fault.length += hold.length;
      return schedule;
    }
  schedule.faults.push_back(hold);
  return schedule;
}

std::size_t step_at(const RunRecord& run, const Point& point) {
  for (const std::size_t index : run.order)
    if (const Step& step = run.steps[index];
        step.is_request() && step.process == point.process && step.name == point.step && step.nth == point.nth)
      return index;
  return none;
}

Point point_before(const Step& step) { return {step.process, Point::Side::before, step.name, step.nth}; }

/// The first position in `requests`, and each before which no process has a lock that a later one of them releases.
StepList cuts_without_locks(const RunRecord& run, const StepList& requests) {
  std::map<std::pair<std::size_t, std::string>, std::size_t> claims;  // by process and key
  std::map<std::size_t, std::size_t> first_writes;                    // by transaction
  StepList releases(requests.size());
  for (std::size_t i = 0; i < requests.size(); ++i) {
    const Step& step = run.steps[requests[i]];
    if (step.transaction != none && changes_data(step))
      releases[first_writes.emplace(step.transaction, i).first->second] = i;
    for (const Access& access : step.accesses) {
      const std::pair lock(step.process, access.key);
      if (access.writes && !access.exists && claims.contains(lock))
        releases[claims.extract(lock).mapped()] = i;
      else if (access.writes && (access.claims || access.key == sql_key("advisory")))
        claims.emplace(lock, i);
    }
  }
  StepList cuts;
  for (std::size_t i = 0, locked_until = 0; i < requests.size(); ++i) {
    if (i == 0 || i > locked_until) cuts.push_back(i);
    locked_until = std::max(locked_until, releases[i]);
  }
  return cuts;
}

bool changes_data_or_ttl(const Step& step) {
  return std::any_of(step.accesses.begin(), step.accesses.end(), [](const Access& access) {
    return access.changes_value || (access.writes && access.deadline != access.deadline_before);
  });
}

std::string keys_text(const std::set<std::string>& keys) {
  constexpr std::size_t most = 3;
  std::set<std::string> names;
  for (const std::string& key : keys) {
    if (!key.starts_with(sql_key(""))) names.insert(abbreviated(key.substr(key.starts_with('\0') ? 1 : 0), 60));
    for (const std::string& prefix : {table_key(""), row_locks_key("")})
      if (key.starts_with(prefix)) names.insert("the table " + plain(key.substr(prefix.size())));
  }
  if (names.empty()) return keys.contains(sql_key("advisory")) ? "an advisory lock" : "the database";
  std::vector<std::string> shown(names.begin(), names.end());
  if (shown.size() > most) {
    shown.resize(most);
    shown.back() = fmt::format("{} more", names.size() - most + 1);
  }
  return in_a_row(shown);
}

class CauseFinder {
 public:
  CauseFinder(const Subject& subject, const RunRecord& failed, const RunSettings& settings)
      : subject_(subject), failed_(failed), settings_(settings), order_(partial_order_of(subject.test, failed)) {
    for (std::size_t i = 0; i < failed.strikes.size(); ++i)
      if (failed.schedule.faults[i].kind != Fault::Kind::delay) fault_ = i;
  }

  Cause take() const {
    std::optional<Cause> cause = race_of_processes();
    if (!cause) cause = crash_window();
    if (!cause) cause = race_within_process();
    if (!cause && fails_in_sequence())
      cause = Cause{"", "It also fails if the processes run one after another, so it needs no race between them.", {}};
    if (settings_.should_stop())
      cause = Cause{"", "The budget ended before the steps that decide this failure were found.", {}};
    return cause.value_or(Cause());
  }

 private:
  using Trial = std::function<Schedule(std::size_t)>;
  struct Pass {
    std::size_t trial = 0;
    RunRecord run;
  };

  // Trials

  std::optional<RunRecord> passing(const Schedule& schedule) const try {
    if (settings_.should_stop()) return std::nullopt;
    RunRecord run = subject_.try_out(schedule, settings_);
    const auto is_breach = [](const RunRecord& one) { return one.failure->kind == Failure::Kind::obligation; };
    if (run.is_cut_short || (run.failure && (!is_breach(run) || is_breach(failed_)))) return std::nullopt;
    return run;
  } catch (const RunError&) {
    return std::nullopt;
  }

  bool fails_otherwise(const Schedule& schedule) const try {
    const auto without_values = [](std::string message) {
      std::erase_if(message, [](char c) { return c < 'g'; });  // also hexadecimal ones
      return message;
    };
    const std::optional<Failure> other = subject_.try_out(schedule, settings_).failure;
    return other && (!other->is_like(*failed_.failure) ||
                     without_values(other->message) != without_values(failed_.failure->message));
  } catch (const RunError&) {
    return false;
  }

  bool fails_in_sequence() const try {
    Schedule schedule = subject_.test.plain_schedule();
    if (fault_ != none || schedule.starts.size() < 2 || subject_.test.has_daemon() ||
        failed_.failure->process != schedule.starts.size())
      return false;
    const Duration turn = 2 * failed_.end + jitter;
    for (std::size_t i = 0; i < schedule.starts.size(); ++i) schedule.starts[i] = static_cast<int>(i) * turn;
    const RunRecord run = subject_.replay(schedule, settings_);
    return run.failure && run.failure->is_like(*failed_.failure) && run.failure->message == failed_.failure->message &&
           std::none_of(run.steps.begin(), run.steps.end(), [&](const Step& step) {
             return step.kind == Step::Kind::exit && step.process < schedule.starts.size() &&
                    step.at > schedule.starts[step.process] + turn;
           });
  } catch (const RunError&) {
    return false;
  }

  /// A trial that passes next to one that fails.
  Pass boundary(const Trial& trial, Pass pass, std::size_t fails) const {
    while (std::max(pass.trial, fails) - std::min(pass.trial, fails) > 1) {
      const std::size_t middle = (pass.trial + fails) / 2;
      if (std::optional<RunRecord> run = passing(trial(middle)))
        pass = {middle, std::move(*run)};
      else
        fails = middle;
    }
    return pass;
  }

  /// If the first passes.
  std::optional<Pass> last_pass(std::size_t count, const Trial& trial) const {
    std::optional<RunRecord> run = count > 0 ? passing(trial(0)) : std::nullopt;
    if (!run) return std::nullopt;
    return boundary(trial, {0, std::move(*run)}, count);
  }

  /// In growing strides, since later ones may fail again, as in the next turn of a loop.
  std::optional<Pass> first_pass(std::size_t count, const Trial& trial) const {
    for (std::size_t fails = 0, next = 0; next < count; next = std::max(next + 1, std::min(2 * next, count - 1))) {
      if (std::optional<RunRecord> run = passing(trial(next))) return boundary(trial, {next, std::move(*run)}, fails);
      fails = next;
    }
    return std::nullopt;
  }

  // Races

  /// Until the last change, and the end of the last fault.
  Duration long_hold(Duration from) const {
    Duration until =
        fault_ == none ? from : failed_.visits[failed_.strikes[fault_]].at + failed_.schedule.faults[fault_].length;
    for (const Step& step : failed_.steps)
      if (step.is_request() && step.at <= failed_.end && changes_data(step)) until = std::max(until, step.at);
    return until - from + (failed_.failure->process < failed_.schedule.starts.size() ? unknown_rest : jitter);
  }

  std::optional<Cause> race_of_processes() const {
    StepList requests;
    for (std::size_t i = fault_ == none ? 0 : failed_.strikes[fault_] + 1; i < failed_.visits.size(); ++i)
      if (const Visit& visit = failed_.visits[i]; visit.point.side == Point::Side::before &&
                                                  !order_.is_repeat[visit.step] &&
                                                  !failed_.steps[visit.step].accesses.empty())
        requests.push_back(visit.step);
    if (requests.empty()) return std::nullopt;
    const std::size_t count = failed_.schedule.starts.size(),
                      first = fault_ == none ? 0 : failed_.schedule.faults[fault_].point.process;
    for (const Duration hold : std::set{short_hold, std::max(short_hold, long_hold(failed_.steps[requests[0]].sent))})
      for (const bool is_reversed : {false, true}) {
        std::vector<Duration> holds(count);
        for (std::size_t i = 0; i < count; ++i)
          holds[(first + i) % count] = static_cast<int>(is_reversed ? count - 1 - i : i) * hold;
        if (std::optional<Cause> cause = race_by_holding(requests, holds)) return cause;
      }
    return std::nullopt;
  }

  /// `holds`: by process.
  std::optional<Cause> race_by_holding(StepList requests, const std::vector<Duration>& holds) const {
    std::erase_if(requests, [&](std::size_t step) { return holds[failed_.steps[step].process] == 0ns; });
    const auto held_from = [&](std::size_t from, std::vector<Duration> lengths) {
      Schedule schedule = failed_.schedule;
      for (; from < requests.size(); ++from)
        if (const Step& step = failed_.steps[requests[from]]; lengths[step.process] > 0ns)
          schedule =
              with_hold(schedule, {Fault::Kind::pause, point_before(step), std::exchange(lengths[step.process], 0ns)});
      return schedule;
    };
    // Who is held back with a lock may hold the others back too, so that a trial fails for another reason.
    const StepList free = cuts_without_locks(failed_, requests);
    auto pass = last_pass(free.size(), [&](std::size_t i) { return held_from(free[i], holds); });
    if (!pass) return std::nullopt;
    const std::size_t fails = pass->trial + 1 < free.size() ? free[pass->trial + 1] : requests.size();
    pass = boundary([&](std::size_t from) { return held_from(from, holds); }, {free[pass->trial], std::move(pass->run)},
                    fails);
    return race_of(requests[pass->trial], pass->run, [&](Duration length) {
      std::vector<Duration> lengths = holds;
      lengths[failed_.steps[requests[pass->trial]].process] = length;
      return held_from(pass->trial, lengths);
    });
  }

  std::optional<Cause> race_within_process() const {
    std::set<std::size_t> racing;
    for (const Race& race : order_.races)
      if (const Step& first = failed_.steps[race.first]; first.process == failed_.steps[race.second].process)
        racing.insert(first.is_request() ? race.first : first.request);
    racing.erase(none);
    const StepList requests(racing.begin(), racing.end());
    const auto delayed = [&](std::size_t i, Duration length) {
      return with_hold(failed_.schedule, {Fault::Kind::delay, point_before(failed_.steps[requests[i]]), length});
    };
    const auto pass = last_pass(requests.size(), [&](std::size_t i) { return delayed(i, short_hold); });
    if (!pass) return std::nullopt;
    return race_of(requests[pass->trial], pass->run, [&](Duration length) { return delayed(pass->trial, length); });
  }

  /// `passed` is a run in which the step `early` is held back.
  std::optional<Cause> race_of(std::size_t early, const RunRecord& passed,
                               const std::function<Schedule(Duration)>& held_for) const {
    Step first = failed_.steps[early];
    const std::size_t late = step_at(passed, point_before(first));
    if (late == none) return std::nullopt;
    for (const Step& part : failed_.steps)
      if (part.request == early && !part.place.empty())
        first.accesses.insert(first.accesses.end(), part.accesses.begin(), part.accesses.end());
    first.accesses.insert(first.accesses.end(), passed.steps[late].accesses.begin(), passed.steps[late].accesses.end());
    StepList rivals;
    for (auto next = passed.order.begin(); *next != late; ++next)
      if (passed.steps[*next].at >= first.at && !conflicting_keys(first, passed.steps[*next]).empty())
        rivals.push_back(*next);
    if (rivals.empty()) return std::nullopt;
    const auto just_after = [&](std::size_t i) { return held_for(passed.steps[rivals[i]].at - first.at + 1us); };
    const auto pass = rivals.size() > 1 ? first_pass(rivals.size(), just_after) : std::nullopt;
    std::size_t rival = pass ? rivals[pass->trial] : by_likeness(passed, rivals, first).front();
    // A step that this run never reached may belong to a second bug behind this one.
    bool hides_other = false;
    if (pass && counterpart(passed, rival) == none) {
      std::size_t done = pass->trial;
      while (done > 0 && counterpart(passed, rivals[done - 1]) == none) --done;
      hides_other = done > 0 && fails_otherwise(just_after(done - 1));
      if (hides_other) rival = rivals[done - 1];
    }

    const Step& second = passed.steps[rival];
    Cause cause{"Race on " + keys_text(conflicting_keys(first, second)),
                fmt::format("It {} in a run with {} after {}", hides_other ? "failed in another way" : "did not fail",
                            title(failed_, early), title(passed, rival)),
                {}};
    if (const std::string& reply = final_reply(passed, late);
        !hides_other && !reply.empty() && reply != final_reply(failed_, early))
      cause.evidence += ", where it got " + shortened(plain(reply), 40);
    add_side(cause, failed_, early, second);
    add_side(cause, passed, rival, first);
    // A commit publishes all tables of its transaction, and the statements that are shown tell which of them matters.
    std::set<std::string> keys = conflicting_keys(first, second);
    std::erase_if(keys, [&](const std::string& key) {
      return std::none_of(cause.sides.begin(), cause.sides.end(), [&](const Cause::Side& side) {
        return side.step.is_request() && side.step.name != "COMMIT" && data_of(side.step).contains(key);
      });
    });
    if (!keys.empty()) cause.heading = "Race on " + keys_text(keys);
    return cause;
  }

  // Crashes

  std::optional<Cause> crash_window() const {
    if (fault_ == none || failed_.schedule.faults[fault_].kind != Fault::Kind::crash) return std::nullopt;
    const Fault& crash = failed_.schedule.faults[fault_];
    Schedule without = failed_.schedule;
    without.faults.resize(fault_);
    const std::optional<RunRecord> calm = passing(without);
    if (!calm) return std::nullopt;
    StepList earlier, later;  // the nearest first
    for (std::size_t i = 0; i < calm->visits.size(); ++i)
      if (const Visit& visit = calm->visits[i]; visit.point.process == crash.point.process &&
                                                visit.point.side == Point::Side::before &&
                                                changes_data_or_ttl(calm->steps[visit.step]))
        (i < failed_.strikes[fault_] ? earlier : later).push_back(visit.step);
    std::reverse(earlier.begin(), earlier.end());
    const auto edge = [&](const StepList& writes, Point::Side side) {
      const auto pass = first_pass(writes.size(), [&](std::size_t i) {
        Schedule schedule = failed_.schedule;
        (schedule.faults[fault_].point = point_before(calm->steps[writes[i]])).side = side;
        return schedule;
      });
      return pass ? writes[pass->trial] : none;
    };
    const std::size_t done = edge(earlier, Point::Side::before), undone = edge(later, Point::Side::after);
    if (done == none && undone == none) return std::nullopt;

    Cause cause{done == none     ? "Crash before a write"
                : undone == none ? "Crash after a write"
                                 : "Crash between two writes",
                "",
                {}};
    std::vector<std::string> points;
    if (done != none) {
      add_side(cause, *calm, done, calm->steps[undone == none ? done : undone]);
      points.push_back("just before " + title(*calm, done));
    }
    std::size_t struck = 0;
    while (failed_.steps[struck].kind != Step::Kind::fault || failed_.steps[struck].nth != fault_) ++struck;
    cause.sides.push_back({struck, failed_.steps[struck]});
    if (undone != none) {
      for (const std::size_t step :
           std::set{statement_behind(*calm, undone, calm->steps[done == none ? undone : done]), undone})
        if (step < struck && failed_.steps[step].at != never)
          cause.sides.push_back({step, failed_.steps[step]});
        else
          cause.sides.push_back({none, calm->steps[step]});
      points.push_back("just after " + title(*calm, undone));
    }
    cause.evidence = "It did not fail with the crash " + in_a_row(points, "or");
    return cause;
  }

  // Steps of other runs

  std::string title(const RunRecord& run, std::size_t index) const {
    const Step& step = run.steps[index];
    if (step.kind == Step::Kind::expiry) return "the expiry";
    const std::string owner = subject_.test.processes[step.process].name + "'s ";
    if (step.name == postgres::lookup_name) return owner + plain(step.text.substr(0, step.text.find(' ')));
    if (step.is_on_connection()) return owner + step.name;
    if (step.is_request()) return owner + (step.kind == Step::Kind::effect ? "call of " : "read of ") + step.name;
    if (step.kind != Step::Kind::continuation) return "the data loss";
    return "the end of " + owner +
           (step.place.empty() || step.request == none ? "connection" : run.steps[step.request].name);
  }

  /// The step of the failed run that stands for this one. Either its `nth` may differ, or a value in its text.
  std::size_t counterpart(const RunRecord& run, std::size_t index) const {
    const Step& step = run.steps[index];
    const auto of_same_line = [&step](const RunRecord& in) {
      std::map<std::string, StepList> by_text;
      for (const std::size_t i : in.order)
        if (const Step& one = in.steps[i]; one.process == step.process && one.kind == step.kind &&
                                           one.name == step.name && one.place == step.place && one.at <= in.end &&
                                           ((one.text == step.text && !one.text.empty()) || shares_data(one, step)))
          by_text[one.text].push_back(i);
      return by_text;
    };
    auto there = of_same_line(run), here = of_same_line(failed_);
    if (!there.contains(step.text)) return none;
    const StepList &twins = there[step.text], &found = here[step.text];
    const auto nth = static_cast<std::size_t>(std::find(twins.begin(), twins.end(), index) - twins.begin());
    if (nth < found.size()) return found[nth];
    here.erase(step.text);
    StepList missing;
    for (const auto& [text, steps] : there)
      if (!here.contains(text)) missing.push_back(steps[0]);
    for (const auto& [text, steps] : here)
      if (const Step& changed = failed_.steps[steps[0]]; !there.contains(text) &&
                                                         (changed.nth == step.nth || there.size() == 1) &&
                                                         by_likeness(run, missing, changed).front() == index)
        return steps[0];
    return none;
  }

  /// A commit comes with the statement that it publishes.
  void add_side(Cause& cause, const RunRecord& run, std::size_t index, const Step& other) const {
    const auto add = [&](std::size_t own, std::size_t there) {
      cause.sides.push_back({own, own == none ? run.steps[there] : failed_.steps[own]});
    };
    const std::size_t statement = statement_behind(run, index, other), own = counterpart(run, statement);
    add(own, statement);
    if (statement == index) return;
    std::size_t end = none;
    for (std::size_t i = own; i < failed_.steps.size(); ++i)
      if (const Step& step = failed_.steps[i];
          step.transaction == failed_.steps[own].transaction && step.text == run.steps[index].text)
        end = i;
    add(end, index);
  }

  const Subject& subject_;
  const RunRecord& failed_;
  const RunSettings& settings_;
  PartialOrder order_;
  std::size_t fault_ = none;  // the last that is no delay
};

}  // namespace

Cause cause_of(const Subject& subject, const RunRecord& failed, const RunSettings& settings) {
  return CauseFinder(subject, failed, for_trials_near(failed, settings)).take();
}

}  // namespace lockstep::application
