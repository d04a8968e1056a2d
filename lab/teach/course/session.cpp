#include "lab/teach/course/session.hpp"

#include <algorithm>

#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/link/untrusted.hpp"
#include "lab/teach/course/place.hpp"

namespace lockstep::course {
namespace {}  // namespace

grading::Grade grade_text(const Json& exercise, std::string_view text, const std::string& file_name,
                          const grading::GradeOptions& options) {
  const grading::ReadExercise read = grading::read_exercise(exercise, "exercise.json");
  if (read.exercise)
    return grading::grade(*read.exercise, grading::submission_from_text(*read.exercise, text, file_name), options);
  grading::Grade grade;
  grade.result = grading::Grade::Result::defect;
  grade.sentence = grade.reason = format_problems("The exercise", read.problems);
  return grade;
}

grading::Grade grade_choices(const Lesson& lesson, const Choices& choices, const grading::GradeOptions& options) {
  return grade_text(lesson.exercise, compact_text(lesson.values_with(choices)), "answer.json", options);
}

Session::Session(std::shared_ptr<const Lesson> lesson, const Json& progress)
    : lesson_(std::move(lesson)),
      slides_(lesson_->walkthrough, lesson_->slides),
      run_(lesson_->walkthrough, {Slide()}),
      choices_(lesson_->start) {
  restore(progress);
}

Json Session::progress() const {
  Json answers = Json::object(), choices = Json::object();
  for (std::size_t i = 0; i < lesson_->slides.size(); ++i)
    if (const std::optional<std::size_t> answer = slides_.answers()[i]) {
      const std::vector<std::string>& options = lesson_->slides[i].prediction->options;
      answers[lesson_->slides[i].text] = *answer < options.size() ? options[*answer] : "";
    }
  for (std::size_t i = 0; i < choices_.size(); ++i)
    choices[lesson_->controls[i].label] = lesson_->controls[i].options[choices_[i]].label;
  return {{"place", place_of(*lesson_, slides_.position())},
          {"answers", answers},
          {"at_task", is_at_task_},
          {"choices", choices},
          {"tested", test_ != Test::none},
          {"solved", is_solved_}};
}

void Session::restore(const Json& progress) {
  for (std::size_t position = SIZE_MAX; position != slides_.position();) {
    slides_.go_to(SIZE_MAX);
    position = slides_.position();
    if (!slides_.waits_for_answer()) break;
    const std::vector<std::string>& options = slides_.slide().prediction->options;
    const Json& given = member_of(member_of(progress, "answers"), slides_.slide().text);
    for (std::size_t i = 0; i < options.size() && slides_.position() == position; ++i)
      if (given == options[i]) slides_.answer(i);
    if (given == Json("") && slides_.position() == position) slides_.answer(options.size());
  }
  slides_.go_to(position_in(*lesson_, progress));
  for (std::size_t c = 0; c < choices_.size(); ++c) {
    const Control& control = lesson_->controls[c];
    for (std::size_t i = 0; i < control.options.size(); ++i)
      if (member_of(member_of(progress, "choices"), control.label) == control.options[i].label) choices_[c] = i;
  }
  choose(0, choices_.front());
  is_at_task_ = member_of(progress, "at_task") == true;
  is_solved_ = member_of(progress, "solved") == true;
  if (member_of(progress, "tested") == true) start_test();
}

void Session::next() {
  Player& player = is_at_task_ ? run_ : slides_;
  if (player.is_at_end()) return open_task();
  player.go_to(player.position() + 1);
}

void Session::previous() {
  Player& player = is_at_task_ ? run_ : slides_;
  if (player.position() == 0)
    is_at_task_ = false;
  else
    player.go_to(player.position() - 1);
}

void Session::restart_lesson() {
  slides_ = {lesson_->walkthrough, lesson_->slides};
  is_at_task_ = false;
}

void Session::choose(std::size_t control, std::size_t option) {
  if (control >= choices_.size() || option >= lesson_->controls[control].options.size()) return;
  choices_[control] = option;
  test_ = Test::none;
  feedback_.clear();
  show_run(lesson_->values_with(choices_), "Test your settings, and then watch them run here.", false);
}

void Session::finish_test(const grading::Grade& grade) {
  if (test_ != Test::running) return;
  const bool passes = grade.result == grading::Grade::Result::pass;
  test_ = passes ? Test::passed : Test::failed;
  is_solved_ |= passes;
  feedback_ = passes ? lesson_->why : grade.sentence;
  for (std::size_t i = 0; i < choices_.size(); ++i) {
    const Option& option = lesson_->controls[i].options[choices_[i]];
    if (const std::string& reason = passes ? option.why : option.why_not; !reason.empty()) feedback_ += ' ' + reason;
  }
  show_run(grade.counterexample.value_or(lesson_->values_with(choices_)),
           passes ? "Step through a run with your settings." : "Step through the run that misses the goal.", true);
}

void Session::show_run(Json values, const std::string& opening, bool has_steps) {
  run_scenario_ = std::move(values);
  run_scenario_["title"] = lesson_->title;
  ReadResult read = read_scenario_json(run_scenario_, lesson_->name + ".json", "");
  try {
    if (!read.scenario) throw RunError(first_problem(read.problems));
    auto walkthrough =
        std::make_shared<const Walkthrough>(picture::record(std::move(*read.scenario)), stage::Telling::attempt);
    std::vector<Slide> slides = slides_of(*walkthrough, opening);
    if (!has_steps) slides.resize(1);
    run_ = {std::move(walkthrough), std::move(slides)};
  } catch (const RunError&) {
    run_ = {lesson_->walkthrough, {{.text = "These settings cannot be run together."}}};
  }
}

}  // namespace lockstep::course
