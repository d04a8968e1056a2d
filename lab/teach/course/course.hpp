// A course: a folder with course.json, which lists lessons, puzzles and assignments. docs/guides/courses.md defines the
// format.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "lab/teach/course/lesson.hpp"
#include "lab/teach/course/puzzle.hpp"

namespace lockstep::course {

struct Assignment {
  std::string name, title;
  std::string statement;  ///< Markdown
  std::string starter;    ///< Lua
  Json exercise;
  std::vector<std::string> graded;
  std::string file;  ///< of the exercise, which may have an answer
};

struct Course {
  std::string name, title, intro;
  std::vector<std::shared_ptr<const Lesson>> lessons;
  std::vector<Json> lesson_files;  ///< as read
  std::vector<Assignment> assignments;
  std::vector<std::shared_ptr<const Puzzle>> puzzles;
};

struct ReadCourse {
  std::optional<Course> course;
  std::string problems;  ///< of all its files, as people read them
};

ReadCourse read_course(const std::string& folder);

/// All that a site needs of the course, without the lessons' tests and the exercises' answers.
Json site_data_of(const Course& course);

}  // namespace lockstep::course
