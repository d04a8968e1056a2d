// The timeline as a file: the runs, times and lanes that it shows, with the heading and caption of `lockstep export`.
#include "lab/report/picture/run_until.hpp"
#include "viz/headless/still_png.hpp"
#include "viz/shell/actions.hpp"
#include "viz/shell/model.hpp"

namespace lockstep::viz {
namespace {

using DrawFigure = std::string (*)(const std::vector<FigurePart>&);

std::string figure_of_screen(const Model& model, const Model& timeline, DrawFigure draw) {
  std::vector<FigurePart> parts;
  for (std::size_t i = 0; model.screen == Screen::runs && i < model.compared.size(); ++i) {
    parts.push_back({*model.compared[i], model.figure()});
    parts.back().options.title = model.compared_labels.at(i);
  }
  if (!parts.empty()) return draw(parts);
  if (model.shows(Pane::timeline) && timeline.has_run()) return draw({{*timeline.recording, timeline.figure()}});
  // By hand, the rest of the run has not happened yet.
  const RecordingPtr run = model.is_scheduling() ? run_until(*model.recording, model.cursor.at) : model.recording;
  return draw({{*run, {}}});
}

}  // namespace

void add_figure_actions(ActionList& list, const std::function<const Model&()>& timeline) {
  const auto save_as = [&timeline](const char* ending, DrawFigure draw) {
    return [ending, draw, timeline](Model& model, const std::string& file) {
      if (model.has_run())
        model.export_file(export_path(model, file, ending), figure_of_screen(model, timeline(), draw));
    };
  };
  list.add({"export.svg", "Save the timeline as an SVG", {"Ctrl+Shift+E"}, "", save_as(".svg", figure_svg), "[FILE]"});
  list.add({"figure.png", "Save the timeline as a PNG", {}, "", save_as(".png", figure_png), "[FILE]"});
}

}  // namespace lockstep::viz
