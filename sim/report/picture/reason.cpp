// The released names of what sim/analysis/cause/cause.hpp does.
#include "sim/report/picture/reason.hpp"

#include "sim/analysis/cause/cause.hpp"
#include "sim/report/picture/reason_words.hpp"

namespace lockstep::picture {

std::optional<std::size_t> headline_of(const std::vector<Violation>& violations) { return headline_violation(violations); }

std::string reason_of(const Trace& trace, const exports::Story& story, const Violation& violation) {
  return lockstep::describe(trace, cause_of(trace, story, violation));
}

std::string reason_of_stuck(const Trace& trace, const exports::Story& story, const Violation& violation) {
  return reason_of(trace, story, violation);
}

}  // namespace lockstep::picture
