#include "sim/sweep/experiment/expectations.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "sim/scenario/variant.hpp"
#include "sim/sweep/engine/experiment_file.hpp"
#include "sim/sweep/engine/place_words.hpp"
#include "sim/sweep/experiment/caveats.hpp"
#include "sim/sweep/experiment/measures.hpp"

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

/// The check whose violations a metric counts: that of "violations.stale_write".
std::optional<std::size_t> check_behind(const std::string& metric) {
  if (metric == "violations") return any_check;
  if (metric == "lost_updates") return static_cast<std::size_t>(Check::lost_update);
  for (const char* name : {"holders_max", "overlaps", "share.overlaps", "time_overlapped"})
    if (metric == name) return static_cast<std::size_t>(Check::mutual_exclusion);
  for (const std::string_view family : {"violations.", "longest.", "share."})
    if (metric.starts_with(family)) return hit_named(metric.substr(family.size()));
  return std::nullopt;
}

/// `question` is the index of its bound, if it has one.
Judged judge_point(const SweepReport& report, std::size_t point, const ExperimentExpectation& expected,
                   std::size_t question) {
  const PointFigures& figures = report.figures[point];
  const CheckFigures& check = figures.checks[expected.hit];
  const std::string seen = fmt::format("found in {} of {} runs", check.runs, figures.runs);
  const std::string command =
      check.examples.empty() ? "" : replay_command(report.plan, report.points[point], check.examples.front());
  if (expected.kind == Kind::never && check.runs > 0) return {"", Outcome::failed, seen, command};
  if (expected.kind == Kind::number && question < figures.numbers.size() &&
      figures.numbers[question].holds < figures.runs)
    return {"", Outcome::failed,
            fmt::format("true in {} of {} runs{}", figures.numbers[question].holds, figures.runs,
                        counts_only_grants(expected.bound) ? ", counting the waits that are unfinished" : "")};
  if (figures.finished == Finished::no)
    return {"", Outcome::undecided, fmt::format("only {} of {} runs are done", figures.runs, report.plan.runs)};
  const std::optional<std::size_t> tested =
      expected.kind == Kind::number ? check_behind(report.points[point].questions.at(question).metric) : expected.hit;
  // A wait that every run has is a caveat of its own, which names the clients as `run` does.
  const bool is_named = std::any_of(figures.evidence.common.begin(), figures.evidence.common.end(),
                                    [](const auto& one) { return one.kind == CaveatKind::still_waiting; });
  if (counts_only_grants(expected.bound) && figures.unserved > 0 && figures.refusals == 0 && !is_named)
    return {"", Outcome::not_exercised,
            fmt::format("in {} of {} runs a client never got the lock, and its wait may yet exceed the bound",
                        figures.unserved, figures.runs)};
  if (!tested) return {};
  if (expected.kind == Kind::probability) {
    const Decision decision = decide(expected.claim, check.runs, figures.runs);
    if (decision == Decision::no) return {"", Outcome::failed, seen, expected.claim.below ? command : ""};
    if (decision == Decision::undecided)
      return {"", Outcome::undecided,
              seen + ", which does not decide it" + advice_on_runs(expected.claim, check.runs, figures.runs)};
    if (const std::uint64_t more = figures.after_end.of(expected.hit);
        ends_too_soon(report, point, expected.hit) &&
        decide(expected.claim, check.runs + more, figures.runs) != decision)
      return {"", Outcome::not_exercised, fmt::format("{}, but in {} more after their end", seen, more)};
  }
  const std::string why = why_not_exercised(report, point, *tested);
  Judged judged{"", why.empty() ? Outcome::held : Outcome::not_exercised, why};
  if (!why.empty() && ends_too_soon(report, point, *tested)) judged.caveat = {CaveatKind::ends_too_soon};
  return judged;
}

Judged judge_points(const SweepReport& report, const std::vector<std::size_t>& points,
                    const ExperimentExpectation& expected, std::size_t question) {
  if (points.empty()) return {"", Outcome::left_out, "none of its points was run"};
  if (expected.kind == Kind::sometimes) {
    std::uint64_t runs = 0;
    bool is_done = true;
    for (const std::size_t point : points) {
      if (report.figures[point].checks[expected.hit].runs > 0) return {};
      runs += report.figures[point].runs;
      is_done &= report.figures[point].finished != Finished::no;
    }
    return {"", is_done ? Outcome::failed : Outcome::undecided, fmt::format("found in none of {} runs", runs)};
  }
  Judged worst;
  std::size_t others = 0;
  for (const std::size_t point : points) {
    Judged one = judge_point(report, point, expected, question);
    if (one.outcome == worst.outcome) ++others;
    // Declaring an early end must not excuse a point that has another reason.
    if (one.outcome == worst.outcome && one.caveat.kind != worst.caveat.kind) worst.caveat = {};
    if (one.outcome <= worst.outcome) continue;
    worst = std::move(one);
    others = 0;
    if (points.size() > 1) worst.found += ", with " + point_name(report, point);
  }
  if (worst.outcome != Outcome::held && others > 0)
    worst.found +=
        fmt::format("; also {} at {} more {}", name_of(worst.outcome), others, others == 1 ? "point" : "points");
  return worst;
}

/// An early end has the name that `run` gives it, but the expectation's own name declares it too.
void name_caveat(const SweepReport& report, const std::vector<std::size_t>& points,
                 const ExperimentExpectation& expected, Judged& judged) {
  const IntendedCaveat own{expected.kind == Kind::probability ? CaveatKind::inconclusive : CaveatKind::not_exercised,
                           expected.hit == any_check || expected.hit == data_check ? "" : hit_name(expected.hit)};
  if (judged.caveat.kind != CaveatKind::ends_too_soon) judged.caveat = own;
  if (judged.outcome != Outcome::not_exercised) return;
  const Expectations expect = own_expectations(report, points.front());
  judged.is_intended = analysis::is_declared(expect, own.kind, own.subject) ||
                       analysis::is_declared(expect, judged.caveat.kind, judged.caveat.subject);
}

}  // namespace

std::string_view name_of(Judged::Outcome outcome) {
  constexpr std::array<std::string_view, 5> names = {"held", "left out", "not exercised", "undecided", "failed"};
  return names[static_cast<std::size_t>(outcome)];
}

std::vector<Judged> judge(const SweepReport& report) {
  const ExperimentSpec file = experiment_of(report.plan);
  std::vector<Judged> all;
  for (const std::string& variant : variant_names(report))
    for (const ExperimentExpectation& expected : file.expectations) {
      if (expected.variant.value_or(variant) != variant) continue;
      std::vector<std::size_t> points;
      for (std::size_t i = 0; i < report.points.size(); ++i)
        if (report.points[i].variant == variant && is_selected(report.plan, report.points[i], expected.at))
          points.push_back(i);
      // The bounds are each point's last questions.
      const auto from_end =
          file.bounds.end() - std::find_if(file.bounds.begin(), file.bounds.end(),
                                           [&](const auto& each) { return each.text == expected.bound; });
      const std::size_t question = report.points.front().questions.size() - static_cast<std::size_t>(from_end);
      Judged& judged = all.emplace_back(judge_points(report, points, expected, question));
      judged.text = (variant.empty() ? "" : variant + ": ") + text_of(expected, report.plan);
      name_caveat(report, points, expected, judged);
      judged.points = std::move(points);
    }
  return all;
}

std::string summary_of(const std::vector<Judged>& judged) {
  std::vector<std::string> counts;
  for (const Outcome outcome :
       {Outcome::failed, Outcome::undecided, Outcome::not_exercised, Outcome::left_out, Outcome::held})
    if (const auto count =
            std::count_if(judged.begin(), judged.end(), [&](const auto& each) { return each.outcome == outcome; });
        count > 0)
      counts.push_back(fmt::format("{} {}", count, name_of(outcome)));
  return judged.empty() ? "" : fmt::format("Expectations: {}.", fmt::join(counts, ", "));
}

}  // namespace lockstep::experiment
