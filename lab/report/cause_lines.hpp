// A cause on a page for a terminal.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <numeric>

#include "lab/analysis/cause/cause.hpp"
#include "lab/report/text_page.hpp"

namespace lockstep {

inline void write_steps(TextPage& page, const Cause& cause, std::string CauseStep::*words, std::size_t left_out = 0) {
  if (!cause.reason.empty()) page.paragraph(cause.reason);
  const std::size_t numbers = std::to_string(cause.steps.size()).size();
  const std::size_t times = cause.steps.empty() ? 0 : time_of(cause.steps.back()).size();
  // Turns and violations stay longest, then a script's lines and the faults after the start.
  const auto rank = [&cause](std::size_t i) {
    const CauseStep& step = cause.steps[i];
    if (step.is_turn || step.kind == CauseStep::Kind::violation) return 2;
    return !step.lines.empty() || (step.kind == CauseStep::Kind::fault && step.at > TrueTime()) ? 1 : 0;
  };
  std::vector<std::size_t> shown(cause.steps.size());
  std::iota(shown.begin(), shown.end(), 0);
  std::stable_sort(shown.begin(), shown.end(), [&rank](std::size_t a, std::size_t b) { return rank(a) > rank(b); });
  shown.resize(shown.size() - left_out);
  std::sort(shown.begin(), shown.end());
  for (const std::size_t i : shown)
    page.hanging(fmt::format("{:>{}}. {:>{}}  ", i + 1, numbers, time_of(cause.steps[i]), times),
                 cause.steps[i].*words);
  if (left_out > 0) page.line(fmt::format("({} further steps are in the details)", left_out));
  if (!cause.remark.empty()) page.paragraph(cause.remark);
}

/// A part of its own. Where its sentences do not fit a brief page, it has a line for each step, or for
/// the most important ones.
inline void write_steps(TextPage& page, const Cause& cause) {
  constexpr std::size_t steps_min = 6;
  const Shown shown = page.shown();
  page.part(shown);
  write_steps(page, cause, &CauseStep::text);
  for (std::size_t left_out = 0; left_out == 0 || left_out + steps_min <= cause.steps.size();
       left_out += left_out == 0 ? 2 : 1) {
    TextPage lines = page.draft();
    write_steps(lines, cause, &CauseStep::brief, left_out);
    page.shorter(lines.text());
  }
  page.part(shown);
}

}  // namespace lockstep
