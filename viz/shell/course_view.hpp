// Lesson mode in the native viewer: a course's list of lessons, and one lesson.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "lab/teach/course/course.hpp"
#include "lab/teach/course/session.hpp"
#include "viz/rerun/latest.hpp"
#include "viz/shell/panel.hpp"

namespace lockstep::viz {

class CourseView {
 public:
  /// `progress`: an earlier take_progress(), of any courses.
  void open(course::Course course, Json progress);
  bool is_open() const { return course_.has_value(); }
  /// Nothing if it has not changed since the last call.
  std::optional<Json> take_progress();
  /// Null while the list is shown.
  const course::Session* session() const { return session_ ? &*session_ : nullptr; }

  /// Remembers it if the scenario on the screen is one of the course's puzzles, and solved.
  void note_puzzle(const Model& model);
  /// After the last one, the list.
  void open_next_puzzle(Model& model);

  void take_key(Chord chord) { keys_.push_back(chord); }
  void draw(Model& model, Ui& ui, const Area& area, double seconds);
  bool is_moving() const;
  bool is_busy() const { return grader_.is_busy() || (session_ && session_->test() == course::Session::Test::running); }

 private:
  enum class Style : std::uint8_t { plain, primary, chosen };

  void open_lesson(std::size_t index);
  std::string key_of(const course::Lesson& lesson) const;
  std::string key_of(const course::Puzzle& puzzle) const;
  bool is_solved(const std::string& key) const;
  void use_keys();
  void start_test();
  void note_changes();

  /// Wraps its label. Without a `width` it is as wide as that. The pointer or the keyboard presses it.
  bool button(Ui& ui, const std::string& name, const std::string& label, Style style = Style::plain, float width = 0);
  void draw_list(Model& model, Ui& ui);
  void draw_header(Model& model, Ui& ui);
  void draw_text(Ui& ui);
  void draw_task(Ui& ui);
  void draw_player(Ui& ui);

  std::optional<course::Course> course_;
  Json progress_;
  bool has_new_progress_ = false;
  std::size_t lesson_ = 0;
  std::optional<course::Session> session_;
  bool shows_hint_ = false, shows_graded_ = false;

  std::pair<bool, std::size_t> slide_;  // that was drawn last: whether of the task, and its position
  double seconds_on_slide_ = 0;

  std::vector<Chord> keys_;
  std::string pressed_;  // by its shortcut
  int frames_to_scroll_to_end_ = 0;
  bool follows_button_ = false;

  Latest<grading::Grade> grader_;
};

}  // namespace lockstep::viz
