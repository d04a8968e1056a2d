// A scenario and the views that the viewer has saved of it are one answer.
#pragma once

#include <optional>

#include "lab/teach/classroom/handed_file.hpp"
#include "lab/teach/exercise/exercise.hpp"

namespace lockstep::grading {

/// "ada.json" for "ada.view.json"; any other name stays.
std::string scenario_name_for(const std::string& name);

/// Leaves out the views that add nothing to the only scenario among `files`, and that scenario if a view goes on from
/// it.
std::vector<const HandedFile*> without_repeats(const Exercise& exercise, std::vector<const HandedFile*> files);

/// The view with the scenario in it, if it only names one and that is among `files`.
std::optional<std::string> view_with_its_scenario(const Exercise& exercise, const HandedFile& view,
                                                  const HandedFiles& files);

}  // namespace lockstep::grading
