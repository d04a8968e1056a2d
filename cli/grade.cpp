// `lockstep grade`: homework, judged by the lecturer's file.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <set>

#include "cli/check.hpp"
#include "cli/common/commands.hpp"
#include "cli/common/run_options.hpp"
#include "cli/common/scenario_files.hpp"
#include "lab/input/input_log.hpp"
#include "lab/input/portable_file_stem.hpp"
#include "lab/report/output.hpp"
#include "lab/report/progress.hpp"
#include "lab/scenario/batch.hpp"
#include "lab/scenario/format/settings.hpp"
#include "lab/scenario/run_stop.hpp"
#include "lab/teach/classroom/entry_name.hpp"
#include "lab/teach/classroom/file_list.hpp"
#include "lab/teach/classroom/roster.hpp"
#include "lab/teach/grade/gradebook.hpp"
#include "lab/teach/grade/solvable.hpp"
#include "sim/kernel/ascii.hpp"

namespace lockstep {
namespace {

constexpr const char* grade_examples =
    "Examples:\n"
    "  lockstep grade assignments/1-setnx/exercise.json my-lock.lua\n"
    "  lockstep grade overrun homework/ --csv grades.csv --out counterexamples/\n"
    "  lockstep grade overrun moodle-export.zip --csv grades.csv\n"
    "\n"
    "Exit status: 0 all passed, 1 some did not, 2 a bad exercise or usage, 3 a defect of the simulator.";

struct GradeArguments {
  std::string exercise, csv, junit, out, jobs, zip_encoding;
  std::vector<std::string> submissions;
  bool explains = false;
};

class GradeCommand {
 public:
  GradeCommand(const GradeArguments& arguments, const CommandContext& context)
      : arguments_(arguments), context_(context), console_(context.console) {}

  int execute() {
    const std::shared_ptr<const grading::Exercise> exercise = read_exercise();
    if (!arguments_.zip_encoding.empty() && !grading::is_known_encoding(arguments_.zip_encoding))
      problems_.push_back("--zip-encoding: expected an encoding that `iconv -l` lists, such as CP866, found " +
                          quote(arguments_.zip_encoding));
    else if (exercise)
      *roster_ = grading::find_roster(*exercise, arguments_.submissions, arguments_.zip_encoding, problems_);
    const std::vector<grading::HandIn>& students = roster_->students;
    const std::size_t jobs = read_jobs();
    if (exercise) prepare_outputs(exercise->scenario.file);
    if (!exercise || !problems_.empty()) return finish(bad_input);

    Progress progress(console_.err, console_.err_is_terminal, students.size(), "submissions");
    const BatchEnd end = run_batch<grading::Grade>(
        students.size(), jobs,
        [exercise, roster = roster_](std::size_t i) {
          return grading::grade(*exercise, [&] { return submission_of(*exercise, roster->students[i]); });
        },
        [&](std::size_t i, grading::Grade&& grade) { add_row(*exercise, students[i], std::move(grade)); },
        {.progress = [&progress](std::size_t done) { progress.show(done); },
         .is_interrupted = context_.is_interrupted});
    progress.clear();
    console_.out << (arguments_.explains ? grading::gradebook_in_words : grading::gradebook_table)(*exercise, rows_);
    if (end == BatchEnd::interrupted) {
      console_.err << fmt::format("interrupted: {} of {} submissions were graded\n", rows_.size(), students.size());
      return interrupted;
    }
    console_.out << grading::file_list(*roster_);
    if (has_counterexamples_)
      console_.out << (arguments_.out.empty()
                           ? "\nTo save a counterexample for each failure, add --out DIR.\n"
                           : "\nCounterexamples, for run and view, are in " + quote_path(arguments_.out) + ".\n");
    write(arguments_.csv, FileKind::grades, gradebook_csv(rows_));
    write(arguments_.junit, FileKind::junit, gradebook_junit(*exercise, rows_));
    return finish(status_);
  }

 private:
  int finish(int status) const {
    for (const std::string& problem : problems_) status = refuse(console_, "grade", problem);
    return status;
  }

  std::shared_ptr<const grading::Exercise> read_exercise() const {
    const std::optional<std::string> path = find_one_scenario(arguments_.exercise, context_);
    if (!path) return nullptr;
    const RunStop long_runs(context_.is_interrupted);
    grading::ReadExercise read = grading::read_exercise(*path);
    if (read.exercise) read.problems = problems_of_fault_model(*read.exercise);
    if (read.exercise && read.problems.empty()) return std::make_shared<grading::Exercise>(std::move(*read.exercise));
    console_.err << format_problems(*path, read.problems);
    return nullptr;
  }

  std::size_t read_jobs() {
    if (arguments_.jobs.empty()) return default_jobs();
    const std::uint64_t jobs = parse_whole_number(arguments_.jobs).value_or(0);
    if (jobs < 1 || jobs > 1024)
      problems_.push_back("--jobs: expected a whole number from 1 to 1024, found " + quote(arguments_.jobs));
    return static_cast<std::size_t>(jobs);
  }

  /// Before the work, so that none of it is lost.
  void prepare_outputs(const std::string& exercise_file) {
    std::vector<std::string> inputs = roster_->disk_files;
    inputs.push_back(exercise_file);
    for (const std::string& input : inputs) note_input(input);  // submissions are read later
    note(check_outputs({{"--csv", arguments_.csv, FileKind::grades}, {"--junit", arguments_.junit, FileKind::junit}}));
    // The next grading would take the counterexamples for submissions.
    const auto holds_input = [this](const std::string& input) {
      return !grading::is_zip_name(input) &&
             is_same_file(arguments_.out, std::filesystem::absolute(input).parent_path().string());
    };
    if (!arguments_.out.empty() && std::any_of(inputs.begin(), inputs.end(), holds_input))
      problems_.push_back("--out: " + quote_path(arguments_.out) +
                          " holds the exercise or submissions; name another folder");
    if (problems_.empty()) note(prepare_output_folder("--out", arguments_.out));
  }

  /// The folder may be copied to a system on which "Ada" and "ada" are one file.
  std::string unused_file_for(const std::string& student) {
    const std::string stem = portable_file_stem(student);
    for (int copy = 1;; ++copy) {
      const std::string name = copy == 1 ? stem : fmt::format("{}-{}", stem, copy);
      std::string path = (std::filesystem::path(arguments_.out) / (name + ".json")).string();
      if (saved_.insert(lower(name)).second && !is_protected(path, FileKind::scenario)) return path;
    }
  }

  void add_row(const grading::Exercise& exercise, const grading::HandIn& hand_in, grading::Grade grade) {
    using Result = grading::Grade::Result;
    if (grade.result == Result::defect) status_ = defect;
    if (grade.result != Result::pass && status_ == as_expected) status_ = expectation_failed;
    has_counterexamples_ = has_counterexamples_ || grade.counterexample;
    std::string saved;
    if (grade.counterexample && !arguments_.out.empty()) {
      saved = unused_file_for(hand_in.student);
      // A file's name may be no UTF-8.
      note(write_scenario(saved, Json::parse(compact_text(*grade.counterexample)), exercise.scenario.file));
      note_input(saved);  // this system may take yet other names for the same one
    }
    grade.counterexample.reset();
    rows_.push_back({{hand_in.student, hand_in.answer.path}, std::move(grade), std::move(saved), hand_in.note});
  }

  void note(const std::optional<std::string>& problem) {
    if (problem) problems_.push_back(*problem);
  }

  void write(const std::string& path, FileKind kind, const std::string& content) {
    if (!path.empty()) note(write_output(path, kind, content));
  }

  const GradeArguments& arguments_;
  const CommandContext& context_;
  const Console& console_;
  std::shared_ptr<grading::Roster> roster_ = std::make_shared<grading::Roster>();  // threads may outlive an interrupt
  std::vector<grading::GradebookRow> rows_;
  std::set<std::string> saved_;
  std::vector<std::string> problems_;
  bool has_counterexamples_ = false;
  int status_ = as_expected;
};

}  // namespace

Action add_check_with_search(CLI::App& app, const CommandContext& context) {
  return add_check_with(app, context, grading::doubts_about_fault_model,
                        [](const Json& values, const std::string& file, const LockCommand& command) {
                          return plan_experiment(values, file, {.lock_command = command});
                        });
}

Action add_grade(CLI::App& app, const CommandContext& context) {
  CLI::App* command = app.add_subcommand("grade", "Grade scenarios, view files, links and Lua locks by an exercise");
  command->footer(grade_examples);
  const auto arguments = std::make_shared<GradeArguments>();
  command->add_option("EXERCISE", arguments->exercise, "The lecturer's scenario file, or a name from the catalogue")
      ->type_name("")
      ->required();
  command
      ->add_option("SUBMISSIONS", arguments->submissions,
                   "A file, folder or zip per student, or a folder or zip of these")
      ->type_name("")
      ->required();
  command->add_option("--csv", arguments->csv, "Also write the grades for a spreadsheet")->type_name("OUT.csv");
  command->add_option("--junit", arguments->junit, "Also write the grades as JUnit XML")->type_name("OUT.xml");
  command->add_option("--out", arguments->out, "Save a counterexample for each failure there")->type_name("DIR");
  command->add_flag("--explain", arguments->explains, "Print what is graded, and each reason, in a student's words");
  command
      ->add_option("--zip-encoding", arguments->zip_encoding,
                   "The encoding of names in zips that are not UTF-8, such as GBK")
      ->type_name("NAME");
  command->add_option("--jobs", arguments->jobs, "How many submissions at once (default: one per core)")
      ->type_name("N");
  return [arguments, context] { return GradeCommand(*arguments, context).execute(); };
}

}  // namespace lockstep
