// The tables of the advice, which the terminal and the HTML page share.
#pragma once

#include "extras/choose/advice.hpp"

namespace lockstep::choose {

/// The first row holds the headings. The first column is the line number for --show, the second the lock.
struct AdviceTable {
  std::string title;
  std::vector<std::vector<std::string>> rows;
  std::string legend;
};

/// Unless `all`, each lock but the one in use has only its best line in the table of causes.
std::vector<AdviceTable> tables_of(const JobSystem& system, const Advice& advice, bool all);

/// "Duplicates", or what stands for them in this shape of system.
std::string duplicates_name(const JobSystem& system);
/// The lock and its options other than TTL and renewal.
std::string lock_label(const Option& option);
/// The heading of Advice::causes.
std::string_view causes_title(const JobSystem& system);
/// Its condition, with its rate if it has one.
std::string cause_sentence(const PossibleCause& cause);
/// How many runs the advice is from, and what was left out.
std::string method_words(const Advice& advice);
inline constexpr std::string_view not_simulated =
    "Not simulated: pauses of lock servers, clock steps, evictions, and two kinds of fault in one job.";

}  // namespace lockstep::choose
