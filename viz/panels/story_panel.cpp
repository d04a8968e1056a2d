// The run in sentences, each at its place in the picture; and "predict first", which hides the end of the run, asks what
// comes next, and shows it.
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <tuple>

#include "sim/check/words.hpp"
#include "viz/shell/controls.hpp"
#include "viz/shell/imgui_compat.hpp"
#include "viz/panels/lab_panels.hpp"
#include "viz/story/questions.hpp"

namespace lockstep::viz {
namespace {

class StoryPanel final : public Panel {
 public:
  explicit StoryPanel(StoryDeskPtr desk) : desk_(std::move(desk)) {}
  std::string_view name() const override { return "story"; }
  std::string_view title() const override { return "Narration"; }
  Dock dock() const override { return Dock::side; }
  bool reads_trace_only() const override { return true; }
  bool is_busy() const override { return desk_->is_busy(); }

  void add_actions(ActionList& list) override {
    list.add(action::next_sentence, [this](Model& model) { step(model, 1); });
    list.add(action::previous_sentence, [this](Model& model) { step(model, -1); });
    list.add(action::toggle_prediction, [this](Model& model) { if (!model.is_read_only()) start_asking(model); });
    list.add(action::answer_question, [this](Model& model, std::size_t option) { answer(model, option); });
    list.add(action::next_question, [this](Model& model) { go_on(model); });
  }

  void pump(Model& model) override {
    desk_->pump(model);
    if (!quiz_ || model.version == version_) return;
    // Another run was opened, or this one was changed: nothing is left to predict.
    quiz_.reset();
    model.show_end();
  }

  void draw(const Model& model, Ui& ui) override {
    const Narration* narration = desk_->narration();
    if (!model.has_run()) return ui.quiet("Nothing has been run yet.");
    if (narration == nullptr) return ui.quiet("Preparing the narration\u2026");
    if (button(ui, "story/previous", "\u2190", true, "Previous sentence (K)")) ui.ask(action::previous_sentence());
    ImGui::SameLine();
    if (button(ui, "story/next", "Next \u2192", true, "Next sentence (J)")) ui.ask(action::next_sentence());
    beside(ui, "Copy");
    if (button(ui, "story/copy", "Copy", true, "Copy the narration; Ctrl+C copies the verdict or an event")) ui.ask(action::copy_text(CopiedText::narration));
    if (quiz_ && button(ui, "story/predict", "Stop predicting", true, "Q")) ui.ask(action::toggle_prediction());
    ImGui::Dummy({1, ui.em(0.3F)});
    if (quiz_) draw_quiz(ui);
    ImGui::BeginChild("sentences", {0, 0}, false);
    draw_sentences(model, *narration, ui);
    ImGui::EndChild();
  }

 private:
  static Colour tone_colour(Tone tone, const Look& look) {
    switch (tone) {
      case Tone::danger:
        return look.danger;
      case Tone::turn:
        return look.danger.faded(0.5);
      case Tone::world:
        return look.fault;
      case Tone::good:
        return look.good;
      case Tone::plain:
        break;
    }
    return look.faint;
  }
  static std::string_view sign(Tone tone) {
    switch (tone) {
      case Tone::danger:
        return "\u25B2 ";
      case Tone::good:
        return "\u2713 ";
      case Tone::turn:
      case Tone::world:
      case Tone::plain:
        break;
    }
    return "";
  }

  void draw_sentences(const Model& model, const Narration& narration, Ui& ui) {
    const std::size_t current = narration.at_fact(model.cursor.fact);
    const float wide = ImGui::GetContentRegionAvail().x;
    if (const RowLayout layout{model.version, wide, ui.em(), model.display.shows_details}; std::exchange(layout_, layout) != layout)
      rows_.clear();
    rows_.resize(narration.sentences.size());
    for (std::size_t i = 0; i < narration.sentences.size(); ++i) {
      // Wrapping the rows that are out of view would take half of a frame.
      const ImVec2 at = ImGui::GetCursorScreenPos();
      if (const RowSize& size = rows_[i]; size.step > 0 && i != current && !ImGui::IsRectVisible({wide, size.step})) {
        ui.marks.mark(size.name, Area{at.x, at.y, at.x + wide, at.y + size.step});
        compat::extend_content_to({at.x, at.y + size.step});
        continue;
      }
      rows_[i].name = fmt::format("story/{}", i);
      const Sentence& sentence = narration.sentences[i];
      RowLook look;
      look.is_current = look.is_tab_stop = i == current;
      look.colour = sentence.tone == Tone::danger        ? ui.look.danger_text
                    : current != SIZE_MAX && i > current ? ui.look.quiet
                                                         : ui.look.ink;
      look.edge = tone_colour(sentence.tone, ui.look);
      if (row(ui, rows_[i].name,
              fmt::format("{}  {}{}", time_words(model, sentence.at), sign(sentence.tone), sentence.text), look))
        ui.ask(action::select_event(sentence.fact));
      rows_[i].step = ImGui::GetCursorScreenPos().y - at.y;
      if (i == current && (scrolled_to_ != current || scrolled_in_ != std::pair(model.version, ImGui::GetScrollMaxY()))) {
        ImGui::SetScrollHereY(0.4F);
        scrolled_to_ = current;
        scrolled_in_ = {model.version, ImGui::GetScrollMaxY()};
      }
    }
    if (model.hides_end()) ui.quiet("What comes next is hidden.");
    if (narration.left_out > 0) ui.quiet(fmt::format("Events omitted: {}.", narration.left_out));
  }

  bool is_over() const { return question_ == quiz_->questions().size(); }
  bool is_answered() const { return !is_over() && quiz_->given(question_) != Quiz::unanswered; }

  void draw_quiz(Ui& ui) {
    if (is_over()) {
      draw_score(ui);
      ImGui::Dummy({1, ui.em(0.3F)});
      return;
    }
    const Question& question = quiz_->questions()[question_];
    ui.quiet(fmt::format("Question {} of {}", question_ + 1, quiz_->questions().size()));
    ui.words(question.text, Face::strong, ui.look.accent);
    const std::size_t given = quiz_->given(question_);
    for (std::size_t i = 0; i < question.options.size(); ++i) {
      if (given == Quiz::unanswered) {
        const RowLook look{.is_current = true, .colour = ui.look.ink, .edge = ui.look.accent};
        if (row(ui, fmt::format("story/answer/{}", i), question.options[i], look))
          ui.ask(action::answer_question(i));
        continue;
      }
      const bool is_right = i == question.answer;
      ui.words(fmt::format("{} {}",
                           is_right     ? "\u2713"
                           : i == given ? "\u2717"
                                        : " ",
                           question.options[i]),
               Face::text,
               is_right     ? ui.look.good
               : i == given ? ui.look.danger_text
                            : ui.look.quiet);
    }
    if (given != Quiz::unanswered) {
      ui.words(question.explanation);
      ui.quiet(quiz_->score());
      if (button(ui, "story/go-on", "Continue")) ui.ask(action::next_question());
    }
    ImGui::Dummy({1, ui.em(0.4F)});
  }

  /// All answers once more, each leading to its moment.
  void draw_score(Ui& ui) {
    const Quiz& quiz = *quiz_;
    ui.words(fmt::format("Your score: {}.", quiz.score()), Face::strong, ui.look.accent);
    ui.mark("story/score");
    for (std::size_t i = 0; i < quiz.questions().size(); ++i) {
      const Question& question = quiz.questions()[i];
      const bool is_right = quiz.given(i) == question.answer;
      RowLook look;
      look.face = Face::small;
      look.colour = is_right ? ui.look.good : ui.look.danger_text;
      if (row(ui, fmt::format("story/score/{}", i),
              fmt::format("{} {} \u2192 {}", is_right ? "\u2713" : "\u2717", question.text,
                          question.options[question.answer]),
              look))
        ui.ask(action::select_event(question.reveal));
    }
  }

  static void go_to(Model& model, std::size_t fact) {
    model.set_cursor_to_fact(fact);
    model.select(fact);
    model.view.reveal(model.axis, model.axis.position(static_cast<double>(model.cursor.at.ns())));
  }

  void step(Model& model, int by) {
    const Narration* narration = desk_->narration();
    if (narration == nullptr || narration->sentences.empty()) return;
    const std::size_t count = narration->sentences.size();
    std::size_t at = narration->at_fact(model.cursor.fact);
    if (at == SIZE_MAX)
      at = 0;
    else if (by > 0)
      at = std::min(at + 1, count - 1);
    else
      at = at == 0 ? 0 : at - 1;
    go_to(model, narration->sentences[at].fact);
  }

  void start_asking(Model& model) {
    if (quiz_) {
      quiz_.reset();
      return model.show_end();
    }
    if (!model.has_run()) return;
    constexpr std::size_t facts_max = 100'000;  // parts of a longer run take too long to make
    if (model.recording->fact_count() > facts_max) {
      model.notice = "this run is too long for prediction; try a shorter one";
      return;
    }
    Quiz quiz(questions_of(told(*model.recording)));
    if (quiz.questions().empty()) {
      model.notice = "this run has nothing to predict";
      return;
    }
    quiz_ = std::move(quiz);
    question_ = 0;
    ask(model);
  }

  void ask(Model& model) {
    model.hide_after(quiz_->questions()[question_].fact);
    version_ = model.version;
  }

  void answer(Model& model, std::size_t option) {
    if (!quiz_ || is_over() || is_answered()) return;
    const Question& question = quiz_->questions()[question_];
    if (option >= question.options.size()) return;
    quiz_->answer(question_, option);
    model.hide_after(question.reveal);
    version_ = model.version;
  }

  void go_on(Model& model) {
    if (!quiz_ || !is_answered()) return;
    ++question_;
    if (!is_over()) return ask(model);
    model.show_end();
    version_ = model.version;
  }

  StoryDeskPtr desk_;
  std::optional<Quiz> quiz_;   // "predict first" is on
  std::size_t question_ = 0;   // the one that waits for an answer, or was just answered; their number: all are
  std::uint64_t version_ = 0;  // of the model, as the quiz left it
  std::size_t scrolled_to_ = SIZE_MAX;
  std::pair<std::uint64_t, float> scrolled_in_;  // the model's version, and how far it could scroll
  using RowLayout = std::tuple<std::uint64_t, float, float, bool>;  // what the heights of the rows depend on
  struct RowSize {
    std::string name;
    float step = 0;  // to the next row; 0: not measured yet
  };
  RowLayout layout_;
  std::vector<RowSize> rows_;
};

}  // namespace

std::unique_ptr<Panel> make_story_panel(StoryDeskPtr story) { return std::make_unique<StoryPanel>(std::move(story)); }

}  // namespace lockstep::viz
