#include "lab/sweep/experiment/measures.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/report/table.hpp"
#include "lab/scenario/format/workload.hpp"
#include "lab/sweep/engine/answer.hpp"
#include "lab/sweep/engine/assumptions.hpp"
#include "lab/sweep/engine/chart_text.hpp"
#include "lab/sweep/engine/experiment_file.hpp"
#include "lab/sweep/engine/place_words.hpp"
#include "sim/check/conclusion.hpp"

namespace lockstep::experiment {
namespace {

Measure measure_of_question(const SweepReport& report, std::size_t index) {
  const NumberQuestion& question = report.points.front().questions[index];
  const std::string title =
      title_of_metric(question.metric) + question.text.substr(std::min(question.metric.size(), question.text.size()));
  if (question.bound) return {false, index, question.text, title, "share of runs", MetricUnit::share};
  for (const PointFigures& figures : report.figures)
    if (const auto& pooled = index < figures.numbers.size() ? figures.numbers[index].pooled : std::nullopt) {
      const bool is_mean_of_each =
          question.cost && question.cost->kind == CostMetric::Kind::wait_percentile && figures.costs.waits.empty();
      return {false,
              index,
              question.text,
              is_mean_of_each ? "mean of each run's " + title : title,
              std::string(pooled->method),
              question.unit};
    }
  return {false, index, question.text, title, "", question.unit};
}

Measure measure_of_series(const FigureSpec& figure, const FigureNeeds& needs) {
  using Form = FigureSpec::Form;
  if (figure.form == Form::wait_distribution)
    return {false,
            0,
            figure.shown,
            "distribution of waits",
            "share of waits that were no longer, without refusals",
            MetricUnit::share,
            figure.form};
  if (figure.form == Form::grants_per_client)
    return {false, 0, figure.shown, "grants per client", "mean over runs", MetricUnit::number, figure.form};
  const CostMetric metric = cost_metric(figure.shown).value_or(CostMetric());
  return {false,
          static_cast<std::size_t>(std::find(needs.over_time.begin(), needs.over_time.end(), figure.shown) -
                                   needs.over_time.begin()),
          figure.shown + "/time",
          title_of_metric(figure.shown) + " over time",
          metric.kind == CostMetric::Kind::throughput ? "mean over runs" : "of the acquires that began then",
          metric.unit(),
          figure.form};
}

bool is_data_check(std::size_t hit) {
  return hit == data_check || (hit < check_count && is_about_data(static_cast<Check>(hit)));
}

void add_once(std::vector<Measure>& measures, Measure measure) {
  if (std::none_of(measures.begin(), measures.end(), [&](const auto& each) { return each.name == measure.name; }))
    measures.push_back(std::move(measure));
}

}  // namespace

Measure measure_of_check(std::size_t hit) { return {true, hit, hit_name(hit), hit_title(hit), "share of runs"}; }

std::vector<Measure> chosen_measures(const SweepReport& report) {
  const ExperimentSpec file = experiment_of(report.plan);
  std::vector<Measure> measures;
  if (report.plan.hit != any_check) measures.push_back(measure_of_check(report.plan.hit));
  for (const std::size_t hit : file.checks) add_once(measures, measure_of_check(hit));
  const std::vector<NumberQuestion>& questions = report.points.front().questions;
  for (std::size_t i = 0; i < std::min(questions.size(), file.metrics.size() + report.plan.questions.size()); ++i)
    add_once(measures, measure_of_question(report, i));
  if (!file.checks.empty() || (file.hides_other_checks && !measures.empty())) return measures;
  for (const ExperimentExpectation& expectation : file.expectations)
    if (expectation.bound.empty()) add_once(measures, measure_of_check(expectation.hit));
  const CheckSet about_data = analysis::checks_named("data");
  for (const std::size_t hit : checks_to_show(report))
    if (hit != any_check && !about_data[hit]) add_once(measures, measure_of_check(hit));
  if (measures.empty()) measures.push_back(measure_of_check(static_cast<std::size_t>(Check::mutual_exclusion)));
  return measures;
}

std::vector<Measure> chosen_figures(const SweepReport& report) {
  const std::vector<Measure> measures = chosen_measures(report);
  std::vector<Measure> figures;
  for (const FigureSpec& figure : experiment_of(report.plan).figures) {
    const std::optional<std::size_t> hit = hit_named(figure.shown);
    const auto summary = std::find_if(measures.begin(), measures.end(), [&](const Measure& one) {
      return one.is_check ? hit == one.index : question_key(one.name) == question_key(figure.shown);
    });
    if (figure.form == FigureSpec::Form::summary && summary == measures.end()) continue;  // a journal without it
    Measure& added = figures.emplace_back(
        figure.form == FigureSpec::Form::summary ? *summary : measure_of_series(figure, report.points.front().needs));
    added.x_scale = figure.x_scale;
    added.y_scale = figure.y_scale;
    added.has_curves = figure.has_curves;
  }
  return figures.empty() ? measures : figures;
}

std::vector<Measure> all_measures(const SweepReport& report) {
  std::vector<Measure> measures = chosen_measures(report);
  for (std::size_t hit = 0; hit < hits_in_use(); ++hit)
    for (std::size_t point = 0; point < report.points.size(); ++point) {
      if (report.figures[point].runs == 0 || !why_not_exercised(report, point, hit).empty()) continue;
      add_once(measures, measure_of_check(hit));
      break;
    }
  return measures;
}

bool ends_too_soon(const SweepReport& report, std::size_t point, std::size_t hit) {
  const PointFigures& figures = report.figures[point];
  const std::uint64_t missed = figures.after_end.of(hit) + (is_data_check(hit) ? figures.after_end.unfinished : 0);
  // Where work goes on for ever, runs of any length miss a few violations.
  return missed > (has_endless_work(report.points[point].scenario) ? figures.checks[hit].runs : 0);
}

bool counts_only_grants(std::string_view metric) { return metric.starts_with("acquire_latency"); }

std::string why_not_exercised(const SweepReport& report, std::size_t point, std::size_t hit) {
  const PointFigures& figures = report.figures[point];
  if (figures.checks[hit].runs > 0) return "";
  if (figures.after_end.of(hit) > 0) return "the runs end just before it happens";
  if (ends_too_soon(report, point, hit)) return "the runs end before the expired holder has finished";
  // A long run can always show a stuck lock. That alone does not make "no violation" mean much.
  const std::size_t asked = hit == any_check ? static_cast<std::size_t>(Check::mutual_exclusion) : hit;
  const analysis::Basis basis{.observed = figures.observed, .asked = analysis::checks_named(hit_name(asked))};
  const std::vector<analysis::CheckVerdict> checks = analysis::verdict_of(report.points[point].scenario, basis).checks;
  const bool has_held = std::any_of(checks.begin(), checks.end(),
                                    [&](const auto& each) { return each.status == analysis::CheckStatus::held; });
  return has_held || checks.empty() ? "" : checks.front().reason;
}

std::string value_label(const Json& value) {
  if (value.is_boolean()) return value.get<bool>() ? "on" : "off";
  return value.is_null() ? "not set" : value.empty() ? compact_text(value) : plain(axis_label(value));
}

std::string point_name(const SweepReport& report, std::size_t point) {
  const std::string &variant = report.points[point].variant, parameters = parameters_name(report, point);
  return variant + (variant.empty() || parameters.empty() ? "" : ", ") + parameters;
}

std::string parameters_name(const SweepReport& report, std::size_t point) {
  const SweepPoint& at = report.points[point];
  const std::vector<std::string> titles = titles_of(report.plan);
  std::string name;
  for (std::size_t i = 0; i < titles.size(); ++i)
    if (at.has_parameter(i)) name += (name.empty() ? "" : ", ") + titles[i] + ' ' + value_label(at.values[i]);
  return name;
}

std::vector<std::string> variant_names(const SweepReport& report) {
  std::vector<std::string> names;
  for (const SweepPoint& point : report.points)
    if (names.empty() || names.back() != point.variant) names.push_back(point.variant);
  return names;
}

chart::Cell cell_of(const SweepReport& report, std::size_t point, const Measure& measure) {
  const PointFigures& figures = report.figures[point];
  chart::Cell cell{.text = figures.runs == 0 ? "..." : "no value", .point = point};
  std::string basis, doubt, no_interval;
  if (measure.is_check) {
    cell.estimate = figures.checks[measure.index].per_run;
    basis = fmt::format("{} of {} runs", figures.checks[measure.index].runs, figures.runs);
    if (cell.estimate) doubt = why_not_exercised(report, point, measure.index);
  } else if (measure.index < figures.numbers.size()) {
    const NumberFigures& number = figures.numbers[measure.index];
    if (number.share && number.mean) cell.estimate = number.share;
    basis = fmt::format("{} of {} runs", number.holds, figures.runs);
    if (!number.share && number.pooled) {
      cell.estimate = number.pooled->estimate();
      cell.is_lower_bound = number.pooled->is_lower_bound;
      const bool is_mean = number.pooled->is_mean_of_runs;
      basis = is_mean ? fmt::format("mean of {} runs", number.runs) : fmt::format("{} runs together", figures.runs);
      if (!number.pooled->interval)
        no_interval = figures.runs == 1                              ? "one run"
                      : number.pooled->runs_needed > 0               ? runs_needed_words(*number.pooled)
                      : number.pooled->influence.empty() && !is_mean ? "the largest seen"
                                                                     : "same in all runs";
    }
  }
  const std::string name = point_name(report, point);
  cell.tooltip = name.empty() ? capitalised(measure.title) : name + ": " + measure.title;
  if (!cell.estimate) {
    cell.tooltip += figures.runs == 0 ? " (no run yet)." : " has no value in any run.";
    return cell;
  }
  cell.is_doubtful = !doubt.empty();
  cell.text = chart::value_text(cell.estimate->value, measure.unit);
  if (measure.is_check && !cell.is_doubtful && ends_too_soon(report, point, measure.index)) {
    cell.is_lower_bound = true;
    if (const std::uint64_t more = figures.after_end.of(measure.index); more > 0)
      basis += fmt::format("; {} more after their end", more);
  }
  if (cell.is_lower_bound) cell.text.insert(0, "\u2265 ");
  cell.interval = cell.is_doubtful       ? "not exercised"
                  : !no_interval.empty() ? no_interval
                                         : chart::interval_text(cell.estimate->interval, measure.unit);
  cell.tooltip += cell.is_doubtful       ? fmt::format(" was not exercised: {}.", doubt)
                  : !no_interval.empty() ? fmt::format(" {} ({}; {}).", cell.text, basis, no_interval)
                                         : fmt::format(" {} ({}; {} interval {}).", cell.text, basis,
                                                       percent(report.plan.confidence), cell.interval);
  return cell;
}

std::uint64_t example_of(const SweepReport& report, std::size_t point, const Measure& measure) {
  for (const std::size_t hit : {measure.is_check ? measure.index : any_check, any_check})
    if (const auto& examples = report.figures[point].checks[hit].examples; !examples.empty()) return examples.front();
  return 0;
}

}  // namespace lockstep::experiment
