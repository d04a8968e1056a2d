#include "sim/study/grade/grade.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/analysis/waits.hpp"
#include "sim/kernel/defect.hpp"
#include "sim/lua/step_budget.hpp"
#include "sim/story/format/settings.hpp"
#include "sim/story/format/write.hpp"
#include "sim/study/exercise/assessment.hpp"
#include "sim/study/explore/explore.hpp"

namespace lockstep::grading {
namespace {

constexpr std::uint64_t runs_with_one_fault = 200'000, runs_with_two_faults = 1'000'000;
/// A search may make all its runs if the first takes at most this fraction of the events allowed, and else fewer.
constexpr std::uint64_t usual_events_divisor = 40;
/// A submission may take so many Lua steps, and so many more for each run of its searches.
constexpr std::uint64_t lua_steps_at_first = 100'000'000, lua_steps_per_run = 10'000;

explore::Options search_options(const Exercise& exercise, std::vector<std::string>& problems) {
  explore::Options options;
  options.menu = explore::parse_menu(exercise.fault_model, problems);
  options.max_faults = exercise.max_faults;
  options.events_max = exercise.events_max;
  options.finishes = false;  // shrinking would run the student's lock without these bounds
  options.compares = false;
  return options;
}

/// For the student, so without the answer.
Json counterexample_of(Scenario scenario) {
  scenario.title = "Counterexample for " + scenario.name;
  scenario.question = scenario.lesson = scenario.exercise = scenario.answer = "";
  scenario.expect = {};
  return to_json(scenario);
}

class Grader {
 public:
  explicit Grader(const Exercise& exercise) : exercise_(exercise) {}

  Grade grade(const std::string& path) {
    const DefectsThrow defects_throw;
    try {
      submission_ = read_submission(exercise_, path);
      if (submission_.scenario)
        judge(*submission_.scenario);
      else
        reject(Grade::Result::error, submission_.problem, nullptr);
    } catch (const std::exception& error) {
      const bool is_students = dynamic_cast<const RunError*>(&error) != nullptr;
      reject(is_students ? Grade::Result::error : Grade::Result::defect, error.what(),
             submission_.scenario ? &*submission_.scenario : nullptr);
    }
    // The run that was cut short says nothing about the lock, and would not fail if it were replayed.
    if (lua_steps_.is_exceeded()) {
      grade_.counterexample = {};
      reject(Grade::Result::error,
             fmt::format("the lock computes too much: over {} million Lua steps in all, plus {} per run",
                         lua_steps_at_first / 1'000'000, lua_steps_per_run),
             nullptr);
    }
    return std::move(grade_);
  }

 private:
  void reject(Grade::Result result, std::string reason, const Scenario* shown_by) {
    grade_.result = result;
    grade_.reason = std::move(reason);
    if (shown_by != nullptr) grade_.counterexample = counterexample_of(*shown_by);
  }

  void judge(const Scenario& scenario) {
    std::string objection = objection_to_changes(exercise_, submission_.values, scenario);
    if (!objection.empty()) return reject(Grade::Result::fail, objection, nullptr);
    grade_.runs = 1;
    const Run first = run(scenario, {.events_max = exercise_.events_max});
    objection = objection_to_run(exercise_, scenario, first);
    if (!objection.empty()) {
      const std::optional<analysis::NoProgress> blocked = analysis::find_no_progress(scenario);
      return reject(Grade::Result::fail, objection,
                    blocked && blocked->what == objection ? &blocked->scenario : &scenario);
    }
    if (exercise_.fault_model.empty()) return;

    const std::uint64_t usual_events = exercise_.events_max / usual_events_divisor;
    runs_max_ = (exercise_.max_faults == 1 ? runs_with_one_fault : runs_with_two_faults) * usual_events /
                std::max(usual_events, first.counters.events);
    CheckSet safety, waits;
    for (const Check check : exercise_.goal.never)
      (analysis::is_wait(check) ? waits : safety).set(static_cast<std::size_t>(check));
    if (safety.any()) search(scenario, safety, safety);
    // Asked for by name, a wait would count even while the only server is down.
    if (waits.any() && grade_.result == Grade::Result::pass) search(scenario, {}, waits);
  }

  /// The violation, and the faults that the search has added.
  std::string reason_for(const explore::Finding& finding, const Scenario& submitted, const CheckSet& forbidden) const {
    std::string reason = finding.failure.cause;
    for (const Violation& one : run(finding.scenario, {.events_max = exercise_.events_max}).violations) {
      if (!(finding.failure.checks & forbidden)[static_cast<std::size_t>(one.check)]) continue;
      reason = violation_text(one);
      break;
    }
    const std::vector<std::string> faults = fault_texts(finding.scenario);
    for (std::size_t i = submitted.faults.size(); i < faults.size(); ++i) reason += " (fault " + faults[i] + ")";
    for (const std::string& change : explore::timing_changes(finding.scenario, submitted))
      reason += " (" + change + ")";
    return reason;
  }

  void search(const Scenario& scenario, const CheckSet& asked, const CheckSet& forbidden) {
    const auto violation_in = [&forbidden](const explore::Result& result) {
      return std::find_if(result.findings.begin(), result.findings.end(), [&forbidden](const explore::Finding& one) {
        return !one.only_blocks && (one.failure.checks & forbidden).any();
      });
    };
    std::vector<std::string> checked_before;
    explore::Options options = search_options(exercise_, checked_before);
    options.checks = asked;
    bool is_decided = false;
    std::uint64_t runs_counted = 0;
    options.should_stop = [&] { return is_decided || lua_steps_.is_exceeded(); };
    options.progress = [&](const explore::Result& so_far) {
      lua_steps_.add((so_far.runs() - runs_counted) * lua_steps_per_run);
      runs_counted = so_far.runs();
      is_decided =
          violation_in(so_far) != so_far.findings.end() || !so_far.incidents.empty() || so_far.runs() > runs_max_;
    };
    const explore::Result result = explore::search(scenario, options);
    grade_.runs += result.runs();
    if (const auto found = violation_in(result); found != result.findings.end()) {
      reject(Grade::Result::fail, reason_for(*found, scenario, forbidden), &found->scenario);
    } else if (!result.incidents.empty()) {
      const explore::Incident& incident = result.incidents.front();
      reject(incident.is_defect ? Grade::Result::defect : Grade::Result::error, "with a fault: " + incident.what,
             &incident.scenario);
    } else if (!result.is_complete(exercise_.max_faults)) {
      reject(Grade::Result::error, fmt::format("the search is not complete after {} runs", result.runs()), nullptr);
    }
  }

  const Exercise& exercise_;
  Submission submission_;
  std::uint64_t runs_max_ = 0;                   // of one search
  LuaStepBudget lua_steps_{lua_steps_at_first};  // searches stay on this thread
  Grade grade_;
};

}  // namespace

std::vector<Problem> problems_of_fault_model(const Exercise& exercise) {
  if (exercise.fault_model.empty()) return {};
  std::vector<std::string> sentences;
  explore::Options options = search_options(exercise, sentences);
  options.max_faults = 0;
  options.timing = explore::fixed_timing;
  if (sentences.empty() && explore::search(exercise.scenario, options).menu.empty())
    sentences.emplace_back("none of these faults fits the scenario");
  std::vector<Problem> problems;
  problems.reserve(sentences.size());
  for (std::string& sentence : sentences) problems.push_back({"/fault_model", "", std::move(sentence), ""});
  return problems;
}

Grade grade(const Exercise& exercise, const std::string& path) { return Grader(exercise).grade(path); }

}  // namespace lockstep::grading
