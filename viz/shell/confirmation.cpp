#include "viz/shell/confirmation.hpp"

#include <algorithm>

#include "viz/shell/controls.hpp"

namespace lockstep::viz {
namespace {

constexpr ImGuiWindowFlags message_box_flags = ImGuiWindowFlags_NoTitleBar | ImGuiWindowFlags_NoResize |
                                               ImGuiWindowFlags_NoMove | ImGuiWindowFlags_NoSavedSettings |
                                               ImGuiWindowFlags_NoNav;

/// `pivot`: 0 if `y` is its top, 1 if its bottom.
void place_message_box(const Ui& ui, const Area& window, float y, float pivot) {
  ImGui::SetNextWindowPos({window.left + window.width() / 2, y}, ImGuiCond_Always, {0.5F, pivot});
  ImGui::SetNextWindowSize({std::min(ui.em(34), window.width() - ui.em(1)), 0});
}

/// Returns the answer's name; empty: none yet.
std::string draw_reasons_and_answers(const Confirmation& question, Ui& ui) {
  std::string chosen;
  ui.focus().begin_dialog();
  ui.words(question.title, Face::strong, ui.look.ink);
  if (!question.place.empty()) ui.quiet(question.place);
  ImGui::Dummy({1, ui.em(0.3F)});
  for (const std::string& reason : question.reasons) ui.words(reason);
  ImGui::Dummy({1, ui.em(0.3F)});
  std::vector<Confirmation::Answer> answers = question.answers;
  answers.front().label += " (Y)";
  answers.push_back({"cancel", "Cancel (Esc)"});
  ImGui::PushStyleColor(ImGuiCol_Button, vec(mixed(ui.look.raised, ui.look.past, 0.35)));
  for (const Confirmation::Answer& answer : answers) {
    if (&answer != &answers.front()) beside(ui, answer.label);
    if (button(ui, "confirm/" + answer.name, answer.label)) chosen = answer.name;
  }
  ImGui::PopStyleColor();
  // The typed letter follows the keyboard's layout. Enter does not confirm, since it ends the dialog before this one.
  const ImVector<ImWchar>& typed = ImGui::GetIO().InputQueueCharacters;
  if (typed.contains('y') || typed.contains('Y')) chosen = "yes";
  if (!typed.empty() && compat::is_pressed(letter('Y'), false)) chosen = "yes";  // in a layout without Latin letters
  if (compat::is_pressed(Key::escape, false)) chosen = "cancel";
  return chosen;
}

}  // namespace

void draw_confirmation(Model& model, Ui& ui, const Area& window) {
  constexpr const char* name = "##confirmation";
  if (!ImGui::IsPopupOpen(name)) {
    if (!model.files.question) return;
    ImGui::OpenPopup(name);
  }
  ImGui::GetStyle().Colors[ImGuiCol_ModalWindowDimBg] = vec(ui.look.ground.faded(0.6));
  place_message_box(ui, window, window.top + window.height() / 5, 0);
  if (!ImGui::BeginPopupModal(name, nullptr, message_box_flags)) return;
  const std::string answer = model.files.question ? draw_reasons_and_answers(*model.files.question, ui) : "";
  if (!answer.empty()) model.wishes.push_back({Wish::Action::answer, answer});
  // In this frame, or it would keep the keyboard from the dialog that follows.
  if (!answer.empty() || !model.files.question) ImGui::CloseCurrentPopup();
  ImGui::EndPopup();
}

void draw_failed_write(Model& model, Ui& ui, const Area& window) {
  if (model.files.failed_write.reason.empty()) return;
  place_message_box(ui, window, window.bottom - ui.em(5), 1);
  ImGui::PushStyleColor(ImGuiCol_WindowBg, vec(mixed(ui.look.raised, ui.look.danger, 0.3)));
  ImGui::Begin("##failed-write", nullptr, message_box_flags | ImGuiWindowFlags_NoFocusOnAppearing);
  ui.words("Not saved", Face::strong, ui.look.ink);
  ui.words(model.files.failed_write.reason);
  if (model.files.failed_write.leaves_edits_unsaved && !model.screens.shows_page()) {
    if (button(ui, "failure/save-as", "Save as\u2026")) ui.ask(action::save_as());
    ImGui::SameLine();
  }
  if (button(ui, "failure/close", "Close")) model.files.failed_write = {};
  ImGui::End();
  ImGui::PopStyleColor();
}

}  // namespace lockstep::viz
