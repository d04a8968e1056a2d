#include "viz/shell/gallery.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/report/stage/scrubber.hpp"
#include "lab/scenario/format/reader.hpp"
#include "viz/shell/controls.hpp"
#include "viz/shell/draw_sheet.hpp"
#include "viz/shell/meter.hpp"

namespace lockstep::viz {

constexpr const char* experiments_topic = "Experiments";

/// Their charts take seconds, so they have their questions instead of pictures.
static std::optional<std::string> draw_experiments(const Model& model, Ui& ui) {
  std::optional<std::string> clicked;
  for (const Lesson& one : model.files.experiments) {
    if (row(ui, "palette/" + one.title, one.title, {.colour = ui.look.ink, .edge = ui.look.past, .face = Face::strong}))
      clicked = one.file;
    if (row(ui, "palette/" + one.name, one.question, {.colour = ui.look.quiet, .is_tab_stop = false}))
      clicked = one.file;
    ImGui::Dummy({1, ui.em(0.6F)});
  }
  return clicked;
}

void Gallery::order_pictures(const Model& model, const Area& size) {
  std::string order = fmt::format("{} {} {}", topic_, name_of(model.display.theme), size.width());
  if (order == ordered_) return;
  ordered_ = std::move(order);
  pictures_.clear();
  std::vector<std::string> files;
  for (const Lesson& lesson : model.files.lessons)
    if (lesson.chapter == topic_) files.push_back(lesson.file);
  painter_.order([files, size, look = Look(model.display.theme)](auto& desk) {
    Pictures pictures;
    for (const std::string& file : files) {
      ReadResult read = read_scenario_file(file);
      Meter meter;
      try {
        const RecordingPtr run =
            read.scenario ? record_beside(std::move(*read.scenario), meter, [&desk] { return desk.is_outdated(); })
                          : nullptr;
        if (desk.is_outdated()) return;
        if (run == nullptr) continue;
        const auto sheet = std::make_shared<Sheet>();
        stage::draw_scrubber(*sheet, {*run, stage::Cast(*run), size, look, stage::scrubber_end(*run), std::nullopt});
        pictures[file] = sheet;
        desk.publish(pictures);
      } catch (const RunError&) {
        continue;  // its card has no picture
      }
    }
  });
}

bool Gallery::draw_card(const Lesson& lesson, const Area& size, Ui& ui) const {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const bool is_clicked =
      invisible_button(ui, "palette/" + lesson.title, lesson.title, {size.width(), size.height() + ui.em(3.4F)});
  if (!ImGui::IsItemVisible()) return is_clicked;
  explain_item(ui, lesson.question);
  ImDrawList& list = *ImGui::GetWindowDrawList();
  list.AddRectFilled(at, ImGui::GetItemRectMax(),
                     packed(mixed(ui.look.raised, ui.look.past, ImGui::IsItemHovered() ? 0.25 : 0)), ui.em(0.4F));
  if (const auto picture = pictures_.find(lesson.file); picture != pictures_.end())
    draw_sheet(*picture->second, list, {at.x, at.y + ui.em(0.4F)}, ui.fonts);
  const float room = size.width() - ui.em(0.9F);
  const std::string title =
      wrapped(cut_to(ui.metrics, Face::text, lesson.title, room * 1.7F), ui.metrics, Face::text, room);
  list.AddText({at.x + ui.em(0.45F), at.y + size.height() + ui.em(0.8F)}, packed(ui.look.ink), title.c_str());
  return is_clicked;
}

std::optional<std::string> Gallery::draw(const Model& model, Ui& ui) {
  if (model.files.lessons.empty()) return std::nullopt;
  if (topic_.empty()) {
    topic_ = model.screens.is_on_experiment() ? experiments_topic : model.files.lessons.front().chapter;
    for (const Lesson& lesson : model.files.lessons)
      if (lesson.file == model.files.shown_path) topic_ = lesson.chapter;
  }
  ImGui::BeginChild("topics", {std::min(ui.em(14), ImGui::GetContentRegionAvail().x * 0.36F), 0});
  const auto draw_topic = [&](const std::string& topic) {
    if (row(ui, "topic/" + topic, topic,
            {.is_current = topic == topic_, .colour = topic == topic_ ? ui.look.ink : ui.look.quiet}))
      topic_ = topic;
  };
  if (!model.files.experiments.empty()) draw_topic(experiments_topic);
  for (std::size_t i = 0; i < model.files.lessons.size(); ++i)
    if (i == 0 || model.files.lessons[i].chapter != model.files.lessons[i - 1].chapter)
      draw_topic(model.files.lessons[i].chapter);
  ImGui::EndChild();
  ImGui::SameLine();
  ImGui::BeginChild(("cards of " + topic_).c_str(), {0, 0}, false, ImGuiWindowFlags_AlwaysVerticalScrollbar);
  const float room = ImGui::GetContentRegionAvail().x + ui.em(0.5F);
  const int columns = std::max(1, static_cast<int>(room / ui.em(15)));
  const Area size{0, 0, std::max(ui.em(4), room / static_cast<float>(columns) - ui.em(0.5F)), ui.em(4.6F)};
  order_pictures(model, size);
  if (std::optional<Pictures> painted = painter_.take()) pictures_ = std::move(*painted);
  std::optional<std::string> clicked = topic_ == experiments_topic ? draw_experiments(model, ui) : std::nullopt;
  int count = 0;
  for (const Lesson& lesson : model.files.lessons) {
    if (lesson.chapter != topic_) continue;
    if (count++ % columns != 0) ImGui::SameLine();
    if (draw_card(lesson, size, ui)) clicked = lesson.file;
  }
  ImGui::EndChild();
  return clicked;
}

}  // namespace lockstep::viz
