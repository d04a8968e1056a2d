// What the trials of `lockstep choose` mean, in words: the answer, the changes by price, the locks in order, why each
// stands where it does, and what to watch in production.
#pragma once

#include <string>
#include <vector>

#include "lab/analysis/expectations.hpp"
#include "extras/choose/hot_key.hpp"
#include "extras/choose/trials.hpp"

namespace lockstep::choose {

/// One kind of change, what it leaves of the duplicates, and its price.
struct AdviceStep {
  std::string kind;  ///< "keep", "setting", "renew", "watch", "fence", "other_lock" or "atomic"
  std::string text;
  bool is_advised = false;
};

/// A line of the opening.
struct AnswerLine {
  std::string label;  ///< "Today", "Change", "Price"
  std::string text;
};

/// A way in which the system can show a symptom.
struct PossibleCause {
  std::string name;       ///< "pause"
  std::string condition;  ///< "the holder pauses for over 20 s"
  std::string look_for, fix;
  std::optional<double> a_month{};  ///< nothing: it is not counted
  std::optional<Scenario> scenario{};  ///< nothing: it is known of the library, and not simulated
  std::string stand_in{};              ///< what the scenario has in its place, if it cannot show it
};

struct Advice {
  std::string answer;              ///< `warnings`, `simulated`, `opening` and `caveats` as one text
  std::vector<Findings> findings;  ///< the best lock first
  std::vector<std::string> reasons;  ///< one for each of them
  std::string sensitive;           ///< which assumption matters most
  std::vector<std::string> watch;  ///< measurements, each with the value at which to worry
  std::vector<AdviceStep> steps;      ///< the cheapest first
  std::vector<std::string> settings;  ///< of the first of `findings`, in its library's terms
  std::vector<std::string> notes;     ///< pitfalls of these settings
  std::vector<Findings> searched;     ///< all that was tried; `findings` leaves out the TTLs that lead nowhere
  std::vector<std::string> left_out;  ///< see Tried
  bool is_partial = false;            ///< the search was interrupted
  std::optional<AtomicDecrement> atomic;
  /// A month, of a leader that stops by itself: with the lock in use, and with the advised one.
  std::optional<double> step_downs, advised_step_downs;

  std::vector<std::string> warnings;  ///< about what the user gave; they come first
  std::vector<AnswerLine> opening;
  std::vector<std::string> caveats;
  /// The likeliest first: of the symptom, or else what would still break a lock that is kept.
  std::vector<PossibleCause> causes;
  bool is_kept = false;
  std::vector<std::string> minor_caveats{};  ///< those of `caveats` that the short answer leaves out
  std::string doubt{};  ///< why there is no verdict
  analysis::TestResult result = analysis::TestResult::held;  ///< only a target that the user has set can fail
  std::vector<AnswerLine> simulated{};  ///< the system, and the code that was not read; before `opening`
};

/// Sets `answer` from its parts.
void join_answer(Advice& advice);

Advice advise(const JobSystem& system, std::vector<Findings> findings);
/// Needs: at least one finding.
Advice advise_on(const JobSystem& system, Tried tried);

/// The value, rounded to one digit if the interval is wider than half of it.
double supported_digits(const Monthly& monthly);
/// "about 220 000", "fewer than 4": two digits, or one if the interval is wide.
std::string number_words(const Monthly& monthly);
/// The same for a table; "0" when it was never seen.
std::string number_cell(const Monthly& monthly);
/// "for ever", "30 s".
std::string blocked_words(const Findings& findings);

}  // namespace lockstep::choose
