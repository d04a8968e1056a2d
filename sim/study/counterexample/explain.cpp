#include "sim/study/counterexample/explain.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "algorithms/registry.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/report/exports/wording.hpp"
#include "sim/story/format/settings.hpp"
#include "sim/story/format/units.hpp"
#include "sim/study/counterexample/experiment.hpp"
#include "sim/study/counterexample/remedies.hpp"

namespace lockstep {
namespace {

/// A duration of the scenario that may have a threshold.
struct Variable {
  std::string pointer, subject;
  Duration value;
  std::vector<Duration> extremes;  ///< the search runs between `value` and the first of these that passes
};

std::string fault_subject(const FaultSpec& fault, std::size_t index) {
  const std::string whose = fault.processes.size() == 1 ? fault.processes.front() + "'s " : "the ";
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
      : scenario_(scenario), failure_(failure), lab_(scenario, failure, options) {}

  Explanation explain() {
    result_.failure = failure_;
    result_.verdict = conclusion_of(lab_.baseline().trace, lab_.baseline().violations);
    examine_faults();
    examine_settings();
    for (const std::vector<Experiment>& variants : candidate_remedies(scenario_, lab_.source(), failure_))
      try_remedy(variants);
    result_.runs = lab_.runs();
    result_.is_complete = !lab_.is_stopped();
    return std::move(result_);
  }

 private:
  void examine_faults() {
    std::vector<SettingLine> lines = settings_of(scenario_);
    std::erase_if(lines, [](const SettingLine& line) { return line.name != "fault"; });
    for (std::size_t i = 0; i < scenario_.faults.size(); ++i) {
      const FaultSpec& fault = scenario_.faults[i];
      const std::string pointer = pointer_to("/faults", i);
      // Unlike removing it, this leaves the other faults their names, and so their random draws.
      const std::optional<Experiment> without = lab_.observe(
          {fmt::format("without fault {} ({})", i + 1, lines.at(i).text), {{pointer + "/probability", 0}}});
      if (!without) continue;
      result_.without_fault.push_back(*without);
      if (without->effect == Effect::still_fails) continue;
      std::string subject = fault_subject(fault, i);
      if (std::count_if(scenario_.faults.begin(), scenario_.faults.end(),
                        [&](const FaultSpec& each) { return each.kind == fault.kind; }) > 1 &&
          !subject.starts_with("the length"))
        subject += fmt::format(" (fault {})", i + 1);
      if (fault.by != 0s)
        find_threshold({pointer + "/by", subject, fault.by, {fault.by < 0s ? -1us : 1us}});
      else if (!fault.lasts)
        find_threshold({pointer + "/for", subject, scenario_.duration, {1us}});
      else if (fault.lasts->is_constant())
        find_threshold({pointer + "/for", subject, fault.lasts->base(), {1us, 2 * scenario_.duration}});
    }
  }

  void examine_settings() {
    for (const ProcessId client : lab_.baseline().violations.at(failure_.violation).clients) {
      const std::string name(lab_.baseline().trace.name_of(client));
      examine_clock(pointer_to("/clients", name), name);
      if (failure_.mechanism == Mechanism::work_outlasted_lease && failure_.cause.starts_with(name + ' '))
        examine_work(name);
    }
    for (const NodeSpec& node : scenario_.nodes) examine_clock(pointer_to("/nodes/override", node.name), node.name);
    const Duration ttl = scenario_.algorithm.ttl;
    if (!find_algorithm(scenario_.algorithm.name)->uses("ttl") || ttl == LockOptions::no_ttl) return;
    find_threshold({"/algorithm/ttl", "the TTL", ttl,
                    is_liveness(failure_.check) ? std::vector{ttl / 10, ttl / 2} : std::vector{ttl * 10, ttl * 2}});
  }

  std::optional<Duration> duration_at(const std::string& pointer) const {
    const Json::json_pointer at(pointer);
    if (!lab_.source().contains(at) || !lab_.source().at(at).is_string()) return std::nullopt;
    return parse_duration(lab_.source().at(at).get<std::string>()).value;
  }

  void examine_clock(const std::string& process, const std::string& name) {
    const std::string pointer = process + "/wall_clock/offset";
    if (const std::optional<Duration> offset = duration_at(pointer))
      find_threshold({pointer, name + "'s clock offset", *offset, {0s}});
  }

  /// The client's longest work step.
  void examine_work(const std::string& client) {
    const std::string does = pointer_to("/clients", client) + "/does";
    Variable longest{"", client + "'s work", 0s, {1us}};
    for (std::size_t i = 0; lab_.source().contains(Json::json_pointer(pointer_to(does, i))); ++i) {
      const std::string pointer = pointer_to(does, i) + "/work";
      if (const Duration work = duration_at(pointer).value_or(0s); work > longest.value) {
        longest.pointer = pointer;
        longest.value = work;
      }
    }
    if (!longest.pointer.empty()) find_threshold(longest);
  }

  void find_threshold(const Variable& variable) {
    for (const Duration extreme : variable.extremes)
      if (std::optional<Threshold> threshold = threshold_towards(variable, extreme)) {
        result_.thresholds.push_back(std::move(*threshold));
        return;
      }
  }

  /// Samples evenly from the extreme to the scenario's value, and bisects at the first sample that fails.
  std::optional<Threshold> threshold_towards(const Variable& variable, Duration extreme) {
    using Micros = std::chrono::microseconds;
    const auto change = [&](Micros value) { return Change{variable.pointer, format_duration(value)}; };
    const auto setting = [&](Micros value) { return Experiment{exports::exact_length(value), {change(value)}}; };
    const Micros from = std::chrono::round<Micros>(extreme);
    const Micros to = extreme < variable.value ? std::chrono::ceil<Micros>(variable.value)
                                               : std::chrono::floor<Micros>(variable.value);
    if (lab_.still_fails(change(from)).value_or(true)) return std::nullopt;

    constexpr int samples = 32;
    Micros passes = from;
    std::optional<Micros> fails, exception;
    for (int i = 1; i <= samples && !exception; ++i) {
      const Micros value = from + (to - from) * i / samples;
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
    while (std::chrono::abs(*fails - passes) > 1us) {
      const Micros middle = passes + (*fails - passes) / 2;
      const std::optional<bool> failed = lab_.still_fails(change(middle));
      if (!failed) return std::nullopt;
      (*failed ? *fails : passes) = middle;
    }
    const std::optional<Experiment> passing = lab_.challenge(setting(passes)), failing = lab_.observe(setting(*fails));
    if (!passing || !failing || passing->effect > Effect::other_failure) return std::nullopt;
    return Threshold{
        variable.pointer, variable.subject, passes, *fails,
        *passing,         *failing,         from,   exception ? lab_.observe(setting(*exception)) : std::nullopt};
  }

  /// Keeps the mildest variant with the best effect.
  void try_remedy(const std::vector<Experiment>& variants) {
    std::optional<Experiment> best;
    for (const Experiment& variant : variants) {
      if (best && best->effect == Effect::no_violation) break;
      std::optional<Experiment> tried = lab_.challenge(variant);
      if (tried && (!best || (helps(tried->effect) && tried->effect < best->effect))) best = std::move(tried);
    }
    if (!best) return;
    const auto is_worse = [&](const Experiment& other) { return other.effect > best->effect; };
    result_.remedies.insert(std::find_if(result_.remedies.begin(), result_.remedies.end(), is_worse), *best);
  }

  const Scenario& scenario_;
  const Failure& failure_;
  Experimenter lab_;
  Explanation result_;
};

}  // namespace

Explanation explain(const Scenario& scenario, const Failure& failure, const ExplainOptions& options) {
  return FailureExplainer(scenario, failure, options).explain();
}

}  // namespace lockstep
