#include "extras/choose/viewer/choose_view.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <sstream>

#include "extras/choose/advice_tables.hpp"
#include "extras/choose/form/form_link.hpp"
#include "extras/choose/pasted_text.hpp"
#include "extras/choose/tradeoff_plot.hpp"
#include "lab/scenario/batch.hpp"
#include "viz/shell/column.hpp"
#include "viz/shell/controls.hpp"
#include "viz/shell/draw_sheet.hpp"
#include "viz/shell/menu.hpp"

namespace lockstep::viz {
namespace {

void draw_tradeoff(Model& model, Ui& ui, const choose::FormAnswer& answer) {
  const choose::TradeoffPlot plot = tradeoff_plot(answer.system, answer.advice);
  if (plot.points.empty()) return;
  const float wide = std::clamp(ImGui::GetContentRegionAvail().x, ui.em(18), ui.em(54));
  const chart::Painted painted = chart::paint(plot.figure, wide, 0, ui.look, ui.metrics);
  const ImVec2 origin = ImGui::GetCursorScreenPos();
  const ImVec2 pointer = ImGui::GetMousePos();
  std::string hovered;
  for (const chart::Mark& mark : painted.marks) {
    const Area dot{origin.x + mark.area.left, origin.y + mark.area.top, origin.x + mark.area.right,
                   origin.y + mark.area.bottom};
    if (dot.contains({pointer.x, pointer.y})) hovered = mark.tooltip;
    if (const auto link = answer.point_links.find(mark.tooltip);
        link != answer.point_links.end() && !link->second.empty()) {
      if (ui.focus().add({fmt::format("choose/plot/{}", mark.point), mark.tooltip, dot}).is_pressed)
        model.wishes.push_back({Wish::Action::open, link->second});
    }
  }
  draw_sheet(painted.sheet, *ImGui::GetWindowDrawList(), {origin.x, origin.y}, ui.fonts);
  ImGui::Dummy({wide, painted.height});
  ui.mark("choose/plot");
  const auto link = answer.point_links.find(hovered);
  const bool has_timeline = link != answer.point_links.end() && !link->second.empty();
  explain_item(ui, hovered + (has_timeline ? "\nClick for a timeline." : ""));
  if (has_timeline && ImGui::IsItemClicked()) {
    model.wishes.push_back({Wish::Action::open, link->second});
    model.screens.close_page<AdviceForm>();
  }
  ui.quiet(choose::tradeoff_legend);
}

void draw_causes(Model& model, Ui& ui, const std::vector<choose::CauseExample>& causes) {
  if (!causes.empty()) ui.heading("Causes: click for a timeline");
  for (std::size_t i = 0; i < causes.size(); ++i) {
    if (i == 0 || causes[i].group != causes[i - 1].group) ui.words(causes[i].group);
    const bool has_timeline = !causes[i].link.empty();
    const RowLook look{.colour = has_timeline ? ui.look.past : ui.look.quiet};
    if (!row(ui, fmt::format("choose/cause/{}", i + 1), causes[i].text, look) || !has_timeline) continue;
    model.wishes.push_back({Wish::Action::open, causes[i].link});
    model.screens.close_page<AdviceForm>();
  }
}

/// What the terminal prints after the options.
std::string details_of(const choose::FormAnswer& answer) {
  std::ostringstream unused;
  return advice_details({.out = unused, .err = unused}, answer.page()) + "\n" + answer.command;
}

}  // namespace

std::string with_field_labels(std::string text) {
  for (std::size_t at = text.find("--"); at != std::string::npos; at = text.find("--", at + 1)) {
    const std::size_t end = std::min(text.find_first_not_of("abcdefghijklmnopqrstuvwxyz-", at), text.size());
    std::string key = text.substr(at + 2, end - at - 2);
    std::replace(key.begin(), key.end(), '-', '_');
    for (const choose::Field& field : choose::form_fields())
      if (field.key == key) text.replace(at, end - at, '"' + field.label + '"');
  }
  return text;
}

void ChooseView::take_files(const std::vector<std::string>& paths) {
  notice_ = choose::take_files(form_, paths, hovered_file_field_).notice;
}

void ChooseView::open_link(const std::string& link) {
  choose::ReadForm read = choose::open_form_link(link);
  notice_ = read.problem;
  if (!read.form) return;
  form_ = std::move(*read.form);
  ask();
}

void ChooseView::ask() {
  asked_ = form_;
  answer_.reset();
  notice_.clear();
  configurations_ = 0;
  is_asking_ = true;
  search_.order([form = form_](auto& desk) {
    choose::TrialOptions options{.jobs = default_jobs()};
    options.progress = [&desk](std::size_t done, std::size_t /*total*/) { desk.publish({done, nullptr}); };
    options.is_interrupted = [&desk] { return desk.is_outdated(); };
    if (std::optional<choose::FormAnswer> answer = answer_form(form, options))
      desk.publish({0, std::make_shared<const choose::FormAnswer>(std::move(*answer))});
  });
}

void ChooseView::take_report() {
  const std::optional<Report> report = search_.take();
  if (!report) return;
  configurations_ = report->configurations;
  answer_ = report->answer;
  is_asking_ = answer_ == nullptr;
  if (answer_ && answer_->problems.empty()) details_ = details_of(*answer_);
}

void ChooseView::open_choices(Model& model, const choose::Field& field) {
  model.dialog = Dialog::field_menu;
  menu_field_ = field.key;
}

void ChooseView::draw_menu(const Model& model, Ui& ui) {
  for (const choose::Field& field : choose::form_fields()) {
    if (!model.is_open(Dialog::field_menu) || menu_field_ != field.key) continue;
    PopupMenu menu(ui, ui.em(16));
    for (const std::string& choice : field.choices)
      if (menu.item("choose/choice/" + choice, choice)) form_.set(field.key, choice);
  }
}

void ChooseView::draw_field(Model& model, Ui& ui, const choose::Field& field) {
  ui.words(field.label, Face::small, ui.look.ink);
  const std::string before = form_.text_of(field.key);
  std::string text = before;
  text.resize(text.size() + (field.takes_lines ? choose::pasted_bytes_max + 2 : 1024));
  const bool has_choices = !field.choices.empty();
  ImGui::SetNextItemWidth(has_choices ? -ImGui::GetFrameHeight() : -1);
  ui.focus().begin_field("choose/field/" + field.key);
  const bool is_entered =
      field.takes_lines
          ? ImGui::InputTextMultiline(("##" + field.key).c_str(), text.data(), text.size(), {-1, ui.em(4)},
                                      ImGuiInputTextFlags_EnterReturnsTrue | ImGuiInputTextFlags_CtrlEnterForNewLine)
          : ImGui::InputTextWithHint(("##" + field.key).c_str(), field.placeholder.c_str(), text.data(), text.size(),
                                     ImGuiInputTextFlags_EnterReturnsTrue);
  const bool is_edited = ImGui::IsItemActive() || is_entered;
  ui.marks.mark_field("choose/field/" + field.key, field.label);
  if (field.takes_file && ImGui::IsItemHovered()) hovered_file_field_ = field.key;
  std::vector<std::string> problems;
  if (answer_ && asked_.text_of(field.key) == before)
    for (const choose::FieldProblem& problem : answer_->problems)
      if (problem.key == field.key) problems.push_back(problem.text);
  if (!ImGui::IsItemActive() && problems.empty()) explain_item(ui, field.help);
  if (is_edited) form_.set(field.key, std::string_view(text).substr(0, text.find('\0')));
  if (has_choices) ImGui::SameLine(0, 0);
  if (has_choices && button(ui, {.name = "choose/choices/" + field.key,
                                 .label = "\u25BE",
                                 .spoken = "Choices for " + field.label,
                                 .width = ImGui::GetFrameHeight()}))
    open_choices(model, field);
  for (const std::string& problem : problems) ui.words(with_field_labels(problem), Face::small, ui.look.danger_text);
  if (is_entered) ask();
}

void ChooseView::draw_form(Model& model, Ui& ui) {
  ui.words("Which TTL do I need?", Face::title, ui.look.ink);
  ui.quiet("Drop a CSV file of job durations or a GC log onto this window. What you leave empty is guessed.");
  hovered_file_field_.clear();
  for (const choose::Field& field : choose::form_fields()) {
    const bool has_problem = answer_ && std::any_of(answer_->problems.begin(), answer_->problems.end(),
                                                    [&](const auto& one) { return one.key == field.key; });
    if (field.is_main || shows_all_fields_ || has_problem || form_.values.contains(field.key))
      draw_field(model, ui, field);
  }
  ImGui::Dummy({1, ui.em(0.3F)});
  if (button(ui, "choose/ask", "Simulate (Enter)")) ask();
  ImGui::SameLine();
  if (button(ui, "choose/more", shows_all_fields_ ? "Fewer fields" : "More fields"))
    shows_all_fields_ = !shows_all_fields_;
  if (form_.values.empty() && button(ui, "choose/example", "Fill in an example")) form_ = choose::example_form();
  if (!notice_.empty()) ui.words(notice_, Face::small, ui.look.fault);
}

void ChooseView::draw_result(Model& model, Ui& ui) {
  if (is_asking_) {
    ui.words(fmt::format("Simulating\u2026 {} configurations so far", configurations_));
    if (!button(ui, "choose/stop", "Stop")) return;
    search_.cancel();
    is_asking_ = false;
  }
  if (!answer_) return ui.quiet("Simulate answers how many jobs a month run twice, and what the cheapest fix is.");
  if (!answer_->problems.empty()) ui.words("No answer: correct the form.", Face::strong, ui.look.danger_text);
  for (const choose::FieldProblem& problem : answer_->problems)
    if (problem.key.empty()) ui.words(problem.text);
  if (!answer_->problems.empty()) return;
  if (asked_.values != form_.values)
    ui.words("The form has changed since this answer. Simulate again.", Face::strong, ui.look.danger_text);
  const choose::Advice& advice = answer_->advice;
  for (const std::string& warning : advice.warnings) ui.words(with_field_labels(warning), Face::text, ui.look.fault);
  for (const choose::AnswerLine& line : advice.simulated) ui.words(line.label + ". " + with_field_labels(line.text));
  for (const choose::AnswerLine& line : advice.opening)
    if (&line == &advice.opening.front())
      ui.words(with_field_labels(line.text), Face::title, ui.look.ink);
    else
      ui.words(line.label + ". " + with_field_labels(line.text), Face::strong, ui.look.ink);
  const bool has_symptom = answer_->system.symptom != choose::Symptom::none;
  if (!advice.causes.empty()) ui.heading(std::string(choose::causes_title(answer_->system)));
  for (const choose::PossibleCause& cause : advice.causes) {
    ui.words(choose::cause_sentence(cause), has_symptom ? Face::strong : Face::text, ui.look.ink);
    if (has_symptom) ui.words(fmt::format("Look for: {}\nFix: {}", cause.look_for, cause.fix));
  }
  ui.words(with_field_labels(fmt::format("{}", fmt::join(advice.caveats, " "))));
  if (button(ui, "choose/link", "Copy link", asked_.values == form_.values)) {
    ImGui::SetClipboardText(answer_->link.fragment.c_str());
    notice_ = answer_->link.note;
    if (!answer_->link.fragment.empty())
      notice_ += " Open it with lockstep view 'LINK', or after the site's choose.html.";
  }
  if (has_symptom || !answer_->advice.doubt.empty()) return draw_causes(model, ui, answer_->causes);
  ImGui::SameLine();
  if (button(ui, "choose/settings", "Copy settings"))
    ImGui::SetClipboardText(fmt::format("{}\n", fmt::join(advice.settings, "\n")).c_str());
  ui.heading(fmt::format("Settings for {}", title_of(advice.findings.front().option)));
  for (const std::string& line : advice.settings) ui.words(line, Face::mono, ui.look.ink);
  for (const std::string& note : advice.notes) ui.quiet(with_field_labels(note));
  draw_causes(model, ui, answer_->causes);
  ui.heading("Against recovery time");
  draw_tradeoff(model, ui, *answer_);
  ui.heading("Your options, cheapest first");
  for (const choose::AdviceStep& step : advice.steps)
    ui.words((step.is_advised ? "Advised. " : "\u2022 ") + with_field_labels(step.text),
             step.is_advised ? Face::strong : Face::text, ui.look.ink);
  if (chip(ui, "choose/details", "Tables and assumptions", shows_details_)) shows_details_ = !shows_details_;
  if (!shows_details_) return;
  const WithFace mono(ui.fonts, Face::mono);
  ImGui::PushTextWrapPos(0);
  ImGui::TextUnformatted(details_.c_str());
  ImGui::PopTextWrapPos();
}

void ChooseView::draw(Model& model, Ui& ui, const Area& area) {
  const float width = area.width();
  take_report();
  const float margin = ui.em(1);
  const float wide = std::min(width - 2 * margin, ui.em(80));
  const Area page{(width - wide) / 2, area.top + margin / 2, (width + wide) / 2, area.bottom - margin / 2};
  const bool is_narrow = wide < ui.em(50);
  const float middle = is_narrow ? page.right : page.left + ui.em(19);
  {
    const Column column("form", {page.left, page.top, middle, page.bottom});
    draw_form(model, ui);
    if (is_narrow) return draw_result(model, ui);
  }
  const Column column("answer", {middle + 2 * margin, page.top, page.right, page.bottom});
  draw_result(model, ui);
}

AdviceProvider choose_provider() {
  return {.make_page = []() -> std::unique_ptr<AdvicePage> { return std::make_unique<ChooseView>(); },
          .is_link = choose::has_form_link};
}

}  // namespace lockstep::viz
