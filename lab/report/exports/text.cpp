// The transcript: one line per fact, columns aligned, verdicts at the end.
#include <fmt/format.h>

#include <algorithm>

#include "lab/analysis/cause/cause.hpp"
#include "lab/analysis/cause/cause_verdict.hpp"
#include "lab/analysis/index/narrator.hpp"
#include "sim/check/conclusion.hpp"
#include "lab/report/exports/formats.hpp"

namespace lockstep {

using namespace exports;

std::string export_text(const ExportInput& input) {
  const Trace& trace = input.trace;
  const Narrator narrator(trace);
  const int decimals = decimals_needed(trace);
  const std::size_t time_width = seconds(trace.end().ns(), decimals).size();
  std::size_t name_width = 0;
  for (const ProcessInfo& process : trace.processes()) name_width = std::max(name_width, process.name.size());

  std::string out;
  for (const std::string* line : {&input.title, &input.question, &input.subtitle})
    if (!line->empty()) out += *line + "\n";
  if (!out.empty()) out += "\n";
  for (std::size_t i = 0; i < trace.facts().size(); ++i) {
    const Fact& fact = trace.facts()[i];
    const std::string_view who = fact.process ? trace.name_of(fact.process) : std::string_view();
    out += fmt::format("{:>{}} s  {:<{}}  {}\n", seconds(fact.at.ns(), decimals), time_width, who, name_width,
                       narrator.phrase(i));
  }
  out += "\n";
  out += (input.conclusion.empty() ? conclusion_of(trace, input.history, input.violations) : input.conclusion) + "\n";
  if (!input.cause.empty()) {
    out += fmt::format("cause: {}.\n", input.cause);
  } else if (const std::optional<std::size_t> headline = headline_violation(input.violations); headline && trace.observed().everything()) {
    const Story story(trace, input.history);
    const account::Account run(trace, input.history, story, input.violations, {});
    if (const Cause cause = cause_of(run, input.violations[*headline]); cause.steps.size() > 1) out += fmt::format("cause: {}.\n", describe(cause));
  }
  for (const Repeated& repeated : told_once(input.violations)) {
    const Violation& violation = input.violations[repeated.first];
    out += fmt::format("{}: {}{}\n", name_of(violation.check), violation.text, words_of(repeated));
  }
  out += fmt::format("digest {}\n", to_hex(trace.digest()));
  return out;
}

}  // namespace lockstep
