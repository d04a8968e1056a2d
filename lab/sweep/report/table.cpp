// The page for a terminal: the answer, the numbers, and what they are about.
#include "lab/sweep/report/table.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "lab/report/table.hpp"
#include "lab/report/text_page.hpp"
#include "lab/sweep/engine/chart_text.hpp"
#include "lab/sweep/report/warnings.hpp"
#include "lab/sweep/engine/answer.hpp"
#include "lab/sweep/engine/assumptions.hpp"
#include "lab/sweep/engine/place_words.hpp"
#include "lab/sweep/experiment/doubts.hpp"
#include "lab/sweep/experiment/results.hpp"

namespace lockstep {
namespace {

using Cells = std::vector<std::string>;

std::string percent_or_dash(const std::optional<double>& value) { return value ? percent(*value) : "-"; }
std::string time_or_dash(const std::optional<std::int64_t>& ns) {
  return ns ? short_time(static_cast<double>(*ns)) : "-";
}

/// How often a check found something at a point, without the number of runs.
Cells hit_cells(const SweepReport& report, std::size_t point, std::size_t check) {
  if (!experiment::is_exercised(report, point, check)) return {"0", "not exercised", "-"};
  const CheckFigures& figures = report.figures[point].checks[check];
  // Violations of several kinds are often the same event, so they do not add up to a rate.
  const std::optional<Estimate>& rate = figures.per_job ? figures.per_job : figures.per_acquisition;
  return {fmt::format("{}", figures.runs), figures.per_run ? percent(*figures.per_run) : "-",
          rate && check != any_check ? odds(*rate) : "-"};
}
Cells hit_titles(const SweepReport& report) {
  return {"runs", "share of runs", report.figures.front().jobs > 0 ? "per job" : "per grant"};
}

/// The values of a point, and then what `add` says of it, a row for each point.
template <class Add>
void point_table(TextPage& page, const SweepReport& report, const Cells& titles, Add add) {
  constexpr std::size_t value_columns = 28;
  Cells all = titles_of(report.plan);
  const std::size_t words = all.size();
  all.insert(all.end(), titles.begin(), titles.end());
  std::vector<Cells> rows;
  for (std::size_t i = 0; i < report.points.size(); ++i) {
    Cells row;
    for (const Json& value : report.points[i].values)
      row.push_back(shortened(plain(axis_label(value)), value_columns));
    for (std::string& cell : add(i)) row.push_back(std::move(cell));
    rows.push_back(std::move(row));
  }
  page.table(all, rows, words);
}

/// All checks at the only point.
void write_checks(TextPage& page, const SweepReport& report, const std::vector<std::size_t>& checks) {
  page.heading("Violations");
  Cells titles = hit_titles(report);
  titles.insert(titles.begin(), "");
  std::vector<Cells> rows;
  for (const std::size_t check : checks) {
    Cells row = {hit_title(check)};
    for (std::string& cell : hit_cells(report, 0, check)) row.push_back(std::move(cell));
    rows.push_back(std::move(row));
  }
  page.table(titles, rows, 1);
}

/// The first check at all points, and the others' shares.
void write_checks_of_points(TextPage& page, const SweepReport& report, const std::vector<std::size_t>& checks) {
  const std::size_t first = checks.front();
  page.heading(capitalised(hit_title(first)));
  Cells titles = hit_titles(report);
  titles.front() = "runs";
  const bool decides = report.plan.rules.claim.has_value();
  if (decides) titles.push_back(report.plan.rules.claim->text);
  point_table(page, report, titles, [&](std::size_t point) {
    Cells cells = hit_cells(report, point, first);
    cells.front() += fmt::format(" of {}", report.figures[point].runs);
    if (decides) cells.emplace_back(name_of(experiment::decision_at(report, point)));
    return cells;
  });
  if (checks.size() == 1) return;
  page.heading("Other violations, as a share of runs");
  titles.clear();
  for (std::size_t i = 1; i < checks.size(); ++i) titles.push_back(hit_title(checks[i]));
  point_table(page, report, titles, [&](std::size_t point) {
    Cells cells;
    for (std::size_t i = 1; i < checks.size(); ++i) {
      const std::optional<Estimate>& share = report.figures[point].checks[checks[i]].per_run;
      cells.push_back(!experiment::is_exercised(report, point, checks[i]) ? "not exercised" : share ? percent(share->value) : "-");
    }
    return cells;
  });
}

/// The numbers that were asked for, each at every point.
void write_questions(TextPage& page, const SweepReport& report) {
  const std::vector<NumberQuestion>& questions = report.points.front().questions;
  if (questions.empty()) return;
  page.heading("Estimates");
  const auto cells = [&](const PointFigures& point, std::size_t i) -> Cells {
    if (i >= point.numbers.size()) return {"-", "-"};
    const NumberFigures& number = point.numbers[i];
    return {number.share ? percent(*number.share) : "",
            number.words(questions[i].unit)};
  };
  const Cells titles = {"true in", "estimate"};
  if (report.points.size() == 1) {
    std::vector<Cells> rows;
    for (std::size_t i = 0; i < questions.size(); ++i) {
      Cells row = {shortened(plain(questions[i].text), 32)};
      for (std::string& cell : cells(report.figures.front(), i)) row.push_back(std::move(cell));
      rows.push_back(std::move(row));
    }
    return page.table({"", titles[0], titles[1]}, rows, 1);
  }
  for (std::size_t i = 0; i < questions.size(); ++i) {
    if (i > 0) page.raw("");
    page.line(plain(questions[i].text));
    point_table(page, report, titles, [&](std::size_t point) { return cells(report.figures[point], i); });
  }
}

void write_never_seen(TextPage& page, const SweepReport& report, const std::vector<std::size_t>& checks) {
  const analysis::Verdict verdict = report.verdict();
  // Stored runs of earlier releases do not say what they exercised.
  const bool is_known = report.figures.front().observed.has(analysis::Observation::run);
  std::map<std::vector<std::size_t>, Cells> never;  // by the points that exercised them
  for (const analysis::CheckVerdict& one : verdict.checks)
    if (const auto check = static_cast<std::size_t>(one.check);
        !report.unrecorded[check] && std::find(checks.begin(), checks.end(), check) == checks.end() &&
        ((one.is_relevant && one.status == analysis::CheckStatus::held) || (!is_known && !report.settings_are_known))) {
      std::vector<std::size_t> points;
      for (std::size_t point = 0; point < report.points.size(); ++point)
        if (!is_known || experiment::is_exercised(report, point, check)) points.push_back(point);
      never[points].push_back(hit_title(check));
    }
  std::uint64_t fewest = UINT64_MAX;
  for (const PointFigures& point : report.figures) fewest = std::min(fewest, point.runs);
  for (const auto& [points, titles] : never)
    if (!points.empty() && fewest > 0)
      page.paragraph(fmt::format("Not observed{} (each below {} of runs): {}.",
                                 points.size() < report.points.size() ? ' ' + experiment::where(report, points) : "",
                                 percent(interval_of(report.plan, 0, fewest).high), fmt::join(titles, ", ")));
  if (const std::string idle = verdict.not_exercised_text(); is_known && !idle.empty())
    page.paragraph("Not exercised: " + idle + ".");
}

void write_work(TextPage& page, const SweepReport& report) {
  page.heading("Performance");
  if (report.points.size() > 1) {
    point_table(page, report, {"grants/s", "p50", "p99", "idle", "wasted"},
                [&report](std::size_t i) -> Cells {
                  const PointFigures& point = report.figures[i];
                  return {point.throughput ? short_number(*point.throughput) : "-", time_or_dash(point.latency_ns[0]),
                          time_or_dash(point.latency_ns[2]),
                          point.obtainable ? percent(1 - *point.obtainable) : "-", percent_or_dash(point.in_vain)};
                });
    page.paragraph("Grants/s is throughput; p50 and p99 are acquire latency. Idle: time with waiters but no holder. "
                   "Wasted: requests of failed attempts.");
    return;
  }
  const PointFigures& point = report.figures.front();
  if (!point.latency_ns[0]) return page.line(point.runs == 0 ? "Nothing was measured." : "No client acquired the lock.");
  const auto line = [&](std::string_view name, const std::string& text) { page.hanging(padded(name, 10), text); };
  line("grants", fmt::format("{}; throughput {}/s; fairness {} (Jain's index)", grouped(point.acquisitions),
                             short_number(point.throughput.value_or(0)), percent_or_dash(point.fairness)));
  line("wait", fmt::format("acquire latency p50 {}, p99 {}, max {}",
                           time_or_dash(point.latency_ns[0]), time_or_dash(point.latency_ns[2]),
                           time_or_dash(point.latency_ns[3])));
  line("idle", fmt::format("the lock had waiters but no holder {} of the time",
                           percent(1 - point.obtainable.value_or(1))));
  line("messages", fmt::format("{} per grant; {} of requests belonged to failed attempts; utilization of the "
                               "busiest server {}",
                               short_number(point.messages_per_acquisition.value_or(0)), percent_or_dash(point.in_vain),
                               percent_or_dash(point.busiest)));
}

void write_assumptions(TextPage& page, const SweepReport& report) {
  const bool several = report.points.size() > 1;
  page.heading(several ? "Assumptions (at the first setting)" : "Assumptions");
  for (const SettingLine& line : assumptions_of(report.points.front().scenario))
    page.hanging(padded(line.name, 10), line.text);
  const SweepPlan& plan = report.plan;
  page.hanging(padded("runs", 10),
               fmt::format("{}{}{}; brackets show {} confidence intervals",
                           plan.rules.any() ? "at most " : "",
                           words_of_runs(plan.runs, length_of_run(report.points.front().scenario, plan.until)),
                           several ? " at each setting" : "", percent(plan.confidence)));
}

/// The first points that have an example of the check.
std::string examples_of(const SweepReport& report, std::size_t check) {
  constexpr std::size_t shown = 3;
  std::string text;
  std::size_t found = 0;
  for (std::size_t i = 0; i < report.points.size() && found < shown; ++i) {
    for (const std::uint64_t replication : report.figures[i].checks[check].examples) {
      text += "  " + plain(replay_command(report.plan, report.points[i], replication)) + "\n";
      ++found;
      // Several of the only point, or one of each.
      if (report.points.size() > 1 || found == shown) break;
    }
  }
  return text;
}

}  // namespace

std::string sweep_page(const Console& console, const SweepReport& report) {
  TextPage page(console, page_width_of(console));
  page.heading(plain(report.points.front().scenario.title));
  page.paragraph(after_verdict(report, answer_of(report)));
  for (const std::string& warning : warnings_about(report)) page.hanging("Warning: ", warning);
  if (!report.incomplete.empty()) page.line(styled(console, Style::bad, report.incomplete));

  const std::vector<std::size_t> checks = checks_to_show(report);
  if (!checks.empty()) {
    if (report.points.size() == 1) {
      write_checks(page, report, checks);
    } else {
      write_checks_of_points(page, report, checks);
    }
  }
  write_never_seen(page, report, checks);
  write_questions(page, report);
  write_work(page, report);
  if (report.settings_are_known) write_assumptions(page, report);
  if (!checks.empty()) {
    const std::string examples = examples_of(report, checks.front());
    if (!examples.empty()) {
      page.heading("Replay a run with a violation");
      page.raw(examples.substr(0, examples.size() - 1));
    }
  }
  return page.take();
}

}  // namespace lockstep
