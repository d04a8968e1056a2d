// The timeline as a file: the runs, times and lanes that it shows, with the heading and caption of `lockstep export`.
#include "lab/report/picture/run_until.hpp"
#include "viz/headless/still_png.hpp"
#include "viz/shell/action_list.hpp"
#include "viz/shell/model.hpp"

namespace lockstep::viz {
namespace {

using DrawFigure = std::string (*)(const std::vector<FigurePart>&);

std::string figure_of_screen(const Model& model, const Model& timeline, DrawFigure draw) {
  std::vector<FigurePart> parts;
  for (std::size_t i = 0; model.screens.is_on_comparison() && i < model.comparison.runs.size(); ++i) {
    parts.push_back({*model.comparison.runs[i], model.figure()});
    parts.back().options.title = model.comparison.labels.at(i);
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
  list.add(action::save_svg, save_as(".svg", figure_svg));
  list.add(action::save_png, save_as(".png", figure_png));
}

}  // namespace lockstep::viz
