// What a sweep is asked beside "how often does it break?": a number of each run, and how often a bound on it holds.
//
//   refusals                      its mean
//   acquire_latency.p99 > 50ms    the share of the runs in which this is so, and the mean
//
// The names are those of {"expect": {"numbers": ..}}, whose bounds are asked as well.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "lab/scenario/format/cost_metrics.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep {

struct NumberQuestion {
  std::string text;  ///< as asked
  std::string metric;
  MetricUnit unit = MetricUnit::number;
  std::optional<NumberExpectation> bound;
  std::optional<CostMetric> cost = cost_metric(metric);
};

/// A question about runs of `scenario`, or what is wrong with it: "expected ..., found ...".
struct ParsedNumberQuestion {
  std::optional<NumberQuestion> question;
  std::string error;
};
ParsedNumberQuestion parse_question(const std::string& text, const Scenario& scenario);

/// What the scenario itself expects of its numbers, as questions.
std::vector<NumberQuestion> questions_of(const Scenario& scenario);

/// What one run says to a question. A run without the number (a latency where nobody got the lock) has no value, and no
/// bound on it holds.
struct FoundNumber {
  std::optional<std::int64_t> value;
  bool holds = false;
};
std::vector<FoundNumber> numbers_found(const std::vector<NumberQuestion>& questions, const Run& run, const Scenario& scenario,
                                       std::shared_ptr<const cost::Costs> costs = nullptr);

}  // namespace lockstep
