// The timeline as a file: the figure of `lockstep export`, or the part of it that the user has zoomed into.
#include "sim/report/picture/run_until.hpp"
#include "viz/headless/still_png.hpp"
#include "viz/shell/actions.hpp"
#include "viz/shell/model.hpp"

namespace lockstep::viz {

void add_figure_actions(ActionList& list) {
  const auto save_as = [](const char* ending, std::string (*draw)(const Recording&, const StillOptions&)) {
    return [ending, draw](Model& model, const std::string& file) {
      if (!model.has_run()) return;
      // By hand, the rest of the run has not happened yet.
      model.export_file(export_path(model, file, ending), model.is_scheduling()
                                                              ? draw(*run_until(*model.recording, model.cursor.at), {})
                                                              : draw(*model.recording, model.figure()));
    };
  };
  list.add({"export.svg", "Save the timeline as an SVG", {"Ctrl+Shift+E"}, "", save_as(".svg", still_svg), "[FILE]"});
  list.add({"figure.png", "Save the timeline as a PNG", {}, "", save_as(".png", figure_png), "[FILE]"});
}

}  // namespace lockstep::viz
