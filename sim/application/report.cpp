#include "sim/application/report.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <utility>

#include "sim/application/leases.hpp"
#include "sim/application/narration.hpp"
#include "sim/kernel/phrases.hpp"
#include "sim/report/plain_numbers.hpp"
#include "sim/report/table.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep::application {
namespace {

constexpr std::size_t step_lines = 14;

/// Faults first, then effects and writes to what the final check reads, then what is near a fault or the failure.
std::vector<ToldStep> most_telling(const std::vector<ToldStep>& all, const RunRecord& run) {
  using enum Step::Kind;
  std::vector<std::size_t> anchors;
  for (std::size_t i = 0; i < all.size(); ++i)
    if (const Step& step = *all[i].step;
        all[i].is_remark || step.kind == fault || step.kind == resume || step.kind == start ||
        std::any_of(run.strikes.begin(), run.strikes.end(), [&](std::size_t visit) {
          return run.visits[visit].step == static_cast<std::size_t>(&step - run.steps.data());
        }))
      anchors.push_back(i);
  if (run.failure->process < run.schedule.starts.size()) anchors.push_back(all.size());
  if (anchors.empty()) anchors.push_back(0);
  const bool shows_all_effects = std::count_if(all.begin(), all.end(), [](const ToldStep& one) {
                                   return one.step->kind == effect;
                                 }) <= std::ptrdiff_t{step_lines / 2};
  const std::set<std::string> checked = keys_of_check(run);
  const auto writes_checked = [&](const ToldStep& one) {
    return std::any_of(one.step->accesses.begin(), one.step->accesses.end(),
                       [&](const Access& access) { return access.changes_value && checked.contains(access.key); });
  };
  const bool shows_all_checked =
      std::count_if(all.begin(), all.end(), writes_checked) <= std::ptrdiff_t{step_lines * 2 / 3};
  std::set<std::pair<std::size_t, std::size_t>> ranked;
  for (std::size_t i = 0; i < all.size(); ++i) {
    std::size_t distance = none;
    for (const std::size_t anchor : anchors) distance = std::min(distance, std::max(anchor, i) - std::min(anchor, i));
    const Step& step = *all[i].step;
    const bool writes = std::any_of(step.accesses.begin(), step.accesses.end(), std::mem_fn(&Access::writes));
    if ((step.kind == effect && shows_all_effects) || (shows_all_checked && writes_checked(all[i]))) distance = 0;
    const bool reads_checked = std::any_of(step.accesses.begin(), step.accesses.end(),
                                           [&](const Access& access) { return checked.contains(access.key); });
    std::size_t weight = !step.is_on_connection() && step.kind != continuation ? 1 : writes ? 3 : 4;
    if (step.kind == statement) weight = reads_checked ? 1 : step.accesses.empty() ? 100 : weight;
    ranked.emplace(distance * weight, i);
  }
  std::set<std::size_t> chosen;
  for (auto next = ranked.begin(); next != ranked.end() && chosen.size() < step_lines; ++next)
    chosen.insert(next->second);
  std::vector<ToldStep> shown;
  for (const std::size_t i : chosen) shown.push_back(all[i]);
  return shown;
}

std::string step_table(const Test& test, const RunRecord& run) {
  std::vector<ToldStep> all = told_steps(test, run);
  std::erase_if(all, [](const ToldStep& one) {
    return one.step->kind == Step::Kind::exit || one.step->kind == Step::Kind::failure || one.what == "starts";
  });
  if (all.empty()) return "";
  std::vector<std::array<std::string, 4>> rows;
  std::array<std::size_t, 3> widths{};
  for (const ToldStep& one : most_telling(all, run)) {
    rows.push_back({one.time, one.who, one.step->place.substr(one.step->place.rfind('/') + 1),
                    request_text(*one.step, one.what, 52) +
                        shortened(one.reply, one.step->answered == one.step->at ? 24 : 44) +
                        (one.repeats > 0 ? ", and " + counted(one.repeats, "repeat") : "")});
    for (std::size_t i = 0; i < widths.size(); ++i) widths[i] = std::max(widths[i], columns_of(rows.back()[i]));
  }
  std::string text = rows.size() < all.size() ? fmt::format("Steps ({} of {})\n", rows.size(), all.size()) : "Steps\n";
  for (const auto& row : rows)
    text +=
        fmt::format("  {:>{}}  {:<{}}  {:<{}}  {}\n", row[0], widths[0], row[1], widths[1], row[2], widths[2], row[3]);
  return text;
}

}  // namespace

std::string failure_report(const Test& test, const RunRecord& run, const std::string& caveat) {
  const Failure& failure = *run.failure;
  std::string text = headline_of(test, run) + '\n' + caveat + "\nSchedule\n";
  for (const auto& [sentence, place] : schedule_sentences(test, run))
    text += "  " + sentence + (place.empty() ? "\n" : fmt::format("\n    {}: {}\n", place, source_line(place)));
  text += step_table(test, run);
  if (!failure.traceback.empty())
    text += (failure.kind == Failure::Kind::stuck ? "It waits at\n  " : "Traceback\n  ") +
            boost::replace_all_copy(boost::trim_right_copy(failure.traceback), "\n", "\n  ") + '\n';
  else if (!failure.place.empty())
    text += fmt::format("At\n  {}: {}\n", failure.place, source_line(failure.place));
  text += '\n';
  if (failure.kind == Failure::Kind::obligation)
    text += "If this key is no lock, list it in the option " + test.option_name("ignore_locks") + ".\n";
  if (failure.kind == Failure::Kind::stuck)
    text += "If it may take longer, raise the option timeout. If it need not end, make it a daemon.\n";
  const bool has_timed_out = failure.message.starts_with("TimeoutError") ||
                             std::any_of(run.remarks.begin(), run.remarks.end(),
                                         [](const Step& remark) { return remark.name == "TimeoutError"; });
  if (has_timed_out && std::any_of(run.schedule.faults.begin(), run.schedule.faults.end(),
                                   [](const Fault& fault) { return fault.kind == Fault::Kind::pause; }))
    text += "A timeout, such as the client's socket_timeout, also runs while its process is paused.\n";
  for (const Fault& fault : run.schedule.faults)
    if (fault.kind == Fault::Kind::pause && fault.length >= 1s && test.menu.contains(fault.kind) &&
        !test.menu.at(fault.kind))
      return text +
             fmt::format("If your processes never pause for so long, bound the fault, as in \"crash,pause<={}\".\n",
                         fault.length < 2s ? "500ms" : std::to_string(fault.length / 2s) + "s");
  return text;
}

}  // namespace lockstep::application
