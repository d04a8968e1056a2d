#include "lab/teach/classroom/candidates.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <filesystem>
#include <set>

#include "algorithms/user/user_locks.hpp"
#include "lab/scenario/format/counterexample.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/settings.hpp"
#include "lab/scenario/link/link.hpp"
#include "lab/teach/classroom/saved_views.hpp"

namespace lockstep::grading {
namespace {

enum class Likelihood : std::uint8_t { none, other_json, starter, aside, answer };

/// A scenario, or a view file with one.
bool holds_counterexample(const std::string& text) {
  Problems unreadable;
  const Json file = parse_json(text, unreadable).value_or(Json());
  const Json& scenario = file.contains("scenario") ? file["scenario"] : file;
  if (scenario.contains("counterexample")) return scenario["counterexample"] == true;
  return scenario.contains("title") && scenario["title"].is_string() &&
         is_title_of_counterexample(scenario["title"].get<std::string>());
}

Likelihood likelihood_of(const Exercise& exercise, const HandedFile& handed) {
  if (!may_be_text(handed.path) || is_zip_name(handed.path) || handed.place.back().empty()) return Likelihood::none;
  const std::string &name = handed.place.back(), text = text_of(handed);
  const LuaSource* starter = lua_source_of(exercise.scenario.algorithm);
  if (boost::iends_with(name, ".lua") || boost::iends_with(name, ".lua.txt")) {
    return starter != nullptr && boost::trim_copy(starter->text) == text ? Likelihood::starter : Likelihood::answer;
  }
  const bool is_json = text.starts_with('{');
  if (is_json && (boost::contains(text, "\"lockstep_view\"") || boost::contains(text, "\"algorithm\""))) {
    // Where the answer is Lua, the exercise's file is none, although the students' copy may differ from the lecturer's.
    const std::string& file = exercise.scenario.file;
    if (std::filesystem::path(file).filename() == name && (starter != nullptr || text == text_of({.path = file})))
      return Likelihood::other_json;
    return holds_counterexample(text) ? Likelihood::aside : Likelihood::answer;
  }
  if (!is_json && has_link(text)) return boost::istarts_with(name, "readme") ? Likelihood::aside : Likelihood::answer;
  return boost::iends_with(name, ".json") ? Likelihood::other_json : Likelihood::none;
}

std::string names_below_top(const std::vector<const HandedFile*>& files) {
  constexpr std::size_t names_shown = 6;
  std::vector<std::string> names;
  for (const HandedFile* file : files) names.push_back(name_below(*file, 1));
  return listed(names, names_shown);
}

}  // namespace

std::vector<const HandedFile*> best_candidates(const Exercise& exercise, const HandedFiles& files) {
  std::vector<const HandedFile*> best;
  Likelihood highest = Likelihood::other_json;
  for (const HandedFile& file : files) {
    const Likelihood likelihood = likelihood_of(exercise, file);
    if (likelihood > highest) {
      best.clear();
      highest = likelihood;
    }
    if (likelihood == highest) best.push_back(&file);
  }
  return best;
}

bool is_own_work(const Exercise& exercise, const HandedFile& file) {
  const Likelihood likelihood = likelihood_of(exercise, file);
  if (likelihood != Likelihood::starter) return likelihood == Likelihood::answer;
  return std::filesystem::path(lua_source_of(exercise.scenario.algorithm)->name).filename() != file.place.back();
}

Selection answer_among(const Exercise& exercise, const HandedFiles& files) {
  const auto broken = std::find_if(files.begin(), files.end(), [](const HandedFile& file) {
    return is_zip_name(file.path) && !file.problem.empty();
  });
  std::vector<const HandedFile*> named = best_candidates(exercise, files);
  std::set<std::string> contents;
  std::erase_if(named, [&contents](const HandedFile* file) { return !contents.insert(text_of(*file)).second; });
  named = without_repeats(exercise, std::move(named));
  if (named.size() == 1) return {named.front()};
  if (named.size() > 1)
    return {named.front(),
            fmt::format("{} possible answers, and none was graded: {}", named.size(), names_below_top(named))};
  if (broken != files.end()) return {&*broken};
  for (const HandedFile& file : files)
    if (!file.place.back().empty()) named.push_back(&file);
  return {&files.front(), named.empty() ? "nothing was handed in"
                                        : "no Lua lock, scenario, view file or link among: " + names_below_top(named)};
}

}  // namespace lockstep::grading
