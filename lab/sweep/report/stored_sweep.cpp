#include "lab/sweep/report/stored_sweep.hpp"

#include <fmt/format.h>

#include "lab/input/problem.hpp"
#include "lab/sweep/report/program_version.hpp"

namespace lockstep {
namespace {

Json without_prose(Json scenario) {
  for (const char* key : {"$schema", "title", "counterexample", "question", "source", "lesson", "exercise", "answer",
                          "expect", "goal", "may_change", "fault_model", "max_faults"}) {
    scenario.erase(key);
  }
  return scenario;
}

/// Lets a scenario be read without its files. The stand-in is never simulated or shown.
void replace_measurement_files(Json& json) {
  if (json.contains("empirical") && json["empirical"].is_object()) json["empirical"] = Json::array({"1s"});
  if (!json.is_structured()) return;
  for (Json& member : json) replace_measurement_files(member);
}

Json scenario_at(const SweepPlan& plan, const SweepPoint& point) {
  Json scenario = plan.scenario;
  for (std::size_t i = 0; i < plan.vary.size(); ++i)
    make_change({plan.vary[i].pointer, point.values[i]}, scenario, plan.lock_command);
  return scenario;
}

bool asks_for_same_points(const JournalContent& journal, const SweepPlan& plan) {
  const Json asked = json_of(plan);
  const auto same = [&](const char* key) { return journal.plan->value(key, Json()) == asked.value(key, Json()); };
  return journal.plan && journal.plan->is_object() && same("vary") && same("questions") && same("experiment") &&
         (!plan.is_experiment() || same("changes"));
}

}  // namespace

bool is_of_another_version(const JournalContent& journal) {
  return journal.lines > 0 && journal.head.version != program_version();
}

void adopt_stored_scenario(const JournalContent& journal, SweepPlan& plan) {
  std::optional<SweepPlan> stored = journal.plan ? plan_from(*journal.plan) : std::nullopt;
  if (!stored || !plan.scenario.is_object() || without_prose(stored->scenario) != without_prose(plan.scenario)) return;
  // Keys depend on the exercise, its answer and the expected numbers. Only this version can count other numbers.
  for (const std::string key : {"title", "question", "source", "lesson", "expect"}) {
    if (key == "expect" && is_of_another_version(journal)) continue;
    if (plan.scenario.contains(key)) {
      stored->scenario[key] = plan.scenario[key];
    } else {
      stored->scenario.erase(key);
    }
  }
  plan.scenario = std::move(stored->scenario);
}

bool has_same_measurements(const JournalContent& journal, const SweepPlan& plan) {
  return journal.head.behaviour == behaviour_key(plan.scenario, plan.base_directory, false);
}

StoredPoints stored_points(const JournalContent& journal, const SweepPlan& plan) {
  StoredPoints stored{points_of(plan), has_same_measurements(journal, plan)};
  if (!stored.problems.empty()) {
    SweepPoints without_files = points_of(plan, replace_measurement_files);
    if (!without_files.problems.empty()) return stored;
    stored = {std::move(without_files), false};
  }
  const bool has_keys = journal.point_keys.size() == stored.points.size() && asks_for_same_points(journal, plan);
  for (std::size_t i = 0; i < stored.points.size(); ++i) {
    SweepPoint& point = stored.points[i];
    if (has_keys) {
      if (point.key != journal.point_keys[i]) stored.settings_are_known = false;
      point.key = journal.point_keys[i];
    } else if (plan.questions.empty() && !plan.is_experiment() && !journal.batches.contains(point.key)) {
      // Release 2f03d8b did not count the numbers that a scenario expects.
      const std::string key = point_key(plan, scenario_at(plan, point), {});
      if (journal.batches.contains(key)) point.key = key;
    }
  }
  for (const SweepPoint& point : stored.points) {
    const auto found = journal.batches.find(point.key);
    if (found == journal.batches.end() || !found->second.front().tally.numbers.empty()) continue;
    for (SweepPoint& each : stored.points) each.questions.clear();
    break;
  }
  return stored;
}

std::vector<std::vector<Batch>> stored_batches(const JournalContent& journal, const std::vector<SweepPoint>& points) {
  std::vector<std::vector<Batch>> batches(points.size());
  for (std::size_t i = 0; i < points.size(); ++i)
    if (const auto found = journal.batches.find(points[i].key); found != journal.batches.end())
      batches[i] = found->second;
  return batches;
}

SweepReport stored_report(const JournalContent& journal, const SweepPlan& plan, const StoredPoints& stored,
                          const Schedule& schedule) {
  const bool is_foreign = is_of_another_version(journal);
  SweepReport report = report_of(plan, stored.points, schedule, is_foreign ? journal.head.version : LOCKSTEP_VERSION);
  report.unrecorded = journal.head.unrecorded;
  report.settings_are_known = stored.settings_are_known;
  if (is_foreign) {
    report.provenance = fmt::format(
        "These are the stored results of version {}. This version, {}, describes the settings with its own "
        "defaults and meanings, and may replay a seed differently.",
        quote(journal.head.version), quote(program_version()));
  }
  std::string unrecorded;
  for (std::size_t check = 0; check < hits_in_use(); ++check) {
    if (report.unrecorded[check]) unrecorded += (unrecorded.empty() ? "" : ", ") + hit_name(check);
  }
  if (!unrecorded.empty()) report.provenance += " That version did not record: " + unrecorded + ".";
  if (!stored.settings_are_known) {
    report.provenance +=
        std::string(is_foreign ? " " : "") +
        "A file of measurements has changed since these runs or cannot be read, so the settings are not shown.";
  }
  return report;
}

}  // namespace lockstep
