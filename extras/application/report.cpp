#include "extras/application/report.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <utility>

#include "extras/application/excerpts.hpp"
#include "extras/application/step_choice.hpp"
#include "extras/application/step_relations.hpp"
#include "lab/report/table.hpp"
#include "sim/kernel/phrases.hpp"

namespace lockstep::application {
namespace {

constexpr std::size_t step_lines = 14;

std::string place_with_source(const std::string& place) {
  const std::string source = source_line(place);
  return source.empty() ? place : place + ": " + source;
}

/// In the order of time, and then those that the run lacks.
std::vector<ToldStep> told_sides(const Test& test, const RunRecord& run, const Cause& cause) {
  std::vector<ToldStep> told;
  for (const std::size_t index : run.order)
    if (std::any_of(cause.sides.begin(), cause.sides.end(),
                    [index](const Cause::Side& side) { return side.index == index; }))
      told.push_back(told_step(test, run, run.steps[index]));
  for (const Cause::Side& side : cause.sides)
    if (side.index == none) {
      told.push_back(told_step(test, run, side.step));
      told.back().time = "not done";
      told.back().reply.clear();
    }
  return told;
}

std::vector<const Step*> steps_of(const std::vector<ToldStep>& told) {
  std::vector<const Step*> steps;
  for (const ToldStep& one : told) steps.push_back(one.step);
  return steps;
}

std::string step_table(const RunRecord& run, const std::vector<ToldStep>& told, const RequestTexts& texts,
                       std::size_t reply_columns) {
  std::vector<std::string> places;
  for (const ToldStep& one : told) places.push_back(one.place);
  places = distinct_places(places);
  std::vector<std::array<std::string, 4>> rows;
  std::array<std::size_t, 3> widths{};
  for (const ToldStep& one : told) {
    const Step& step = *one.step;
    std::string reply = one.reply;
    // The line that would have a statement's reply may be left out.
    if (reply.empty() && !one.is_remark && step.kind == Step::Kind::statement)
      for (const std::size_t index : run.order)
        if (&run.steps[index] == &step && !final_reply(run, index).empty() &&
            std::none_of(told.begin(), told.end(),
                         [index](const ToldStep& part) { return part.step->request == index; }))
          reply = " -> " + final_reply(run, index);
    rows.push_back({one.time, one.who, places[rows.size()],
                    boost::replace_first_copy(one.what, plain(step.text), texts.at(&step)) +
                        shortened(reply, reply_columns + (step.answered == step.at ? 0 : 20)) +
                        (one.repeats > 0 ? ", and " + counted(one.repeats, "repeat") : "")});
    for (std::size_t i = 0; i < widths.size(); ++i) widths[i] = std::max(widths[i], columns_of(rows.back()[i]));
  }
  std::string text;
  for (const auto& row : rows)
    text +=
        fmt::format("  {:>{}}  {:<{}}  {:<{}}  {}\n", row[0], widths[0], row[1], widths[1], row[2], widths[2], row[3]);
  return text;
}

std::string cause_section(const Test& test, const RunRecord& run, const Cause& cause) {
  if (cause.sides.empty()) return cause.evidence.empty() ? "" : cause.evidence + '\n';
  const std::vector<ToldStep> sides = told_sides(test, run, cause);
  return fmt::format("{}\n{}  {}{}\n", cause.heading, step_table(run, sides, distinct_texts(steps_of(sides), 90), 44),
                     cause.evidence, cause.evidence.ends_with('.') ? "" : ".");
}

std::string schedule_and_steps(const Test& test, const RunRecord& run, const Cause& cause) {
  std::vector<ToldStep> all = told_steps(test, run);
  std::erase_if(all, [](const ToldStep& one) {
    return one.step->kind == Step::Kind::exit || one.step->kind == Step::Kind::failure || one.what == "starts";
  });
  const std::vector<ToldStep> shown = chosen_steps(all, run, cause, step_lines);
  std::vector<const Step*> named = steps_of(shown);
  for (const std::size_t visit : run.strikes)
    if (run.visits[visit].step != none) named.push_back(&run.steps[run.visits[visit].step]);
  const RequestTexts texts = distinct_texts(named, 52);

  std::string text = "Schedule\n";
  for (const auto& [sentence, place] : schedule_sentences(test, run, texts))
    text += "  " + sentence + (place.empty() ? "\n" : "\n    " + place_with_source(place) + '\n');
  if (shown.empty()) return text;
  text += shown.size() < all.size() ? fmt::format("Steps ({} of {})\n", shown.size(), all.size()) : "Steps\n";
  return text + step_table(run, shown, texts, 24);
}

std::string advice_on_wait(const RunRecord& run, std::size_t process) {
  const auto last = std::find_if(run.steps.rbegin(), run.steps.rend(), [process](const Step& step) {
    return step.process == process && step.is_request() && step.at != never;
  });
  if (last != run.steps.rend() && last->kind == Step::Kind::command)
    for (const Access& access : last->accesses)
      if (access.claims && access.existed && access.deadline == never)
        return fmt::format("It last asked for {}, which is taken and has no TTL.\n", shortened(plain(access.key), 60));
  return "If it may take longer, raise the option timeout. If it need not end, make it a daemon.\n";
}

}  // namespace

std::string failure_report(const Test& test, const RunRecord& run, const std::string& caveat, const Cause& cause) {
  const Failure& failure = *run.failure;
  std::string text = headline_of(test, run) + '\n' + caveat + '\n' + cause_section(test, run, cause) +
                     schedule_and_steps(test, run, cause);
  if (!failure.traceback.empty())
    text += (failure.kind == Failure::Kind::stuck ? "It waits at\n  " : "Traceback\n  ") +
            boost::replace_all_copy(boost::trim_right_copy(failure.traceback), "\n", "\n  ") + '\n';
  else if (!failure.place.empty())
    text += "At\n  " + place_with_source(failure.place) + '\n';
  text += '\n';
  if (failure.kind == Failure::Kind::obligation)
    text += "If this key is no lock, list it in the option " + test.option_name("ignore_locks") + ".\n";
  if (failure.kind == Failure::Kind::stuck) text += advice_on_wait(run, failure.process);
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
