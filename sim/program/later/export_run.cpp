#include "sim/analysis/verdict.hpp"
#include "sim/program/export_run.hpp"

#include <fmt/format.h>

#include <stdexcept>

#include "sim/report/exports/formats.hpp"
#include "sim/report/picture/still.hpp"
#include "sim/report/summary.hpp"
#include "sim/report/telling/page_html.hpp"

namespace lockstep {

std::string export_run(const Scenario& scenario, const Run& run, ExportFormat format, picture::Occasion occasion) {
  const ExportInput input{
      .trace = run.trace,
      .history = run.history,
      .violations = run.violations,
      .title = scenario.title.empty() ? scenario.name : scenario.title,
      .question = scenario.question,
      .subtitle = fmt::format("{}, seed {}, algorithm {}", scenario.name, run.seed, scenario.algorithm.name),
      .conclusion = analysis::verdict_of(scenario, run).conclusion,
      .cause = format == ExportFormat::text ? summarise_with_cause(scenario, run).cause : ""};
  switch (format) {
    case ExportFormat::text:
      return export_text(input);
    case ExportFormat::jsonl:
      return export_jsonl(input);
    case ExportFormat::perfetto:
      return export_perfetto(input);
    case ExportFormat::mermaid:
      return export_mermaid(input);
    case ExportFormat::dot:
      return export_dot(input);
    case ExportFormat::svg:
      return picture::still_svg(picture::Recording(scenario, run), {.occasion = occasion});
    case ExportFormat::html:
      return picture::page_html(picture::Recording(scenario, run), occasion);
    case ExportFormat::png:
      break;
    case ExportFormat::csv:
      return export_csv(input);
  }
  throw std::logic_error("a PNG is drawn by the viewer");
}

}  // namespace lockstep
