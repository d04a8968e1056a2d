#include "lab/sweep/engine/question.hpp"

#include <fmt/format.h>

#include "lab/analysis/metrics.hpp"
#include "lab/analysis/number_bounds.hpp"
#include "lab/scenario/format/number_bound.hpp"
#include "lab/input/problem.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/scenario/format/spelling.hpp"

namespace lockstep {

ParsedNumberQuestion parse_question(const std::string& text, const Scenario& scenario) {
  const std::size_t sign = std::min(text.find_first_of("<>=!"), text.size());
  std::string metric = text.substr(0, sign);
  metric.erase(metric.find_last_not_of(' ') + 1);
  metric.erase(0, metric.find_first_not_of(' '));
  metric = canonical_metric(metric);
  const std::optional<MetricUnit> unit = known_metric(metric, scenario);
  if (!unit) {
    const std::optional<std::string> meant = suggest(metric, metric_names(scenario));
    return {std::nullopt, fmt::format("expected a metric, found {}{}", quote(metric),
                                      meant ? "; did you mean \"" + *meant + "\"?" : "; see: lockstep list metrics")};
  }
  NumberQuestion question{.text = metric, .metric = metric, .unit = *unit, .bound = {}};
  if (sign == text.size()) return {question, ""};
  ParsedBound parsed = parse_bound(metric, *unit, text.substr(sign));
  if (!parsed.bound) return {std::nullopt, fmt::format("expected {}, found {}", a_bound(*unit), quote(text.substr(sign)))};
  question.text = parsed.bound->text;
  question.bound = std::move(parsed.bound);
  return {question, ""};
}

std::vector<NumberQuestion> questions_of(const Scenario& scenario) {
  std::vector<NumberQuestion> questions;
  for (const NumberExpectation& bound : scenario.expect.numbers)
    questions.push_back({.text = bound.text,
                         .metric = bound.metric,
                         .unit = known_metric(bound.metric, scenario).value_or(MetricUnit::number),
                         .bound = bound});
  return questions;
}

std::vector<FoundNumber> numbers_found(const std::vector<NumberQuestion>& questions, const Run& run, const Scenario& scenario,
                                       std::shared_ptr<const cost::Costs> costs) {
  std::vector<FoundNumber> found;
  if (questions.empty()) return found;
  std::vector<std::string> names;
  names.reserve(questions.size());
  found.reserve(questions.size());
  for (const NumberQuestion& question : questions) names.push_back(question.metric);
  const Metrics metrics(run, scenario, std::move(names), std::move(costs));
  for (const NumberQuestion& question : questions) {
    const std::optional<std::int64_t> value = metrics.value(question.metric);
    found.push_back({value, question.bound && analysis::judge_bound(*question.bound, metrics).holds});
  }
  return found;
}

}  // namespace lockstep
