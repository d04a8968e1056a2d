// The result of an editing operation, and the two ways to make sure that the reader accepts it.
#pragma once

#include <optional>
#include <string>

#include "lab/input/json_text.hpp"

namespace lockstep::viz {

struct Edit {
  std::optional<Json> scenario;  ///< nothing: refused
  std::string note;              ///< what was done, or why not
};

inline Edit refused_edit(std::string reason) { return {.scenario = std::nullopt, .note = std::move(reason)}; }

/// Refused with the reader's first problem, if there is one.
Edit checked_edit(Json scenario, std::string note);

/// First removes the faults, steps and settings that the reader rejects, and lists them in the note.
Edit pruned_edit(Json scenario, std::string note);

}  // namespace lockstep::viz
