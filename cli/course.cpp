// `lockstep course`: checks a course for its author, or prints it for the site.
#include "lab/teach/course/course.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <filesystem>

#include "cli/common/commands.hpp"
#include "lab/report/progress.hpp"
#include "lab/report/table.hpp"
#include "lab/teach/course/session.hpp"
#include "lab/teach/grade/solvable.hpp"

namespace lockstep {
namespace {

constexpr const char* course_examples =
    "Examples:\n"
    "  lockstep course courses/locks\n"
    "  lockstep course my-course --lesson expiry\n"
    "\n"
    "To take a course: lockstep view --course [FOLDER]\n"
    "Exit status: 0 all is graded as the course says, 1 something is not, 2 a bad course or usage.";

struct CourseArguments {
  std::string folder, lesson;
  bool json = false;
};

bool is_pass(const grading::Grade& grade) { return grade.result == grading::Grade::Result::pass; }

std::string labels_of(const course::Lesson& lesson, const course::Choices& choices) {
  std::vector<std::string> labels;
  for (std::size_t i = 0; i < choices.size(); ++i) labels.push_back(lesson.controls[i].options[choices[i]].label);
  return plain(fmt::format("{}", fmt::join(labels, " | ")));
}

/// Counts through all combinations; false after the last.
bool advance(const course::Lesson& lesson, course::Choices& choices) {
  for (std::size_t i = choices.size(); i-- > 0;) {
    if (++choices[i] < lesson.controls[i].options.size()) return true;
    choices[i] = 0;
  }
  return false;
}

void print_lesson(const course::Lesson& lesson, const CommandContext& context) {
  std::ostream& out = context.console.out;
  for (const course::Slide& slide : lesson.slides)
    out << (slide.prediction ? "ask  "
            : slide.is_step  ? "     "
                             : "say  ")
        << plain(slide.is_step ? line_of(*lesson.walkthrough, slide) : slide.text) << '\n';
  out << '\n' << plain(lesson.task) << '\n';
  for (const std::string& sentence : lesson.graded) out << "- " << plain(sentence) << '\n';
  out << '\n';
  course::Choices choices(lesson.controls.size());
  do {
    const grading::Grade grade = grade_choices(lesson, choices);
    out << (is_pass(grade) ? "pass  " : "fail  ") << labels_of(lesson, choices)
        << (is_pass(grade) ? "" : ": " + plain(grade.sentence)) << '\n'
        << std::flush;
  } while (advance(lesson, choices) && !(context.is_interrupted && context.is_interrupted()));
}

/// A line for each answer that is not graded as the lesson says.
std::string faults_of(const course::Lesson& lesson) {
  std::string text;
  const auto expect = [&](const course::Choices& choices, bool should_pass, std::string_view what) {
    const grading::Grade grade = grade_choices(lesson, choices);
    if (should_pass ? is_pass(grade) : grade.result == grading::Grade::Result::fail) return;
    text += fmt::format("{}: {} ({}) {}\n", plain(lesson.name), what, labels_of(lesson, choices),
                        is_pass(grade) ? "passes" : "does not pass: " + plain(grade.reason));
  };
  expect(lesson.start, false, "changing nothing");
  for (const course::Choices& choices : lesson.right) expect(choices, true, "a right answer");
  for (const course::Choices& choices : lesson.wrong) expect(choices, false, "a wrong answer");
  if (lesson.right.empty()) text += plain(lesson.name) + ": has no \"right\" answer, so it may have no solution\n";
  return text;
}

int check_course(const course::Course& course, const CommandContext& context) {
  const Console& console = context.console;
  Progress progress(console.err, console.err_is_terminal,
                    course.lessons.size() + course.assignments.size() + course.puzzles.size(), "parts");
  std::string faults;
  std::size_t done = 0, right = 0, wrong = 0;
  for (const auto& lesson : course.lessons) {
    if (context.is_interrupted && context.is_interrupted()) return interrupted;
    faults += faults_of(*lesson);
    right += lesson->right.size();
    wrong += lesson->wrong.size();
    progress.show(++done);
  }
  for (const course::Assignment& assignment : course.assignments) {
    if (is_pass(course::grade_text(assignment.exercise, assignment.starter, "starter.lua")))
      faults += plain(assignment.name) + ": its starter passes\n";
    if (const auto exercise = grading::read_exercise(assignment.file).exercise;
        exercise && !exercise->fault_model.empty())
      for (const std::string& doubt : grading::doubts_about_fault_model(*exercise).sentences)
        faults += plain(assignment.name + ": " + doubt) + '\n';
    progress.show(++done);
  }
  for (const auto& puzzle : course.puzzles) {
    if (context.is_interrupted && context.is_interrupted()) return interrupted;
    faults += mistakes_of(*puzzle);
    progress.show(++done);
  }
  progress.clear();
  if (!faults.empty()) {
    console.out << faults;
    return 1;
  }
  console.out << fmt::format(
      "ok: {}\nLessons: {}. Changing nothing fails in each; {} right answers pass, and {} wrong ones fail.\n",
      plain(course.title), course.lessons.size(), right, wrong);
  if (!course.assignments.empty())
    console.out << fmt::format("Assignments: {}. No starter passes; try your solutions with lockstep grade.\n",
                               course.assignments.size());
  if (!course.puzzles.empty())
    console.out << fmt::format(
        "Puzzles: {}. With up to its max_faults, the search solves each, breaks each wrong fix, and no right one.\n",
        course.puzzles.size());
  return 0;
}

int run_course(const CourseArguments& arguments, const CommandContext& context) {
  if (std::error_code error; !std::filesystem::exists(arguments.folder, error))
    return refuse(context.console, "course", "there is no folder " + quote_path(arguments.folder));
  const course::ReadCourse read = course::read_course(arguments.folder);
  if (!read.course) {
    context.console.err << read.problems;
    return bad_input;
  }
  if (arguments.json) {
    context.console.out << compact_text(site_data_of(*read.course)) << '\n';
    return 0;
  }
  if (arguments.lesson.empty()) return check_course(*read.course, context);
  for (const auto& lesson : read.course->lessons)
    if (lesson->name == arguments.lesson) {
      print_lesson(*lesson, context);
      return 0;
    }
  return refuse(context.console, "course", "--lesson: the course has no lesson " + quote(arguments.lesson));
}

}  // namespace

Action add_course(CLI::App& app, const CommandContext& context) {
  const auto arguments = std::make_shared<CourseArguments>();
  CLI::App* const command = app.add_subcommand("course", "Check the lessons, puzzles and assignments of a course");
  command->footer(course_examples);
  command->add_option("FOLDER", arguments->folder, "The folder with course.json")->required()->type_name("");
  CLI::Option* const lesson =
      command
          ->add_option("--lesson", arguments->lesson, "Print a lesson's steps, and grade every setting of its controls")
          ->type_name("NAME");
  command->add_flag("--json", arguments->json, "Print the course as the site takes it, and grade nothing")
      ->excludes(lesson);
  return [arguments, &context] { return run_course(*arguments, context); };
}

}  // namespace lockstep
