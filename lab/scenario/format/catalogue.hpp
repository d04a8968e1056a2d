// Where the stories are: the scenario files below a folder, and the one with a given name.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace lockstep {

struct ScenarioListing {
  std::vector<std::string> files;  ///< sorted by path, numbers in it as numbers
  std::string error;               ///< why the folder could not be read; empty if it could
  std::vector<std::string> others{};  ///< the files with other extensions
};

/// All *.json and *.json.txt files in `folder` and below it, in any case, except *.schema.json and hidden ones.
ScenarioListing scenarios_below(const std::string& folder);

/// The file below `folder` of the story called `name` ("overrun").
std::optional<std::string> story_named(const std::string& name, const std::string& folder);

}  // namespace lockstep
