#include "cli/common/sweep_output.hpp"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <ostream>

#include "lab/analysis/whole_run.hpp"
#include "lab/input/file_names.hpp"
#include "cli/common/export_run.hpp"
#include "lab/input/problem.hpp"
#include "lab/report/output.hpp"
#include "lab/sweep/experiment/charts.hpp"
#include "lab/sweep/report/experiment_page.hpp"
#include "lab/report/progress.hpp"
#include "lab/report/table.hpp"
#include "lab/sweep/report/rows_csv.hpp"
#include "lab/sweep/report/table.hpp"
#include "lab/sweep/engine/seeds.hpp"

namespace lockstep {
namespace {

std::optional<FileKind> kind_by_extension(std::string_view path) {
  constexpr std::array<std::pair<std::string_view, FileKind>, 5> endings = {
      {{".csv", FileKind::sweep_csv}, {".jsonl", FileKind::sweep_json}, {".html", FileKind::html}, {".htm", FileKind::html}, {".svg", FileKind::svg}}};
  for (const auto& ending : endings)
    if (has_extension(path, ending.first)) return ending.second;
  return std::nullopt;
}

std::string chart_of(const SweepReport& report) {
  const std::vector<experiment::Measure> measures =
      report.plan.hit != any_check ? std::vector{experiment::measure_of_check(report.plan.hit)} : experiment::chosen_figures(report);
  return chart::figure_svg(experiment::figure_of(report, measures).figure);
}

/// One violating run of each of the first points that have some, drawn.
std::vector<RunPicture> pictures_of(const SweepReport& report) {
  constexpr std::size_t pictures_max = 64;
  constexpr std::size_t bytes_max = 400'000;  // a picture of a very long story is no longer one
  constexpr std::size_t bytes_in_all = 4'000'000;
  constexpr std::size_t tries_max = 128;
  std::vector<RunPicture> pictures;
  if (!report.provenance.empty()) return pictures;  // they would show other runs than those that were counted
  std::size_t bytes = 0, tries = 0;
  for (std::size_t i = 0; i < report.points.size(); ++i) {
    if (pictures.size() == pictures_max || bytes >= bytes_in_all || tries == tries_max) break;
    std::size_t check = report.plan.hit;
    for (const std::size_t seen : check_numbers())
      if (check == any_check && report.figures[i].checks[seen].runs > 0) check = seen;
    if (check == any_check || check == data_check || report.figures[i].checks[check].examples.empty()) continue;
    ++tries;
    const std::uint64_t replication = report.figures[i].checks[check].examples.front();
    const Scenario& scenario = report.points[i].scenario;
    const Run one = analysis::run_to_show(
        scenario, {.seed = replication_seed(scenario.seed, replication), .until = report.plan.until}, limits::facts_of_picture);
    std::string svg = export_run(scenario, one, ExportFormat::svg);
    if (svg.size() > bytes_max) continue;
    bytes += svg.size();
    pictures.push_back({i, check, replication, std::move(svg)});
  }
  return pictures;
}

}  // namespace

std::shared_ptr<SweepOutput> add_sweep_output(CLI::App& command) {
  auto output = std::make_shared<SweepOutput>();
  command.add_option("--out", output->files, "Also write the report to this file: .csv, .jsonl, .html, or .svg for the chart; may be repeated")
      ->type_name("FILE")
      ->allow_extra_args(false);
  command.add_option("--runs-csv", output->runs_csv, "Also write a row for each run there; this simulates the runs again")->type_name("OUT.csv");
  command.add_option("--acquires-csv", output->acquires_csv, "Likewise a row for each acquire")->type_name("OUT.csv");
  CLI::Option* json =
      command.add_flag("--json", output->json, "Print one JSON line per point instead of the report");
  command.add_flag("--quiet", output->quiet, "Print only problems")->excludes(json);
  command.add_flag("--details", output->details, "Of an experiment: also each interval, expectation and assumption");
  command.add_option("--junit", output->junit, "Also write the expectations as test cases there, in JUnit's XML")->type_name("OUT.xml");
  command.add_flag("--strict", output->strict, "Also fail on a caveat, such as a fault that changed nothing");
  return output;
}

std::optional<std::string> wrong_with(const SweepOutput& output, const std::string& journal) {
  std::vector<Output> outputs = {{"--junit", output.junit, FileKind::junit},
                                 {"--runs-csv", output.runs_csv, FileKind::sweep_csv},
                                 {"--acquires-csv", output.acquires_csv, FileKind::sweep_csv}};
  for (const std::string& file : output.files) {
    if (!kind_by_extension(file))
      return fmt::format("--out: expected a file that ends in .svg, .csv, .jsonl or .html, found {}", quote_path(file));
    outputs.push_back({"--out", file, *kind_by_extension(file)});
  }
  for (const Output& one : outputs)
    if (!journal.empty() && !one.path.empty() && is_same_file(one.path, journal))
      return fmt::format("{} would overwrite the journal {}", one.option, quote_path(journal));
  return check_outputs(outputs);
}

static std::optional<std::string> write_rows(const std::string& file, CsvRows rows, const SweepReport& report, bool shows_progress,
                                             const Console& console, const std::function<bool()>& is_interrupted) {
  if (file.empty()) return std::nullopt;
  std::size_t runs = 0;
  for (const PointFigures& point : report.figures) runs += static_cast<std::size_t>(point.runs);
  Progress progress(console.err, shows_progress, runs, "runs for " + plain(file));
  const RowsCsv csv = rows_csv(report, rows, default_jobs(),
                               {.progress = [&progress](std::size_t done) { progress.show(done); }, .is_interrupted = is_interrupted});
  return csv.error.empty() ? write_output(file, FileKind::sweep_csv, csv.text) : "cannot write " + quote_path(file) + ": " + csv.error;
}

std::optional<std::string> publish(const SweepOutput& output, const SweepReport& report, const Console& console,
                                   const std::function<bool()>& is_interrupted) {
  if (output.json) {
    console.out << sweep_jsonl(report);
  } else if (!output.quiet) {
    console.out << (report.plan.is_experiment() ? experiment_page(brief_unless(output.details, console), report)
                                                : sweep_page(console, report));
  }
  console.out.flush();
  // One file that fails must not cost the others.
  std::optional<std::string> problems;
  const auto note = [&problems](const std::optional<std::string>& problem) {
    if (problem) problems = problems ? *problems + '\n' + *problem : *problem;
  };
  for (const std::string& file : output.files) {
    const FileKind kind = *kind_by_extension(file);
    note(write_output(file, kind,
                      kind == FileKind::sweep_csv    ? sweep_csv(report)
                      : kind == FileKind::sweep_json ? sweep_jsonl(report)
                      : kind == FileKind::svg        ? chart_of(report)
                                                     : sweep_html(report, pictures_of(report))));
  }
  const bool shows_progress = console.err_is_terminal && !output.quiet;
  note(write_rows(output.runs_csv, CsvRows::runs, report, shows_progress, console, is_interrupted));
  note(write_rows(output.acquires_csv, CsvRows::acquires, report, shows_progress, console, is_interrupted));
  return problems;
}

}  // namespace lockstep
