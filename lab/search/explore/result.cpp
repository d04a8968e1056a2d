#include "lab/search/explore/result.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

#include "lab/scenario/format/workload.hpp"
#include "lab/search/tighten/drift.hpp"
#include "sim/kernel/duration_text.hpp"

namespace lockstep::explore {
namespace {

std::string runs_text(std::uint64_t runs) {
  std::string digits = std::to_string(runs);
  for (std::size_t end = digits.size(); end > 3; end -= 3) digits.insert(end - 3, " ");
  return digits + (runs == 1 ? " run" : " runs");
}

double share_of(const Coverage& level) {
  return static_cast<double>(level.done) /
         static_cast<double>(std::max<std::uint64_t>(level.parents, 1) * Coverage::whole);
}

std::string level_text(const Coverage& level, RunCounts counts, bool is_complete, double share) {
  const std::string runs = counts == RunCounts::each || level.incidents > 0 ? ", " + runs_text(level.runs) : "";
  if (is_complete) return "complete" + runs;
  if (level.runs == 0) return "not begun";
  const int percent = static_cast<int>(share * 100);
  return fmt::format("{}{}{}",
                     percent == 0     ? "under 1 % searched"
                     : percent == 100 ? "incomplete"
                                      : fmt::format("{} % searched", percent),
                     runs, level.incidents == 0 ? "" : fmt::format(", {} of them without a verdict", level.incidents));
}

std::string level_text(const Coverage& level, RunCounts counts) {
  return level_text(level, counts, level.is_complete(), share_of(level));
}

/// An estimate. Each other timing costs as much as one program does at its own.
double single_faults_left(const Result& result) {
  const Coverage &singles = result.coverage.front(), &retimed = result.retimed;
  const auto parents_left = [](const Coverage& level) {
    return static_cast<double>(level.parents) * (1 - share_of(level));
  };
  const auto runs_each = [](const Coverage& level) {
    return static_cast<double>(level.runs * Coverage::whole) /
           static_cast<double>(std::max<std::uint64_t>(level.done, 1));
  };
  return parents_left(singles) * runs_each(singles) +
         parents_left(retimed) * runs_each(retimed.done > 0 ? retimed : singles);
}

/// They are complete only at all timings, and the search for races yields those.
std::string single_faults_text(const Result& result, RunCounts counts) {
  Coverage singles = result.coverage.front();
  if (singles.is_complete() && !result.retimed.is_complete())
    return fmt::format("{} at the scenario's timing; {} at other timings", level_text(singles, counts),
                       level_text(result.retimed, counts));
  singles.add(result.retimed);
  const auto made = static_cast<double>(singles.runs);
  return level_text(singles, counts, singles.is_complete(), made / std::max(made + single_faults_left(result), 1.0)) +
         (singles.is_complete() && !result.races.is_complete() ? ", but only at the timings searched so far" : "");
}

bool has_same_cause(const Finding& a, const Finding& b) {
  if (a.is_shared() != b.is_shared()) return false;
  if (a.breach || b.breach) return a.breach && b.breach && a.breach->obligation == b.breach->obligation;
  if (a.expectation || b.expectation) return a.name() == b.name();
  return is_liveness(a.failure.check) == is_liveness(b.failure.check) && a.mechanism() == b.mechanism() &&
         a.only_blocks == b.only_blocks;
}

/// One mistake may break another obligation first in another run. Then it does so on the same line, or the other
/// obligation only says that something has gone wrong. So does a failure of the suite without a fault, and one whose
/// mechanism did not stand the test.
bool explains(const Finding& cause, const Finding& effect) {
  if (cause.breach && effect.blame == Blame::scenario) return !analysis::program_of(effect.scenario).empty();
  if (effect.is_shared() && effect.tested_mechanism == Mechanism::unknown &&
      effect.failure.mechanism != Mechanism::unknown)
    return cause.is_shared() && !cause.only_blocks && (effect.failure.checks & ~cause.failure.checks).none();
  return cause.breach && effect.breach && cause.size.front() <= effect.size.front() &&
         (analysis::is_symptom(effect.breach->obligation) ||
          (cause.breach->line != 0 && cause.breach->line == effect.breach->line));
}

}  // namespace

std::string Finding::name() const {
  const char* const suffix = has_own_namesake ? "-shared" : "";
  if (breach && (!is_violation || is_named_after_breach))
    return fmt::format("obligation.{}", name_of(breach->obligation));
  if (!expectation)
    return fmt::format("{}.{}{}", name_of(named_after.value_or(failure.check)), name_of(mechanism()), suffix);
  std::string metric = expectation->metric;
  std::replace(metric.begin(), metric.end(), '/', '-');
  return "expect." + metric + suffix;
}

void Coverage::add(const Coverage& other) {
  runs += other.runs;
  parents += other.parents;
  done += other.done;
  incidents += other.incidents;
}

void Result::add_firings(const Scenario& own, const Run& run) {
  if (own.faults.empty()) return;
  // Clients that loop are never done, and a violation can be the fault's work.
  const bool may_matter_late = has_endless_work(own) || !run.violations.empty();
  Firings in_run(run);
  firings.resize(own.faults.size());
  for (std::size_t i = 0; i < firings.size(); ++i) {
    if (firings[i] == Firing::in_time) continue;
    const Firing now = in_run.of(i);
    firings[i] = std::max(firings[i], now == Firing::after_clients && may_matter_late ? Firing::in_time : now);
  }
}

void Result::add(Finding finding) {
  const auto same = std::find_if(findings.begin(), findings.end(), [&](const Finding& other) {
    return has_same_cause(other, finding) && (finding.breach || other.failure.checks == finding.failure.checks);
  });
  if (same == findings.end()) return findings.push_back(std::move(finding));
  finding.runs = same->runs += finding.runs;
  // Damage is worth one fault, but no second.
  const auto key = [](const Finding& one) {
    return std::tuple(one.size.front() > 1, one.breach && !one.is_violation, one.size);
  };
  if (key(finding) < key(*same)) *same = std::move(finding);
}

void Result::add(Incident incident) {
  constexpr std::size_t kept = 5;
  incidents.push_back(std::move(incident));
  std::sort(incidents.begin(), incidents.end(), [](const Incident& a, const Incident& b) {
    return std::tie(b.is_defect, a.size) < std::tie(a.is_defect, b.size);
  });
  if (incidents.size() > kept) incidents.pop_back();
}

void Result::merge(Result other) {
  observed.merge(other.observed);
  firings.resize(std::max(firings.size(), other.firings.size()));
  for (std::size_t i = 0; i < other.firings.size(); ++i) firings[i] = std::max(firings[i], other.firings[i]);
  for (Finding& finding : other.findings) add(std::move(finding));
  for (Incident& incident : other.incidents) add(std::move(incident));
  coverage.resize(std::max(coverage.size(), other.coverage.size()));
  for (std::size_t i = 0; i < other.coverage.size(); ++i) coverage[i].add(other.coverage[i]);
  races.add(other.races);
  retimed.add(other.retimed);
  common.add(other.common);
  random.add(other.random);
  used |= other.used;
  for (const auto& [name, count] : other.excuses) excuses[name] += count;
  is_cut_short |= other.is_cut_short;
  longest_free_wait = std::max(longest_free_wait, other.longest_free_wait);
}

void Result::sort() {
  const auto key = [](const Finding& one) {
    const int kind = !one.breach ? 3 : analysis::is_symptom(one.breach->obligation) ? 2 : one.is_violation ? 0 : 1;
    return std::tuple(one.only_blocks, one.is_shared(), !one.breach, one.size.front(), kind, one.size,
                      one.failure.check, one.failure.mechanism, one.name());
  };
  std::sort(findings.begin(), findings.end(), [&key](const Finding& a, const Finding& b) { return key(a) < key(b); });
}

void Result::reduce() {
  for (const Finding& one : findings)
    if (one.breach) broken.set(static_cast<std::size_t>(one.breach->obligation));
  sort();
  std::vector<Finding> all = std::exchange(findings, {}), others;
  const auto with_cause_of = [this](const Finding& one) {
    return std::find_if(findings.begin(), findings.end(),
                        [&one](const Finding& kept) { return has_same_cause(kept, one) || explains(kept, one); });
  };
  for (Finding& one : all) (with_cause_of(one) == findings.end() ? findings : others).push_back(std::move(one));
  for (Finding& one : others) {
    CheckSet shown;
    for (const Finding& kept : findings)
      if (!kept.only_blocks && kept.is_shared() == one.is_shared()) shown |= kept.failure.checks;
    if (one.only_blocks || with_cause_of(one)->breach || (one.failure.checks & ~shown).none())
      with_cause_of(one)->runs += one.runs;
    else
      findings.push_back(std::move(one));
  }
  sort();
}

const analysis::Program* Result::program_of(const Finding& finding) const {
  const std::string name = analysis::program_of(finding.scenario);
  const auto found = std::find_if(programs.begin(), programs.end(),
                                  [&name](const analysis::Program& one) { return one.name == name; });
  return name.empty() || found == programs.end() ? nullptr : &*found;
}

std::size_t Result::violations() const {
  return static_cast<std::size_t>(
      std::count_if(findings.begin(), findings.end(), [](const Finding& one) { return !one.only_blocks; }));
}

std::size_t Result::own_failures() const {
  return static_cast<std::size_t>(std::count_if(
      findings.begin(), findings.end(), [](const Finding& one) { return !one.only_blocks && !one.is_shared(); }));
}

CheckSet Result::violated() const {
  CheckSet checks;
  for (const Finding& one : findings)
    if (!one.only_blocks) checks |= one.failure.checks;
  return checks;
}

std::uint64_t Result::runs() const {
  std::uint64_t sum = races.runs + retimed.runs + random.runs;
  for (const Coverage& level : coverage) sum += level.runs;
  return sum;
}

bool Result::is_complete(std::size_t faults) const {
  return faults <= coverage.size() && races.is_complete() && (faults == 0 || retimed.is_complete()) &&
         std::all_of(coverage.begin(), coverage.begin() + static_cast<std::ptrdiff_t>(faults),
                     [](const Coverage& level) { return level.is_complete(); });
}

std::int64_t added_faults(const Scenario& found, const Scenario& scenario) {
  const auto faults_of = [](const Scenario& one) {
    return std::ranges::count_if(one.faults, std::not_fn(tightening::is_drift_of_all)) +
           std::ranges::count_if(one.choices, is_order);
  };
  return std::max<std::int64_t>(faults_of(found) - faults_of(scenario), 0);
}

std::vector<std::string> coverage_lines(const Result& result, RunCounts counts) {
  std::vector<std::string> lines, last;
  if (result.coverage.empty()) {
    last.emplace_back("No fault was injected.");
  } else {
    if (result.common.parents > 0 && !result.coverage.front().is_complete())
      lines.push_back(fmt::format("Single pauses, crashes and partitions at the scenario's timing: {}.",
                                  level_text(result.common, counts)));
    const bool fails_with_one = std::any_of(result.findings.begin(), result.findings.end(), [](const Finding& one) {
      return !one.only_blocks && one.size.front() <= 1;
    });
    lines.push_back(
        fmt::format("{} from this menu: {}.",
                    !fails_with_one && result.is_complete(1) ? "No violation with one fault" : "Single faults",
                    single_faults_text(result, counts)));
    double share = share_of(result.coverage.front());
    for (std::size_t faults = 2; faults <= result.coverage.size(); ++faults) {
      const Coverage& level = result.coverage[faults - 1];
      share *= share_of(level);
      last.push_back(
          fmt::format("{}: {}.", faults == 2 ? "Pairs" : "Triples",
                      level.runs == 0 && !result.is_complete(faults) &&
                              std::any_of(result.findings.begin(), result.findings.end(),
                                          [faults](auto& one) { return std::cmp_equal(one.size.front(), faults); })
                          ? "only at random"
                          : level_text(level, counts, result.is_complete(faults), share)));
    }
  }
  if (counts == RunCounts::total)
    last.push_back(
        fmt::format("In all, {}.", runs_text(result.runs() + std::max<std::size_t>(result.programs.size(), 1))));
  else if (result.random.runs > 0)
    last.push_back(fmt::format("Random schedules: {}.", runs_text(result.random.runs)));
  if (!last.empty()) lines.push_back(fmt::to_string(fmt::join(last, " ")));
  return lines;
}

std::string coverage_text(const Result& result) {
  return fmt::to_string(fmt::join(coverage_lines(result, RunCounts::each), " "));
}

std::string remaining_text(const Result& result, double seconds_so_far) {
  const auto left_of = [](const Coverage& level) { return 1 - share_of(level); };
  const auto whole_of = [](const Coverage& level) { return static_cast<double>(level.runs) / share_of(level); };
  if (result.coverage.empty() || seconds_so_far <= 0) return "";
  const Coverage& singles = result.coverage.front();
  std::string_view what;
  double runs = 0;
  if (!result.races.is_complete() && result.races.done > 0) {
    what = "races alone";
    runs = whole_of(result.races) * left_of(result.races);
  }
  // The races yield the timings at which single faults are searched again.
  const bool is_lower_bound = !result.races.is_complete() && singles.done > 0;
  if (!result.is_complete(1) && singles.done > 0) {
    what = "single faults";
    runs += single_faults_left(result);
  } else if (result.coverage.size() > 1 && result.coverage[1].done > 0) {
    what = "pairs";
    runs = whole_of(result.coverage[1]) * left_of(result.coverage[1]);
  }
  const double seconds = runs * seconds_so_far / static_cast<double>(std::max<std::uint64_t>(result.runs(), 1));
  if (seconds <= 0) return "";
  return fmt::format("At this speed, completing the {} would take {} {} more: raise --budget.", what,
                     is_lower_bound ? "at least" : "about",
                     duration_text(nearest_duration(seconds * 1e9), DurationStyle::remaining));
}

std::vector<std::string> timing_lines(const Result& result, RunCounts counts) {
  if (result.timing.empty()) return {"Timing: only the scenario's start times and delays, so races were not searched."};
  return {fmt::format("Timing: {}.", result.timing),
          result.races.parents == 0 ? "Races were not searched." : "Races: " + level_text(result.races, counts) + "."};
}

std::string timing_text(const Result& result) {
  return fmt::to_string(fmt::join(timing_lines(result, RunCounts::each), " "));
}

}  // namespace lockstep::explore
