#include "lab/sweep/report/experiment_page.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "lab/report/table.hpp"
#include "lab/report/text_page.hpp"
#include "lab/sweep/engine/answer.hpp"
#include "lab/sweep/engine/assumptions.hpp"
#include "lab/sweep/engine/chart_text.hpp"
#include "lab/sweep/engine/place_words.hpp"
#include "lab/sweep/experiment/charts.hpp"
#include "lab/sweep/experiment/leads.hpp"
#include "lab/sweep/experiment/results.hpp"
#include "lab/sweep/report/html_page.hpp"
#include "lab/sweep/report/warnings.hpp"

namespace lockstep {
namespace {

using experiment::Judged;
using experiment::Measure;

struct ResultTable {
  std::vector<std::string> titles;
  std::vector<std::vector<std::string>> rows;
  std::size_t words = 0;  ///< the first columns, which name the row
  std::string caption;
};

std::string cell_text(const chart::Cell& cell, bool has_interval) {
  if (cell.is_doubtful) return has_interval ? cell.interval : "untested";
  return has_interval && cell.estimate ? cell.text + " (" + cell.interval + ")" : cell.text;
}

/// The variant and the first so many parameters.
std::vector<std::string> row_names(const SweepPoint& point, std::size_t parameters) {
  std::vector<std::string> names;
  if (!point.variant.empty()) names.push_back(point.variant);
  for (std::size_t i = 0; i < parameters; ++i)
    names.push_back(point.has_parameter(i) ? experiment::value_label(point.values[i]) : "n/a");
  return names;
}

ResultTable table_by_point(const SweepReport& report, const std::vector<Measure>& measures, bool has_intervals) {
  ResultTable table{.titles = titles_of(report.plan)};
  if (!report.points.front().variant.empty()) table.titles.insert(table.titles.begin(), "variant");
  table.words = table.titles.size();
  for (const Measure& measure : measures) table.titles.push_back(measure.title);
  for (std::size_t i = 0; i < report.points.size(); ++i) {
    std::vector<std::string>& row = table.rows.emplace_back(row_names(report.points[i], report.plan.vary.size()));
    for (const Measure& measure : measures)
      row.push_back(cell_text(experiment::cell_of(report, i, measure), has_intervals));
  }
  return table;
}

/// Of each metric from the baseline's. Without rows if there is nothing to compare.
ResultTable table_of_differences(const SweepReport& report, const std::vector<Measure>& measures) {
  ResultTable table{.titles = titles_of(report.plan)};
  table.titles.insert(table.titles.begin(), "variant");
  table.words = table.titles.size();
  std::vector<Measure> metrics = measures;
  std::erase_if(metrics,
                [&](const Measure& one) { return one.is_check || report.points.front().questions[one.index].bound; });
  for (const Measure& metric : metrics) table.titles.push_back(metric.title);
  const std::vector<std::optional<std::size_t>> baselines = experiment::baseline_points(report);
  for (std::size_t i = 0; i < report.points.size() && !metrics.empty(); ++i) {
    const std::optional<std::size_t> baseline = baselines[i];
    if (!baseline) continue;
    table.caption = fmt::format("Paired differences from {}:", report.points[*baseline].variant);
    std::vector<std::string>& row = table.rows.emplace_back(row_names(report.points[i], report.plan.vary.size()));
    for (const Measure& metric : metrics) {
      const std::optional<Pooled> difference = experiment::difference_between(report, i, *baseline, metric.index);
      row.push_back(difference ? experiment::difference_text(*difference, metric.unit) : "no value");
    }
  }
  return table;
}

/// With a column for each value of the last parameter.
ResultTable pivoted_table(const SweepReport& report, const std::vector<Measure>& measures) {
  const std::size_t last = report.plan.vary.size() - 1, columns = report.plan.vary.back().values.size();
  ResultTable table{.titles = titles_of(report.plan)};
  table.caption =
      (measures.size() == 1 ? capitalised(measures.front().title) + ", by " : "By ") + table.titles.back() + ':';
  table.titles.pop_back();
  if (!report.points.front().variant.empty()) table.titles.insert(table.titles.begin(), "variant");
  if (measures.size() > 1) table.titles.insert(table.titles.begin(), "");
  table.words = table.titles.size();
  for (const Json& value : report.plan.vary.back().values) table.titles.push_back(experiment::value_label(value));
  for (const Measure& measure : measures)
    for (std::size_t i = 0; i < report.points.size();) {
      const bool applies = report.points[i].has_parameter(last);
      std::vector<std::string>& row = table.rows.emplace_back(row_names(report.points[i], last));
      if (measures.size() > 1) row.insert(row.begin(), i == 0 ? measure.title : "");
      for (std::size_t column = 0; column < columns; ++column)
        row.push_back(applies || column == 0 ? cell_text(experiment::cell_of(report, i++, measure), false) : "same");
    }
  return table;
}

/// Only if that is shorter, and each row has all its columns.
bool can_pivot(const SweepReport& report, std::size_t measures) {
  constexpr std::size_t short_table = 12;
  if (report.plan.vary.empty() || report.points.size() <= short_table) return false;
  const std::size_t columns = report.plan.vary.back().values.size();
  std::size_t next = 0;
  for (const SweepPoint& point : report.points) {
    if (point.indices.back().value_or(0) != next) return false;
    if (point.indices.back()) next = (next + 1) % columns;
  }
  return next == 0 && columns > measures && columns <= short_table;
}

/// The titles take two lines where that makes the table fit.
void print_table(ResultTable table, std::size_t width, TextPage& page) {
  std::vector<std::string> upper = table.titles, lower(upper.size());
  std::size_t whole = 0, broken = 0;
  for (std::size_t i = 0; i < upper.size(); ++i) {
    std::size_t cells = 0;
    for (const std::vector<std::string>& row : table.rows) cells = std::max(cells, columns_of(row[i]));
    std::vector<std::string> lines = wrapped(upper[i], cells);
    for (std::size_t wider = cells + 1; lines.size() > 2; ++wider) lines = wrapped(upper[i], wider);
    lines.insert(lines.begin(), 2 - lines.size(), "");
    whole += 2 + std::max(cells, columns_of(upper[i]));
    broken += 2 + std::max({cells, columns_of(lines[0]), columns_of(lines[1])});
    upper[i] = lines[0];
    lower[i] = lines[1];
  }
  if (whole > width && broken <= width) {
    table.titles = upper;
    table.rows.insert(table.rows.begin(), lower);
  }
  if (!table.caption.empty()) page.line(table.caption);
  page.table(table.titles, table.rows, table.words);
}

/// A violation in the worst cell of the first check that has any.
std::string example_command(const SweepReport& report, const std::vector<Measure>& measures) {
  for (const Measure& measure : measures) {
    if (!measure.is_check || !report.seen(measure.index)) continue;
    const auto hits = [&measure](const PointFigures& point) { return point.checks[measure.index].runs; };
    const auto worst =
        static_cast<std::size_t>(std::max_element(report.figures.begin(), report.figures.end(),
                                                  [&](const auto& a, const auto& b) { return hits(a) < hits(b); }) -
                                 report.figures.begin());
    return fmt::format(
        "A run with {}:\n  {}", measure.title,
        replay_command(report.plan, report.points[worst], experiment::example_of(report, worst, measure)));
  }
  return "";
}

std::string escaped_table(std::string_view caption, ResultTable table) {
  for (std::vector<std::string>& row : table.rows) std::transform(row.begin(), row.end(), row.begin(), escaped);
  return html_table(caption, table.titles, table.rows, table.words);
}

}  // namespace

std::string experiment_page(const Console& console, const SweepReport& report) {
  const std::vector<Measure> measures = experiment::chosen_measures(report);
  const std::vector<Judged> judged = experiment::judge(report);
  Console whole = console;
  whole.is_brief = false;  // no part may be dropped for want of room
  TextPage page(whole, page_width_of(console));
  page.heading(experiment::title_of(report));
  if (const std::string opening = experiment::test_verdict(report).opening(); !opening.empty()) page.paragraph(opening);
  if (!report.incomplete.empty()) page.paragraph(report.incomplete);
  if (report.plan.rules.claim) page.paragraph(answer_of(report));
  for (const Measure& measure : measures)
    if (measure.is_check || !measures.front().is_check) page.paragraph(experiment::answer_about(report, measure));
  if (!judged.empty()) page.paragraph(experiment::summary_of(judged));

  page.raw("");
  const bool is_pivoted = console.is_brief && can_pivot(report, measures.size());
  print_table(is_pivoted ? pivoted_table(report, measures) : table_by_point(report, measures, !console.is_brief),
              page_width_of(console), page);
  page.raw("");
  if (const ResultTable differences = table_of_differences(report, measures);
      !differences.rows.empty() && (!console.is_brief || report.plan.experiment.contains("baseline"))) {
    print_table(differences, page_width_of(console), page);
    page.raw("");
  }
  const bool has_costs = std::any_of(report.points.front().questions.begin(), report.points.front().questions.end(),
                                     [](const NumberQuestion& one) { return one.cost && !one.bound; });
  page.paragraph(
      (has_costs && report.settings_are_known ? experiment::workload_of(report) + ' ' : "") +
      experiment::method_of(report) +
      (console.is_brief ? experiment::precision_of(report, measures) + " --details shows each interval." : ""));
  for (const std::string& note : experiment::notes_of(report, measures)) page.hanging("- ", note);

  bool has_heading = false, has_command = false;
  for (const Judged& one : judged) {
    if (console.is_brief && one.outcome == Judged::Outcome::held) continue;
    if (!std::exchange(has_heading, true)) page.heading("Expectations");
    page.hanging(padded(name_of(one.outcome), 15), one.found.empty() ? one.text : one.text + ": " + one.found);
    if (!one.command.empty()) page.line("  " + one.command);
    has_command |= !one.command.empty();
  }
  for (std::size_t i = 0; i < report.points.size() && !console.is_brief && report.settings_are_known; ++i) {
    if (i > 0 && report.points[i - 1].variant == report.points[i].variant) continue;
    page.heading(report.points.size() == 1 ? "Assumptions" : experiment::point_name(report, i));
    for (const SettingLine& line : assumptions_of(report.points[i].scenario))
      page.hanging(padded(line.name, 9), line.text);
  }
  if (const std::string command = example_command(report, measures); !command.empty() && !has_command)
    page.raw('\n' + command);
  return page.take();
}

std::string experiment_html(const SweepReport& report, const std::vector<std::string>& links) {
  const std::vector<Measure> measures = experiment::chosen_measures(report);
  const std::vector<Judged> judged = experiment::judge(report);
  const auto paragraph = [](const std::string& text) { return text.empty() ? "" : "<p>" + escaped(text) + "</p>\n"; };
  std::string html = html_opening(experiment::title_of(report),
                                  after_verdict(report, experiment::answer_about(report, measures.front())), {});
  html += paragraph(report.incomplete);
  for (std::size_t i = 1; i < measures.size(); ++i) html += paragraph(experiment::answer_about(report, measures[i]));
  html += paragraph(experiment::summary_of(judged));
  chart::Figure figure = experiment::figure_of(report, experiment::chosen_figures(report)).figure;
  figure.heading.clear();
  html += scrolling(chart::inline_svg(figure, links));
  html += escaped_table("Brackets show confidence intervals", table_by_point(report, measures, true));
  if (const ResultTable differences = table_of_differences(report, measures); !differences.rows.empty())
    html += escaped_table(differences.caption, differences);
  for (const std::string& note : experiment::notes_of(report, measures)) html += paragraph(note);

  ResultTable expectations{.titles = {"result", "expectation", "found"}, .words = 3};
  for (const Judged& one : judged)
    expectations.rows.push_back({std::string(name_of(one.outcome)), one.text, one.found});
  if (!judged.empty()) html += "<h2>Expectations</h2>\n" + escaped_table("", expectations);
  html += "<h2>Assumptions</h2>\n";
  for (std::size_t i = 0; i < report.points.size() && report.settings_are_known; ++i) {
    if (i > 0 && report.points[i - 1].variant == report.points[i].variant) continue;
    std::string lines;
    for (const SettingLine& line : assumptions_of(report.points[i].scenario))
      lines += fmt::format("<dt>{}</dt><dd>{}</dd>\n", escaped(line.name), escaped(line.text));
    html += html_details(report.points.size() == 1 ? "The scenario" : experiment::point_name(report, i),
                         "<dl>\n" + lines + "</dl>\n");
  }
  return html;
}

}  // namespace lockstep
