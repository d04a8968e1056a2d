#include "lab/sweep/report/rows_csv.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "lab/analysis/metrics.hpp"
#include "lab/report/chart_scale.hpp"
#include "lab/report/exports/markup.hpp"
#include "lab/report/grace.hpp"
#include "lab/report/seed_text.hpp"
#include "lab/scenario/run_stop.hpp"
#include "lab/scenario/value_list.hpp"
#include "lab/sweep/engine/measured_run.hpp"

namespace lockstep {
namespace {

using markup::csv_name;

/// Some runs of one point, few enough for their rows to wait in memory.
struct RowTask {
  std::size_t point;
  Stretch runs;
};

struct RowText {
  std::string text;
  std::uint64_t rows = 0;
};

/// The usual costs, and whatever else the sweep asks for.
std::vector<NumberQuestion> columns_of_runs(const SweepPoint& point) {
  std::vector<NumberQuestion> columns;
  const auto add = [&](const std::string& metric, MetricUnit unit) {
    if (std::none_of(columns.begin(), columns.end(), [&](const NumberQuestion& one) { return one.metric == metric; }))
      columns.push_back({.text = metric, .metric = metric, .unit = unit, .bound = {}});
  };
  for (const char* metric :
       {"acquisitions", "refusals", "violations", "throughput", "served", "acquire_latency.mean", "acquire_latency.p50",
        "acquire_latency.p99", "acquire_latency.max", "fairness", "messages_per_grant", "longest_outage"})
    add(metric, known_metric(metric, point.scenario).value_or(MetricUnit::number));
  for (const NumberQuestion& question : point.questions) add(question.metric, question.unit);
  return columns;
}

std::string cells_of_run(const MeasuredRun& one, const std::vector<NumberQuestion>& columns) {
  std::string text = fmt::format("{},{}", seed_cell(one.run.seed), one.costs->waiting_at_end);
  for (std::size_t i = 0; i < columns.size(); ++i) {
    const std::optional<std::int64_t>& value = one.found[i].value;
    const double unit = units_per_one(columns[i].unit);
    text += !value      ? ","
            : unit == 1 ? fmt::format(",{}", *value)
                        : fmt::format(",{:.10g}", static_cast<double>(*value) / unit);
  }
  return text;
}

std::string cells_of_acquire(const cost::AcquireRecord& record, const Trace& names) {
  constexpr std::array<std::string_view, 4> outcomes = {"granted", "refused", "crashed", "unfinished"};
  return fmt::format("{},{},{},{},{},{}", record.client ? csv_name(std::string(names.name_of(record.client))) : "",
                     record.lock ? csv_name(std::string(names.name_of(record.lock))) : "", record.start.ns(),
                     record.end.ns(), (record.end - record.start).count(),
                     outcomes.at(static_cast<std::size_t>(record.outcome)));
}

RowText rows_of(const SweepReport& report, const RowTask& task, CsvRows rows,
                const std::vector<NumberQuestion>& columns) {
  const SweepPoint& asked = report.points[task.point];
  const SweepPoint point{.changes = asked.changes, .scenario = asked.scenario, .questions = columns};
  std::vector<cost::AcquireRecord> records;
  const cost::AcquireLog::Sink keep = [&records](const cost::AcquireRecord& record) {
    if (records.size() <= csv_rows_max) records.push_back(record);
  };
  PointRunner runner(report.plan, point, rows == CsvRows::acquires ? keep : nullptr);
  const std::string front = csv_point(report, task.point);
  RowText made;
  for (std::uint64_t run = task.runs.first; run < task.runs.end(); ++run) {
    RunStop::throw_if_wanted();
    records.clear();
    const MeasuredRun one = runner.run(run);
    made.rows += rows == CsvRows::runs ? 1 : records.size();
    if (made.rows > csv_rows_max) break;
    if (rows == CsvRows::runs) made.text += fmt::format("{},{},{}\n", front, run + 1, cells_of_run(one, columns));
    std::stable_sort(records.begin(), records.end(), [](const auto& a, const auto& b) { return a.start < b.start; });
    for (const cost::AcquireRecord& record : records)
      made.text += fmt::format("{},{},{}\n", front, run + 1,
                               cells_of_acquire(record, one.costs->names ? *one.costs->names : one.run.trace));
  }
  return made;
}

}  // namespace

std::string csv_point_titles(const SweepReport& report) {
  std::string text = report.plan.is_experiment() ? "scenario,point,variant" : "scenario,point";
  for (const Variation& variation : report.plan.vary) text += ',' + markup::csv_field(variation.pointer);
  return text;
}

std::string csv_point(const SweepReport& report, std::size_t point) {
  const SweepPoint& at = report.points[point];
  std::string text = csv_name(at.scenario.name) + fmt::format(",{}", point + 1);
  if (report.plan.is_experiment()) text += ',' + csv_name(at.variant);
  for (std::size_t i = 0; i < at.values.size(); ++i) {
    const Json& value = at.values[i];
    text += ',' + (!at.has_parameter(i) ? "" : number_of(value) ? label_of(value) : csv_name(label_of(value)));
  }
  return text;
}

RowsCsv rows_csv(const SweepReport& report, CsvRows rows, std::size_t jobs, const BatchWatcher& watcher) try {
  constexpr std::uint64_t runs_of_task = 16;
  if (!report.provenance.empty()) return {"", "the journal's runs cannot be repeated. " + report.provenance};
  const std::string too_many =
      fmt::format("expected at most {} rows; use fewer or shorter runs", grouped(csv_rows_max));
  std::vector<RowTask> tasks;
  std::uint64_t expected = 0;
  for (std::size_t point = 0; point < report.points.size(); ++point) {
    const PointFigures& figures = report.figures[point];
    expected += rows == CsvRows::runs ? figures.runs
                                      : std::max(figures.costs.load.acquires, figures.acquisitions + figures.refusals);
    if (expected > csv_rows_max) return {"", too_many};
    for (std::uint64_t first = 0; first < figures.runs; first += runs_of_task)
      tasks.push_back({point, {first, std::min(runs_of_task, figures.runs - first)}});
  }
  const std::vector<NumberQuestion> columns =
      rows == CsvRows::runs ? columns_of_runs(report.points.front()) : std::vector<NumberQuestion>();
  RowsCsv csv{csv_point_titles(report) +
                  (rows == CsvRows::runs ? ",run,seed,unfinished" : ",run,client,lock,start_ns,end_ns,wait_ns,outcome"),
              ""};
  for (const NumberQuestion& column : columns)
    csv.text += ',' + markup::csv_field(column.metric + (column.unit == MetricUnit::duration ? "_ns" : ""));
  csv.text += '\n';
  std::uint64_t written = 0, runs_done = 0;
  Grace grace(watcher.is_interrupted);
  run_batch<RowText>(
      tasks.size(), jobs,
      [&](std::size_t i) {
        const RunStop stop([&grace] { return grace.is_over(); });
        return rows_of(report, tasks[i], rows, columns);
      },
      [&](std::size_t i, RowText&& made) {
        written += made.rows;
        runs_done += tasks[i].runs.count;
        if (written <= csv_rows_max) csv.text += std::move(made).text;
      },
      {.progress = [&](std::size_t) { watcher.progress(static_cast<std::size_t>(runs_done)); }});
  return written > csv_rows_max ? RowsCsv{"", too_many} : csv;
} catch (const RunStopped&) {
  return {"", "interrupted while the runs were repeated for it"};
}

}  // namespace lockstep
