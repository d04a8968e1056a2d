// A sweep's numbers for programs: CSV and JSON lines.
#include <fmt/format.h>

#include <algorithm>

#include "lab/report/caveat_lines.hpp"
#include "lab/report/chart_scale.hpp"
#include "lab/report/seed_text.hpp"
#include "lab/report/test_cases.hpp"
#include "lab/sweep/experiment/caveats.hpp"
#include "lab/sweep/experiment/doubts.hpp"
#include "lab/sweep/experiment/results.hpp"
#include "lab/report/exports/markup.hpp"
#include "lab/sweep/experiment/leads.hpp"
#include "lab/sweep/report/rows_csv.hpp"
#include "lab/sweep/report/table.hpp"
#include "lab/sweep/engine/answer.hpp"
#include "lab/sweep/report/warnings.hpp"
#include "lab/sweep/engine/seeds.hpp"
#include "lab/scenario/value_list.hpp"

namespace lockstep {
namespace {

using markup::csv_field;

/// Enough digits for any further computation, few enough to be the same with every math library.
std::string number(double value) { return fmt::format("{:.10g}", value); }
double rounded(double value) { return std::stod(number(value)); }

std::string csv_number(const std::optional<double>& value) { return value ? number(*value) : ""; }

std::string csv_estimate(const std::optional<Estimate>& estimate) {
  if (!estimate) return ",,";
  return number(estimate->value) + "," + number(estimate->interval.low) + "," + number(estimate->interval.high);
}

Json json_number(const std::optional<double>& value) { return value ? Json(rounded(*value)) : Json(nullptr); }

Json json_estimate(const std::optional<Estimate>& estimate) {
  if (!estimate) return nullptr;
  return {{"value", rounded(estimate->value)},
          {"low", rounded(estimate->interval.low)},
          {"high", rounded(estimate->interval.high)}};
}

Json json_of_pooled(const std::optional<Pooled>& pooled) {
  if (!pooled) return nullptr;
  const auto end = [&pooled](double value) { return pooled->interval ? Json(rounded(value)) : Json(); };
  Json json = {{"value", rounded(pooled->value)}, {"low", end(pooled->estimate().interval.low)}, {"high", end(pooled->estimate().interval.high)}};
  if (pooled->runs_needed > 0) json["runs_needed"] = pooled->runs_needed;
  return json;
}

void add_experiment(const SweepReport& report, std::size_t point, Json& line) {
  line["variant"] = report.points[point].variant.empty() ? Json() : Json(report.points[point].variant);
  line["not_applying"] = report.points[point].not_applying;
  line["unfired_faults"] = report.figures[point].unfired_faults;
}

void add_expectations(std::size_t point, const std::vector<experiment::Judged>& judged, Json& line) {
  line["expectations"] = Json::array();
  for (const experiment::Judged& one : judged)
    if (one.points.empty() || std::binary_search(one.points.begin(), one.points.end(), point))
      line["expectations"].push_back({{"text", one.text}, {"result", name_of(one.outcome)}, {"found", one.found}, {"intended", one.is_intended},
                                      {"caveat", one.caveat ? Json(declaration_of(*one.caveat)) : Json()}});
}

}  // namespace

std::string sweep_csv(const SweepReport& report) {
  std::string text = csv_point_titles(report);
  text +=
      ",runs,finished,decision,check,hits,violations,p,p_low,p_high,interval,confidence,per_grant,per_grant_low,"
      "per_grant_high,per_hour,per_hour_low,per_hour_high,grants,refusals,grants_per_s,wait_mean_ns,wait_p50_ns,"
      "wait_p90_ns,wait_p99_ns,wait_max_ns,obtainable,fairness,messages,requests,timeouts,messages_per_grant,in_vain,"
      "busiest_server,first_seed,digest,exercised,pooled,pooled_low,pooled_high,lower_bound\n";
  const auto pooled_cells = [](const std::optional<Pooled>& pooled) -> std::string {
    if (!pooled) return ",,,,\n";
    return fmt::format(",{},{}\n", pooled->interval ? csv_estimate(pooled->estimate()) : number(pooled->value) + ",,", pooled->is_lower_bound);
  };
  for (std::size_t i = 0; i < report.points.size(); ++i) {
    const PointFigures& point = report.figures[i];
    std::string front = csv_point(report, i);
    front += fmt::format(",{},{},{}", point.runs, name_of(point.finished),
                         report.plan.rules.claim ? name_of(experiment::decision_at(report, i)) : "");
    std::string back = fmt::format(",{},{},{},{}", point.acquisitions, point.refusals, csv_number(point.throughput),
                                   csv_number(point.latency_mean_ns));
    for (const auto& time : point.latency_ns) back += time ? fmt::format(",{}", *time) : ",";
    back += fmt::format(",{},{},{},{},{}", csv_number(point.obtainable), csv_number(point.fairness), point.messages,
                        point.requests, point.timeouts);
    back += fmt::format(",{},{},{}", csv_number(point.messages_per_acquisition), csv_number(point.in_vain),
                        csv_number(point.busiest));
    for (std::size_t check = 0; check < hits_in_use(); ++check) {
      if (report.unrecorded[check]) continue;
      const CheckFigures& figures = point.checks[check];
      // A rate of 0 would claim that a check held which no run could have violated.
      const bool was_exercised = experiment::is_exercised(report, i, check);
      const auto rate = [was_exercised](const std::optional<Estimate>& one) { return csv_estimate(was_exercised ? one : std::nullopt); };
      text += front + fmt::format(",{},{},{},", hit_name(check), figures.runs, figures.violations) + rate(figures.per_run) +
              fmt::format(",{},{},", interval_name(report.plan), number(report.plan.confidence)) +
              rate(figures.per_acquisition) + "," + rate(figures.per_hour) + back + ",";
      if (!figures.examples.empty())
        text += seed_cell(replication_seed(report.points[i].scenario.seed, figures.examples.front()));
      text += fmt::format(",{},{}", to_hex(point.digest), was_exercised);
      text += pooled_cells(std::nullopt);
    }
    for (std::size_t q = 0; q < point.numbers.size(); ++q) {
      const NumberFigures& found = point.numbers[q];
      text += front + fmt::format(",{},{},,", csv_field(report.points[i].questions[q].text), found.holds) +
              csv_estimate(found.share) +
              fmt::format(",{},{},,,,,,", interval_name(report.plan), number(report.plan.confidence)) + back +
              fmt::format(",,{},", to_hex(point.digest)) + pooled_cells(found.pooled);
    }
  }
  return text;
}

std::string sweep_jsonl(const SweepReport& report) {
  std::string text;
  const analysis::TestVerdict verdict = experiment::test_verdict(report);
  const std::vector<std::vector<analysis::Caveat>> by_point = experiment::caveats_by_point(report);
  const std::vector<experiment::Judged> judged = experiment::judge(report);
  const std::vector<std::optional<std::size_t>> baselines = experiment::baseline_points(report);
  const experiment::Doubts doubts(report);
  const std::size_t answered = experiment::answered_check(report);
  for (std::size_t i = 0; i < report.points.size(); ++i) {
    const SweepPoint& at = report.points[i];
    const PointFigures& point = report.figures[i];
    Json values = Json::object();
    for (std::size_t v = 0; v < at.values.size(); ++v) values[report.plan.vary[v].pointer] = at.values[v];
    Json checks = Json::object();
    for (std::size_t check = 0; check < hits_in_use(); ++check) {
      if (report.unrecorded[check]) continue;
      const CheckFigures& figures = point.checks[check];
      Json examples = Json::array();
      for (const std::uint64_t replication : figures.examples)
        examples.push_back({{"replication", replication},
                            {"seed", std::to_string(replication_seed(at.scenario.seed, replication))},
                            {"command", replay_command(report.plan, at, replication)}});
      const bool was_exercised = experiment::is_exercised(report, i, check);
      const auto rate = [was_exercised](const std::optional<Estimate>& one) { return json_estimate(was_exercised ? one : std::nullopt); };
      checks[hit_name(check)] = {{"runs", figures.runs},
                                 {"violations", figures.violations},
                                 {"exercised", was_exercised},
                                 {"per_run", rate(figures.per_run)},
                                 {"per_grant", rate(figures.per_acquisition)},
                                 {"per_job", rate(figures.per_job)},
                                 {"per_hour", rate(figures.per_hour)},
                                 {"examples", examples}};
    }
    Json estimates = Json::array();
    for (std::size_t q = 0; q < point.numbers.size(); ++q) {
      const NumberQuestion& question = at.questions[q];
      const NumberFigures& found = point.numbers[q];
      estimates.push_back({{"text", question.text},
                           {"number", question.metric},
                           {"unit", question.unit == MetricUnit::duration ? "ns" : ""},
                           {"runs", found.runs},
                           {"holds", found.holds},
                           {"share", json_estimate(found.share)}});
      Json& estimate = estimates.back();
      estimate["pooled"] = json_of_pooled(found.pooled);
      if (found.pooled) estimate["pooled"]["lower_bound"] = found.pooled->is_lower_bound;
    }
    Json servers = Json::array();
    for (const double share : point.utilisation) servers.push_back(rounded(share));
    Json wait = {{"mean", json_number(point.latency_mean_ns)}};
    for (std::size_t q = 0; q < latency_names.size(); ++q)
      wait[std::string(latency_names[q])] = point.latency_ns[q] ? Json(*point.latency_ns[q]) : Json(nullptr);
    wait["relative_error"] = Histogram::relative_error;
    Json line = {{"scenario", at.scenario.name},
                 {"file", report.plan.file},
                 {"point", i + 1},
                 {"values", values},
                 {"seed", seed_json(at.scenario.seed)},
                 {"runs", point.runs},
                 {"finished", name_of(point.finished)}};
    if (report.plan.rules.claim)
      line["decision"] = {{"claim", hit_name(report.plan.hit) + " " + report.plan.rules.claim->text},
                          {"answer", name_of(experiment::decision_at(report, i))}};
    line["interval"] = interval_name(report.plan);
    line["confidence"] = report.plan.confidence;
    line["checks"] = checks;
    line["estimates"] = estimates;
    line["answer"] = report.figures.size() == 1 ? Json(answer_of(report)) : Json(nullptr);
    const std::string doubt = doubts.opening(answered, [](const auto&) { return std::string(); }, i);
    line["no_verdict"] = doubt.empty() ? Json() : Json(doubt);
    line["jobs"] = point.jobs;
    line["grants"] = point.acquisitions;
    line["refusals"] = point.refusals;
    line["grants_per_s"] = json_number(point.throughput);
    line["wait_ns"] = wait;
    line["obtainable"] = json_number(point.obtainable);
    line["fairness"] = json_number(point.fairness);
    line["messages"] = point.messages;
    line["requests"] = point.requests;
    line["timeouts"] = point.timeouts;
    line["messages_per_grant"] = json_number(point.messages_per_acquisition);
    line["in_vain"] = json_number(point.in_vain);
    line["utilisation"] = servers;
    line["digest"] = to_hex(point.digest);
    if (report.plan.is_experiment()) add_experiment(report, i, line);
    add_expectations(i, judged, line);
    if (const std::optional<std::size_t> baseline = baselines[i]; baseline && !point.numbers.empty()) {
      line["baseline"] = report.points[*baseline].variant;
      for (std::size_t q = 0; q < point.numbers.size(); ++q)
        if (!at.questions[q].bound) line["differences"][at.questions[q].text] = json_of_pooled(experiment::difference_between(report, i, *baseline, q));
    }
    line["caveats"] = json_of_caveats(by_point[i]);
    add_verdict(verdict, line);
    if (!report.provenance.empty()) line["provenance"] = report.provenance;
    text += compact_text(line) + "\n";
  }
  return text;
}

}  // namespace lockstep
