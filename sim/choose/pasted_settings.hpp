// What a pasted text says about a lock: its library, that library's settings, the schedule, and durations that are none
// of those.
#pragma once

#include "algorithms/library_terms.hpp"
#include "sim/choose/pasted_text.hpp"

namespace lockstep::choose {

struct PastedSetting {
  std::string name, value;  ///< constants of the text are replaced
  const LibrarySetting* setting = nullptr;
};

struct PastedSettings {
  std::vector<PastedSetting> known;
  /// Each value is as "jobs" takes it: a cron expression, or "every 5m" of hosts with their own phases.
  std::vector<PastedSetting> schedules;
  std::vector<PastedSetting> unknown_durations;
  std::vector<std::string> unknown_names;  ///< of other values, if the text is only a list of settings
  std::vector<std::string> unread_calls;
  std::string hand_off, renewing_call;  ///< calls that pass the work on, and that renew the lock
  std::string local_store;              ///< a setting by which the hosts share no lock
  bool is_code = false;
  std::ptrdiff_t tasks = 0;  ///< that it schedules
};

/// The one that the names point to; empty: none, or several.
std::string_view library_named_by(const std::vector<NamedValue>& names);
PastedSettings settings_among(const std::vector<NamedValue>& names, const LibraryTerms& terms);

}  // namespace lockstep::choose
