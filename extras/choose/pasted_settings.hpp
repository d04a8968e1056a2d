// What a pasted text says about a lock: its library, that library's settings and the schedule. Only the names that
// libraries and schedulers define are read. What any other code does is unknown, so it is only listed.
#pragma once

#include "algorithms/library_terms.hpp"
#include "extras/choose/pasted_text.hpp"

namespace lockstep::choose {

struct PastedSetting {
  std::string name, value;  ///< constants of the text are replaced
  const LibrarySetting* setting = nullptr;
};

struct PastedSettings {
  std::vector<PastedSetting> known;
  /// Each value is as "jobs" takes it: a cron expression, or "every 5m" of hosts with their own phases.
  std::vector<PastedSetting> schedules;
  /// What was not read: of the schedule, of the lock's options, and of the other code.
  std::vector<std::string> unread_schedule, unread_options, unread_code;
  /// Those of the last two that have a number which can be a duration.
  std::vector<std::string> numeric_options, numeric_code;
  std::string renewing_call;
  std::string variable;  ///< one that a setting needs, and that the text changes
  bool is_code = false, has_lock = false;
  std::ptrdiff_t tasks = 0;  ///< that it schedules
};

struct FittingLibraries {
  std::vector<std::string> names;
  bool is_certain = false;  ///< there is one, and more than a call such as lock() points to it
};

/// A library fits unless another has all the same names of the text, and more.
FittingLibraries libraries_fitting(const std::vector<NamedValue>& names);
PastedSettings settings_among(const std::vector<NamedValue>& names, const LibraryTerms& terms);

}  // namespace lockstep::choose
