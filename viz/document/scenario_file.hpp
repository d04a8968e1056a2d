// The file of an edited scenario: what its author wrote, with the edits, and a warning for whatever cannot stay.
#pragma once

#include "viz/document/document.hpp"

namespace lockstep::viz {

struct ScenarioToSave {
  std::string file;  ///< the name under which the scenario was read
  Json original;     ///< the editor's form of what was opened
  Json edited;
  std::string path;
  bool stands_alone = false;  ///< it names no Lua file, and unless it is an experiment no measurements either
};

/// It has no files if the scenario cannot be saved there; then its note says why. Its version is left to the caller.
WriteRequest scenario_request(const Document& document, const ScenarioToSave& scenario);

/// Puts the measurements that can be read beside `file` in the place of their files' names.
void embed_measurements(Json& values, const std::string& file);

/// The expectations of `before` that `after` lacks, such as "never lost_update". Both are in the editor's form.
std::vector<std::string> dropped_expectations(const Json& before, const Json& after);

/// `text` with the line ends and the UTF-8 byte order mark of `example`.
std::string in_style_of(const std::string& example, const std::string& text);

}  // namespace lockstep::viz
