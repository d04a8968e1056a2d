// An explanation as sentences, commands and JSON.
#include <fmt/format.h>

#include "sim/analysis/index/wording.hpp"
#include "sim/study/counterexample/explain.hpp"

namespace lockstep {
namespace {

struct EffectWords {
  std::string_view name, title;
};
constexpr EffectWords effect_words[] = {
    {"no_violation", "no violation"},
    {"others_remain", "this failure is gone, others remain"},
    {"data_intact", "data intact, but still a violation"},
    {"other_failure", "fails in another way"},
    {"nobody_acquires", "inconclusive, nobody acquires the lock"},
    {"fault_missed", "inconclusive, the fault no longer strikes"},
    {"coincidental", "inconclusive, it only sidesteps this schedule"},
    {"postponed", "fails later, in a longer run"},
    {"check_too_early", "fails if the pause comes between check and write"},
    {"still_fails", "still fails"},
};
static_assert(std::size(effect_words) == static_cast<std::size_t>(Effect::still_fails) + 1);

void add_alternatives(std::string& text, std::string_view opening, const std::vector<std::string>& clauses) {
  if (clauses.empty()) return;
  text += fmt::format("{}{} {}", text.empty() ? "" : " ", opening, clauses.front());
  for (std::size_t i = 1; i < clauses.size(); ++i) text += (i + 1 == clauses.size() ? ", or " : ", ") + clauses[i];
  text += '.';
}

}  // namespace

std::string_view name_of(Effect effect) { return effect_words[static_cast<std::size_t>(effect)].name; }
std::string_view title_of(Effect effect) { return effect_words[static_cast<std::size_t>(effect)].title; }

double number_of(Quantity quantity, std::int64_t steps) {
  const auto number = static_cast<double>(steps);
  return quantity == Quantity::duration ? number * 1000 : quantity == Quantity::factor ? number / 1000 : number;
}

std::string amount_text(Quantity quantity, std::int64_t steps) {
  if (quantity == Quantity::duration) return exports::exact_length(std::chrono::microseconds(steps));
  return quantity == Quantity::drift ? fmt::format("{} ppm", steps) : fmt::format("{}x", number_of(quantity, steps));
}

std::string threshold_text(const Threshold& threshold) {
  const std::int64_t size = std::abs(threshold.passes);
  const std::string_view direction = threshold.quantity != Quantity::drift ? ""
                                     : threshold.fails < 0                 ? " slow"
                                                                           : " fast";
  return fmt::format("{} is {} {}{}", threshold.subject, size < std::abs(threshold.fails) ? "at most" : "at least",
                     amount_text(threshold.quantity, size), direction);
}

std::string summary_of(const Explanation& explanation) {
  std::vector<std::string> prevents, protects, useless, different, inconclusive;
  bool has_ttl_threshold = false;
  for (const Threshold& threshold : explanation.thresholds) {
    if (threshold.passing.effect > Effect::others_remain) continue;
    prevents.push_back("if " + threshold_text(threshold));
    has_ttl_threshold = has_ttl_threshold || threshold.pointer == "/algorithm/ttl";
  }
  for (const Experiment& remedy : explanation.remedies) {
    if (has_ttl_threshold && remedy.changes.front().pointer == "/algorithm/ttl") continue;
    if (helps(remedy.effect)) (remedy.effect == Effect::data_intact ? protects : prevents).push_back(remedy.what);
    if (remedy.effect == Effect::postponed || remedy.effect == Effect::still_fails)
      useless.push_back(remedy.what);
    else if (!helps(remedy.effect))
      (remedy.effect == Effect::other_failure ? different : inconclusive).push_back(remedy.what);
  }
  const bool has_remedy = !prevents.empty() || !protects.empty();
  std::string text;
  if (!has_remedy && explanation.is_complete)
    text = explanation.remedies.empty() ? "No remedy was tried: none of the known ones fits this lock and cause."
                                        : "No remedy was found among those tried.";
  add_alternatives(text, "It does not happen", prevents);
  add_alternatives(text, "The data stays intact", protects);
  add_alternatives(text, "It still happens", useless);
  if (has_remedy || !explanation.is_complete) return text;
  add_alternatives(text, "It fails in another way", different);
  add_alternatives(text, "The result is inconclusive", inconclusive);
  text += " A different lock or a restructured client program may still help.";
  return text;
}

std::string command_of(const Experiment& experiment, const std::string& run_command) {
  std::string command = run_command;
  for (const Change& change : experiment.changes) command += " --with " + shell_word(text_of(change));
  return command;
}

Json to_json(const Explanation& explanation, const std::string& run_command) {
  const auto one = [&](const Experiment& experiment) {
    return Json{{"what", experiment.what},
                {"effect", name_of(experiment.effect)},
                {"violated", check_names(experiment.violated)},
                {"command", command_of(experiment, run_command)}};
  };
  const Failure& failure = explanation.failure;
  Json json{{"check", name_of(failure.check)},
            {"mechanism", name_of(failure.mechanism)},
            {"checks", check_names(failure.checks)},
            {"cause", failure.cause},
            {"summary", summary_of(explanation)},
            {"without_fault", Json::array()},
            {"thresholds", Json::array()},
            {"remedies", Json::array()},
            {"runs", explanation.runs},
            {"complete", explanation.is_complete}};
  for (const Experiment& experiment : explanation.without_fault) json["without_fault"].push_back(one(experiment));
  for (const Experiment& experiment : explanation.remedies) json["remedies"].push_back(one(experiment));
  for (const Threshold& threshold : explanation.thresholds) {
    Json entry{{"pointer", threshold.pointer}};
    for (const auto& [name, steps] : {std::pair<std::string, std::int64_t>("passes", threshold.passes),
                                      {"fails", threshold.fails},
                                      {"sampled_to", threshold.sampled_to}}) {
      if (threshold.quantity == Quantity::duration)
        entry[name + "_ns"] = steps * 1000;
      else if (threshold.quantity == Quantity::drift)
        entry[name + "_ppm"] = steps;
      else
        entry[name + "_times"] = number_of(threshold.quantity, steps);
    }
    entry["passing"] = one(threshold.passing);
    entry["failing"] = one(threshold.failing);
    entry["exception"] = threshold.exception ? one(*threshold.exception) : Json();
    json["thresholds"].push_back(std::move(entry));
  }
  return json;
}

}  // namespace lockstep
