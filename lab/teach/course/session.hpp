// A student's work on one lesson. The native view and the web page both show this, and keep nothing of their own.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "lab/teach/course/lesson.hpp"
#include "lab/teach/grade/grade.hpp"

namespace lockstep::course {

/// The grade of `lockstep grade` for a file with this text. Throws nothing.
grading::Grade grade_text(const Json& exercise, std::string_view text, const std::string& file_name,
                          const grading::GradeOptions& options = {});
grading::Grade grade_choices(const Lesson& lesson, const Choices& choices, const grading::GradeOptions& options = {});

class Session {
 public:
  enum class Test : std::uint8_t { none, running, passed, failed };

  /// `progress`: an earlier progress(). What does not fit the lesson any more is left out.
  explicit Session(std::shared_ptr<const Lesson> lesson, const Json& progress = {});
  /// A stored format: lab/teach/README.md.
  Json progress() const;

  const std::shared_ptr<const Lesson>& lesson() const { return lesson_; }
  bool is_at_task() const { return is_at_task_; }
  /// Of the lesson; at the task, of the run that was tested.
  const Player& player() const { return is_at_task_ ? run_ : slides_; }
  /// The scenario that the player shows.
  const Json& scenario() const { return is_at_task_ ? run_scenario_ : lesson_->scenario; }
  const Choices& choices() const { return choices_; }
  Test test() const { return test_; }
  /// Why the test passed or failed.
  const std::string& feedback() const { return feedback_; }
  bool is_solved() const { return is_solved_; }

  /// After the lesson's last slide comes the task.
  void next();
  void previous();
  void answer(std::size_t option) { slides_.answer(option); }
  void open_task() { is_at_task_ = true; }
  /// From time zero, and with its predictions open again.
  void restart_lesson();
  void choose(std::size_t control, std::size_t option);

  /// Grading takes time, so it is the caller's to do: see grade_choices().
  void start_test() { test_ = Test::running; }
  /// Ignored unless a test is running.
  void finish_test(const grading::Grade& grade);

 private:
  void restore(const Json& progress);
  void show_run(Json values, const std::string& opening, bool has_steps);

  std::shared_ptr<const Lesson> lesson_;
  Player slides_, run_;
  Json run_scenario_;
  Choices choices_;
  bool is_at_task_ = false, is_solved_ = false;
  Test test_ = Test::none;
  std::string feedback_;
};

}  // namespace lockstep::course
