#include "lab/sweep/experiment/caveats.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "lab/analysis/load_caveats.hpp"
#include "lab/analysis/programs.hpp"
#include "lab/input/problem.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "lab/scenario/variant.hpp"
#include "lab/sweep/engine/assumptions.hpp"
#include "lab/sweep/engine/experiment_file.hpp"
#include "lab/sweep/engine/place_words.hpp"
#include "lab/sweep/experiment/measures.hpp"

namespace lockstep::experiment {
namespace {

using analysis::Caveat;
using analysis::FaultEffect;

/// A variant and the indices of its values.
using Coordinates = std::pair<std::string, std::vector<std::optional<std::size_t>>>;

/// Equal for points that differ only in the settings of this fault.
Coordinates apart_from_fault(const SweepReport& report, std::size_t point, std::size_t fault) {
  Coordinates at(report.points[point].variant, report.points[point].indices);
  for (std::size_t i = 0; i < at.second.size(); ++i)
    if (covers(fmt::format("/faults/{}", fault), report.plan.vary[i].pointer)) at.second[i].reset();
  return at;
}

class SweepCaveats {
 public:
  explicit SweepCaveats(const SweepReport& report) : report_(report), file_(experiment_of(report.plan)) {
    for (std::size_t i = 0; i < report.points.size(); ++i) {
      const PointFigures& figures = report.figures[i];
      longer_ = std::max(longer_, Duration(static_cast<std::int64_t>(figures.after_end.length_ns)));
      for (std::size_t fault = 0; fault < figures.evidence.faults.size(); ++fault)
        if (figures.evidence.faults[fault] == FaultEffect::changed)
          effective_.emplace(fault, apart_from_fault(report, i, fault));
    }
    for (std::size_t i = 0; i < report.plan.vary.size() && is_finished(report); ++i)
      unaffected_.push_back(is_unaffected_by(report, i, true));
  }

  std::vector<Caveat> of_point(std::size_t point) {
    point_ = point;
    expect_ = own_expectations(report_, point);
    // Until a point is finished, its next run may use what none has used so far.
    const bool is_done = figures().finished != Finished::no;
    if (is_done) {
      add_outages();
      add_load();
      if (figures().acquisitions == 0 && analysis::uses_lock(scenario()))
        add(CaveatKind::no_grant, "", "no client acquired a lock in any run");
      for (std::size_t fault = 0; fault < scenario().faults.size(); ++fault) add_fault(fault);
      for (const analysis::CountedCaveat& one : figures().evidence.common) add_common(one);
      if (!is_one_run()) add_early_ends();
      if (!is_one_run()) add_unserved_clients();
    }
    for (Caveat& one : caveats_of_setup(scenario(), expect_, is_done ? figures().evidence.use : analysis::PartUse()))
      if (report_.settings_are_known) found_.push_back(std::move(one));
    for (std::size_t i = 0; i < unaffected_.size(); ++i)
      if (unaffected_[i][point])
        add(CaveatKind::ineffective_setting, report_.plan.vary[i].pointer,
            quote(titles_of(report_.plan)[i]) + " changes nothing here: all its values give exactly the same runs");
    return std::exchange(found_, {});
  }

 private:
  const PointFigures& figures() const { return report_.figures[point_]; }
  const Scenario& scenario() const { return report_.points[point_].scenario; }
  bool is_one_run() const { return figures().evidence.runs == 1; }

  Caveat& add(CaveatKind kind, const std::string& subject, std::string text) {
    return found_.emplace_back(analysis::caveat_about(expect_, kind, subject, std::move(text)));
  }

  std::string in_sample(const analysis::CountedCaveat& one) const {
    if (is_one_run()) return one.text;
    const std::uint64_t sample = figures().evidence.runs;
    const bool is_each = one.runs == sample;
    return fmt::format("{} of the {}{} runs {} like this: {}", is_each ? "each" : std::to_string(one.runs),
                       sample < figures().runs ? "first " : "", sample, is_each || one.runs == 1 ? "is" : "are",
                       one.text);
  }

  void add_outages() {
    const analysis::CountedCaveat& outages = figures().evidence.outages;
    if (outages.runs == 0) return;
    const auto is_expected = [this](Check check) {
      return figures().checks[static_cast<std::size_t>(check)].runs > 0 &&
             experiment_judges(file_, report_.points[point_].variant, check, true);
    };
    Caveat& caveat = add(CaveatKind::outage, "", in_sample(outages));
    if (figures().checks[static_cast<std::size_t>(Check::stuck_lock)].runs == 0)
      caveat.duration_needed = outages.duration_needed;
    caveat.is_intended = analysis::expects_outage(expect_, outages.subjects) || is_expected(Check::stuck_lock) ||
                         is_expected(Check::deadlock) || is_expected(Check::never_ran);
  }

  /// One that lasts beyond the warm-up may be meant as a steady state, but the outage at its start is still left out.
  void add_faults_in_warm_up(bool asks_outage) {
    constexpr double nearly_all = 0.99;
    for (std::size_t i = 0; i < scenario().faults.size(); ++i) {
      const FaultSpec& fault = scenario().faults[i];
      const Duration begins = fault.at ? fault.at->quantile(nearly_all) : Duration::max();
      if (begins >= scenario().warm_up || begins == 0s || fault.probability == 0) continue;
      const bool ends =
          is_instant(fault.kind) || (fault.lasts && begins + fault.lasts->quantile(nearly_all) <= scenario().warm_up);
      if (ends || asks_outage)
        add(CaveatKind::ineffective_setting, "warm_up",
            fmt::format("fault {} {} during the warm-up, which the costs leave out. Move it, or shorten the warm-up",
                        i + 1, ends ? "is over" : "begins"));
    }
  }

  void add_load() {
    const std::vector<NumberQuestion>& asked = report_.points[point_].questions;
    const bool needs_lasting_work = std::any_of(asked.begin(), asked.end(), [this](const NumberQuestion& one) {
      // The waits of a burst are well defined, and so is its makespan. Those of arrivals at a rate are meant to be
      // steady.
      const bool is_of_steady_state =
          one.cost && !one.bound && one.metric != "makespan" && !scenario().arrivals.empty();
      return one.metric == "throughput" || is_of_steady_state;
    });
    if (figures().costs.load.runs == 0) return;
    for (const NumberQuestion& one : asked)
      if (one.bound) analysis::add_caveats_of_bound(*one.bound, scenario(), expect_, figures().costs.load, found_);
    add_faults_in_warm_up(std::any_of(asked.begin(), asked.end(),
                                      [](const NumberQuestion& one) { return one.metric == "longest_outage"; }));
    for (Caveat& one :
         analysis::caveats_of_load(scenario(), expect_, figures().costs.load, figures().evidence.queue_grows,
                                   length_of_run(scenario(), report_.plan.until), needs_lasting_work))
      found_.push_back(std::move(one));
  }

  void add_fault(std::size_t fault) {
    const analysis::CaveatEvidence& evidence = figures().evidence;
    const FaultSpec& spec = scenario().faults[fault];
    const FaultEffect effect = fault < evidence.faults.size() ? evidence.faults[fault] : FaultEffect::unfired;
    // A probability of 0 is how a point switches a fault off.
    if (effect == FaultEffect::changed || (spec.probability == 0 && !(is_one_run() && report_.points.size() == 1)))
      return;
    const std::string name = fmt::format("the fault /faults/{}", fault);
    if (effect == FaultEffect::untested) {
      add(CaveatKind::untested_fault, spec.name,
          "some faults were not tested for an effect, since the runs are too long for so many");
    } else if (effect == FaultEffect::none) {
      // A search for the shortest pause that matters has to include one that does not.
      if (effective_.contains({fault, apart_from_fault(report_, point_, fault)})) return;
      add(CaveatKind::idle_fault, spec.name,
          evidence.fault_runs < figures().runs
              ? fmt::format("{} changed nothing in a sample of {} runs", name, evidence.fault_runs)
              : name + " changed nothing in any run");
    } else if (std::binary_search(figures().unfired_faults.begin(), figures().unfired_faults.end(), fault)) {
      Caveat& caveat = add(effect == FaultEffect::late ? CaveatKind::late_fault : CaveatKind::unfired_fault, spec.name,
                           name + " never fired while a client was active");
      caveat.is_intended |= analysis::is_declared(expect_, CaveatKind::unfired_fault, spec.name);
      analysis::mark_untested(caveat, spec, scenario());
    }
  }

  void add_common(const analysis::CountedCaveat& one) {
    // What the end hides of an experiment is not guessed, but measured in all its runs.
    if (!is_one_run() && one.kind == CaveatKind::ends_too_soon && report_.plan.is_experiment()) return;
    Caveat& caveat = add(one.kind, "", in_sample(one));
    for (const std::string& subject : one.subjects)
      if (!analysis::is_declared(expect_, one.kind, subject)) caveat.subjects.push_back(subject);
    if (caveat.subjects.empty() && !one.subjects.empty()) {
      caveat.subjects.assign(one.subjects.begin(), one.subjects.end());
      caveat.is_intended = true;
    }
    // A sweep's tally does not tell these two apart, so either name declares both.
    if (is_unserved(one.kind) && !is_one_run()) caveat.is_intended |= declares_unserved();
  }

  static bool is_unserved(CaveatKind kind) {
    return kind == CaveatKind::still_waiting || kind == CaveatKind::never_acquired;
  }
  bool declares_unserved() const {
    return analysis::is_declared(expect_, CaveatKind::never_acquired) ||
           analysis::is_declared(expect_, CaveatKind::still_waiting);
  }

  void add_early_ends() {
    bool misses = false, is_unfinished = false;
    for (std::size_t hit = 0; hit < hit_count; ++hit)
      if (ends_too_soon(report_, point_, hit)) (figures().after_end.of(hit) > 0 ? misses : is_unfinished) = true;
    if (misses)
      add(CaveatKind::ends_too_soon, "",
          "runs end before a holder has finished, and miss violations that a duration of " + format_duration(longer_) +
              " shows");
    if (is_unfinished)
      add(CaveatKind::ends_too_soon, "",
          "runs end long before an expired holder finishes, so longer runs may corrupt the data");
  }

  void add_unserved_clients() {
    const PointFigures& all = figures();
    if (all.unserved == 0 || all.acquisitions == 0 || all.checks[any_check].runs > 0) return;
    const bool is_usual = 2 * all.unserved > all.runs;
    if (!is_usual && (is_steady(scenario()) || all.refusals > 0)) return;
    const char* text = is_usual ? "in most runs some client never got the lock"
                                : "some runs end before a client has got the lock, so longer runs may show violations";
    const auto named =
        std::find_if(found_.begin(), found_.end(), [](const Caveat& one) { return is_unserved(one.kind); });
    if (named != found_.end())
      named->text = text;
    else
      add(CaveatKind::never_acquired, "", text).is_intended = declares_unserved();
  }

  const SweepReport& report_;
  const ExperimentSpec file_;
  Duration longer_{0};                                       // shows what the runs of any point miss
  std::set<std::pair<std::size_t, Coordinates>> effective_;  // faults that changed a run there
  std::vector<std::vector<bool>> unaffected_;                // by parameter and point
  std::size_t point_ = 0;
  Expectations expect_;
  std::vector<Caveat> found_;
};

}  // namespace

bool experiment_judges(const ExperimentSpec& file, const std::string& variant, Check check, bool allows) {
  using Kind = ExperimentExpectation::Kind;
  return std::any_of(file.expectations.begin(), file.expectations.end(), [&](const ExperimentExpectation& one) {
    return one.variant.value_or(variant) == variant && one.kind != Kind::number &&
           !(allows && one.kind == Kind::never) &&
           analysis::checks_named(hit_name(one.hit))[static_cast<std::size_t>(check)];
  });
}

bool is_finished(const SweepReport& report) {
  return std::none_of(report.figures.begin(), report.figures.end(),
                      [&](const auto& each) { return each.finished == Finished::no; });
}

Expectations own_expectations(const SweepReport& report, std::size_t point) {
  Expectations expect = report.points[point].scenario.expect;  // of --with, or of a variant
  if (!report.plan.is_experiment() || !report.plan.scenario.contains("expect")) return expect;
  const Expectations file = read_checks_and_caveats(report.plan.scenario["expect"]);
  expect.never.insert(expect.never.end(), file.never.begin(), file.never.end());
  expect.sometimes.insert(expect.sometimes.end(), file.sometimes.begin(), file.sometimes.end());
  expect.caveats.insert(expect.caveats.end(), file.caveats.begin(), file.caveats.end());
  return expect;
}

std::vector<bool> is_unaffected_by(const SweepReport& report, std::size_t parameter, bool is_exact) {
  std::map<Coordinates, const PointFigures*> first;
  std::map<std::string, bool> has_effect;  // by variant
  for (std::size_t i = 0; i < report.points.size(); ++i) {
    const PointFigures& figures = report.figures[i];
    Coordinates others(report.points[i].variant, report.points[i].indices);
    if (parameter >= others.second.size()) continue;
    others.second[parameter].reset();
    const auto [at, is_new] = first.emplace(others, &figures);
    if (!is_new)
      has_effect[others.first] |=
          at->second->outcomes != figures.outcomes || (is_exact && at->second->digest != figures.digest);
  }
  std::vector<bool> unaffected;
  for (const SweepPoint& point : report.points)
    unaffected.push_back(!has_effect.try_emplace(point.variant, true).first->second);
  return unaffected;
}

std::vector<std::vector<Caveat>> caveats_by_point(const SweepReport& report) {
  SweepCaveats finder(report);
  std::vector<std::vector<Caveat>> all;
  for (std::size_t i = 0; i < report.points.size(); ++i) all.push_back(finder.of_point(i));
  return all;
}

}  // namespace lockstep::experiment
