// What limits an experiment's numbers. Each remark is made once, with the points to which it applies.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "lab/analysis/load_caveats.hpp"
#include "lab/scenario/format/settings.hpp"
#include "lab/scenario/format/workload.hpp"
#include "lab/scenario/variant.hpp"
#include "lab/sweep/engine/answer.hpp"
#include "lab/sweep/engine/assumptions.hpp"
#include "lab/sweep/engine/place_words.hpp"
#include "lab/sweep/experiment/caveats.hpp"
#include "lab/sweep/experiment/results.hpp"

namespace lockstep::experiment {
namespace {

std::string at_points(const SweepReport& report, const std::vector<std::size_t>& points, const std::string& sentence) {
  return points.size() == report.points.size() ? sentence : capitalised(where(report, points)) + ": " + sentence;
}

class Remarks {
 public:
  explicit Remarks(const SweepReport& report) : report_(report) {}

  void add(const std::string& sentence, std::size_t point) {
    std::vector<std::size_t>& points = points_[sentence];
    if (points.empty()) order_.push_back(sentence);
    if (const auto at = std::lower_bound(points.begin(), points.end(), point); at == points.end() || *at != point)
      points.insert(at, point);
  }

  void append_to(std::vector<std::string>& sentences, std::size_t most = SIZE_MAX) const {
    for (std::size_t i = 0; i < std::min(most, order_.size()); ++i)
      sentences.push_back(capitalised(at_points(report_, points_.at(order_[i]), order_[i])));
    if (order_.size() > most)
      sentences.push_back(fmt::format("There are {} more such warnings.", order_.size() - most));
  }

 private:
  const SweepReport& report_;
  std::vector<std::string> order_;
  std::map<std::string, std::vector<std::size_t>> points_;
};

/// A variant or a parameter that changes nothing is usually a mistake in the file.
void add_settings_without_effect(const SweepReport& report, std::vector<std::string>& notes) {
  std::map<std::string, std::vector<std::pair<std::uint64_t, std::uint64_t>>> runs;
  for (std::size_t i = 0; i < report.points.size(); ++i)
    runs[report.points[i].variant].emplace_back(report.figures[i].outcomes, report.figures[i].digest);
  const std::vector<std::string> names = variant_names(report);
  for (auto name = names.begin(); name != names.end(); ++name) {
    const auto same =
        std::find_if(names.begin(), name, [&](const std::string& other) { return runs[other] == runs[*name]; });
    if (same != name) notes.push_back(fmt::format("{} has exactly the same runs as {}.", *name, *same));
  }
  Remarks remarks(report);
  for (std::size_t parameter = 0; parameter < report.plan.vary.size(); ++parameter) {
    // Exactly the same runs are a caveat.
    const std::vector<bool> is_alike = is_unaffected_by(report, parameter, false),
                            is_same = is_unaffected_by(report, parameter, true);
    const std::string remark = "all values of " + quote(titles_of(report.plan)[parameter]) + " give the same results.";
    for (std::size_t i = 0; i < report.points.size(); ++i)
      if (is_alike[i] && !is_same[i]) remarks.add(remark, i);
  }
  remarks.append_to(notes);
}

std::string words_about_refusals(const SweepReport& report) {
  double most = 0;
  for (const PointFigures& one : report.figures)
    if (one.refusals > 0)
      most = std::max(most, static_cast<double>(one.refusals) / static_cast<double>(one.refusals + one.acquisitions));
  return fmt::format("latency leaves out the acquires that were refused ({}{}).",
                     report.points.size() > 1 ? "up to " : "", chart::value_text(most, MetricUnit::share));
}

bool has_fault_at_fixed_time(const Scenario& scenario) {
  return std::any_of(scenario.faults.begin(), scenario.faults.end(),
                     [](const FaultSpec& fault) { return fault.at && fault.at->is_constant(); });
}

/// What in the scenario decides a cost, although its author is unlikely to have meant that.
void add_doubts_about_cost(const CostMetric& metric, const Pooled& found, const cost::Load& load,
                           const Scenario& scenario, std::size_t point, bool is_caption, Remarks& remarks) {
  const bool is_fairness = metric.kind == CostMetric::Kind::fairness;
  const bool is_tail = metric.kind == CostMetric::Kind::wait_percentile && metric.rank > CostMetric::all / 2;
  if (const analysis::Bias bias = analysis::bias_of(metric, scenario, load); !bias.finding.empty())
    remarks.add((is_caption ? bias.finding : bias.text()) + '.', point);
  if ((is_fairness || is_tail) && scenario.network.one_way_delay.is_constant() && !scenario.shuffle_ties &&
      scenario.clients.size() > 1 && has_endless_work(scenario))
    remarks.add("the network's delay is constant, so the same client may win every race for the lock.", point);
  // A queue starts empty, and its longest waits come in rare bursts.
  constexpr double waits_in_run_min = 100;
  if (metric.is_wait() && metric.rank < CostMetric::all && has_endless_arrivals(scenario) && scenario.faults.empty() &&
      found.value * waits_in_run_min > static_cast<double>((scenario.duration - scenario.warm_up).count()))
    remarks.add("a run is under 100 times as long as the wait shown, so a steady state may have longer waits.", point);
}

void add_hidden_violations(const SweepReport& report, std::span<const Measure> measures,
                           std::vector<std::string>& notes) {
  CheckSet shown;
  for (const Measure& measure : measures)
    if (measure.is_check) shown |= analysis::checks_named(measure.name);
  std::vector<std::string> hidden;
  for (const std::size_t check : check_numbers()) {
    std::vector<std::size_t> points;
    for (std::size_t i = 0; i < report.points.size() && !shown[check]; ++i)
      if (report.figures[i].checks[check].runs > 0) points.push_back(i);
    if (points.empty()) continue;
    const bool names_them = report.points.size() > 1 && report.plan.vary.empty();
    hidden.push_back(hit_title(check) + (names_them ? ' ' + where(report, points) : ""));
  }
  if (!hidden.empty()) notes.push_back(fmt::format("Violated, but not shown: {}.", fmt::join(hidden, "; ")));
}

}  // namespace

std::vector<analysis::Caveat> caveats_of(const SweepReport& report) {
  // A grid may have another number in each point's sentence.
  constexpr std::size_t sentences_of_kind_max = 3;
  struct Group {
    analysis::Caveat caveat;
    std::set<std::string> subjects{};
    std::vector<std::size_t> points{};
  };
  std::vector<Group> groups;
  std::vector<std::vector<analysis::Caveat>> by_point = caveats_by_point(report);
  for (std::size_t point = 0; point < by_point.size(); ++point)
    for (analysis::Caveat& one : by_point[point]) {
      if (one.is_intended) continue;
      const auto find_group = [&] {
        return std::find_if(groups.begin(), groups.end(),
                            [&one](const Group& each) { return each.caveat.text == one.text; });
      };
      const auto of_kind = std::count_if(groups.begin(), groups.end(),
                                         [&one](const Group& each) { return each.caveat.kind == one.kind; });
      if (find_group() == groups.end() && std::cmp_greater_equal(of_kind, sentences_of_kind_max))
        one.finding = one.text = fmt::format("there are more caveats of the kind {}", name_of(one.kind));
      Group& group = find_group() == groups.end() ? groups.emplace_back(Group{one}) : *find_group();
      group.subjects.insert(one.subjects.begin(), one.subjects.end());
      if (group.points.empty() || group.points.back() != point) group.points.push_back(point);
    }
  std::vector<analysis::Caveat> caveats;
  for (const auto& [caveat, subjects, points] : groups) {
    const std::string text = at_points(report, points, caveat.text + '.');
    // These may begin with the name of a process.
    const bool keeps_case =
        caveat.kind == CaveatKind::unused_part || (!subjects.empty() && report.figures[points.front()].runs == 1);
    analysis::Caveat& told = caveats.emplace_back(caveat);
    told.subjects.assign(subjects.begin(), subjects.end());
    told.text = keeps_case ? text : capitalised(text);
    if (!caveat.finding.empty()) told.finding = at_points(report, points, caveat.finding + '.');
    if (!keeps_case && !told.finding.empty()) told.finding = capitalised(told.finding);
  }
  return caveats;
}

std::vector<std::string> warnings_about_runs(const SweepReport& report, std::span<const Measure> measures,
                                             bool is_caption) {
  std::vector<std::string> warnings;
  for (const analysis::Caveat& caveat : caveats_of(report))
    warnings.push_back(is_caption && !caveat.finding.empty() ? caveat.finding : caveat.text);
  Remarks remarks(report);
  bool has_lower_bound = false;
  const std::string about_refusals = words_about_refusals(report);
  for (const Measure& measure : measures)
    for (std::size_t i = 0; i < report.points.size(); ++i) {
      const PointFigures& figures = report.figures[i];
      const bool is_wait = counts_only_grants(measure.name) || measure.form == FigureSpec::Form::wait_distribution;
      if (is_wait && figures.refusals > 0) remarks.add(about_refusals, i);
      if (measure.name == "longest_outage" && has_fault_at_fixed_time(report.points[i].scenario))
        remarks.add(
            fmt::format("a fault comes at the same time in each run, so it may meet renewals in only one phase.{}",
                        is_caption ? "" : " Give \"at\" a range."),
            i);
      if (is_wait && !measure.is_summary() && 100 * figures.costs.unfinished > figures.costs.measured)
        remarks.add("over 1 % of the waits were unfinished, and are drawn with their lengths so far.", i);
      if (measure.is_check || !measure.is_summary() || measure.index >= figures.numbers.size()) continue;
      const NumberFigures& number = figures.numbers[measure.index];
      if (number.share || !number.pooled) continue;
      if (number.runs < figures.runs && number.pooled->is_mean_of_runs)
        remarks.add(measure.title + " leaves out the runs in which it has no value.", i);
      if (number.pooled->runs_needed > 0)
        remarks.add("a few runs carry the tail, so the figures without an interval may be far too low.", i);
      if (is_wait && figures.costs.questions.empty() && figures.unserved > 0)
        remarks.add("latency leaves out the acquires that never succeeded.", i);
      if (const std::optional<CostMetric> cost = cost_metric(measure.name); cost && report.settings_are_known)
        add_doubts_about_cost(*cost, *number.pooled, figures.costs.load, report.points[i].scenario, i, is_caption,
                              remarks);
      has_lower_bound |= number.pooled->is_lower_bound;
    }
  // Even if it is intended, the reader has to know which figures depend on the length of the runs.
  if (std::any_of(report.figures.begin(), report.figures.end(),
                  [](const PointFigures& one) { return one.is_overloaded(); })) {
    const std::vector<std::vector<analysis::Caveat>> caveats = caveats_by_point(report);
    for (std::size_t i = 0; i < caveats.size(); ++i)
      for (const analysis::Caveat& caveat : caveats[i])
        if (caveat.kind == CaveatKind::overloaded && caveat.is_intended) remarks.add(caveat.text + '.', i);
  }
  // A lock that lets two clients in is fast, and a chart of costs has to say why.
  const bool shows_costs_alone =
      std::none_of(measures.begin(), measures.end(), [](const Measure& one) { return one.is_check; });
  for (std::size_t i = 0; i < report.points.size() && shows_costs_alone; ++i)
    if (report.figures[i].checks[static_cast<std::size_t>(Check::mutual_exclusion)].runs > 0)
      remarks.add("two holders occur.", i);
  remarks.append_to(warnings);
  if (has_lower_bound)
    warnings.emplace_back(
        "\u2265 marks a lower bound: a wait that a run left unfinished counts with its length so far.");
  constexpr std::size_t about_settings_max = 4;
  Remarks about_settings(report);
  for (std::size_t i = 0; i < report.points.size(); ++i) {
    const Scenario& scenario = report.points[i].scenario;
    for (const std::string& warning : scenario.notes.sentences) about_settings.add(warning, i);
    // A chart's reader has to know the TTL in force, even if its author does.
    for (const analysis::Caveat& one : analysis::caveats_of_setup(scenario, own_expectations(report, i), {}))
      if (one.is_intended) about_settings.add((is_caption && !one.finding.empty() ? one.finding : one.text) + '.', i);
  }
  about_settings.append_to(warnings, about_settings_max);
  if (is_finished(report) &&
      std::all_of(report.figures.begin(), report.figures.end(), [](const auto& each) { return each.all_alike; }))
    warnings.emplace_back("Every seed gave the same result, so these runs tested only one timing.");
  add_hidden_violations(report, measures, warnings);
  return warnings;
}

std::vector<std::string> notes_of(const SweepReport& report, std::span<const Measure> measures) {
  std::vector<std::string> notes = warnings_about_runs(report, measures, false);
  if (!report.provenance.empty()) notes.push_back(report.provenance);
  Remarks remarks(report);
  for (std::size_t i = 0; i < report.points.size(); ++i) {
    const SweepPoint& point = report.points[i];
    std::vector<std::string> settings;
    for (const std::string& pointer : point.not_applying) settings.push_back(title_of_setting(report.plan, pointer));
    if (!settings.empty())
      remarks.add(fmt::format("the given {} {} not apply.", fmt::join(settings, " and "),
                              settings.size() == 1 && !settings.front().ends_with('s') ? "does" : "do"),
                  i);
    if (const std::string note = analysis::note_on_equal_tokens(report.figures[i].observed); !note.empty())
      remarks.add(note, i);
    for (const Measure& measure : measures) {
      if (!measure.is_check || report.figures[i].runs == 0) continue;
      if (const std::string why = why_not_exercised(report, i, measure.index); !why.empty())
        remarks.add(fmt::format("\"{}\" was not exercised, since {}.", measure.title, why), i);
    }
  }
  const std::vector<Judged> judged = judge(report);
  std::set<std::string> covered;
  for (const Judged& one : judged)
    for (const std::size_t point : one.points) covered.insert(report.points[point].variant);
  for (std::size_t i = 0; i < report.points.size() && !covered.empty(); ++i)
    if (!covered.contains(report.points[i].variant)) remarks.add("nothing is expected.", i);
  remarks.append_to(notes);
  if (is_finished(report)) add_settings_without_effect(report, notes);
  return notes;
}

}  // namespace lockstep::experiment
