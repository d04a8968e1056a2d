#include "lab/sweep/engine/answer.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "lab/sweep/engine/assumptions.hpp"
#include "lab/sweep/engine/place_words.hpp"

namespace lockstep {
namespace {

/// "anything broken" reads better in a sentence than the name of a row.
std::string subject_words(std::size_t hit) { return hit == any_check ? "violations" : hit_title(hit); }

std::string certainty(const SweepPlan& plan) { return percent(plan.confidence) + " confidence"; }

std::optional<Duration> common_length(const SweepReport& report) {
  const Duration first = length_of_run(report.points.front().scenario, report.plan.until);
  for (const SweepPoint& point : report.points)
    if (length_of_run(point.scenario, report.plan.until) != first) return std::nullopt;
  return first;
}

/// ", about once in 68 minutes of operation", where that means anything.
std::string how_often(const SweepReport& report, double share) {
  const Scenario& scenario = report.points.front().scenario;
  // Where most runs are hit, some are hit several times, and the share says no more how often.
  if (share <= 0 || share > 0.5 || !is_steady(scenario)) return "";
  const auto length = static_cast<double>(length_of_run(scenario, report.plan.until).count());
  return fmt::format(", about once in {} of operation", long_time(length / -std::log1p(-share)));
}

/// "29 of 1000 runs of 2 minutes", "none of them", "all 1000 runs".
std::string hits_among(std::uint64_t hits, std::uint64_t runs, std::optional<Duration> length) {
  const std::string all = words_of_runs(runs, length);
  if (hits == 0) return "none of " + all;
  return hits == runs ? "all " + all : fmt::format("{} of {}", hits, all);
}

std::string answer_to_claim(const SweepReport& report) {
  const SweepPlan& plan = report.plan;
  const Claim& claim = *plan.rules.claim;
  const std::string asked = fmt::format("{} in {} than {} of the runs", capitalised(subject_words(plan.hit)),
                                        claim.below ? "less" : "more", percent(claim.bound));
  const auto count = [&](Decision decision) {
    return std::count_if(report.figures.begin(), report.figures.end(),
                         [decision](const PointFigures& point) { return point.answer() == decision; });
  };
  if (report.figures.size() > 1)
    return fmt::format("{}? Yes at {} of {} settings, no at {}, undecided at {}.", asked,
                       count(Decision::yes), report.figures.size(), count(Decision::no), count(Decision::undecided));
  const PointFigures& point = report.figures.front();
  const std::string decided = point.answer() == Decision::undecided ? "Undecided"
                              : fmt::format("{}, with {} confidence", point.decision == Decision::yes ? "Yes" : "No",
                                            percent(claim.confidence));
  return fmt::format("{}? {}: observed in {} of {} runs.", asked, decided, point.checks[plan.hit].runs, point.runs);
}

/// "12 of 24 000 jobs were done twice, that is 1 in 2000 (1200 to 3900), or about 430 a month."
std::string answer_about_jobs(const SweepReport& report) {
  const PointFigures& point = report.figures.front();
  const CheckFigures& twice = point.checks[static_cast<std::size_t>(Check::ran_twice)];
  const CheckFigures& never = point.checks[static_cast<std::size_t>(Check::never_ran)];
  const double month_ns = 30 * 86400e9;
  const double jobs_a_month = month_ns / static_cast<double>(report.points.front().scenario.jobs->interval().count());
  const auto monthly = [&](double per_job) {
    const double number = per_job * jobs_a_month;
    return number < 10 ? fmt::format("{:.1f}", number) : two_digits(number);
  };
  std::string text;
  if (twice.violations == 0) {
    text = fmt::format("None of {} jobs ran twice, which puts the rate below {} a month.", grouped(point.jobs),
                       monthly(twice.per_job->interval.high));
  } else {
    text = fmt::format("{} of {} jobs ran twice: {}, or about {} a month ({} to {}).", grouped(twice.violations),
                       grouped(point.jobs), odds(twice.per_job->value), monthly(twice.per_job->value),
                       monthly(twice.per_job->interval.low), monthly(twice.per_job->interval.high));
  }
  if (never.violations > 0) text += fmt::format(" {} never ran.", grouped(never.violations));
  if (const CheckFigures& two = point.checks[static_cast<std::size_t>(Check::mutual_exclusion)];
      twice.violations == 0 && two.runs > 0)
    text += fmt::format(" But mutual exclusion was violated in {} of {} runs.", grouped(two.runs), grouped(point.runs));
  if (const CheckFigures& data = point.checks[data_check]; data.violations > 0)
    text += fmt::format(" Data corrupted in {} job{}.", grouped(data.violations), data.violations == 1 ? "" : "s");
  return text;
}

std::string answer_at_one(const SweepReport& report) {
  const std::size_t subject = subject_of(report);
  const PointFigures& point = report.figures.front();
  if (point.jobs > 0 && report.points.front().scenario.jobs && report.plan.hit == any_check) return answer_about_jobs(report);
  const CheckFigures& found = point.checks[subject];
  const std::optional<Duration> length = common_length(report);
  if (point.runs == 0) return "No run has finished yet.";
  if (found.runs == 0) {
    const std::string none = subject == any_check
                                 ? fmt::format("No violation in {}.", words_of_runs(point.runs, length))
                                 : fmt::format("{} in none of {}.", capitalised(subject_words(subject)),
                                               words_of_runs(point.runs, length));
    if (point.all_alike) return none;
    return fmt::format("{} With {}, the rate is below {} such runs.", none, certainty(report.plan),
                       odds(found.per_run->interval.high));
  }
  std::string text = fmt::format("{} in {}{}.", capitalised(subject_words(subject)),
                                 hits_among(found.runs, point.runs, length), how_often(report, found.per_run->value));
  const CheckFigures& two_at_once = point.checks[static_cast<std::size_t>(Check::mutual_exclusion)];
  if (subject == data_check && two_at_once.runs > 0)
    text += fmt::format(" Mutual exclusion violated in {}.",
                        two_at_once.runs == point.runs ? "all of them" : fmt::format("{}", two_at_once.runs));
  if (subject == static_cast<std::size_t>(Check::mutual_exclusion) && !report.points.front().scenario.stores.empty() &&
      point.checks[data_check].runs == 0 && !report.unrecorded[data_check])
    text += " The data stayed intact.";
  return text;
}

/// Jobs are counted one by one, since with enough of them every run has some that go wrong.
std::string answer_about_jobs_over_points(const SweepReport& report) {
  const auto twice = [&](std::size_t i) {
    return *report.figures[i].checks[static_cast<std::size_t>(Check::ran_twice)].per_job;
  };
  std::size_t least = 0, most = 0;
  for (std::size_t i = 0; i < report.figures.size(); ++i) {
    if (twice(i).value < twice(least).value) least = i;
    if (twice(i).value > twice(most).value) most = i;
  }
  if (twice(most).value == 0)
    return fmt::format("No job ran twice at any of {} settings.", report.figures.size());
  const std::string best = twice(least).value == 0 ? "none" : odds(twice(least).value);
  if (twice(least).interval.high >= twice(most).interval.low)
    return fmt::format("Jobs run twice about equally often at all settings: {} at most, {} at least. The difference "
                       "may be chance.", odds(twice(most).value), best);
  return fmt::format("Of the jobs, {} run twice with {}, and {} with {}.", odds(twice(most).value),
                     words_of_values(report.plan, report.points[most]), best,
                     words_of_values(report.plan, report.points[least]));
}

/// Where it is best and where it is worst.
std::string answer_over_points(const SweepReport& report) {
  const std::size_t subject = subject_of(report);
  const bool has_jobs = std::all_of(report.figures.begin(), report.figures.end(),
                                    [](const PointFigures& point) { return point.jobs > 0; });
  if (has_jobs && report.plan.hit == any_check) return answer_about_jobs_over_points(report);
  const std::optional<Duration> length = common_length(report);
  std::size_t least = 0, most = 0;
  std::uint64_t fewest = UINT64_MAX;
  const auto estimate = [&](std::size_t i) { return report.figures[i].checks[subject].per_run.value_or(Estimate{}); };
  for (std::size_t i = 0; i < report.figures.size(); ++i) {
    fewest = std::min(fewest, report.figures[i].runs);
    if (estimate(i).value < estimate(least).value) least = i;
    if (estimate(i).value > estimate(most).value) most = i;
  }
  const std::string words = capitalised(subject_words(subject));
  const std::string of_runs = length ? fmt::format("of the runs of {}", long_time(static_cast<double>(length->count())))
                                     : "of the runs";
  if (fewest == 0) return "Some settings have no finished run yet.";
  if (estimate(most).value == 0)
    return fmt::format("{} at none of {} settings, in {} each.", subject == any_check ? "Violations" : words,
                       report.figures.size(), words_of_runs(fewest, length));
  if (estimate(least).interval.high >= estimate(most).interval.low)
    return fmt::format("{} about equally often at {} settings: in {} {}. The difference may be chance.", words,
                       report.figures.size() == 2 ? "both" : fmt::format("all {}", report.figures.size()), percent(Interval{estimate(least).value, estimate(most).value}), of_runs);
  const auto at = [&](std::size_t i) { return words_of_values(report.plan, report.points[i]); };
  const std::string best = estimate(least).value == 0 ? fmt::format("in none of {}", report.figures[least].runs)
                                                      : "in " + percent(estimate(least).value);
  return fmt::format("{} in {} {} with {}, and {} with {}.", words, percent(estimate(most).value), of_runs, at(most),
                     best, at(least));
}

/// "refusals > 0 in 26 % of the runs" or "refusals: 4.2 on average", of one point.
std::string found_at(const SweepReport& report, std::size_t question, std::size_t point) {
  const NumberQuestion& asked = report.points[point].questions[question];
  const NumberFigures& number = report.figures[point].numbers[question];
  if (number.share) return percent(number.share->value) + " of the runs";
  if (!number.pooled) return "no samples";
  const double mean = number.pooled->value;
  return (number.pooled->is_lower_bound ? "at least " : "") + (asked.unit == MetricUnit::duration ? short_time(mean)
          : asked.unit == MetricUnit::share  ? percent(mean)
                                             : short_number(mean)) +
         (asked.unit == MetricUnit::rate ? "/s" : "") + (number.pooled->is_mean_of_runs ? " on average" : "");
}

/// What --estimate asked for, before anything else; empty when it did not.
std::string answers_to_questions(const SweepReport& report) {
  constexpr std::size_t told_max = 3;
  std::string text;
  for (std::size_t i = 0; i < std::min(report.plan.questions.size(), told_max); ++i) {
    const auto has_no_run = [](const PointFigures& point) { return point.runs == 0; };
    if (std::any_of(report.figures.begin(), report.figures.end(), has_no_run)) break;
    const auto value = [&](std::size_t point) {
      const NumberFigures& number = report.figures[point].numbers[i];
      return number.share ? number.share->value : number.pooled ? number.pooled->value : 0;
    };
    std::size_t least = 0, most = 0;
    for (std::size_t point = 0; point < report.figures.size(); ++point) {
      if (value(point) < value(least)) least = point;
      if (value(point) > value(most)) most = point;
    }
    const NumberQuestion& asked = report.points.front().questions[i];
    text += asked.text + (asked.bound ? " in " : ": ") + found_at(report, i, most);
    const auto interval = [&](std::size_t point) {
      const NumberFigures& number = report.figures[point].numbers[i];
      return number.share ? number.share->interval : number.pooled ? number.pooled->estimate().interval : Interval{};
    };
    const auto needs_runs = [&](std::size_t point) {
      return !asked.bound && report.figures[point].numbers[i].pooled.value_or(Pooled()).runs_needed > 0;
    };
    const bool is_clear = interval(least).high < interval(most).low && !needs_runs(least) && !needs_runs(most);
    if (report.figures.size() > 1 && !is_clear)
      text += fmt::format(" at most, and {}{} at least: the difference may be chance", asked.bound ? "in " : "",
                          found_at(report, i, least));
    if (report.figures.size() > 1 && is_clear)
      text += fmt::format(" with {}, and {}{} with {}", words_of_values(report.plan, report.points[most]),
                          asked.bound ? "in " : "", found_at(report, i, least),
                          words_of_values(report.plan, report.points[least]));
    text += ". ";
  }
  return text;
}

/// At how many settings the runs without a violation could not have had one, and why not at the first.
std::pair<std::size_t, std::string> lack_of_evidence(const SweepReport& report) {
  std::size_t count = 0;
  std::string why;
  for (std::size_t i = 0; i < report.figures.size(); ++i) {
    const analysis::Verdict verdict = report.verdict(i);
    if (verdict.result != analysis::TestResult::not_tested || count++ > 0) continue;
    why = report.plan.hit == any_check ? verdict.reason : "the runs did not exercise " + verdict.not_exercised_text();
  }
  return {count, why};
}

/// What limits a sweep without a violation; may be empty.
std::string unserved_clients(const SweepReport& report) {
  const auto in_some_run = [&report](analysis::Observation one) {
    return std::any_of(report.figures.begin(), report.figures.end(),
                       [one](const PointFigures& point) { return point.observed.has(one); });
  };
  if (report.seen(any_check)) return "";
  if (in_some_run(analysis::Observation::hanging_release)) return " In at least one run a release did not return.";
  return in_some_run(analysis::Observation::unserved_client) ? " In at least one run a client never got its lock." : "";
}

}  // namespace

std::size_t subject_of(const SweepReport& report) {
  if (report.plan.hit != any_check || report.plan.rules.claim) return report.plan.hit;
  constexpr auto two_at_once = static_cast<std::size_t>(Check::mutual_exclusion);
  for (const std::size_t check : {static_cast<std::size_t>(Check::ran_twice), data_check, two_at_once})
    if (report.seen(check)) return check;
  for (const std::size_t check : check_numbers())
    if (report.seen(check)) return check;
  return any_check;
}

std::string answer_of(const SweepReport& report) {
  const auto [lacking, why] = lack_of_evidence(report);
  const bool is_everywhere = lacking > 0 && lacking == report.figures.size();
  const std::string no_verdict = fmt::format("No verdict{}: {}.", is_everywhere ? "" : fmt::format(" at {} of {} settings", lacking, report.figures.size()), why);
  if (is_everywhere && report.plan.questions.empty()) return no_verdict;
  const std::string lack = lacking == 0 ? "" : no_verdict + ' ';
  if (report.plan.rules.claim) return lack + answer_to_claim(report) + unserved_clients(report);
  return lack + answers_to_questions(report) +
         (report.figures.size() == 1 ? answer_at_one(report) : answer_over_points(report)) + unserved_clients(report);
}

std::string capitalised(std::string text) {
  if (!text.empty() && text.front() >= 'a' && text.front() <= 'z') text.front() = static_cast<char>(text.front() - 'a' + 'A');
  return text;
}

std::string words_of_runs(std::uint64_t runs, std::optional<Duration> length) {
  const std::string text = grouped(runs) + (runs == 1 ? " run" : " runs");
  return length ? fmt::format("{} of {}", text, long_time(static_cast<double>(length->count()))) : text;
}

}  // namespace lockstep
