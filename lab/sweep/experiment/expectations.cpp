#include "lab/sweep/experiment/expectations.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <numeric>

#include "lab/analysis/run_expectations.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/variant.hpp"
#include "lab/sweep/engine/experiment_file.hpp"
#include "lab/sweep/engine/place_words.hpp"
#include "lab/sweep/engine/probability.hpp"
#include "lab/sweep/experiment/caveats.hpp"
#include "lab/sweep/experiment/measures.hpp"
#include "lab/sweep/experiment/results.hpp"

namespace lockstep::experiment {
namespace {

using Kind = ExperimentExpectation::Kind;
using Outcome = Judged::Outcome;

bool is_selected(const SweepPlan& plan, const SweepPoint& point, const std::vector<Variation>& selection) {
  for (const Variation& chosen : selection)
    for (std::size_t i = 0; i < plan.vary.size(); ++i)
      if (plan.vary[i].pointer == chosen.pointer && point.has_parameter(i) &&
          std::none_of(chosen.values.begin(), chosen.values.end(),
                       [&](const auto& each) { return meaning_of(each) == meaning_of(point.values[i]); }))
        return false;
  return true;
}

std::string text_of(const ExperimentExpectation& expected, const SweepPlan& plan) {
  const std::string check = hit_title(expected.hit);
  std::string text = expected.kind == Kind::never       ? "never " + check
                     : expected.kind == Kind::sometimes ? "sometimes " + check
                     : expected.kind == Kind::number    ? "always " + expected.bound
                                                        : "probability of " + check + ' ' + expected.claim.text;
  for (const Variation& chosen : expected.at) {
    std::vector<std::string> labels(chosen.values.size());
    std::transform(chosen.values.begin(), chosen.values.end(), labels.begin(), value_label);
    text += fmt::format(" {} {} {}", &chosen == expected.at.data() ? "at" : "and",
                        title_of_setting(plan, chosen.pointer), fmt::join(labels, ", "));
  }
  return text;
}

/// How many runs would decide the claim if the share stayed as it is.
std::string advice_on_runs(const Claim& claim, std::uint64_t hits, std::uint64_t runs) {
  for (std::uint64_t times = 2; runs > 0 && runs * times <= 1'000'000'000; times += (times + 1) / 2)
    if (decide(claim, hits * times, runs * times) != Decision::undecided)
      return fmt::format(" (at this rate, {} runs would)", runs * times);
  return "";
}

class SweepJudge {
 public:
  explicit SweepJudge(const SweepReport& report)
      : report_(report), file_(experiment_of(report.plan)), caveats_(caveats_by_point(report)) {}

  std::vector<Judged> all() {
    std::vector<Judged> judged = report_.own_run;
    for (Judged& one : judged)
      if (one.outcome == Outcome::failed && one.kind != Kind::probability)
        one.found = "in the file's own run " + one.found;
    for (const std::string& variant : variant_names(report_)) {
      add_own_never(variant, judged);
      for (const ExperimentExpectation& expected : file_.expectations)
        if (expected.variant.value_or(variant) == variant) judged.push_back(judge_variant(variant, expected));
    }
    if (report_.plan.rules.claim) judged.push_back(judge_claim());
    if (!report_.incomplete.empty() && std::ranges::all_of(report_.figures, [](auto& one) { return one.runs == 0; }))
      judged.push_back(unfinished({.text = "the sweep"}, 0));
    // The own run need not exercise a check that the sweep's runs have tested.
    CheckSet tested;
    for (const Judged& one : judged)
      if (!one.points.empty() && one.was_exercised && one.kind != Kind::number) tested |= one.checks;
    std::erase_if(judged, [&tested](const Judged& one) {
      return one.points.empty() && one.kind == Kind::never && one.outcome == Outcome::not_exercised &&
             (one.checks & tested).any();
    });
    return judged;
  }

 private:
  std::vector<std::size_t> points_of(const std::string& variant, const std::vector<Variation>& selection) const {
    std::vector<std::size_t> points;
    for (std::size_t i = 0; i < report_.points.size(); ++i)
      if (report_.points[i].variant == variant && is_selected(report_.plan, report_.points[i], selection))
        points.push_back(i);
    return points;
  }

  /// "never" outside of "experiment" is about every run, unless the experiment has its own word on that check.
  void add_own_never(const std::string& variant, std::vector<Judged>& judged) {
    const Expectations own = own_expectations(report_, points_of(variant, {}).front());
    for (const Check check : own.never) {
      if (experiment_judges(file_, variant, check, false) || report_.unrecorded[static_cast<std::size_t>(check)] ||
          analysis::is_declared(own, CaveatKind::ignored_expectation, name_of(check)))
        continue;
      Judged here = judge_variant(
          variant, {.kind = Kind::never, .hit = static_cast<std::size_t>(check), .needs_all_runs = false});
      // The own run and the sweep's runs test the same thing, so it is exercised if either has done that.
      const auto same = std::find_if(judged.begin(), judged.end(), [&here](const Judged& one) {
        return one.kind == Kind::never && one.points.empty() && one.checks == here.checks &&
               (one.held() || here.outcome == Outcome::failed);
      });
      if (same != judged.end() && same->was_exercised && here.outcome == Outcome::not_exercised) continue;
      if (same != judged.end()) judged.erase(same);
      judged.push_back(std::move(here));
    }
  }

  Judged judge_variant(const std::string& variant, const ExperimentExpectation& expected) const {
    const std::vector<std::size_t> points = points_of(variant, expected.at);
    Judged worst = points.empty() ? Judged{"", Outcome::left_out, "none of its points was run"}
                   : expected.kind == Kind::sometimes
                       ? judge_sometimes(points, expected)
                       : worst_of(points, [&](std::size_t point) { return judge_point(point, expected); });
    worst.text = (variant.empty() ? "" : variant + ": ") + text_of(expected, report_.plan);
    worst.points = points;
    worst.place = expected.place;
    return worst;
  }

  Judged judge_claim() const {
    const ExperimentExpectation claim{
        .kind = Kind::probability, .hit = report_.plan.hit, .claim = *report_.plan.rules.claim};
    std::vector<std::size_t> points(report_.points.size());
    std::iota(points.begin(), points.end(), 0);
    Judged judged = worst_of(
        points, [&](std::size_t point) { return judge_probability(point, claim, report_.figures[point].decision); });
    // The user has asked for this answer at every point.
    if (judged.outcome == Outcome::not_exercised) judged.outcome = Outcome::undecided;
    judged.text = hit_name(claim.hit) + ' ' + claim.claim.text;
    judged.points = std::move(points);
    return judged;
  }

  Judged worst_of(const std::vector<std::size_t>& points, const std::function<Judged(std::size_t)>& judge_at) const {
    const auto rank = [](const Judged& one) {
      return std::pair(one.is_intended ? Outcome::held : one.outcome, one.outcome);
    };
    std::optional<Judged> worst;
    std::size_t others = 0;
    bool was_exercised = false;
    for (const std::size_t point : points) {
      Judged one = judge_at(point);
      apply_caveats(one, caveats_[point]);
      was_exercised |= one.was_exercised;
      if (worst && rank(one) == rank(*worst)) ++others;
      if (worst && rank(one) <= rank(*worst)) continue;
      worst = std::move(one);
      others = 0;
      if (points.size() > 1 && worst->outcome != Outcome::held) worst->found += ", with " + point_name(report_, point);
    }
    if (worst->outcome != Outcome::held && others > 0)
      worst->found +=
          fmt::format("; also {} at {} more {}", name_of(worst->outcome), others, others == 1 ? "point" : "points");
    worst->was_exercised = was_exercised;
    return *worst;
  }

  static Judged about(const ExperimentExpectation& expected) {
    return {.kind = expected.kind,
            .checks = analysis::checks_named(hit_name(expected.hit)),
            .expects_violation =
                expected.kind == Kind::sometimes || (expected.kind == Kind::probability && !expected.claim.below)};
  }

  static Judged with(Judged judged, Outcome outcome, std::string found, std::string remedy = "") {
    judged.outcome = outcome;
    judged.found = std::move(found);
    judged.remedy = std::move(remedy);
    return judged;
  }

  Judged refuted(Judged judged, std::size_t point, std::size_t hit) const {
    const CheckFigures& check = report_.figures[point].checks[hit];
    if (!check.examples.empty() && !judged.expects_violation)
      judged.command = replay_command(report_.plan, report_.points[point], check.examples.front());
    return with(std::move(judged), Outcome::failed, seen_at(point, hit));
  }

  std::string seen_at(std::size_t point, std::size_t hit) const {
    return fmt::format("found in {} of {} runs", report_.figures[point].checks[hit].runs, report_.figures[point].runs);
  }

  Judged unfinished(Judged judged, std::size_t point) const {
    return with(std::move(judged), Outcome::undecided,
                fmt::format("only {} of {} runs are done", report_.figures[point].runs, report_.plan.runs),
                "Let all runs finish");
  }

  Judged after_the_end(Judged judged, std::size_t point, std::string found) const {
    const Duration longer(static_cast<std::int64_t>(report_.figures[point].after_end.length_ns));
    const Expectations own = own_expectations(report_, point);
    set_not_exercised(judged, "", own);
    judged.is_intended |= analysis::is_declared(own, CaveatKind::ends_too_soon);
    judged.caveat = {CaveatKind::ends_too_soon};
    judged.was_exercised = true;
    const bool counts = judged.kind == Kind::never && !judged.is_intended && !report_.plan.until &&
                        analysis::has_default_duration(report_.points[point].scenario);
    return with(std::move(judged), counts ? Outcome::failed : Outcome::undecided, std::move(found),
                "Use a duration of " + format_duration(longer));
  }

  /// For one that no run has broken.
  Judged if_exercised(Judged judged, std::size_t point, std::size_t hit) const {
    const PointFigures& figures = report_.figures[point];
    if (const std::uint64_t late = figures.after_end.of(hit); late > 0 && figures.checks[hit].runs == 0)
      return after_the_end(
          std::move(judged), point,
          fmt::format("found in {} of {} runs when they are continued past their end", late, figures.runs));
    const std::string why = why_not_exercised(report_, point, hit);
    if (why.empty()) return judged;
    const Expectations own = own_expectations(report_, point);
    set_not_exercised(judged, why, own);
    if (!ends_too_soon(report_, point, hit)) return judged;
    judged.caveat = {CaveatKind::ends_too_soon};
    judged.is_intended |= analysis::is_declared(own, CaveatKind::ends_too_soon);
    judged.remedy = "Use a longer duration";
    return judged;
  }

  Judged judge_sometimes(const std::vector<std::size_t>& points, const ExperimentExpectation& expected) const {
    std::uint64_t runs = 0;
    for (const std::size_t point : points) {
      if (report_.figures[point].checks[expected.hit].runs > 0) return about(expected);
      runs += report_.figures[point].runs;
    }
    for (const std::size_t point : points)
      if (report_.figures[point].finished == Finished::no) return unfinished(about(expected), point);
    Judged judged = with(about(expected), Outcome::failed, fmt::format("found in none of {} runs", runs));
    for (const std::size_t point : points) apply_caveats(judged, caveats_[point]);
    return judged;
  }

  Judged judge_probability(std::size_t point, const ExperimentExpectation& expected, Decision decision) const {
    const PointFigures& figures = report_.figures[point];
    const std::uint64_t hits = figures.checks[expected.hit].runs, more = figures.after_end.of(expected.hit);
    if (decision == Decision::no) return refuted(about(expected), point, expected.hit);
    if (decision == Decision::undecided)
      return with(about(expected), Outcome::undecided,
                  seen_at(point, expected.hit) + ", which does not decide it" +
                      advice_on_runs(expected.claim, hits, figures.runs),
                  "Use more runs");
    if (ends_too_soon(report_, point, expected.hit) && decide(expected.claim, hits + more, figures.runs) != decision)
      return after_the_end(about(expected), point,
                           fmt::format("{}, but in {} more after their end", seen_at(point, expected.hit), more));
    Judged judged = more > 0 ? about(expected) : if_exercised(about(expected), point, expected.hit);
    doubt_identical_runs(judged, figures, own_expectations(report_, point));
    return judged;
  }

  Judged judge_number(std::size_t point, const ExperimentExpectation& expected) const {
    // The bounds are each point's last questions.
    const auto from_end =
        file_.bounds.end() - std::find_if(file_.bounds.begin(), file_.bounds.end(),
                                          [&](const auto& each) { return each.text == expected.bound; });
    const std::size_t index = report_.points.front().questions.size() - static_cast<std::size_t>(from_end);
    const NumberQuestion& question = report_.points[point].questions.at(index);
    const PointFigures& figures = report_.figures[point];
    const Judged judged{
        .kind = Kind::number, .checks = analysis::checks_named(check_behind(question.metric)), .bound = question.bound};
    if (index < figures.numbers.size() && figures.numbers[index].holds < figures.runs)
      return with(judged, Outcome::failed,
                  fmt::format("true in {} of {} runs{}", figures.numbers[index].holds, figures.runs,
                              counts_only_grants(expected.bound) ? ", counting the waits that are unfinished" : ""));
    if (figures.finished == Finished::no) return unfinished(judged, point);
    // A wait that every run has is a caveat of its own, which names the clients as `run` does.
    const bool is_named = std::any_of(figures.evidence.common.begin(), figures.evidence.common.end(),
                                      [](const auto& one) { return one.kind == CaveatKind::still_waiting; });
    if (counts_only_grants(expected.bound) && figures.unserved > 0 && figures.refusals == 0 && !is_named) {
      Judged open = judged;
      set_not_exercised(
          open,
          fmt::format("in {} of {} runs a client never got the lock, and its wait may yet exceed the bound",
                      figures.unserved, figures.runs),
          own_expectations(report_, point));
      open.remedy = "Use a longer duration";
      return open;
    }
    return judged.checks.none() ? judged : if_exercised(judged, point, *hit_named(check_behind(question.metric)));
  }

  Judged judge_point(std::size_t point, const ExperimentExpectation& expected) const {
    const PointFigures& figures = report_.figures[point];
    const std::uint64_t hits = figures.checks[expected.hit].runs;
    if (expected.kind == Kind::number) return judge_number(point, expected);
    if (expected.kind == Kind::never && hits > 0) return refuted(about(expected), point, expected.hit);
    if (figures.finished == Finished::no && (expected.needs_all_runs || figures.runs == 0))
      return unfinished(about(expected), point);
    if (expected.kind == Kind::probability)
      return judge_probability(point, expected, decide(expected.claim, hits, figures.runs));
    return if_exercised(about(expected), point, expected.hit);
  }

  const SweepReport& report_;
  const ExperimentSpec file_;
  const std::vector<std::vector<analysis::Caveat>> caveats_;  // by point
};

}  // namespace

std::vector<Judged> judge(const SweepReport& report) { return SweepJudge(report).all(); }

CheckSet violated_in(const SweepReport& report) {
  CheckSet violated;
  for (const std::size_t check : check_numbers()) violated[check] = report.seen(check);
  return violated;
}

analysis::TestVerdict test_verdict(const SweepReport& report) {
  return analysis::decide(judge(report), caveats_of(report), violated_in(report), own_expectations(report, 0),
                          report.rules);
}

std::string summary_of(const std::vector<Judged>& judged) {
  std::vector<std::string> counts;
  for (const Outcome outcome : {Outcome::failed, Outcome::undecided, Outcome::not_exercised, Outcome::left_out,
                                Outcome::removed, Outcome::held})
    if (const auto count =
            std::count_if(judged.begin(), judged.end(), [&](const auto& each) { return each.outcome == outcome; });
        count > 0)
      counts.push_back(fmt::format("{} {}", count, name_of(outcome)));
  std::vector<std::string_view> of_one_run;
  for (const Judged& one : judged)
    if (one.points.empty() && one.kind == Kind::number && one.held()) of_one_run.push_back(one.text);
  const std::string limit =
      of_one_run.empty() ? "" : fmt::format(" Only the file's own run was tested for {}.", fmt::join(of_one_run, ", "));
  return judged.empty() ? "" : fmt::format("Expectations: {}.{}", fmt::join(counts, ", "), limit);
}

}  // namespace lockstep::experiment
