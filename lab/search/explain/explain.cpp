#include "lab/search/explain/explain.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "algorithms/registry.hpp"
#include "lab/analysis/cause/tested_cause.hpp"
#include "lab/analysis/verdict.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/settings.hpp"
#include "lab/scenario/format/spelling.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "lab/search/explain/any_timing.hpp"
#include "lab/search/explain/declared_options.hpp"
#include "lab/search/explain/remedies.hpp"

namespace lockstep {
namespace {

/// A value of the scenario that may have a threshold, in the steps of its quantity.
struct Variable {
  std::string pointer, subject;
  Quantity quantity = Quantity::duration;
  double value = 0;
  std::vector<std::int64_t> extremes;  ///< the search runs between `value` and the first of these that passes
  std::vector<std::string> also{};     ///< further pointers, which get the same value

  std::vector<Change> change_to(std::int64_t steps) const {
    const Json json = quantity == Quantity::duration ? Json(format_duration(std::chrono::microseconds(steps)))
                      : quantity != Quantity::factor ? Json(steps)
                                                     : Json(number_of(quantity, steps));
    std::vector<Change> changes = {{pointer, json}};
    for (const std::string& other : also) changes.push_back({other, json});
    return changes;
  }
};

Variable duration_variable(const std::string& pointer, const std::string& subject, Duration value,
                           const std::vector<Duration>& extremes) {
  Variable variable{pointer, subject, Quantity::duration, static_cast<double>(value.count()) / 1000, {}};
  for (const Duration extreme : extremes)
    variable.extremes.push_back(std::chrono::round<std::chrono::microseconds>(extreme).count());
  return variable;
}

std::string owner_words(const FaultSpec& fault) {
  return fault.processes.size() == 1 ? fault.processes.front() + "'s " : "the ";
}

std::string fault_subject(const FaultSpec& fault, std::size_t index) {
  const std::string whose = owner_words(fault);
  switch (fault.kind) {
    case FaultKind::stop:
      return whose + "pause";
    case FaultKind::suspend:
      return whose + "suspension";
    case FaultKind::crash:
    case FaultKind::power_loss:
    case FaultKind::shutdown:
      return whose + "downtime";
    case FaultKind::step_clock:
      return whose + (fault.by < 0s ? "backward clock step" : "clock step");
    case FaultKind::slew_clock:
      return whose + "clock correction";
    case FaultKind::slow_command:
      return whose + "slow command";
    case FaultKind::slow:
      return "the length of " + whose + "slowdown";
    case FaultKind::partition:
      return "the partition";
    case FaultKind::stall:
      return "the stall";
    default:
      return fmt::format("the length of fault {}", index + 1);
  }
}

class FailureExplainer {
 public:
  FailureExplainer(const Scenario& scenario, const Failure& failure, const ExplainOptions& options)
      : scenario_(scenario), failure_(failure), options_(options), lab_(scenario, failure, options) {}

  Explanation explain() {
    result_.failure = with_tested_cause(scenario_, lab_.baseline(), failure_);
    const analysis::Verdict verdict = analysis::verdict_of(scenario_, lab_.baseline());
    result_.verdict = verdict.conclusion;
    result_.brief_verdict = verdict.brief_conclusion;
    const std::vector<std::size_t> needed = needed_faults();
    search_.emplace(scenario_, failure_, options_, lab_, needed);
    for (const std::size_t i : needed) examine_fault(scenario_.faults[i], i);
    examine_settings();
    for (const std::vector<Experiment>& variants : candidate_remedies(scenario_, lab_.source(), failure_))
      try_remedy(variants);
    if (failure_.mechanism != Mechanism::uncaught_exception) try_declared_options();
    result_.search_runs_max = search_->runs_max();
    result_.worse = search_->worse_failure();
    result_.runs = lab_.runs() + search_->runs();
    result_.timing = search_->timing();
    result_.is_complete = !lab_.is_stopped();
    return std::move(result_);
  }

 private:
  std::vector<std::size_t> needed_faults() {
    std::vector<std::size_t> needed;
    const std::vector<std::string> lines = fault_texts(scenario_);
    for (std::size_t i = 0; i < scenario_.faults.size(); ++i) {
      const std::string pointer = pointer_to("/faults", i);
      // Unlike removing it, this leaves the other faults their names, and so their random draws.
      const std::optional<Experiment> without =
          lab_.observe({fmt::format("without fault {} ({})", i + 1, lines.at(i)), {{pointer + "/probability", 0}}});
      if (!without) continue;
      result_.without_fault.push_back(*without);
      if (without->effect != Effect::still_fails) needed.push_back(i);
    }
    return needed;
  }

  void examine_fault(const FaultSpec& fault, std::size_t index) {
    const std::string pointer = pointer_to("/faults", index);
    const bool has_twin = std::count_if(scenario_.faults.begin(), scenario_.faults.end(),
                                        [&](const FaultSpec& each) { return each.kind == fault.kind; }) > 1;
    const std::string which = has_twin ? fmt::format(" (fault {})", index + 1) : "";
    if (fault.kind == FaultKind::drift)
      find_threshold({pointer + "/ppm", owner_words(fault) + "clock drift" + which, Quantity::drift, fault.ppm, {0}});
    if (fault.kind == FaultKind::slew_clock)
      find_threshold({pointer + "/ppm", owner_words(fault) + "slew rate" + which, Quantity::slew_rate, fault.ppm, {1}});
    if (fault.factor != 1)
      find_threshold(
          {pointer + "/times", owner_words(fault) + "slowdown" + which, Quantity::factor, fault.factor * 1000, {1000}});
    if (is_instant(fault.kind) && fault.by == 0s) return;

    std::string subject = fault_subject(fault, index);
    if (fault.kind != FaultKind::slow) subject += which;
    if (fault.by != 0s)
      find_threshold(duration_variable(pointer + "/by", subject, fault.by, {fault.by < 0s ? -1us : 1us}));
    else if (!fault.lasts)
      find_threshold(duration_variable(pointer + "/for", subject, scenario_.duration, {1us}));
    else if (fault.lasts->is_constant())
      find_threshold(duration_variable(pointer + "/for", subject, fault.lasts->base(), {1us, 2 * scenario_.duration}));
  }

  void examine_settings() {
    const Run& baseline = lab_.baseline();
    const Violation& violation = baseline.violations.at(failure_.violation);
    for (const ProcessId client : violation.clients) {
      const auto has_overrun = [&](const Acquisition& call) {
        return call.client == client && call.granted.at <= violation.at && call.valid_to < call.belief_ended.at;
      };
      const std::string name(lab_.baseline().trace.name_of(client));
      examine_clock(pointer_to("/clients", name), name);
      if (failure_.mechanism == Mechanism::work_outlasted_lease &&
          std::any_of(baseline.history.acquisitions().begin(), baseline.history.acquisitions().end(), has_overrun))
        examine_work(name);
    }
    for (const NodeSpec& node : scenario_.nodes) examine_clock(pointer_to("/nodes/override", node.name), node.name);
    const Duration ttl = scenario_.algorithm.ttl;
    if (!find_algorithm(scenario_.algorithm.name)->uses("ttl") || ttl == LockOptions::no_ttl) return;
    std::vector extremes =
        is_liveness(failure_.check) ? std::vector{ttl / 10, ttl / 2} : std::vector{ttl * 10, ttl * 2};
    const Algorithm& lock = *find_algorithm(scenario_.algorithm.name);
    for (Duration& extreme : extremes) extreme = std::clamp(extreme, lock.ttl_min, lock.ttl_max);
    find_threshold(duration_variable("/algorithm/ttl", "the TTL", ttl, extremes));
  }

  std::optional<Duration> duration_at(const std::string& pointer) const {
    const Json::json_pointer at(pointer);
    if (!lab_.source().contains(at) || !lab_.source().at(at).is_string()) return std::nullopt;
    return parse_duration(lab_.source().at(at).get<std::string>()).value;
  }

  void examine_clock(const std::string& process, const std::string& name) {
    const std::string pointer = process + "/wall_clock/offset";
    if (const std::optional<Duration> offset = duration_at(pointer))
      find_threshold(duration_variable(pointer, name + "'s clock offset", *offset, {0s}));
    for (const char* clock : {"wall", "monotonic"}) {
      const Json::json_pointer drift(fmt::format("{}/{}_clock/drift_ppm", process, clock));
      if (lab_.source().contains(drift) && as_number(lab_.source().at(drift)).is_number())
        find_threshold({drift.to_string(),
                        fmt::format("the drift of {}'s {} clock", name, clock),
                        Quantity::drift,
                        as_number(lab_.source().at(drift)).get<double>(),
                        {0}});
    }
  }

  std::vector<std::pair<std::string, Duration>> work_steps_of(const std::string& client) const {
    const std::string does = pointer_to("/clients", client) + "/does";
    std::vector<std::pair<std::string, Duration>> steps;
    for (std::size_t i = 0; lab_.source().contains(Json::json_pointer(pointer_to(does, i))); ++i)
      if (const std::optional<Duration> work = duration_at(pointer_to(does, i) + "/work"))
        steps.emplace_back(pointer_to(does, i) + "/work", *work);
    return steps;
  }

  /// The client's longest work step, together with those of the others that are as long.
  void examine_work(const std::string& client) {
    const auto own = work_steps_of(client);
    const auto longest =
        std::max_element(own.begin(), own.end(), [](const auto& a, const auto& b) { return a.second < b.second; });
    if (longest == own.end()) return;
    Variable variable = duration_variable(longest->first, client + "'s work", longest->second, {1us});
    for (const ClientSpec& other : scenario_.clients)
      for (const auto& [pointer, length] : work_steps_of(other.name))
        if (other.name != client && length == longest->second) variable.also.push_back(pointer);
    if (!variable.also.empty()) variable.subject = "each client's work";
    find_threshold(variable);
  }

  void find_threshold(const Variable& variable) {
    for (const std::int64_t extreme : variable.extremes)
      if (std::optional<Threshold> threshold = threshold_towards(variable, extreme)) {
        if (threshold->passing.effect <= Effect::others_remain && !is_longer_fault(*threshold))
          search_->examine(*threshold, [&variable](std::int64_t value) { return variable.change_to(value); });
        result_.thresholds.push_back(std::move(*threshold));
        return;
      }
  }

  /// Samples evenly from the extreme to the scenario's value, and bisects at the first sample that fails.
  std::optional<Threshold> threshold_towards(const Variable& variable, std::int64_t from) {
    const auto change = [&](std::int64_t value) { return variable.change_to(value); };
    const auto setting = [&](std::int64_t value) {
      return Experiment{amount_text(variable.quantity, value), change(value)};
    };
    const auto to = static_cast<std::int64_t>(static_cast<double>(from) < variable.value ? std::ceil(variable.value)
                                                                                         : std::floor(variable.value));
    if (lab_.still_fails(change(from)).value_or(true)) return std::nullopt;

    constexpr int samples = 32;
    std::int64_t passes = from;
    std::optional<std::int64_t> fails, exception;
    for (int i = 1; i <= samples && !exception; ++i) {
      const std::int64_t value = from + (to - from) * i / samples;
      const std::optional<bool> failed = lab_.still_fails(change(value));
      if (!failed) return std::nullopt;
      if (*failed)
        fails = fails.value_or(value);
      else if (fails)
        exception = value;
      else
        passes = value;
    }
    if (!fails) return std::nullopt;
    while (std::abs(*fails - passes) > 1) {
      const std::int64_t middle = passes + (*fails - passes) / 2;
      const std::optional<bool> failed = lab_.still_fails(change(middle));
      if (!failed) return std::nullopt;
      (*failed ? *fails : passes) = middle;
    }
    const std::optional<Experiment> passing = lab_.challenge(setting(passes)), failing = lab_.observe(setting(*fails));
    if (!passing || !failing || passing->effect > Effect::other_failure) return std::nullopt;
    return Threshold{variable.pointer,
                     variable.subject,
                     variable.quantity,
                     passes,
                     *fails,
                     *passing,
                     *failing,
                     from,
                     exception ? lab_.observe(setting(*exception)) : std::nullopt};
  }

  /// Keeps the mildest variant with the best effect, or the strongest that still fails.
  void try_remedy(const std::vector<Experiment>& variants) {
    std::optional<Experiment> best;
    for (const Experiment& variant : variants) {
      if (best && best->effect == Effect::no_violation) break;
      if (std::optional<Scenario> changed = lab_.changed(variant.changes)) tried_.push_back(std::move(*changed));
      std::optional<Experiment> tried = lab_.challenge(variant);
      if (tried && helps(tried->effect)) search_->examine(*tried);
      if (tried && (!best ||
                    (best->effect == Effect::still_fails &&
                     (tried->effect == best->effect || tried->effect == Effect::other_failure)) ||
                    (helps(tried->effect) && tried->effect < best->effect)))
        best = std::move(tried);
    }
    if (best) add_remedy(*best);
  }

  void add_remedy(const Experiment& remedy) {
    const auto is_worse = [&](const Experiment& other) { return other.effect > remedy.effect; };
    result_.remedies.insert(std::find_if(result_.remedies.begin(), result_.remedies.end(), is_worse), remedy);
  }

  void try_declared_options() {
    OptionBudget& budget = result_.options;
    std::size_t searched = 0;
    const std::size_t without_numbers = declared_options(scenario_, lab_.source(), false).size();
    const std::vector<Experiment> options = declared_options(scenario_, lab_.source(), search_->is_possible());
    for (std::size_t i = 0; i < options.size(); ++i) {
      const Experiment& option = options[i];
      const std::optional<Scenario> changed = lab_.changed(option.changes);
      if (!changed || *changed == scenario_ || std::count(tried_.begin(), tried_.end(), *changed) > 0) continue;
      if (budget.tried == OptionBudget::tried_max) {
        ++budget.untried;
        continue;
      }
      std::optional<Experiment> tried = lab_.challenge(option);
      if (tried) ++budget.tried;
      if (!tried || !helps(tried->effect)) continue;
      if (search_->is_possible() && searched++ >= OptionBudget::searched_max) {
        budget.unsearched.push_back(option.what);
        continue;
      }
      search_->examine(*tried);
      if (!helps(tried->effect) && i >= without_numbers) continue;
      if (!helps(tried->effect)) budget.defeated.push_back(option.what);
      add_remedy(*tried);
    }
  }

  const Scenario& scenario_;
  const Failure& failure_;
  const ExplainOptions& options_;
  Experimenter lab_;
  std::optional<TimingSearch> search_;
  Explanation result_;
  std::vector<Scenario> tried_;  // as remedies
};

}  // namespace

Explanation explain(const Scenario& scenario, const Failure& failure, const ExplainOptions& options) {
  return FailureExplainer(scenario, failure, options).explain();
}

}  // namespace lockstep
