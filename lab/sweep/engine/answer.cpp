#include "lab/sweep/engine/answer.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/algorithm/string/trim.hpp>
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

std::string answer_to_claim(const SweepReport& report, const std::vector<std::size_t>& trusted) {
  const SweepPlan& plan = report.plan;
  const Claim& claim = *plan.rules.claim;
  const std::string asked = fmt::format("{} in {} than {} of the runs", capitalised(subject_words(plan.hit)),
                                        claim.below ? "less" : "more", percent(claim.bound));
  const auto count = [&](Decision decision) {
    return std::count_if(trusted.begin(), trusted.end(),
                         [&](std::size_t point) { return report.figures[point].answer() == decision; });
  };
  if (report.figures.size() > 1)
    return fmt::format("{}? Yes at {} of {} settings, no at {}, undecided at {}.", asked,
                       count(Decision::yes), report.figures.size(), count(Decision::no),
                       std::ssize(report.figures) - count(Decision::yes) - count(Decision::no));
  const PointFigures& point = report.figures.front();
  const std::string decided = point.answer() == Decision::undecided ? "Undecided"
                              : fmt::format("{}, with {} confidence", point.decision == Decision::yes ? "Yes" : "No",
                                            percent(claim.confidence));
  return fmt::format("{}? {}: observed in {} of {} runs.", asked, decided, point.checks[plan.hit].runs, point.runs);
}

/// "12 of 24 000 jobs were done twice, that is 1 in 2000 (1200 to 3900), or about 430 a month."
std::string answer_about_jobs(const SweepReport& report, bool is_trusted) {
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
  if (twice.violations == 0 && !is_trusted) {
    text = fmt::format("{} jobs were due.", grouped(point.jobs));
  } else if (twice.violations == 0) {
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

std::string answer_at_one(const SweepReport& report, bool is_trusted) {
  const std::size_t subject = subject_of(report);
  const PointFigures& point = report.figures.front();
  if (point.jobs > 0 && report.points.front().scenario.jobs && report.plan.hit == any_check) 
    return answer_about_jobs(report, is_trusted);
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
      point.checks[data_check].runs + point.after_end.of(data_check) + point.after_end.unfinished == 0 &&
      !report.unrecorded[data_check])
    text += " The data stayed intact.";
  return text;
}

using Points = std::vector<std::size_t>;

/// "with TTL 5s", "at both settings", "at the 3 other settings".
std::string at_all(const SweepReport& report, const Points& points) {
  if (points.size() == 1) return "with " + words_of_values(report.plan, report.points[points.front()]);
  if (points.size() < report.figures.size()) return fmt::format("at the {} other settings", points.size());
  return points.size() == 2 ? "at both settings" : fmt::format("at all {} settings", points.size());
}

/// Jobs are counted one by one, since with enough of them every run has some that go wrong.
std::string answer_about_jobs_over_points(const SweepReport& report, const Points& points) {
  const auto twice = [&](std::size_t i) {
    return *report.figures[i].checks[static_cast<std::size_t>(Check::ran_twice)].per_job;
  };
  std::size_t least = points.front(), most = least;
  for (const std::size_t i : points) {
    if (twice(i).value < twice(least).value) least = i;
    if (twice(i).value > twice(most).value) most = i;
  }
  if (twice(most).value == 0)
    return points.size() < report.figures.size() ? fmt::format("No job ran twice {}.", at_all(report, points))
                                                 : fmt::format("No job ran twice at any of {} settings.", points.size());
  if (least == most) return fmt::format("Of the jobs, {} run twice {}.", odds(twice(most).value), at_all(report, points));
  const std::string best = twice(least).value == 0 ? "none" : odds(twice(least).value);
  if (twice(least).interval.high >= twice(most).interval.low && !is_without_chance(report.figures[least], report.figures[most]))
    return fmt::format("No clear difference in how many jobs run twice {}: {} at most, {} at least. That may be chance.",
                       at_all(report, points), odds(twice(most).value), best);
  return fmt::format("Of the jobs, {} run twice with {}, and {} with {}.", odds(twice(most).value),
                     words_of_values(report.plan, report.points[most]), best,
                     words_of_values(report.plan, report.points[least]));
}

/// Where it is best and where it is worst.
std::string answer_over_points(const SweepReport& report, const Points& points) {
  const std::size_t subject = subject_of(report);
  const bool has_jobs = std::all_of(report.figures.begin(), report.figures.end(),
                                    [](const PointFigures& point) { return point.jobs > 0; });
  if (has_jobs && report.plan.hit == any_check) return answer_about_jobs_over_points(report, points);
  const std::optional<Duration> length = common_length(report);
  std::size_t least = points.front(), most = least;
  std::uint64_t fewest = UINT64_MAX;
  const auto estimate = [&](std::size_t i) { return report.figures[i].checks[subject].per_run.value_or(Estimate{}); };
  for (const std::size_t i : points) {
    fewest = std::min(fewest, report.figures[i].runs);
    if (estimate(i).value < estimate(least).value) least = i;
    if (estimate(i).value > estimate(most).value) most = i;
  }
  const std::string words = capitalised(subject_words(subject));
  const std::string of_runs = length ? fmt::format("of the runs of {}", long_time(static_cast<double>(length->count())))
                                     : "of the runs";
  if (fewest == 0) return "Some settings have no finished run yet.";
  if (estimate(most).value == 0)
    return points.size() < report.figures.size()
               ? fmt::format("{} in {} {}.", words, hits_among(0, fewest, length), at_all(report, points))
               : fmt::format("{} at none of {} settings, in {} each.", words, points.size(), words_of_runs(fewest, length));
  if (least == most) return fmt::format("{} in {} {} {}.", words, percent(estimate(most).value), of_runs, at_all(report, points));
  // Intervals that overlap do not show that the shares are alike.
  if (estimate(least).interval.high >= estimate(most).interval.low && !is_without_chance(report.figures[least], report.figures[most]))
    return fmt::format("No clear difference {}: {} in {} {}. That may be chance.", at_all(report, points), subject_words(subject),
                       percent(Interval{estimate(least).value, estimate(most).value}), of_runs);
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
    const bool is_clear = (interval(least).high < interval(most).low && !needs_runs(least) && !needs_runs(most)) ||
                          (least != most && is_without_chance(report.figures[least], report.figures[most]));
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

std::string findings_of(const SweepReport& report, const std::vector<std::size_t>& trusted) {
  // A violation that was seen is news, even if more were missed.
  const bool is_lower_bound = trusted.empty() && report.figures.size() == 1 && report.seen(subject_of(report));
  if (trusted.empty() && !is_lower_bound) return boost::trim_right_copy(answers_to_questions(report));
  if (report.plan.rules.claim) return answer_to_claim(report, trusted) + unserved_clients(report);
  return answers_to_questions(report) +
         (report.figures.size() == 1 ? answer_at_one(report, !trusted.empty()) : answer_over_points(report, trusted)) + unserved_clients(report);
}

bool is_without_chance(const PointFigures& a, const PointFigures& b) { return a.all_alike && b.all_alike; }

std::string capitalised(std::string text) {
  if (!text.empty() && text.front() >= 'a' && text.front() <= 'z') text.front() = static_cast<char>(text.front() - 'a' + 'A');
  return text;
}

std::string words_of_runs(std::uint64_t runs, std::optional<Duration> length) {
  const std::string text = grouped(runs) + (runs == 1 ? " run" : " runs");
  return length ? fmt::format("{} of {}", text, long_time(static_cast<double>(length->count()))) : text;
}

}  // namespace lockstep
