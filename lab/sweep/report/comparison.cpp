#include "lab/sweep/report/comparison.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "lab/report/seed_text.hpp"
#include "lab/report/table.hpp"
#include "lab/report/text_page.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/program_name.hpp"
#include "lab/sweep/engine/chart_text.hpp"
#include "lab/report/plain_numbers.hpp"
#include "lab/sweep/report/warnings.hpp"
#include "lab/sweep/engine/answer.hpp"
#include "lab/sweep/engine/assumptions.hpp"
#include "lab/sweep/engine/place_words.hpp"
#include "lab/sweep/experiment/doubts.hpp"

namespace lockstep {
namespace {

constexpr auto two_inside = static_cast<std::size_t>(Check::mutual_exclusion);

bool is_clear(const Interval& difference) { return difference.low > 0 || difference.high < 0; }

bool is_clear(const Comparison& comparison, const PairedHits& hits) {
  const SweepReport& report = comparison.report;
  return is_clear(paired_difference(hits, report.plan.confidence)) ||
         (hits.a() != hits.b() && is_without_chance(report.figures[0], report.figures[1]));
}

bool is_clear(const Comparison& comparison, const PairedNumbers& numbers) {
  return numbers.count >= 2 && is_clear(paired_difference(numbers, comparison.report.plan.confidence));
}

double share_of(std::uint64_t hits, const Comparison& comparison) {
  return static_cast<double>(hits) / static_cast<double>(comparison.pairing.pairs);
}

/// "less often with lease 20s: in 7 of 1000 runs of 2 minutes instead of 29"
std::string words_of_difference(const Comparison& comparison, std::size_t check, bool in_full) {
  const PairedHits& hits = comparison.pairing.hits[check];
  const std::string what = capitalised(hit_title(check));
  const bool clear = is_clear(comparison, hits);
  const std::string b = hits.b() == 0 ? "none" : fmt::format("{}", hits.b());
  if (!in_full && hits.a() == hits.b()) return fmt::format("{} in {} on each side.", what, b);
  if (!in_full) return fmt::format("{} in {} instead of {}{}.", what, b, hits.a(), clear ? "" : ", which may be chance");
  const std::string here = words_of(comparison, 1);
  const std::string runs = words_of_runs(comparison, 1);
  if (!clear)
    return fmt::format("No clear difference: {} in {} of {} {}, and in {} {}.", hit_title(check), b, runs, here, hits.a(),
                       words_of(comparison, 0));
  return fmt::format("{} {} often {}: in {} of {} instead of {}.", what, hits.b() < hits.a() ? "less" : "more", here, b,
                     runs, hits.a());
}

/// "Jobs are done twice less often with lease 1min: 1 in 2000 instead of 23 %."
std::string words_of_jobs(const Comparison& comparison) {
  const PairedNumbers &twice = comparison.pairing.done_twice, &jobs = comparison.pairing.jobs;
  const auto share = [](double number, double all) { return number == 0 || all == 0 ? "none" : odds(number / all); };
  const std::string a = share(twice.sum_a, jobs.sum_a), b = share(twice.sum_b, jobs.sum_b);
  const std::string here = words_of(comparison, 1);
  if (twice.sum_a + twice.sum_b == 0) return "No job ran twice on either side.";
  if (!is_clear(comparison, twice))
    return fmt::format("No clear difference in how many jobs run twice: {} {}, and {} {}.", b, here, a,
                       words_of(comparison, 0));
  return fmt::format("{} jobs run twice {}: {} instead of {}.", twice.sum_b < twice.sum_a ? "Fewer" : "More", here, b, a);
}

/// The means of both sides, in a unit.
ComparedRow row_of(std::string_view what, const PairedNumbers& all, const Comparison& comparison, double unit,
                   std::string_view unit_name) {
  const Interval difference = paired_difference(all, comparison.report.plan.confidence);
  const auto mean = [&](double sum) {
    const double value = sum / all.count / unit;
    return value < 999 ? fmt::format("{:.3g}{}", value, unit_name) : fmt::format("{:.0f}{}", value, unit_name);
  };
  return {.what = std::string(what),
          .a = mean(all.sum_a),
          .b = mean(all.sum_b),
          .difference = change({all.difference / all.count, difference}, unit, unit_name),
          .is_clear = is_clear(comparison, all)};
}

std::string replay(const Comparison& comparison, std::size_t side, std::uint64_t replication) {
  return replay_command(comparison.plans[side], comparison.report.points[side], replication);
}

std::string side_in_full(const SweepPlan& side) {
  std::string text = side.file;
  for (std::size_t i = 0; i < side.changes.size(); ++i) text += (i == 0 ? " with " : ", ") + text_of(side.changes[i]);
  return text;
}

/// The row about a check, without the numbers that are no evidence.
ComparedRow with_doubts(ComparedRow row, const Comparison& comparison, const experiment::Doubts& doubts, std::size_t check) {
  row.is_doubtful = doubts.trusted(check).size() < 2;
  for (const std::size_t side : {0U, 1U}) {
    std::string& cell = side == 0 ? row.a : row.b;
    if (!experiment::is_exercised(comparison.report, side, check)) {
      cell = "not exercised";
      row.difference = "-";
    } else if (doubts.at(side, check) == experiment::Doubt::ends_too_soon) {
      cell.insert(0, "\u2265 ");
    }
  }
  return row;
}

/// What keeps the sides from being compared; may be empty.
std::string doubt_about(const Comparison& comparison, const experiment::Doubts& doubts) {
  return doubts.opening(experiment::answered_check(comparison.report), [&comparison](const std::vector<std::size_t>& sides) {
    return sides.size() == 1 ? words_of(comparison, sides.front()) : "";
  });
}

/// Of the sides that can be trusted.
std::string findings_of(const Comparison& comparison, const experiment::Doubts& doubts) {
  const SweepReport& report = comparison.report;
  const std::size_t subject = experiment::answered_check(report);
  const std::vector<std::size_t> seen = seen_checks(comparison), trusted = doubts.trusted(subject);
  if (trusted.empty()) return "";
  if (trusted.size() == 1) {
    const PairedHits& hits = comparison.pairing.hits[subject];
    const std::uint64_t count = trusted.front() == 0 ? hits.a() : hits.b();
    return fmt::format("{} in {} of {} {}.", subject == any_check ? "Violations" : capitalised(hit_title(subject)),
                       count == 0 ? "none" : grouped(count), words_of_runs(comparison, trusted.front()),
                       words_of(comparison, trusted.front()));
  }
  if (report.figures[0].outcomes == report.figures[1].outcomes)
    return "Both sides behaved identically in every run: the difference has no effect here.";
  if (seen.empty()) return fmt::format("No violation on either side, in {} each.", words_of_runs(comparison, 0));
  const bool tells_data = seen.front() == data_check && doubts.trusted(data_check).size() == 2;
  if (comparison.pairing.jobs.sum_a > 0 && comparison.pairing.jobs.sum_b > 0)
    return words_of_jobs(comparison) + (tells_data ? " " + words_of_difference(comparison, data_check, true) : "");
  std::string text = words_of_difference(comparison, seen.front(), true);
  if (tells_data && seen.size() > 1 && seen[1] == two_inside && doubts.trusted(two_inside).size() == 2)
    text += " " + words_of_difference(comparison, two_inside, false);
  return text;
}

/// The pairs by their outcome, and the tests that rest on those in which the sides differ.
void write_pairs(TextPage& page, const Comparison& comparison) {
  const auto p = [](std::uint64_t a, std::uint64_t b) { return fmt::format("{:.2g}", sign_test(a, b)); };
  std::vector<std::vector<std::string>> rows;
  for (const std::size_t check : seen_checks(comparison)) {
    const PairedHits& hits = comparison.pairing.hits[check];
    rows.push_back({hit_title(check), grouped(hits.both), grouped(hits.only_a), grouped(hits.only_b), grouped(hits.neither),
                    p(hits.only_a, hits.only_b)});
  }
  page.heading("Pairs of runs");
  if (!rows.empty()) {
    page.table({"", "both", "only A", "only B", "neither", "McNemar's p"}, rows, 1);
    page.raw("");
  }
  const auto row = [&p](const char* what, const PairedNumbers& all) -> std::vector<std::string> {
    return {what, grouped(all.a_larger), grouped(all.b_larger), p(all.a_larger, all.b_larger)};
  };
  page.table({"", "A larger", "B larger", "sign test's p"},
             {row("mean acquire latency", comparison.pairing.wait_ns), row("grants", comparison.pairing.acquisitions)}, 1);
}

}  // namespace

std::vector<std::size_t> seen_checks(const Comparison& comparison) {
  std::vector<std::size_t> order = {data_check, two_inside};
  for (const std::size_t check : check_numbers())
    if (check != two_inside) order.push_back(check);
  std::vector<std::size_t> seen;
  for (const std::size_t check : order)
    if (comparison.pairing.hits[check].a() + comparison.pairing.hits[check].b() > 0) seen.push_back(check);
  return seen;
}

std::string words_of(const Comparison& comparison, std::size_t side) {
  const SweepPlan& plan = comparison.plans[side];
  std::string text;
  for (const Change& change : plan.changes)
    text += (text.empty() ? "" : " and ") + words_of_setting(change.pointer, change.value, plan.scenario);
  if (comparison.plans[0].file != comparison.plans[1].file)
    text = "in " + comparison.report.points[side].scenario.name + (text.empty() ? "" : " " + text);
  return text.empty() ? "at baseline" : plain(text);
}

std::string words_of_runs(const Comparison& comparison, std::size_t side) {
  return words_of_runs(comparison.pairing.pairs, length_of_run(comparison.report.points[side].scenario, comparison.report.plan.until));
}

std::string answer_of(const Comparison& comparison) {
  const experiment::Doubts doubts(comparison.report);
  const std::string opening = doubt_about(comparison, doubts), findings = findings_of(comparison, doubts);
  return opening + (opening.empty() || findings.empty() ? "" : " ") + findings;
}

std::vector<ComparedRow> rows_of(const Comparison& comparison) {
  const experiment::Doubts doubts(comparison.report);
  std::vector<ComparedRow> rows;
  for (const std::size_t check : seen_checks(comparison)) {
    const PairedHits& hits = comparison.pairing.hits[check];
    const double a = share_of(hits.a(), comparison), b = share_of(hits.b(), comparison);
    const ComparedRow row{.what = hit_title(check),
                          .a = percent(a),
                          .b = percent(b),
                          .difference = percent_change({b - a, paired_difference(hits, comparison.report.plan.confidence)}),
                          .is_clear = is_clear(comparison, hits)};
    rows.push_back(with_doubts(row, comparison, doubts, check));
  }
  const Pairing& pairing = comparison.pairing;
  if (pairing.jobs.sum_a > 0 && pairing.jobs.count >= 2)
    rows.push_back(with_doubts(row_of("duplicate jobs per run", pairing.done_twice, comparison, 1, ""), comparison, doubts,
                               static_cast<std::size_t>(Check::ran_twice)));
  if (pairing.wait_ns.count >= 2) rows.push_back(row_of("mean acquire latency", pairing.wait_ns, comparison, 1e6, " ms"));
  if (pairing.acquisitions.count >= 2) rows.push_back(row_of("grants per run", pairing.acquisitions, comparison, 1, ""));
  return rows;
}

std::vector<SettingLine> assumptions_of(const Comparison& comparison) {
  std::vector<SettingLine> lines = assumptions_of(comparison.report.points[0].scenario);
  const std::vector<SettingLine> others = assumptions_of(comparison.report.points[1].scenario);
  std::vector<SettingLine> differing;
  for (std::size_t i = 0; i < others.size(); ++i)
    if (i >= lines.size() || lines[i].text != others[i].text) differing.push_back({others[i].name + " of B", others[i].text});
  lines.insert(lines.end(), differing.begin(), differing.end());
  return lines;
}

std::vector<std::string> examples_of(const Comparison& comparison) {
  const std::vector<std::size_t> seen = seen_checks(comparison);
  std::vector<std::string> commands;
  if (seen.empty()) return commands;
  const PairedHits& hits = comparison.pairing.hits[seen.front()];
  constexpr std::size_t shown = 2;
  for (std::size_t i = 0; i < std::min(shown, hits.examples_a.size()); ++i)
    commands.push_back("only A: " + replay(comparison, 0, hits.examples_a[i]));
  for (std::size_t i = 0; i < std::min(shown, hits.examples_b.size()); ++i)
    commands.push_back("only B: " + replay(comparison, 1, hits.examples_b[i]));
  return commands;
}

std::string words_of_pairing(const Comparison& comparison) {
  const std::vector<std::size_t> seen = seen_checks(comparison);
  const std::optional<double> gain = seen.empty() ? gain_by_pairing(comparison.pairing.wait_ns)
                                                  : gain_by_pairing(comparison.pairing.hits[seen.front()]);
  if (!gain || std::isinf(*gain) || (*gain > 0.95 && *gain < 1.05))
    return "Both sides used the same seeds (common random numbers).";
  if (*gain > 1)
    return fmt::format("Both sides used the same seeds, and this pairing helped: independent seeds would need {} "
                       "times as many runs for the same precision.",
                       *gain < 10 ? fmt::format("{:.2g}", *gain) : two_digits(*gain));
  return fmt::format("Both sides used the same seeds, and this pairing HURT, since they are negatively correlated: "
                     "independent seeds would need {} times as many runs for the same precision.",
                     fmt::format("{:.2g}", *gain));
}

std::string command_of(const Comparison& comparison) {
  const SweepPlan &a = comparison.plans[0], &b = comparison.plans[1];
  std::string text = program_name() + " compare " + shell_word(a.file) + lock_command_flag(a.lock_command);
  if (b.file != a.file) text += " " + shell_word(b.file);
  for (const SweepPlan& side : comparison.plans) {
    std::string changes;
    for (const Change& change : side.changes) changes += (changes.empty() ? "" : "; ") + text_of(change);
    if (!changes.empty()) text += " --with " + shell_word(changes);
  }
  text += fmt::format(" --runs {}", comparison.pairing.pairs);
  if (comparison.has_own_seed) text += fmt::format(" --seed {}", comparison.report.points[0].scenario.seed);
  if (a.until) text += " --until " + format_duration(*a.until);
  if (a.confidence != 0.95) text += fmt::format(" --confidence {}", a.confidence);
  return text;
}

std::string comparison_page(const Console& console, const Comparison& comparison, bool has_details) {
  TextPage page(console, page_width_of(console));
  page.heading(plain(comparison.report.points[0].scenario.title));
  page.paragraph(answer_of(comparison));
  for (const std::string& warning : warnings_about(comparison.report)) page.hanging("Warning: ", warning);

  page.heading("Side by side");
  for (std::size_t side = 0; side < comparison.plans.size(); ++side)
    page.hanging(comparison.report.points[side].variant + "  ", words_of(comparison, side));
  page.raw("");
  std::vector<std::vector<std::string>> rows;
  for (const ComparedRow& row : rows_of(comparison)) rows.push_back({row.what, row.a, row.b, row.difference, row.verdict()});
  page.table({"", "A", "B", "B - A", "chance?"}, rows, 1);
  if (has_details) write_pairs(page, comparison);

  page.heading("Assumptions");
  std::size_t width_of_names = 0;
  const std::vector<SettingLine> lines = assumptions_of(comparison);
  for (const SettingLine& line : lines) width_of_names = std::max(width_of_names, line.name.size() + 2);
  for (const SettingLine& line : lines) page.hanging(padded(line.name, width_of_names), line.text);
  page.hanging(padded("runs", width_of_names),
               fmt::format("{} on each side. {} Brackets show {} confidence intervals.",
                           words_of_runs(comparison, 0),
                           words_of_pairing(comparison), percent(comparison.report.plan.confidence)));

  const std::vector<std::string> examples = examples_of(comparison);
  if (!examples.empty()) page.heading("Replay a run with a violation on one side only");
  for (const std::string& example : examples) page.line(plain(example));
  return page.take();
}

namespace {

Json json_of(const Interval& interval) { return Json::array({interval.low, interval.high}); }
Json json_of_gain(const std::optional<double>& gain) {
  if (!gain) return nullptr;
  return std::isinf(*gain) ? Json("infinite") : Json(*gain);
}

}  // namespace

std::string comparison_json(const Comparison& comparison) {
  Json sides = Json::object();
  for (std::size_t side = 0; side < comparison.plans.size(); ++side)
    sides[comparison.report.points[side].variant] = side_in_full(comparison.plans[side]);
  Json checks = Json::object();
  for (std::size_t check = 0; check < hits_in_use(); ++check) {
    const PairedHits& hits = comparison.pairing.hits[check];
    const auto commands = [&](std::size_t side, const std::vector<std::uint64_t>& replications) {
      Json list = Json::array();
      for (const std::uint64_t replication : replications) list.push_back(replay(comparison, side, replication));
      return list;
    };
    checks[hit_name(check)] = {{"both", hits.both},
                               {"only_a", hits.only_a},
                               {"only_b", hits.only_b},
                               {"neither", hits.neither},
                               {"exercised", experiment::is_exercised(comparison.report, 0, check) && experiment::is_exercised(comparison.report, 1, check)},
                               {"difference", share_of(hits.b(), comparison) - share_of(hits.a(), comparison)},
                               {"interval", json_of(paired_difference(hits, comparison.report.plan.confidence))},
                               {"mcnemar_p", sign_test(hits.only_a, hits.only_b)},
                               {"gain_by_pairing", json_of_gain(gain_by_pairing(hits))},
                               {"only_a_runs", commands(0, hits.examples_a)},
                               {"only_b_runs", commands(1, hits.examples_b)}};
  }
  const auto numbers = [&](const PairedNumbers& all) -> Json {
    if (all.count < 2) return nullptr;
    return {{"pairs", all.count},
            {"mean_a", all.sum_a / all.count},
            {"mean_b", all.sum_b / all.count},
            {"difference", all.difference / all.count},
            {"interval", json_of(paired_difference(all, comparison.report.plan.confidence))},
            {"a_larger", all.a_larger},
            {"b_larger", all.b_larger},
            {"sign_p", sign_test(all.a_larger, all.b_larger)},
            {"gain_by_pairing", json_of_gain(gain_by_pairing(all))}};
  };
  const std::string doubt = doubt_about(comparison, experiment::Doubts(comparison.report));
  const Json line = {{"answer", answer_of(comparison)},
                     {"no_verdict", doubt.empty() ? Json() : Json(doubt)},
                     {"warnings", warnings_about(comparison.report)},
                     {"sides", sides},
                     {"seed", seed_json(comparison.report.points[0].scenario.seed)},
                     {"pairs", comparison.pairing.pairs},
                     {"confidence", comparison.report.plan.confidence},
                     {"checks", checks},
                     {"jobs", numbers(comparison.pairing.jobs)},
                     {"jobs_done_twice", numbers(comparison.pairing.done_twice)},
                     {"wait_ns", numbers(comparison.pairing.wait_ns)},
                     {"grants", numbers(comparison.pairing.acquisitions)}};
  return line.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace lockstep
