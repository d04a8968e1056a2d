// What limits an experiment's numbers. Each remark is made once, with the points to which it applies.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "sim/input/units.hpp"
#include "sim/scenario/format/settings.hpp"
#include "sim/scenario/format/warnings.hpp"
#include "sim/scenario/variant.hpp"
#include "sim/sweep/engine/answer.hpp"
#include "sim/sweep/engine/assumptions.hpp"
#include "sim/sweep/engine/place_words.hpp"
#include "sim/sweep/experiment/results.hpp"

namespace lockstep::experiment {
namespace {

class Remarks {
 public:
  explicit Remarks(const SweepReport& report) : report_(report) {}

  void add(const std::string& sentence, std::size_t point) {
    std::vector<std::size_t>& points = points_[sentence];
    if (points.empty()) order_.push_back(sentence);
    if (points.empty() || points.back() != point) points.push_back(point);
  }

  void append_to(std::vector<std::string>& sentences, std::size_t most = SIZE_MAX) const {
    for (std::size_t i = 0; i < std::min(most, order_.size()); ++i) {
      const std::vector<std::size_t>& points = points_.at(order_[i]);
      const bool is_everywhere = points.size() == report_.points.size();
      sentences.push_back(capitalised(is_everywhere ? order_[i] : where(report_, points) + ": " + order_[i]));
    }
    if (order_.size() > most)
      sentences.push_back(fmt::format("There are {} more such warnings.", order_.size() - most));
  }

 private:
  const SweepReport& report_;
  std::vector<std::string> order_;
  std::map<std::string, std::vector<std::size_t>> points_;
};

bool is_finished(const SweepReport& report) {
  return std::none_of(report.figures.begin(), report.figures.end(),
                      [&](const auto& each) { return each.finished == Finished::no; });
}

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
    std::map<std::pair<std::string, std::vector<std::optional<std::size_t>>>, std::uint64_t> first;
    std::map<std::string, bool> has_effect;
    for (std::size_t i = 0; i < report.points.size(); ++i) {
      std::pair others(report.points[i].variant, report.points[i].indices);
      others.second.at(parameter).reset();
      const auto [at, is_new] = first.emplace(others, report.figures[i].outcomes);
      if (!is_new) has_effect[others.first] |= at->second != report.figures[i].outcomes;
    }
    const std::string remark = "all values of " + quote(titles_of(report.plan)[parameter]) + " give the same results.";
    for (std::size_t i = 0; i < report.points.size(); ++i)
      if (const auto at = has_effect.find(report.points[i].variant); at != has_effect.end() && !at->second)
        remarks.add(remark, i);
  }
  remarks.append_to(notes);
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

std::vector<std::string> caveats_of(const SweepReport& report) {
  const Json declared = report.plan.scenario.value(Json::json_pointer("/expect/caveats"), Json::array());
  const auto is_declared = [&declared](const std::string& name) {
    return std::find(declared.begin(), declared.end(), name) != declared.end();
  };
  std::uint64_t length_ns = 0;
  for (const PointFigures& figures : report.figures) length_ns = std::max(length_ns, figures.after_end.length_ns);
  const std::string missed = "runs end before a holder has finished, and miss violations that a duration of " +
                             format_duration(Duration(static_cast<std::int64_t>(length_ns))) + " shows.";
  const std::string unfinished =
      "runs end long before an expired holder finishes, so longer runs may corrupt the data.";
  Remarks remarks(report);
  for (std::size_t i = 0; i < report.points.size(); ++i) {
    const PointFigures& figures = report.figures[i];
    const Scenario& scenario = report.points[i].scenario;
    if (figures.finished == Finished::no) continue;
    if (figures.acquisitions == 0 && !is_declared("no_grant")) remarks.add("no client acquired a lock in any run.", i);
    for (std::size_t fault = 0; fault < scenario.faults.size() && !is_declared("unfired_fault"); ++fault)
      if (std::binary_search(figures.unfired_faults.begin(), figures.unfired_faults.end(), fault) &&
          scenario.faults[fault].probability > 0 && !is_declared("unfired_fault:" + scenario.faults[fault].name))
        remarks.add(fmt::format("the fault /faults/{} never fired while a client was active.", fault), i);
    for (std::size_t hit = 0; hit < hit_count && !is_declared("ends_too_soon"); ++hit)
      if (ends_too_soon(report, i, hit)) remarks.add(figures.after_end.of(hit) > 0 ? missed : unfinished, i);
    if (figures.acquisitions == 0 || figures.checks[any_check].runs > 0 || is_declared("never_acquired") ||
        is_declared("still_waiting"))
      continue;
    if (2 * figures.unserved > figures.runs)
      remarks.add("in most runs some client never got the lock.", i);
    else if (figures.unserved > 0 && !is_steady(scenario) && figures.refusals == 0)
      remarks.add("some runs end before a client has got the lock, so longer runs may show violations.", i);
  }
  std::vector<std::string> caveats;
  remarks.append_to(caveats);
  return caveats;
}

std::vector<std::string> warnings_about_runs(const SweepReport& report, std::span<const Measure> measures) {
  std::vector<std::string> warnings = caveats_of(report);
  Remarks remarks(report);
  for (const Measure& measure : measures)
    for (std::size_t i = 0; i < report.points.size(); ++i) {
      const PointFigures& figures = report.figures[i];
      if (measure.is_check || measure.index >= figures.numbers.size()) continue;
      const NumberFigures& number = figures.numbers[measure.index];
      if (number.runs > 0 && number.runs < figures.runs && !number.share)
        remarks.add(measure.title + " leaves out the runs in which it has no value.", i);
      const bool has_unserved = figures.refusals > 0 || figures.unserved > 0 ||
                                figures.checks[static_cast<std::size_t>(Check::stuck_lock)].runs > 0;
      if (counts_only_grants(measure.name) && has_unserved)
        remarks.add("latency leaves out the acquires that never succeeded.", i);
    }
  remarks.append_to(warnings);
  constexpr std::size_t about_settings_max = 4;
  Remarks about_settings(report);
  for (std::size_t i = 0; i < report.points.size(); ++i)
    for (const std::string& warning : warnings_of(report.points[i].scenario)) about_settings.add(warning, i);
  about_settings.append_to(warnings, about_settings_max);
  if (is_finished(report) &&
      std::all_of(report.figures.begin(), report.figures.end(), [](const auto& each) { return each.all_alike; }))
    warnings.emplace_back("Every seed gave the same result, so these runs tested only one timing.");
  return warnings;
}

std::vector<std::string> notes_of(const SweepReport& report, std::span<const Measure> measures) {
  std::vector<std::string> notes = warnings_about_runs(report, measures);
  if (!report.provenance.empty()) notes.push_back(report.provenance);
  Remarks remarks(report);
  for (std::size_t i = 0; i < report.points.size(); ++i) {
    const SweepPoint& point = report.points[i];
    std::vector<std::string> settings;
    for (const std::string& pointer : point.not_applying) settings.push_back(title_of_setting(report.plan, pointer));
    if (!settings.empty())
      remarks.add(
          fmt::format("the given {} {} not apply.", fmt::join(settings, " and "), settings.size() == 1 ? "does" : "do"),
          i);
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
  add_hidden_violations(report, measures, notes);
  if (is_finished(report)) add_settings_without_effect(report, notes);
  if (const Json own = report.plan.scenario.value("expect", Json::object()); own.size() > own.count("caveats"))
    notes.emplace_back(R"(The "expect" outside of "experiment" is about a single run, and was not checked.)");
  return notes;
}

}  // namespace lockstep::experiment
