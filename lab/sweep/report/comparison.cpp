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
#include "lab/sweep/engine/seeds.hpp"

namespace lockstep {
namespace {

constexpr auto two_inside = static_cast<std::size_t>(Check::mutual_exclusion);

bool is_clear(const Interval& difference) { return difference.low > 0 || difference.high < 0; }

double share_of(std::uint64_t hits, const Comparison& comparison) {
  return static_cast<double>(hits) / static_cast<double>(comparison.pairs);
}

/// "less often with lease 20s: in 7 of 1000 runs of 2 minutes instead of 29"
std::string words_of_difference(const Comparison& comparison, std::size_t check, bool in_full) {
  const PairedHits& hits = comparison.pairing.hits[check];
  const std::string what = capitalised(hit_title(check));
  const bool clear = is_clear(paired_difference(hits, comparison.confidence));
  const std::string b = hits.b() == 0 ? "none" : fmt::format("{}", hits.b());
  if (!in_full) return fmt::format("{} in {} instead of {}{}.", what, b, hits.a(), clear ? "" : ", which may be chance");
  const std::string here = words_of(comparison, comparison.sides[1]);
  const std::string runs = words_of_runs(comparison.pairs, length_of_run(comparison.sides[1].scenario, comparison.until));
  if (!clear)
    return fmt::format("No clear difference: {} in {} of {} {}, and in {} {}.", hit_title(check), b, runs, here, hits.a(),
                       words_of(comparison, comparison.sides[0]));
  return fmt::format("{} {} often {}: in {} of {} instead of {}.", what, hits.b() < hits.a() ? "less" : "more", here, b,
                     runs, hits.a());
}

/// "Jobs are done twice less often with lease 1min: 1 in 2000 instead of 23 %."
std::string words_of_jobs(const Comparison& comparison) {
  const PairedNumbers &twice = comparison.pairing.done_twice, &jobs = comparison.pairing.jobs;
  const auto share = [](double number, double all) { return number == 0 || all == 0 ? "none" : odds(number / all); };
  const std::string a = share(twice.sum_a, jobs.sum_a), b = share(twice.sum_b, jobs.sum_b);
  const std::string here = words_of(comparison, comparison.sides[1]);
  if (twice.sum_a + twice.sum_b == 0) return "No job ran twice on either side.";
  if (twice.count < 2 || !is_clear(paired_difference(twice, comparison.confidence)))
    return fmt::format("No clear difference in how many jobs run twice: {} {}, and {} {}.", b, here, a,
                       words_of(comparison, comparison.sides[0]));
  return fmt::format("{} jobs run twice {}: {} instead of {}.", twice.sum_b < twice.sum_a ? "Fewer" : "More", here, b, a);
}

/// The means of both sides, in a unit.
ComparedRow row_of(std::string_view what, const PairedNumbers& all, const Comparison& comparison, double unit,
                   std::string_view unit_name) {
  const Interval difference = paired_difference(all, comparison.confidence);
  const auto mean = [&](double sum) {
    const double value = sum / all.count / unit;
    return value < 999 ? fmt::format("{:.3g}{}", value, unit_name) : fmt::format("{:.0f}{}", value, unit_name);
  };
  return {.what = std::string(what),
          .a = mean(all.sum_a),
          .b = mean(all.sum_b),
          .difference = change({all.difference / all.count, difference}, unit, unit_name),
          .is_clear = is_clear(difference)};
}

std::string replay(const Comparison& comparison, const ComparedSide& side, std::uint64_t replication) {
  return program_name() + " run " + shell_word(side.file) + lock_command_flag(side.scenario.lock_command) + changes_of(side) +
         (comparison.until ? " --until " + format_duration(*comparison.until) : "") +
         fmt::format(" --seed {}", replication_seed(comparison.seed, replication));
}

std::string side_in_full(const ComparedSide& side) {
  std::string text = side.file;
  for (std::size_t i = 0; i < side.changes.size(); ++i) text += (i == 0 ? " with " : ", ") + text_of(side.changes[i]);
  return text;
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

std::string changes_of(const ComparedSide& side) {
  std::string text;
  for (const Change& change : side.changes) text += " --with " + shell_word(text_of(change));
  return text;
}

std::string words_of(const Comparison& comparison, const ComparedSide& side) {
  std::string text;
  for (const Change& change : side.changes)
    text += (text.empty() ? "" : " and ") + words_of_setting(change.pointer, change.value, side.json);
  if (comparison.sides[0].file != comparison.sides[1].file) text = "in " + side.scenario.name + (text.empty() ? "" : " " + text);
  return text.empty() ? "at baseline" : plain(text);
}

std::string answer_of(const Comparison& comparison) {
  const std::vector<std::size_t> seen = seen_checks(comparison);
  if (comparison.pairing.all_alike) return "Both sides behaved identically in every run: the difference has no effect here.";
  if (seen.empty())
    return fmt::format("No violation on either side, in {} each.",
                       words_of_runs(comparison.pairs, length_of_run(comparison.sides[0].scenario, comparison.until)));
  if (comparison.pairing.jobs.sum_a > 0 && comparison.pairing.jobs.sum_b > 0)
    return words_of_jobs(comparison) +
           (seen.front() == data_check ? " " + words_of_difference(comparison, data_check, true) : "");
  std::string text = words_of_difference(comparison, seen.front(), true);
  if (seen.front() == data_check && seen.size() > 1 && seen[1] == two_inside)
    text += " " + words_of_difference(comparison, two_inside, false);
  return text;
}

std::vector<ComparedRow> rows_of(const Comparison& comparison) {
  std::vector<ComparedRow> rows;
  for (const std::size_t check : seen_checks(comparison)) {
    const PairedHits& hits = comparison.pairing.hits[check];
    const double a = share_of(hits.a(), comparison), b = share_of(hits.b(), comparison);
    const Interval difference = paired_difference(hits, comparison.confidence);
    rows.push_back({.what = hit_title(check),
                    .a = percent(a),
                    .b = percent(b),
                    .difference = percent_change({b - a, difference}),
                    .is_clear = is_clear(difference)});
  }
  const Pairing& pairing = comparison.pairing;
  if (pairing.jobs.sum_a > 0 && pairing.jobs.count >= 2)
    rows.push_back(row_of("duplicate jobs per run", pairing.done_twice, comparison, 1, ""));
  if (pairing.wait_ns.count >= 2) rows.push_back(row_of("mean acquire latency", pairing.wait_ns, comparison, 1e6, " ms"));
  if (pairing.acquisitions.count >= 2) rows.push_back(row_of("grants per run", pairing.acquisitions, comparison, 1, ""));
  return rows;
}

std::vector<SettingLine> assumptions_of(const Comparison& comparison) {
  std::vector<SettingLine> lines = assumptions_of(comparison.sides[0].scenario);
  const std::vector<SettingLine> others = assumptions_of(comparison.sides[1].scenario);
  std::vector<SettingLine> differing;
  for (std::size_t i = 0; i < others.size(); ++i)
    if (i >= lines.size() || lines[i].text != others[i].text) differing.push_back({others[i].name + " of B", others[i].text});
  lines.insert(lines.end(), differing.begin(), differing.end());
  return lines;
}

std::vector<std::string> warnings_about(const Comparison& comparison) {
  std::vector<std::string> warnings;
  const auto add = [&](const std::string& warning) {
    if (!warning.empty() && std::find(warnings.begin(), warnings.end(), warning) == warnings.end()) warnings.push_back(warning);
  };
  for (const ComparedSide& side : comparison.sides)
    for (const std::string& warning : warnings_about(side.scenario)) add(warning);
  const Pairing& pairing = comparison.pairing;
  const double runs = std::max(pairing.acquisitions.count, 1.0);
  const bool is_a = pairing.wanted.sum_a > pairing.wanted.sum_b;
  add(warning_about_full_lock((is_a ? pairing.wanted.sum_a : pairing.wanted.sum_b) / runs,
                              (is_a ? pairing.acquisitions.sum_a : pairing.acquisitions.sum_b) / runs));
  return warnings;
}

std::vector<std::string> examples_of(const Comparison& comparison) {
  const std::vector<std::size_t> seen = seen_checks(comparison);
  std::vector<std::string> commands;
  if (seen.empty()) return commands;
  const PairedHits& hits = comparison.pairing.hits[seen.front()];
  constexpr std::size_t shown = 2;
  for (std::size_t i = 0; i < std::min(shown, hits.examples_a.size()); ++i)
    commands.push_back("only A: " + replay(comparison, comparison.sides[0], hits.examples_a[i]));
  for (std::size_t i = 0; i < std::min(shown, hits.examples_b.size()); ++i)
    commands.push_back("only B: " + replay(comparison, comparison.sides[1], hits.examples_b[i]));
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
  std::string text = program_name() + " compare " + shell_word(comparison.sides[0].file) + lock_command_flag(comparison.sides[0].scenario.lock_command);
  if (comparison.sides[1].file != comparison.sides[0].file) text += " " + shell_word(comparison.sides[1].file);
  for (const ComparedSide& side : comparison.sides) {
    std::string changes;
    for (const Change& change : side.changes) changes += (changes.empty() ? "" : "; ") + text_of(change);
    if (!changes.empty()) text += " --with " + shell_word(changes);
  }
  text += fmt::format(" --runs {}", comparison.pairs);
  if (comparison.seed != comparison.sides[0].scenario.seed) text += fmt::format(" --seed {}", comparison.seed);
  if (comparison.until) text += " --until " + format_duration(*comparison.until);
  if (comparison.confidence != 0.95) text += fmt::format(" --confidence {}", comparison.confidence);
  return text;
}

std::string comparison_page(const Console& console, const Comparison& comparison) {
  TextPage page(console, page_width_of(console));
  page.heading(plain(comparison.sides[0].scenario.title));
  page.paragraph(answer_of(comparison));
  for (const std::string& warning : warnings_about(comparison)) page.hanging("Warning: ", warning);

  page.heading("Side by side");
  for (const ComparedSide& side : comparison.sides) page.hanging(side.name + "  ", words_of(comparison, side));
  page.raw("");
  std::vector<std::vector<std::string>> rows;
  for (const ComparedRow& row : rows_of(comparison)) rows.push_back({row.what, row.a, row.b, row.difference, row.verdict()});
  page.table({"", "A", "B", "B - A", "chance?"}, rows, 1);

  page.heading("Assumptions");
  std::size_t width_of_names = 0;
  const std::vector<SettingLine> lines = assumptions_of(comparison);
  for (const SettingLine& line : lines) width_of_names = std::max(width_of_names, line.name.size() + 2);
  for (const SettingLine& line : lines) page.hanging(padded(line.name, width_of_names), line.text);
  page.hanging(padded("runs", width_of_names),
               fmt::format("{} on each side. {} Brackets show {} confidence intervals.",
                           words_of_runs(comparison.pairs, length_of_run(comparison.sides[0].scenario, comparison.until)),
                           words_of_pairing(comparison), percent(comparison.confidence)));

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
  for (const ComparedSide& side : comparison.sides) sides[side.name] = side_in_full(side);
  Json checks = Json::object();
  for (std::size_t check = 0; check < hits_in_use(); ++check) {
    const PairedHits& hits = comparison.pairing.hits[check];
    const auto commands = [&](const ComparedSide& side, const std::vector<std::uint64_t>& replications) {
      Json list = Json::array();
      for (const std::uint64_t replication : replications) list.push_back(replay(comparison, side, replication));
      return list;
    };
    checks[hit_name(check)] = {{"both", hits.both},
                               {"only_a", hits.only_a},
                               {"only_b", hits.only_b},
                               {"neither", hits.neither},
                               {"difference", share_of(hits.b(), comparison) - share_of(hits.a(), comparison)},
                               {"interval", json_of(paired_difference(hits, comparison.confidence))},
                               {"mcnemar_p", sign_test(hits.only_a, hits.only_b)},
                               {"gain_by_pairing", json_of_gain(gain_by_pairing(hits))},
                               {"only_a_runs", commands(comparison.sides[0], hits.examples_a)},
                               {"only_b_runs", commands(comparison.sides[1], hits.examples_b)}};
  }
  const auto numbers = [&](const PairedNumbers& all) -> Json {
    if (all.count < 2) return nullptr;
    return {{"pairs", all.count},
            {"mean_a", all.sum_a / all.count},
            {"mean_b", all.sum_b / all.count},
            {"difference", all.difference / all.count},
            {"interval", json_of(paired_difference(all, comparison.confidence))},
            {"a_larger", all.a_larger},
            {"b_larger", all.b_larger},
            {"sign_p", sign_test(all.a_larger, all.b_larger)},
            {"gain_by_pairing", json_of_gain(gain_by_pairing(all))}};
  };
  const Json line = {{"answer", answer_of(comparison)},
                     {"sides", sides},
                     {"seed", seed_json(comparison.seed)},
                     {"pairs", comparison.pairs},
                     {"confidence", comparison.confidence},
                     {"checks", checks},
                     {"jobs", numbers(comparison.pairing.jobs)},
                     {"jobs_done_twice", numbers(comparison.pairing.done_twice)},
                     {"wait_ns", numbers(comparison.pairing.wait_ns)},
                     {"grants", numbers(comparison.pairing.acquisitions)}};
  return line.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace lockstep
