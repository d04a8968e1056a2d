#include "extras/choose/diagnosis/reproduce.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "extras/choose/changes.hpp"
#include "extras/choose/quantities.hpp"
#include "extras/choose/trial_scenario.hpp"
#include "lab/input/limits.hpp"
#include "lab/input/units.hpp"
#include "lab/search/explore/explore.hpp"
#include "sim/services/list/services.hpp"

namespace lockstep::choose {
namespace {

constexpr std::uint64_t reproduction_events_max = 400'000;

std::string text_of(Duration length) {
  return format_duration(std::clamp<Duration>(length / 1ms * 1ms, 1ms, limits::duration));
}

/// The holder and one rival, under one candidate.
class Reproducer {
 public:
  Reproducer(const JobSystem& system, const Option& option, const Candidate& candidate)
      : system_(system),
        option_(option),
        candidate_(candidate),
        scale_(std::min<Duration>(option.may_overlap ? system.shortest_gap() : lease_scale(option),
                                  limits::duration / 20)),
        begin_(option.setup->ready + (option.setup->servers == Servers::replica ? 15s : 6s)),  // after their election
        work_(usual_work()),
        polls_(poll_period()) {}

  /// Errors: UnsupportedOption, RunError.
  Reproduction reproduce(std::uint64_t events_max) const {
    if (!candidate_.fault.empty()) return search(events_max);
    const bool is_late = candidate_.program == Program::late_rival || candidate_.program == Program::skewed_rival;
    const Duration largest = !is_late ? 4 * scale_ + 1min
                             : system_.shape == Workload::scheduled && candidate_.usual_size > 0s
                                 ? scaled(system_.shortest_gap(), 0.95)
                                 : 2 * work_ + option_.hold_at_least + 1s;
    const auto with_size = [this](Duration size) { return scenario_of(size); };
    Reproduction found{.scenario = with_size(largest), .size = largest};
    const std::optional<Duration> blocked = symptom_in(*found.scenario);
    if (!blocked) return {};
    found.blocked = *blocked;
    if (candidate_.usual_size > 0s) shrink(found, with_size);
    return found;
  }

 private:
  /// A job that the lock covers, and the longest such. What is stuck is so after any job.
  Duration usual_work() const {
    const Duration longest = std::min(2 * scale_ + 30s, can_overrun(option_) ? scaled(scale_, 0.9) : Duration::max());
    if (candidate_.symptom == Symptom::stuck) return std::min<Duration>(scale_ / 10, 2s);
    if (system_.shape == Workload::leader) return longest;
    if (candidate_.program == Program::late_rival || candidate_.program == Program::skewed_rival)
      return system_.is_given("takes") ? std::min(system_.takes.quantile(0.01), longest)
                                       : std::min<Duration>(1s, longest);
    if (!system_.is_given("takes")) return can_overrun(option_) ? scale_ / 3 : longest;
    const Duration job = longest_job(system_);
    if (option_.may_overlap) return std::min(job, scale_ / 2);
    return std::max<Duration>(job <= longest || !can_overrun(option_) ? std::min(job, longest) : scale_ / 2, 1ms);
  }

  /// The rival tries during the job; seldom where it has to wait for an expiry anyway.
  Duration poll_period() const {
    if (option_.may_overlap) return scale_;
    const bool waits_long =
        candidate_.symptom == Symptom::stuck || (candidate_.usual_size > 0s && !candidate_.needs_replicas);
    return std::max(std::min(system_.polls, work_ / 4), waits_long ? scale_ / 200 : work_ / 200);
  }

  /// A late host that retries finds the lock released so much sooner. A wait that outlasts the run is another cause.
  Duration late_wait() const {
    const bool is_late = (candidate_.program == Program::late_rival && candidate_.counted != Cause::waiting) ||
                         candidate_.program == Program::skewed_rival;
    return is_late && option_.waits < std::max(work_, option_.hold_at_least) ? option_.waits : 0s;
  }

  Json steps_of(bool is_holder, Duration size) const {
    using enum Program;
    const Program program = candidate_.program;
    const std::string name = !is_holder && program == other_key ? "other-job" : lock_name;
    const bool is_long = is_holder && (program == long_job || program == long_job_unrenewed);
    Json acquire = {{"acquire", name}};
    const Json release = {{"release", name}};
    const Json work = {{"work", text_of(is_long ? size : is_holder && program == hung_job ? limits::duration : work_)}};
    const bool tries_once = program == ignored_refusal || program == punctual_rival ||
                            (program == late_rival && candidate_.counted != Cause::waiting) || program == skewed_rival;
    if (!is_holder && tries_once && !algorithm_of(option_).retries_itself)
      acquire["within"] = format_duration(late_wait());
    if (!is_holder && program == ignored_refusal) acquire["if_refused"] = "continue";
    Json steps = Json::array({acquire, {{"read", "data"}}, work, {{"write", "data"}}});
    if (program == nested_acquire) steps = Json::array({acquire, acquire, work, release});
    if (program == nested_acquire && !is_holder) steps = Json::array({acquire, work});
    if (!holds_by_itself(option_) && option_.hold_at_least > work_ && !is_long)
      steps.push_back({{"sleep", text_of(option_.hold_at_least - work_)}});
    if (program == early_release)
      steps = Json::array({acquire, {{"read", "data"}}, release, work, {{"write", "data"}}});
    if (program != early_release && (program != no_release || !is_holder)) steps.push_back(release);
    steps.push_back({{"sleep", text_of(limits::duration)}});  // the end of its session would free the lock
    return steps;
  }

  /// `size`: of the job, the rival's delay, or the longest fault.
  Scenario scenario_of(Duration size) const {
    using enum Program;
    const Program program = candidate_.program;
    Json json = deployment_of(system_, option_, false);
    const bool is_late = program == late_rival || program == skewed_rival;
    json["algorithm"]["retry_delay"] = text_of(polls_);
    if ((is_late && candidate_.counted != Cause::waiting) || program == ignored_refusal || program == punctual_rival)
      json["algorithm"]["retry_count"] = late_wait() / retry_delay_of(option_);
    if (late_wait() > 0s) json["algorithm"]["retry_delay"] = text_of(retry_delay_of(option_));
    const bool leaves = algorithm_of(option_).loss_signal == LossSignal::callback ||
                        ((option_.watch || candidate_.symptom == Symptom::stepped_down) && can_watch(option_));
    for (const bool is_holder : {true, false})
      json["clients"][is_holder ? worker_name : other_name] = {
          {"starts", text_of(begin_ + (is_holder ? 0s
                                       : is_late ? size
                                                 : std::min<Duration>(work_ / 4, 100ms)))},
          {"on_refused_renewal", leaves ? "leave" : "ignore"},
          {"does", steps_of(is_holder, size)}};
    if (program == skewed_rival) json["clients"][other_name]["wall_clock"]["offset"] = "-" + text_of(size);
    Duration duration = begin_ + 2 * work_ + size + 3 * polls_ + 30s +
                        (candidate_.counted == Cause::waiting ? option_.hold_at_least : 0s);
    if (candidate_.symptom == Symptom::stuck)
      duration += 3 * scale_ + 2 * terms_of(option_).timer + option_.hold_at_least +
                  (algorithm_of(option_).service == "sql" && !has_ttl(option_) ? 3h : 1min);
    json["duration"] = text_of(duration);
    json["bounds"] = {{"starvation", "forever"}};
    if (candidate_.symptom != Symptom::stuck) json["bounds"]["stuck_lock"] = text_of(duration);
    if (!candidate_.patch.empty()) json.merge_patch(Json::parse(candidate_.patch));
    return scenario_from(json);
  }

  /// Nothing: the run does not show it. Otherwise for how long the lock is stuck, or zero.
  std::optional<Duration> symptom_in(const Scenario& scenario, const Run& done) const {
    const Acquisition *holder = nullptr, *rival = nullptr;
    for (const Acquisition& one : done.history.acquisitions()) {
      const bool is_holder = done.trace.name_of(one.client) == worker_name;
      if (is_holder && holder == nullptr)
        holder = &one;
      else if (rival == nullptr || (candidate_.program == Program::nested_acquire && is_holder))
        rival = &one;
    }
    if (holder == nullptr || rival == nullptr) return std::nullopt;
    if (candidate_.symptom == Symptom::stuck) return wait_in(scenario, *rival);
    const bool is_shown =
        holder->granted && (candidate_.symptom == Symptom::stepped_down && candidate_.program != Program::rerun
                                ? holder->abandoned || overlaps(*holder, *rival)
                                : has_run_twice(done, *holder, *rival));
    return is_shown ? std::optional<Duration>(0s) : std::nullopt;
  }

  std::optional<Duration> symptom_in(const Scenario& scenario) const {
    return symptom_in(scenario, run(scenario, {.events_max = reproduction_events_max}));
  }

  static bool overlaps(const Acquisition& holder, const Acquisition& rival) {
    return rival.granted && holder.granted < rival.granted && rival.granted < holder.belief_ended;
  }

  bool has_run_twice(const Run& done, const Acquisition& holder, const Acquisition& rival) const {
    switch (candidate_.program) {
      case Program::ignored_refusal:
        return static_cast<bool>(rival.left_without_lock);
      case Program::early_release:
        return corrupts_data(violated_checks(done));
      case Program::late_rival:
      case Program::skewed_rival:
        return static_cast<bool>(rival.granted);
      case Program::rerun:
        return holder.why_ended == BeliefEnd::crashed && rival.granted;
      case Program::nested_acquire:
        return overlaps(holder, rival) && rival.granted.at - rival.started.at < scale_ / 2;
      default:
        return overlaps(holder, rival);
    }
  }

  /// Beyond the holder's job, and beyond a fault that ends.
  std::optional<Duration> wait_in(const Scenario& scenario, const Acquisition& rival) const {
    const FaultSpec* fault = scenario.faults.empty() ? nullptr : &scenario.faults.back();
    const bool kills = candidate_.fault.ends_with("crash@worker") || candidate_.fault.starts_with("power_loss");
    if (kills && (fault == nullptr || fault->lasts)) return std::nullopt;
    if (!rival.granted) return Duration::max();
    const Duration wait = rival.granted.at.since_zero() - begin_ - std::max(work_, option_.hold_at_least) -
                          (fault != nullptr && fault->lasts ? fault->lasts->base() : 0s);
    const Duration usual = 2 * polls_ + (candidate_.fault.ends_with("servers") ? scale_ + 1min : 3s);
    return wait > usual ? std::optional(wait) : std::nullopt;
  }

  void shrink(Reproduction& found, const std::function<Scenario(Duration)>& with_size) const {
    for (Duration harmless{0}; found.size - harmless > std::max<Duration>(found.size / 100, 10ms);) {
      const Duration middle = (harmless + found.size) / 2;
      Scenario smaller = with_size(middle);
      if (symptom_in(smaller))
        found = {.scenario = std::move(smaller), .size = middle};
      else
        harmless = middle;
    }
  }

  static Duration size_of(const FaultSpec& fault) {
    return fault.lasts ? fault.lasts->base() : std::chrono::abs(fault.by);
  }

  Reproduction search(std::uint64_t events_max) const {
    const bool is_stuck = candidate_.symptom == Symptom::stuck;
    const std::string_view kind = candidate_.fault.substr(0, candidate_.fault.find('@'));
    const Duration longest = is_stuck                    ? 10s
                             : candidate_.needs_replicas ? std::min<Duration>(2 * scale_ + 30s, 5min)
                                                         : 3 * scale_ + 30s;
    const bool is_bounded = kind != "data_loss" && (!is_stuck || kind == "partition" || candidate_.needs_replicas);
    const Scenario base = scenario_of(kind == "step_clock" ? 0s : longest);
    if (symptom_in(base)) return {};  // then no fault is to blame
    std::vector<std::string> problems;
    explore::Options options{
        .menu = explore::parse_menu(fmt::format("{}{}", candidate_.fault, is_bounded ? "<=" + text_of(longest) : ""),
                                    problems),
        .max_faults = 1,
        .horizon = base.duration,
        .finishes = false,
        .events_max = reproduction_events_max,
        .only_expectations = true,
        .timing = explore::fixed_timing,
        .compares = false};
    // A fault before the first request only delays the start.
    options.allows = [&](const explore::Placement& one, const Trace& /*trace*/) {
      return one.point.at >= TrueTime(begin_);
    };
    Reproduction found;
    std::uint64_t events = 0;
    options.should_stop = [&] { return events > events_max; };
    options.inspects = [&](const Scenario& scenario, const Run& done) {
      events += done.counters.events;
      const std::optional<Duration> blocked = scenario.faults.empty() ? std::nullopt : symptom_in(scenario, done);
      if (!blocked || (scenario.faults.back().by < 0s && !is_stuck)) return;
      const Duration size = size_of(scenario.faults.back());
      if (!found.scenario || (is_stuck ? *blocked > found.blocked : size < found.size))
        found = {scenario, size, *blocked};
    };
    explore::search(base, options);
    if (!found.scenario) return {.is_cut_short = events > events_max};
    if (is_stuck || candidate_.usual_size == 0s) return found;
    shrink(found, [&, smallest = *found.scenario](Duration size) {
      Scenario changed = smallest;
      set_magnitude(changed.faults.back(), options.menu.front().magnitude, size.count(), changed.network);
      return changed;
    });
    return found;
  }

  const JobSystem& system_;
  const Option& option_;
  const Candidate& candidate_;
  Duration scale_, begin_, work_, polls_;
};

}  // namespace

Reproduction reproduce(JobSystem system, Option option, const Candidate& candidate, std::uint64_t events_max) {
  if (candidate.applies != nullptr && !candidate.applies(system, option)) return {};
  if (!candidate.needs_replicas && option.setup->servers == Servers::replica)
    option.setup = &service_named(algorithm_of(option).service).setups.front();
  option.once_per_tick = option.once_per_tick && option.may_overlap;  // the rival stands for a later tick
  system.pooled = false;                                              // it would hide every other cause
  if (candidate.program == Program::ttl_set_apart)
    option = {.lock = "setnx-expire", .ttl = std::max<Duration>(option.ttl / 1s * 1s, 1s), .setup = option.setup};
  if (candidate.program == Program::long_job_unrenewed) {
    option.has_fixed_lease = !option.renew;
    option.renew.reset();
  }
  try {
    return Reproducer(system, option, candidate).reproduce(events_max);
  } catch (const UnsupportedOption&) {
    return {};  // the lock or its servers have no such setting
  } catch (const RunError&) {
    return {.is_cut_short = true};
  }
}

}  // namespace lockstep::choose
