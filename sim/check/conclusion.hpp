// What a run comes to, with what counts first: did the data suffer?
//
// A lock is there to protect something. Two clients that were inside at once are a blemish while the store turned the
// late one away, and a disaster when it did not; and a lock that nobody gets harms no data.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "sim/check/verdict.hpp"

namespace lockstep {

enum class Harm : std::uint8_t {
  none,     ///< no check found anything
  blemish,  ///< something broke, and the protected data did not suffer
  data      ///< an update was lost or undone by a stale write, or a counter drawn below zero
};

/// Whether this check is about the protected data.
bool is_about_data(Check check);
/// Whether the data suffered by this violation. A stale write may leave it as some order of the holders would have.
bool loses_data(const Violation& violation);
/// Whether the check is about something that fails to happen.
bool is_liveness(Check check);
Harm harm_of(std::span<const Violation> violations);

/// One sentence: "Mutual exclusion violated, but the data is intact: the store rejected alice's stale write."
std::string conclusion_of(const Trace& trace, std::span<const Violation> violations);
/// The same with a more specific term for stuck_lock, which lab/analysis/cause/cause_verdict.hpp derives from the cause.
std::string conclusion_of(const Trace& trace, std::span<const Violation> violations, std::string_view stuck_title);

/// In both vocabularies. `limits`: phrases that qualify a run without a violation.
struct Conclusion {
  std::string formal;  ///< "Mutual exclusion violated", as JSON has it
  std::string brief;   ///< with the check's title: "Two holders"
};
Conclusion conclusion_of(const Trace& trace, std::span<const Violation> violations, std::string_view stuck_title,
                         const std::vector<std::string>& limits);

/// What an accepted write did, when a check objects to the fact in which it happened: "stale write", "lost update",
/// "oversold". Empty when none does.
std::string_view harm_done_at(std::size_t fact, std::span<const Violation> violations);

/// Violations that differ in nothing but their times, or the job that they befell.
struct Repeated {
  std::size_t first = 0;  ///< index of the one to tell
  std::size_t times = 1;
  TrueTime last{};        ///< when the last of them began
};

/// The violations, each kind once, in order of the first of each.
std::vector<Repeated> told_once(std::span<const Violation> violations);

/// What follows a sentence that stands for several: " (12 times, the last at 9.500 s)"; empty for a single one.
std::string words_of(const Repeated& repeated);

}  // namespace lockstep
