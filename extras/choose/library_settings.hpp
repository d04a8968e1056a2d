// An option as its user has to configure it. Everything here follows from what was simulated.
#pragma once

#include <string>
#include <vector>

#include "extras/choose/option.hpp"

namespace lockstep::choose {

/// Lines of code or configuration, in the library's own terms.
std::vector<std::string> library_settings(const Option& option, bool states_waiting = false);

/// The key of a system file that says the same.
std::string_view key_of(LibrarySetting::Means means);
/// The library's own name for that key; nullptr: it has none.
const LibrarySetting* setting_for_key(const Option& option, std::string_view key);
/// What the setting has to be for this option; nothing: it is left unset, or the option does not decide it.
std::optional<Duration> value_of(const LibrarySetting& setting, const Option& option);
/// Whether the option has this setting as the library ships it.
bool has_default(const LibrarySetting& setting, const Option& option);
/// The name by which a user changes the TTL: "lockAtMostFor", or else "the TTL".
std::string_view ttl_name(const Option& option);
/// By name, those that have a value, as "settings" reads them.
Json settings_json(const Option& option);
/// Every library with its settings, their defaults and its limits.
std::string libraries_text();

/// `values`, the description of a system, with this option as the lock in use.
Json system_with(Json values, const JobSystem& system, const Option& option);

}  // namespace lockstep::choose
