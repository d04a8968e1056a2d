// A view that stands for itself. A view file carries its scenario, and so does a link unless it names one of the
// catalogue.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "lab/scenario/link/link.hpp"
#include "viz/rerun/view_file.hpp"

namespace lockstep::viz {

/// `original`: the scenario that the view's edits apply to. Its answer is left out.
/// Of a file with an experiment, it is the file as written, and the edits apply to its editor's form.
Json view_with_scenario(const ViewFile& view, Json original);
/// The same for encode_link(), with the name in place of a scenario of the catalogue.
Json view_for_link(const ViewFile& view, Json original, const std::string& file, const std::string& catalogue);

/// The argument if it is a link, or the text of the file that it names if that holds one; otherwise empty.
std::string link_in(const std::string& argument);

struct OpenedLink {
  std::optional<Scenario> scenario;
  std::string view;  ///< as a view file of that scenario
  std::string problem;
  Json experiment_file{};  ///< the scenario as it is written, if it has an experiment
  bool is_of_file = false;
};
/// Opens no file but a scenario of the catalogue or of the folder `puzzles`. A link carries no goal and no fixes, so a
/// draft or a run by hand is opened on the puzzle that has its scenario, if there is one.
OpenedLink open_link(std::string_view text, const std::string& catalogue, const std::string& puzzles = "",
                     const LockCommand& command = {});
/// A view file that carries its scenario. A file has more than that, such as an exercise's rules or a puzzle's fixes,
/// so the first of `sources` that has this very scenario is opened in its place.
OpenedLink open_view_with_scenario(Json view, const std::string& view_file, const std::vector<std::string>& sources,
                                   const std::string& puzzles, const LockCommand& command = {});

}  // namespace lockstep::viz
