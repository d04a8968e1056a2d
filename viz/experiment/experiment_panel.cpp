// The screens of an experiment: the form beside the results, or runs on one time axis.
#include <algorithm>
#include <sstream>

#include "lab/analysis/metrics.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/value_list.hpp"
#include "lab/sweep/engine/answer.hpp"
#include "viz/editor/experiment/variants.hpp"
#include "viz/experiment/form.hpp"
#include "viz/experiment/results_view.hpp"
#include "viz/experiment/runs_view.hpp"
#include "viz/experiment/slide.hpp"
#include "viz/shell/column.hpp"
#include "viz/shell/controls.hpp"

namespace lockstep::viz {
namespace {

class ExperimentPanel final : public Panel {
 public:
  explicit ExperimentPanel(const LabDeskPtr& lab) : desk_(lab) {}
  std::string_view name() const override { return "experiment"; }
  std::string_view title() const override { return "Experiment"; }
  Dock dock() const override { return Dock::over; }
  bool is_visible(const Model&) const override { return false; }  // the app draws it instead of the timeline
  bool is_busy() const override { return desk_.is_busy(); }

  void add_actions(ActionList& list) override {
    list.add({.name = "experiment.open",
              .title = "Experiment: compare locks and settings over many runs",
              .run = [this](Model& model, const std::string&) { desk_.open(model); }});
    list.add_unlisted({.name = "experiment.close",
                       .title = "Show the experiment's scenario",
                       .run = [](Model& model, const std::string&) { model.go_to(Screen::run); }});
    list.add_unlisted(
        {.name = "experiment.example",
         .title = "Open an experiment that compares locks",
         .run = [](Model& model, const std::string&) {
           model.wishes.push_back({Wish::Action::open, experiments_beside(model.catalogue) + "/locks-compared.json"});
         }});
    list.add_unlisted({.name = "experiment.show",
                       .title = "Show a check or metric",
                       .run = [this](Model& model, const std::string& name) { show(model, name); },
                       .argument_hint = "NAME|all",
                       .offers = [this](const Model&) { return measure_offers_; }});
    list.add({.name = "experiment.point",
              .title = "Open a run of the experiment",
              .gesture = "click a bar, dot or cell",
              .run = [this](Model& model, const std::string& argument) { open_point(model, argument); },
              .argument_hint = "POINT [CHART]",
              .offers =
                  [this](const Model& model) {
                    return model.screen == Screen::experiment ? results_.points() : std::vector<Offer>();
                  }});
    list.add_unlisted({.name = "experiment.next-run",
                       .title = "Another run of this point",
                       .run = [this](Model& model, const std::string&) {
                         if (model.screen == Screen::runs) desk_.open_next_run();
                       }});
    list.add_unlisted({.name = "experiment.stop",
                       .title = "Stop the experiment, or run it again",
                       .run = [this](Model& model, const std::string&) {
                         if (model.screen == Screen::experiment)
                           desk_.runner().is_busy() ? desk_.stop() : desk_.restart();
                       }});
    list.add_unlisted(
        {.name = "experiment.png",
         .title = "Save the chart as a PNG",
         .run = [this](Model& model, const std::string& file) { save_chart(model, file, ".png", slide_png); },
         .argument_hint = "[FILE]"});
    add_form_actions(list, desk_);
    desk_.comparison().add_actions(list);
  }

  bool takes_over(Model& model, std::string_view action, const std::string& argument) override {
    if (action == "select.none" && !model.has_dialog() && !ImGui::GetIO().WantTextInput)
      model.screen == Screen::runs ? desk_.comparison().close(model) : desk_.stop();
    if (model.screen != Screen::experiment) return false;
    if (action == "lab.save" || action == "scenario.save-as" || action == "view.link" || action == "view.save")
      desk_.adopt_proposal();
    if (action == "export.svg") {
      save_chart(model, argument, ".svg", chart::slide_svg);
    } else if (action == "figure.png") {
      save_chart(model, argument, ".png", slide_png);
    } else if (action == "page.save" || action == "puzzle.save") {
      model.notice = "not saved: that needs a run; click one in a chart, or go to the scenario";
    } else if (action == "text.copy") {
      ImGui::SetClipboardText(model.answer.c_str());
      model.notice = "copied the answer";
    } else {
      return false;
    }
    return true;
  }

  void pump(Model& model) override {
    if (model.is_presenting || !desk_.lab().has_scenario()) model.go_to(Screen::run);
    desk_.pump(model);
    if (model.screen == Screen::experiment) results_.pump(model, desk_);
  }

  void draw(const Model& model, Ui& ui) override {
    if (model.screen == Screen::runs) return runs_.draw(model, desk_.comparison(), ui);
    const ImVec2 corner = ImGui::GetWindowPos(), size = ImGui::GetWindowSize();
    Area area{corner.x + ui.em(0.7F), corner.y, corner.x + size.x - ui.em(0.4F), corner.y + size.y};
    const bool is_narrow = size.x <= ui.em(50);
    if (desk_.shows_form && !is_narrow) {
      const float edge = corner.x + ui.em(20.5F);
      ImGui::GetWindowDrawList()->AddRectFilled(corner, {edge, area.bottom}, packed(ui.look.panel));
      const Column column("form", {area.left, area.top, edge - ui.em(0.4F), area.bottom});
      form_.draw(desk_, ui);
      scroll_column_by_drag();
      area.left = edge + ui.em();
    }
    const Column column("results", area);
    ImGui::SetCursorPosY(ui.em(0.6F));
    const bool covers_results = desk_.shows_form && is_narrow;
    if (ToggleRow(ui).add("experiment/set-up", covers_results ? "Results" : "Set up", desk_.shows_form,
                          "Show or hide the choice of locks and settings"))
      desk_.shows_form = !desk_.shows_form;
    ImGui::SameLine();
    ImGui::SetCursorPosY(ui.em(0.45F));
    ui.words(desk_.file().contains("title") ? label_of(desk_.file()["title"]) : model.recording->scenario.name,
             Face::title, ui.look.ink);
    ImGui::Dummy({1, ui.em(0.1F)});
    covers_results ? form_.draw(desk_, ui) : results_.draw(desk_, ui);
    scroll_column_by_drag();
  }

 private:
  void ask_for_measure(Model& model) {
    measure_offers_.clear();
    if (const ResultsPtr& results = desk_.runner().results())
      for (const experiment::Measure& measure : experiment::all_measures(results->report))
        measure_offers_.push_back(
            {"experiment.show", measure.name, capitalised(measure.title), measure.meaning, measure.name});
    const Metrics metrics(model.whole_run()->run, model.whole_run()->scenario);
    for (const Metric& metric : metrics.all())
      if (std::none_of(measure_offers_.begin(), measure_offers_.end(),
                       [&](const auto& each) { return each.argument == metric.name; }))
        measure_offers_.push_back({"experiment.show", metric.name, metric.name, title_of_metric(metric.name)});
    model.open_palette("experiment.show");
  }

  /// Every run makes every check, but measures only the metrics that the experiment names.
  void show(Model& model, const std::string& name) {
    if (!desk_.open(model)) return;
    if (name.empty()) return ask_for_measure(model);
    const bool is_series = name.ends_with("/time") || name == "wait_distribution" || name == "grants_per_client";
    if (Json metrics = experiment_part(desk_.file(), "metrics", Json::array());
        name != "all" && !is_series && !hit_named(name) &&
        std::find(metrics.begin(), metrics.end(), name) == metrics.end()) {
      model.notice = parse_question(name, model.whole_run()->scenario).error;
      if (!model.notice.empty()) return;
      metrics.push_back(name);
      desk_.set_part("metrics", metrics);
    }
    model.chart = name == "all" ? "" : name;
  }

  void open_point(Model& model, const std::string& argument) {
    std::size_t point = 0, chart = 0;
    std::istringstream words(argument);
    const bool has_point = static_cast<bool>(words >> point);
    words >> chart;
    if (const experiment::Measure* measure = results_.measure_of(chart);
        has_point && measure != nullptr && model.screen == Screen::experiment)
      return desk_.open_point(model, point, *measure);
    model.notice = "no chart on the screen has the point " + quote(argument);
  }

  void save_chart(Model& model, const std::string& file, const char* ending,
                  std::string (*picture)(const chart::Figure&)) {
    const ResultsPtr& results = desk_.runner().results();
    if (!results || model.screen != Screen::experiment) {
      model.notice = "there is no chart to save";
      return;
    }
    const std::vector<experiment::Measure> measures = desk_.measures(model);
    std::string name = document_name(model);
    name += '-' + (measures.size() == 1 ? measures.front().title : "charts");
    std::replace_if(
        name.begin(), name.end(), [](char c) { return std::string_view(" /<>=%").find(c) != std::string_view::npos; },
        '-');
    model.export_file(file.empty() ? name + ending : file,
                      picture(experiment::figure_of(results->report, measures).figure), file.empty());
  }

  ExperimentDesk desk_;
  ExperimentForm form_;
  ResultsView results_;
  RunsView runs_;
  std::vector<Offer> measure_offers_;
};

}  // namespace

std::unique_ptr<Panel> make_experiment_panel(LabDeskPtr lab) {
  return std::make_unique<ExperimentPanel>(std::move(lab));
}

}  // namespace lockstep::viz
