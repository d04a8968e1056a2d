#include "lab/search/tighten/words.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/kernel/duration_text.hpp"
#include "sim/kernel/phrases.hpp"

namespace lockstep::tightening {
namespace {

std::string subject_of(const Term& term, const std::string& unknown) {
  switch (term.kind) {
    case Term::Kind::messages:
      return counted(term.count, "message");
    case Term::Kind::timers:
      return term.process + "'s work and waits";
    case Term::Kind::lease:
      return term.process + "'s lease";
    case Term::Kind::key:
      return "the key on " + term.process;
    case Term::Kind::unknown:
      return term.count == 1 ? "the " + unknown : counted(term.count, "fault");
    case Term::Kind::pause:
      return term.process + "'s pause";
    case Term::Kind::downtime:
      return term.process + "'s downtime";
    case Term::Kind::fault:
      break;
  }
  return term.count == 1 ? "another fault" : "other faults";
}

std::string sum_text(std::vector<Term> terms, const std::string& unknown) {
  std::stable_sort(terms.begin(), terms.end(), [](const Term& a, const Term& b) { return a.length > b.length; });
  std::string text;
  for (const Term& term : terms)
    text += fmt::format("{}{} ({}{})", text.empty() ? "" : " + ", subject_of(term, unknown),
                        term.kind == Term::Kind::unknown ? amount_text(term.length / 1us, false)
                                                         : duration_text(term.length, DurationStyle::verdict),
                        term.sign == 0  ? ""
                        : term.sign > 0 ? " on a fast clock"
                                        : " on a slow clock");
  return text;
}

}  // namespace

std::string amount_text(Amount value, bool is_drift) {
  if (is_drift) return fmt::format("{} %", static_cast<double>(value) / 1e4);
  const Duration length = std::chrono::microseconds(value);
  return duration_text(length < 1s ? length : std::chrono::ceil<std::chrono::milliseconds>(length),
                       DurationStyle::verdict);
}

std::string reason_text(const Tightened& bound, const std::string& unknown) {
  if (bound.longer.empty() || bound.shorter.empty()) return "";
  return fmt::format("From there on, {} can outlast {}.", sum_text(bound.longer, unknown),
                     sum_text(bound.shorter, unknown));
}

}  // namespace lockstep::tightening
