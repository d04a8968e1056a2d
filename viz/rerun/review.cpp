#include "viz/rerun/review.hpp"

#include <algorithm>
#include <mutex>

#include "lab/scenario/format/reader.hpp"

namespace lockstep::viz {

/// The exercise, read once by whichever thread needs it first.
class Reviewer::Source {
 public:
  Source(Json values, std::string file) : values_(std::move(values)), file_(std::move(file)) {}

  const std::string& file() const { return file_; }
  std::shared_ptr<const grading::Exercise> exercise() {
    const std::lock_guard lock(mutex_);
    if (!std::exchange(is_read_, true))
      if (grading::ReadExercise read = grading::read_exercise(std::move(values_), file_);
          read.exercise && problems_of_fault_model(*read.exercise).empty())
        exercise_ = std::make_shared<grading::Exercise>(std::move(*read.exercise));
    return exercise_;
  }

 private:
  std::mutex mutex_;
  Json values_;
  std::string file_;
  bool is_read_ = false;
  std::shared_ptr<const grading::Exercise> exercise_;
};

namespace {

/// Whether the two differ in more than their texts.
bool is_other_run(Json one, Json other) {
  for (const char* key : {"title", "counterexample", "question", "lesson", "exercise", "answer", "expect"}) {
    one.erase(key);
    other.erase(key);
  }
  return !Json::diff(one, other).empty();
}

Review review_of(const grading::Exercise& exercise, grading::Grade grade, const Json& version,
                 const std::string& conclusion) {
  Review review{.is_fix = exercise.is_fix, .sentence = grade.sentence};
  if (grade.result == grading::Grade::Result::pass)
    review.judgement = {Judgement::Result::mended, "You have solved the exercise. " + conclusion};
  else if (grade.counterexample)
    review.judgement.sentence = "Not solved yet. " + grade.sentence;
  else
    review.judgement.sentence = conclusion + " Not solved. " + grade.sentence;
  if (grade.counterexample && is_other_run(*grade.counterexample, version))
    review.counterexample = std::move(grade.counterexample);
  return review;
}

Json settings_as_filed(const std::vector<Change>& answer, const Json& filed, const Json& written,
                       const std::string& file) {
  const auto answered = [&](Json values) -> std::optional<Scenario> {
    for (const Change& change : answer)
      if (make_change(change, values)) return std::nullopt;
    return read_scenario_json(values, file, directory_of(file)).scenario;
  };
  Json settings = Json::object();
  for (const Change& change : answer)
    for (const std::vector<std::string>& keys :
         {std::vector<std::string>{"clients", "populations"}, {"storage", "stores"}, {"nodes"}})
      if (std::any_of(keys.begin(), keys.end(), [&](const auto& key) { return change.pointer.starts_with('/' + key); }))
        for (const std::string& key : keys) settings[key] = filed.value(key, Json());
  if (std::any_of(answer.begin(), answer.end(),
                  [](const Change& one) { return one.pointer.find("/algorithm", 1) != std::string::npos; }) &&
      filed.value("algorithm", Json()).is_object())
    settings["algorithm"] = filed["algorithm"];  // a client's own lock inherits what is spelt out here
  if (settings.contains("nodes") && !settings["nodes"].is_object()) settings.erase("nodes");  // the editor needs one
  return settings.empty() || answered(filed) == answered(written) ? Json::object() : settings;
}

}  // namespace

void use_filed_form(const ExerciseRules& rules, std::string_view pointer, const Json& original, Json& version) {
  const auto is_at_pointer = [pointer](const Change& change) { return change.pointer == pointer; };
  if (!version.is_object() || std::none_of(rules.answer.begin(), rules.answer.end(), is_at_pointer)) return;
  for (const auto& setting : rules.as_filed.items())
    if (version.value(setting.key(), Json()) != original.value(setting.key(), Json())) return;
  for (const auto& setting : rules.as_filed.items()) {
    if (setting.value().is_null())
      version.erase(setting.key());
    else
      version[setting.key()] = setting.value();
  }
}

void Reviewer::open(const std::string& file, const Json& original, std::vector<Check> baseline) {
  cancel();
  goal_writer_.cancel();
  goal_.clear();
  baseline_ = std::move(baseline);
  Json values = read_values_of_file(file).json.value_or(original);
  if (!values.is_object()) values = original;
  rules_ = {.has_fault_model = values.contains("fault_model"),
            .task = original.value("exercise", ""),
            .answer = grading::changes_in(original.value("answer", ""))};
  rules_.is_set = !rules_.task.empty() || grading::states_rules(values);
  for (const Json& pointer : values.value("may_change", Json::array()))
    if (pointer.is_string() && pointer.get<std::string>().starts_with('/') &&
        pointer.get<std::string>().find('~') == std::string::npos)
      rules_.may_change.push_back(pointer);
  rules_.as_filed = settings_as_filed(rules_.answer, values, original, file);
  source_ = std::make_shared<Source>(std::move(values), file);
}

std::shared_ptr<const grading::Exercise> Reviewer::exercise() { return rules_.is_set ? source_->exercise() : nullptr; }

void Reviewer::start(Json version, std::shared_ptr<const picture::Recording> shown) {
  review_.reset();
  grader_.order([version = std::move(version), shown = std::move(shown), source = source_, is_set = rules_.is_set,
                 baseline = baseline_](auto& desk) {
    const std::shared_ptr<const grading::Exercise> exercise = is_set ? source->exercise() : nullptr;
    if (!exercise) return desk.publish({judgement_of(baseline, shown->scenario, shown->run)});
    grading::Grade grade = grading::grade(*exercise, submission_from_values(*exercise, version, source->file()),
                                          {.should_stop = [&desk] { return desk.is_outdated(); }});
    desk.publish(review_of(*exercise, std::move(grade), version, shown->conclusion));
  });
}

void Reviewer::cancel() {
  grader_.cancel();
  review_.reset();
}

void Reviewer::ask_for_goal() {
  if (!rules_.is_set || !goal_.empty() || goal_writer_.is_busy()) return;
  goal_writer_.order([source = source_](auto& desk) {
    const std::shared_ptr<const grading::Exercise> exercise = source->exercise();
    desk.publish(exercise ? goal_sentences(*exercise, {.should_stop = [&desk] { return desk.is_outdated(); }})
                          : std::vector<std::string>{"This exercise cannot be graded."});
  });
}

void Reviewer::pump() {
  if (std::optional<Review> review = grader_.take()) review_ = std::move(review);
  if (std::optional<std::vector<std::string>> goal = goal_writer_.take()) goal_ = std::move(*goal);
}

}  // namespace lockstep::viz
