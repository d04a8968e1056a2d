// From a plan to its points: each variant at each combination of the varied values, validated like a file of its own.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/variant.hpp"
#include "lab/sweep/engine/experiment_file.hpp"
#include "sim/kernel/random.hpp"

namespace lockstep {
namespace {

/// Changes are made in their order, so one that comes later can make an earlier one vain.
std::vector<std::string> overridden(const SweepPlan& plan) {
  std::vector<std::string> problems;
  for (std::size_t i = 0; i < plan.vary.size(); ++i) {
    const std::string& later = plan.vary[i].pointer;
    for (std::size_t j = 0; j < i; ++j) {
      const std::string& earlier = plan.vary[j].pointer;
      if (later == earlier) {
        problems.push_back(fmt::format("--vary {} is given twice\n", later));
      } else if (covers(later, earlier)) {
        problems.push_back(fmt::format("--vary {} overwrites what --vary {} sets; give it first\n", later, earlier));
      }
    }
    for (const Change& change : plan.changes) {
      const bool fixes_it = plan.is_experiment() && later == change.pointer && plan.vary[i].values.size() == 1 &&
                            plan.vary[i].values.front() == change.value;
      if (!covers(later, change.pointer) || fixes_it) continue;
      problems.push_back(
          change.pointer == "/seed"
              ? "--seed has no effect, because --vary /seed sets it\n"
              : fmt::format("--with {} has no effect, because --vary {} sets {}\n", change.pointer, later,
                            later == "/algorithm" ? "all of it; --vary /algorithm/name keeps the rest" : "it"));
    }
  }
  return problems;
}

/// The variant gives this setting its own value, or removes what the setting is part of.
bool is_decided_by(const VariantSpec& variant, const std::string& pointer) {
  bool is_decided = false;
  for (const auto& [own, value] : variant.overrides.items())
    is_decided |= covers(pointer, own) || (value.is_null() && covers(own, pointer));
  return is_decided;
}

class PointMaker {
 public:
  PointMaker(const SweepPlan& plan, void (*adapt)(Json&))
      : plan_(plan), adapt_(adapt), experiment_(experiment_of(plan)), has_variants_(!experiment_.variants.empty()) {
    if (!has_variants_) experiment_.variants.push_back({"", Json::object()});
    // An experiment's changes follow each variant's overrides. A plain sweep's are made already.
    for (const Change& change : plan.changes)
      if (plan.is_experiment() && change.pointer != variant_pointer && !covers("/experiment", change.pointer) &&
          std::none_of(plan.vary.begin(), plan.vary.end(),
                       [&](const auto& each) { return each.pointer == change.pointer; }))
        late_changes_.push_back(change);
    locks_differ_ = has_variants_ || std::any_of(plan.vary.begin(), plan.vary.end(), [](const Variation& variation) {
                      return covers(variation.pointer, "/algorithm/name") && variation.values.size() > 1;
                    });
  }

  SweepPoints make() {
    result_.problems = overridden(plan_);
    count_combinations();
    if (!result_.problems.empty()) return result_;
    for (const VariantSpec& variant : experiment_.variants) add_variant(variant);
    if (wrong_points_ > problems_shown)
      result_.problems.push_back(fmt::format("... and {} more points with problems\n", wrong_points_ - problems_shown));
    if (result_.problems.empty()) refuse_unused_settings();
    ask_questions();
    return std::move(result_);
  }

 private:
  static constexpr std::size_t problems_shown = 5;

  void count_combinations() {
    const std::size_t most = plan_.is_experiment() ? experiment_points_max : points_max;
    std::vector<std::size_t> factors;
    if (has_variants_) factors.push_back(experiment_.variants.size());
    for (const Variation& variation : plan_.vary) {
      factors.push_back(variation.values.size());
      combinations_ = std::min(combinations_ * variation.values.size(), most + 1);
    }
    if (combinations_ * experiment_.variants.size() > most)
      result_.problems.push_back(fmt::format("{}: expected at most {} points, found {}\n",
                                             plan_.is_experiment() ? plan_.file + ": /experiment" : "--vary", most,
                                             fmt::join(factors, " x ")));
  }

  ReadResult read(const Json& json) const {
    Json adapted;
    if (adapt_ != nullptr) adapt_(adapted = json);
    return read_scenario_json(adapt_ != nullptr ? adapted : json, plan_.file, plan_.base_directory, plan_.lock_command);
  }

  std::string place_of(const VariantSpec& variant) const {
    return has_variants_ ? plan_.file + ", variant " + quote(variant.name) : plan_.file;
  }

  void add_variant(const VariantSpec& variant) {
    Json json = plan_.scenario;
    SweepPoint common{.variant = variant.name};
    if (plan_.is_experiment()) remove_experiment(json);
    for (const Change& change : plan_.changes)
      if (!plan_.is_experiment() || covers("/experiment/variants", change.pointer)) common.changes.push_back(change);
    if (has_variants_) {
      AppliedChanges applied = apply_variant(variant.overrides, json, plan_.lock_command);
      for (Problem& problem : read(json).problems) applied.problems.push_back(std::move(problem));
      if (!applied.problems.empty())
        return result_.problems.push_back(format_problems(place_of(variant), applied.problems));
      common.changes.push_back({std::string(variant_pointer), variant.name});
      common.not_applying = std::move(applied.removed);
    }
    for (std::size_t number = 0; number < combinations_; ++number) add_point(variant, number, common, json);
  }

  /// Makes those of the changes that apply, and notes the others in the point.
  std::vector<Problem> make_changes(const VariantSpec& variant, const std::vector<Change>& changes, SweepPoint& point,
                                    Json& json) {
    std::vector<Problem> problems;
    const Json before = locks_differ_ ? json : Json();
    for (std::size_t i = 0; i < changes.size(); ++i) {
      const Change& change = changes[i];
      if (i >= late_changes_.size() && is_decided_by(variant, change.pointer)) {
        point.not_applying.push_back(change.pointer);
      } else if (const std::optional<Problem> problem = make_change(change, json, plan_.lock_command)) {
        (has_variants_ ? impossible_ : problems).push_back(*problem);
        if (has_variants_) point.not_applying.push_back(change.pointer);
      } else {
        point.changes.push_back(change);
      }
    }
    // A given setting need not apply to each of several locks, but it must apply to the only one.
    for (const std::string& foreign :
         locks_differ_ ? remove_foreign_settings(json) : remove_inherited_settings(changes, json)) {
      std::erase_if(point.changes, [&](const Change& change) { return covers(foreign, change.pointer); });
      const auto sets_it = [&](const Change& change) { return covers(change.pointer, foreign); };
      if (!locks_differ_ || before.contains(Json::json_pointer(foreign)) ||
          std::any_of(point.changes.begin(), point.changes.end(), sets_it))
        point.changes.push_back({foreign, nullptr});
      if (std::count(point.not_applying.begin(), point.not_applying.end(), foreign) == 0)
        point.not_applying.push_back(foreign);
    }
    for (const Change& change : point.changes)
      if (std::count(point.not_applying.begin(), point.not_applying.end(), change.pointer) == 0)
        used_.insert(change.pointer);
    return problems;
  }

  void add_point(const VariantSpec& variant, std::size_t number, SweepPoint point, Json json) {
    std::vector<Change> changes = late_changes_;
    std::size_t stride = combinations_;
    for (const Variation& variation : plan_.vary) {
      stride /= variation.values.size();
      const std::size_t index = number / stride % variation.values.size();
      point.indices.emplace_back(index);
      point.values.push_back(variation.values[index]);
      changes.push_back({variation.pointer, variation.values[index]});
    }
    std::vector<Problem> problems = make_changes(variant, changes, point, json);
    std::vector<std::string> settings;
    for (std::size_t i = 0; i < plan_.vary.size(); ++i) {
      const auto hides_it = [&](const std::string& pointer) { return covers(pointer, plan_.vary[i].pointer); };
      if (!plan_.is_experiment() || std::none_of(point.not_applying.begin(), point.not_applying.end(), hides_it)) {
        settings.push_back(text_of(Change{plan_.vary[i].pointer, point.values[i]}));
        continue;
      }
      if (point.indices[i] != 0U) return;  // one point stands for all values
      point.indices[i].reset();
      point.values[i] = nullptr;
    }
    point.label = settings.empty() ? "the scenario" : fmt::to_string(fmt::join(settings, ", "));
    ReadResult made = problems.empty() ? read(json) : ReadResult{std::nullopt, problems};
    if (!made.scenario) {
      if (plan_.is_experiment() && std::count(said_.begin(), said_.end(), made.problems) > 0) return;
      if (++wrong_points_ > problems_shown) return;
      std::string place = place_of(variant);
      if (!plan_.vary.empty()) place += fmt::format(", point {} of {} ({})", number + 1, combinations_, point.label);
      said_.push_back(made.problems);
      return result_.problems.push_back(format_problems(place, made.problems));
    }
    if (wrong_points_ > 0) return;
    point.scenario = std::move(*made.scenario);
    if (has_variants_) point.label = variant.name + (settings.empty() ? "" : ", " + point.label);
    point.key = behaviour_key(json, plan_.base_directory, true);
    result_.points.push_back(std::move(point));
  }

  /// A setting that applies nowhere is a mistake, unless --variant has left out those to which it applies.
  void refuse_unused_settings() {
    std::vector<std::string> pointers;
    for (const Change& change : late_changes_) pointers.push_back(change.pointer);
    if (std::none_of(plan_.changes.begin(), plan_.changes.end(),
                     [&](const auto& each) { return each.pointer == variant_pointer; }))
      for (const Variation& variation : plan_.vary) pointers.push_back(variation.pointer);
    std::vector<Problem> problems;
    for (const std::string& pointer : pointers) {
      if (used_.contains(pointer)) continue;
      const auto why = std::find_if(impossible_.begin(), impossible_.end(),
                                    [&](const auto& each) { return each.pointer == pointer; });
      const char* reason =
          has_variants_ ? "applies to no variant: each lacks it or sets it itself" : "applies to none of these locks";
      problems.push_back(why != impossible_.end() ? *why : Problem{pointer, "", reason, ""});
    }
    if (!problems.empty()) result_.problems.push_back(format_problems(plan_.file, problems));
  }

  /// It is enough that one point has the metric: "busy.n5" has no value with one server.
  ParsedNumberQuestion parse_anywhere(const std::string& text) const {
    ParsedNumberQuestion parsed;
    for (const SweepPoint& point : result_.points)
      if (parsed = parse_question(text, point.scenario); parsed.question) break;
    return parsed;
  }

  /// In the order: the file's metrics, those of --estimate, the bounds that are expected.
  void ask_questions() {
    if (result_.points.empty()) return;
    std::vector<ExperimentSpec::Question> asked = experiment_.metrics;
    for (const std::string& text : plan_.questions) asked.push_back({text, ""});
    asked.insert(asked.end(), experiment_.bounds.begin(), experiment_.bounds.end());
    std::vector<NumberQuestion> questions;
    std::vector<Problem> problems;
    for (const auto& [text, place] : asked) {
      ParsedNumberQuestion parsed =
          plan_.is_experiment() ? parse_anywhere(text) : parse_question(text, result_.points.front().scenario);
      if (parsed.question)
        questions.push_back(std::move(*parsed.question));
      else if (place.empty())
        result_.problems.push_back("--estimate: " + parsed.error + "\n");
      else
        problems.push_back({place, "", parsed.error, ""});
    }
    if (!problems.empty()) result_.problems.push_back(format_problems(plan_.file, problems));
    for (SweepPoint& point : result_.points) {
      for (const NumberQuestion& question : questions)
        if (plan_.is_experiment() || known_metric(question.metric, point.scenario)) point.questions.push_back(question);
      for (NumberQuestion& question : questions_of(point.scenario)) point.questions.push_back(std::move(question));
      point.needs = needs_of(experiment_.figures);
      if (const FigureNeeds& needs = point.needs; needs.any())
        point.key = to_hex(random::hash(fmt::format("{} {} {} {}", point.key, fmt::join(needs.over_time, " "),
                                                    needs.wait_distribution, needs.grants_per_client)));
      point.key = key_with_questions(plan_, point.key, point.questions);
    }
  }

  const SweepPlan& plan_;
  void (*adapt_)(Json&);
  ExperimentSpec experiment_;
  bool has_variants_, locks_differ_ = false;
  std::vector<Change> late_changes_;
  std::size_t combinations_ = 1, wrong_points_ = 0;
  std::set<std::string> used_;
  std::vector<Problem> impossible_;  // changes that some variant has no place for
  std::vector<std::vector<Problem>> said_;
  SweepPoints result_;
};

}  // namespace

SweepPoints points_of(const SweepPlan& plan) { return points_of(plan, nullptr); }

SweepPoints points_of(const SweepPlan& plan, void (*adapt)(Json& scenario)) { return PointMaker(plan, adapt).make(); }

}  // namespace lockstep
