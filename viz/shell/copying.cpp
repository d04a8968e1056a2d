#include "viz/shell/copying.hpp"

#include <fmt/format.h>
#include <imgui.h>

#include "sim/check/conclusion.hpp"
#include "sim/check/words.hpp"

namespace lockstep::viz {
namespace {

std::string verdict_as_text(const Recording& run) {
  std::string text = run.conclusion + '\n';
  for (const std::string& warning : run.warnings()) text += warning + '\n';
  if (!run.cause.steps.empty()) text += "Cause: " + describe(run.cause) + ".\n";
  for (const Repeated& one : told_once(run.run.violations))
    text += run.run.violations[one.first].text + words_of(one) + '\n';
  if (const std::string idle = run.verdict.not_exercised_text(); !idle.empty())
    text += "Not exercised: " + idle + ".\n";
  if (!run.run.reported_failure) return text;
  for (const std::string& sentence : run.run.reported_failure->schedule) text += sentence + '\n';
  return text + run.run.reported_failure->traceback;
}

std::string narration_as_text(const Recording& run) {
  const Narration narration = narrate(told(run));
  std::string text;
  for (const Sentence& sentence : narration.sentences)
    text += fmt::format("{}  {}\n", words_of(sentence.at), sentence.text);
  return text + (narration.left_out > 0 ? fmt::format("Events omitted: {}.\n", narration.left_out) : "");
}

void copy_text(Model& model, const PresentView& presenter, std::optional<CopiedText> chosen) {
  using enum CopiedText;
  if (!model.has_run()) return;
  const CopiedText what = chosen.value_or(model.screens.is_presenting() || model.is_scheduling() ? step
                                          : model.selected                                       ? event
                                                                                                 : verdict);
  const Recording& run = *model.recording;
  const std::size_t at = model.cursor.fact;
  const std::string text = what == step    ? (model.is_scheduling() ? model.by_hand.sentence : presenter.text())
                           : what == event ? fmt::format("{}  {}\n", words_of(run.fact(at).at), told(run).sentence(at))
                           : what == narration ? narration_as_text(run)
                           : model.hides_end() ? ""
                                               : verdict_as_text(run);
  if (!text.empty()) ImGui::SetClipboardText(text.c_str());
  model.notice = fmt::format("{} {}", text.empty() ? "there is no" : "copied the", copied_text_name(what));
}

}  // namespace

void add_copy_actions(ActionList& list, const PresentView& presenter) {
  list.add(action::copy_text,
           [&presenter](Model& model, std::optional<CopiedText> what) { copy_text(model, presenter, what); });
}

}  // namespace lockstep::viz
