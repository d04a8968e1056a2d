// Entries that are told together: what like nodes do, what a client makes of it, and what happens again and again.
#pragma once

#include <functional>

#include "lab/analysis/account/account.hpp"

namespace lockstep::account {

/// What several processes do alike.
struct Part {
  const Entry* entry = nullptr;   ///< the first of them
  std::vector<ProcessId> places;  ///< the servers of a request or a change, and else the subjects
  bool varies = false;            ///< its lengths or its reply differ among the repeats of its step
  bool owner_varies = false;      ///< so does the owner of the key that it finds
};

struct Step {
  std::vector<Part> parts;
  Selection entries;                ///< of its first occurrence
  Selection repeats{};              ///< the last entry of each further occurrence
  std::vector<ProcessId> others{};  ///< further clients that have done the same

  /// It gives the step its time and its place in a picture.
  const Entry& last() const { return *entries.back(); }
};

/// Whether a telling of the whole run does without it: it keeps a session or a place in a queue, or its neighbour says
/// the same.
bool is_routine(const Account& run, const Entry& entry);

/// Like nodes are one part.
Step step_of(const Account& run, Selection entries);

/// What this event of the trace is in the account, with the violations that it completes. No entries: nothing.
Step step_of_event(const Account& run, std::size_t fact);

/// One step for the requests of a round, with what their client then decides, and for a fault of several processes.
/// `is_compact`: also with the violations that these complete, and for all that the end of a session brings about.
std::vector<Step> steps_of(const Account& run, const Selection& entries, bool is_compact);

/// Equal for steps that say the same, apart from their subjects, lengths and the texts of their replies.
struct Likeness {
  std::vector<std::int64_t> values;
  std::string commands;

  friend auto operator<=>(const Likeness&, const Likeness&) = default;
};
/// `tells_apart`: whether it matters that a key that a request finds is this client's, and not just another's.
Likeness likeness_of(const Account& run, const Step& step, const std::function<bool(ProcessId)>& tells_apart = {});

/// Makes `again` a further occurrence of `first`. Needs: they are alike.
void add_repeat(const Account& run, Step& first, const Step& again);

/// Each step stands at its first occurrence. A principal's changes are told anew after each fault. What the other
/// clients do alike is one step, whoever does it.
std::vector<Step> with_repeats_folded(const Account& run, std::vector<Step> steps,
                                      const std::function<bool(ProcessId)>& is_principal);

}  // namespace lockstep::account
