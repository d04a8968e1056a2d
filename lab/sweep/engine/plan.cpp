#include "lab/sweep/engine/plan.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/input/file_reading.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "lab/scenario/program_name.hpp"
#include "lab/sweep/engine/seeds.hpp"
#include "lab/scenario/value_list.hpp"
#include "lab/scenario/variant.hpp"
#include "lab/sweep/engine/experiment_file.hpp"

namespace lockstep {
namespace {

std::uint64_t hash_of_file(const std::string& path) { return random::hash(read_bytes(path).bytes); }

/// Every {"empirical": {"file": ..}} in it adds the bytes of that file to the hash.
void add_measured_files(const Json& json, const std::string& base_directory, std::uint64_t& hash) {
  if (json.is_object()) {
    const auto empirical = json.find("empirical");
    if (empirical != json.end() && empirical->is_object()) {
      const auto file = empirical->find("file");
      if (file != empirical->end() && file->is_string()) {
        const std::string name = file->get<std::string>();
        hash = random::mix(hash ^ hash_of_file(base_directory.empty() ? name : base_directory + "/" + name));
      }
    }
  }
  if (!json.is_structured()) return;
  for (const Json& member : json) add_measured_files(member, base_directory, hash);
}

Json json_of(const std::vector<Change>& changes) {
  Json list = Json::array();
  for (const Change& change : changes) list.push_back({{"pointer", change.pointer}, {"value", change.value}});
  return list;
}

bool has(const Json& json, const char* key, bool (Json::*is)() const noexcept) {
  const auto at = json.find(key);
  return at != json.end() && ((*at).*is)();
}

}  // namespace

std::string hit_name(std::size_t hit) {
  if (hit == any_check) return "any";
  return hit == data_check ? "data" : std::string(name_of(static_cast<Check>(hit)));
}

std::string hit_title(std::size_t hit) {
  if (hit == any_check) return "any violation";
  return hit == data_check ? "data corrupted" : std::string(title_of(static_cast<Check>(hit)));
}

std::optional<std::size_t> hit_named(std::string_view name) {
  if (name == "any" || name == "p" || name == "any violation" || name == "any_violation") return any_check;
  if (name == "data" || name == "data corrupted" || name == "data_corrupted") return data_check;
  const std::optional<Check> check = check_named(name);
  if (!check) return std::nullopt;
  return static_cast<std::size_t>(*check);
}

Json json_of(const SweepPlan& plan) {
  Json vary = Json::array();
  for (const Variation& variation : plan.vary) vary.push_back(variation.text);
  Json json = {{"file", plan.file},
               {"base_directory", plan.base_directory},
               {"scenario", plan.scenario},
               {"vary", vary},
               {"changes", json_of(plan.changes)},
               {"runs", plan.runs},
               {"hit", hit_name(plan.hit)},
               {"confidence", plan.confidence}};
  if (!plan.questions.empty()) json["questions"] = plan.questions;
  if (plan.is_experiment()) json["experiment"] = plan.experiment;
  if (plan.until) json["until_ns"] = plan.until->count();
  if (plan.rules.width) json["width"] = {{"value", *plan.rules.width}, {"relative", plan.rules.width_is_relative}};
  if (plan.rules.hits) json["hits"] = *plan.rules.hits;
  if (plan.rules.claim) json["claim"] = plan.rules.claim->text;
  return json;
}

std::optional<SweepPlan> plan_from(const Json& json) {
  if (!json.is_object()) return std::nullopt;
  const bool complete = has(json, "file", &Json::is_string) && has(json, "base_directory", &Json::is_string) &&
                        has(json, "scenario", &Json::is_object) && has(json, "vary", &Json::is_array) &&
                        has(json, "changes", &Json::is_array) && has(json, "runs", &Json::is_number_unsigned) &&
                        has(json, "hit", &Json::is_string) && has(json, "confidence", &Json::is_number);
  if (!complete) return std::nullopt;
  SweepPlan plan;
  plan.file = json["file"].get<std::string>();
  plan.base_directory = json["base_directory"].get<std::string>();
  plan.scenario = json["scenario"];
  plan.experiment = json.value("experiment", Json());
  plan.runs = json["runs"].get<std::uint64_t>();
  plan.confidence = json["confidence"].get<double>();
  const std::optional<std::size_t> hit = hit_named(json["hit"].get<std::string>());
  if (!hit) return std::nullopt;
  plan.hit = *hit;
  for (const Json& text : json["vary"]) {
    ParsedVariation parsed = parse_variation(text.is_string() ? text.get<std::string>() : "");
    if (!parsed.variation) return std::nullopt;
    plan.vary.push_back(std::move(*parsed.variation));
  }
  for (const Json& change : json["changes"]) {
    if (!change.is_object() || !has(change, "pointer", &Json::is_string) || !change.contains("value"))
      return std::nullopt;
    plan.changes.push_back(Change{change["pointer"].get<std::string>(), change["value"]});
  }
  if (has(json, "questions", &Json::is_array))
    for (const Json& text : json["questions"])
      if (text.is_string()) plan.questions.push_back(text.get<std::string>());
  if (has(json, "until_ns", &Json::is_number_integer)) plan.until = Duration(json["until_ns"].get<std::int64_t>());
  if (has(json, "width", &Json::is_object)) {
    const Json& width = json["width"];
    if (!has(width, "value", &Json::is_number) || !has(width, "relative", &Json::is_boolean)) return std::nullopt;
    plan.rules.width = width["value"].get<double>();
    plan.rules.width_is_relative = width["relative"].get<bool>();
  }
  if (has(json, "hits", &Json::is_number_unsigned)) plan.rules.hits = json["hits"].get<std::uint64_t>();
  if (has(json, "claim", &Json::is_string)) {
    plan.rules.claim = parse_claim(json["claim"].get<std::string>());
    if (!plan.rules.claim) return std::nullopt;
  }
  return plan;
}

std::string behaviour_key(const Json& scenario, const std::string& base_directory, bool with_seed) {
  Json behaviour = scenario;
  if (behaviour.is_object()) {
    for (const char* key : {"$schema", "title", "counterexample", "question", "source", "lesson", "expect"}) behaviour.erase(key);
    if (!with_seed) behaviour.erase("seed");
  }
  std::uint64_t hash = random::hash(compact_text(behaviour));
  add_measured_files(behaviour, base_directory, hash);
  return to_hex(hash);
}

std::string point_key(const SweepPlan& plan, const Json& scenario, const std::vector<NumberQuestion>& questions) {
  return key_with_questions(plan, behaviour_key(scenario, plan.base_directory, true), questions);
}

std::string key_with_questions(const SweepPlan& plan, std::string key, const std::vector<NumberQuestion>& questions) {
  // Runs of which other numbers were kept are of no use.
  for (const NumberQuestion& question : questions) key = to_hex(random::mix(random::hash(key) ^ random::hash(question.text)));
  if (plan.until) key = to_hex(random::mix(random::hash(key) ^ static_cast<std::uint64_t>(plan.until->count())));
  if (plan.is_experiment()) key = to_hex(random::mix(random::hash(key)));  // stored journals have such keys
  return key;
}

std::string command_of(const SweepPlan& plan) {
  std::string text = program_name() + " sweep " + shell_word(plan.file) + lock_command_flag(plan.lock_command) + fmt::format(" --runs {}", plan.runs);
  for (const Change& change : plan.changes) text += flag_of(change);
  const std::vector<Variation> of_file = experiment_of(plan).parameters;
  for (const Variation& variation : plan.vary)
    if (std::none_of(of_file.begin(), of_file.end(), [&](const auto& each) { return each.text == variation.text; })) text += " --vary " + shell_word(variation.text);
  for (const std::string& question : plan.questions) text += " --estimate " + shell_word(question);
  if (plan.until) text += " --until " + format_duration(*plan.until);
  if (plan.hit != any_check) text += " --check " + hit_name(plan.hit);
  if (plan.confidence != 0.95) text += fmt::format(" --confidence {}", plan.confidence);
  const StoppingRules& rules = plan.rules;
  if (rules.width)
    text += rules.width_is_relative ? fmt::format(" --until-width {:.10g}%", *rules.width * 100)
                                    : fmt::format(" --until-width {}", *rules.width);
  if (rules.hits) text += fmt::format(" --until-hits {}", *rules.hits);
  if (rules.claim) text += " --decide " + shell_word("p " + rules.claim->text);
  return text;
}

std::string changes_of(const SweepPoint& point) {
  std::string text;
  for (const Change& change : point.changes)
    if (change.pointer != "/seed") text += flag_of(change);
  return text;
}

std::string replay_command(const SweepPlan& plan, const SweepPoint& point, std::uint64_t replication,
                           std::string_view command) {
  std::string text = program_name() + fmt::format(" {} {}", command, shell_word(plan.file)) + lock_command_flag(plan.lock_command) + changes_of(point);
  if (plan.until) text += " --until " + format_duration(*plan.until);
  return text + fmt::format(" --seed {}", replication_seed(point.scenario.seed, replication));
}

}  // namespace lockstep
