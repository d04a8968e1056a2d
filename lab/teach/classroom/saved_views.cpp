#include "lab/teach/classroom/saved_views.hpp"

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>

#include "lab/scenario/format/write.hpp"
#include "lab/scenario/link/untrusted.hpp"
#include "lab/teach/grade/submission.hpp"

namespace lockstep::grading {
namespace {

/// Null: the file is no view file, or a malformed one.
Json view_in(const HandedFile& file) {
  Problems unreadable;
  const Json view = parse_json(text_of(file), unreadable).value_or(Json());
  return problem_of_view(view).empty() ? view : Json();
}

/// Without what does not change a run, and what saving rewrites. Null: it is no scenario.
Json settings_in(const Exercise& exercise, const std::string& text) {
  const Submission read = submission_from_text(exercise, text, "answer.json");
  if (!read.scenario) return nullptr;
  Json values = to_json(*read.scenario);
  for (const char* key : {"title", "question", "source", "lesson", "exercise", "answer", "expect"}) values.erase(key);
  return values;
}

/// Up to Lockstep 0.8, a view has only its scenario's path. A platform puts its own words before a file's name.
bool names_scenario(const Json& view, const HandedFile& scenario) {
  if (!view.contains("scenario") || !view["scenario"].is_string()) return false;
  const std::string path = view["scenario"].get<std::string>(), name = path.substr(path.find_last_of("/\\") + 1);
  return scenario.place.back() == name || scenario.place.back().ends_with('_' + name);
}

std::optional<std::string> with_scenario(const Exercise& exercise, Json view, const HandedFile& scenario) {
  if (!names_scenario(view, scenario) || !view_in(scenario).is_null()) return std::nullopt;
  const Submission read = submission_from_text(exercise, text_of(scenario), scenario.path);
  if (!read.scenario) return std::nullopt;
  view["scenario"] = to_json(*read.scenario);
  return compact_text(view);
}

/// A view that replaces the whole scenario may be older than the file.
bool goes_on_from(const Exercise& exercise, const Json& view, const HandedFile& scenario, const Json& settings) {
  if (view["scenario"].is_object()) return settings_in(exercise, compact_text(view["scenario"])) == settings;
  return names_scenario(view, scenario) && view["overrides"].front()["path"] != Json("");
}

}  // namespace

std::string scenario_name_for(const std::string& name) {
  constexpr std::string_view ending = ".view.json";
  return boost::iends_with(name, ending) ? name.substr(0, name.size() - ending.size()) + ".json" : name;
}

std::vector<const HandedFile*> without_repeats(const Exercise& exercise, std::vector<const HandedFile*> files) {
  if (files.size() < 2) return files;
  const auto is_other = [](const HandedFile* file) { return view_in(*file).is_null(); };
  if (std::count_if(files.begin(), files.end(), is_other) != 1) return files;
  const HandedFile* const scenario = *std::find_if(files.begin(), files.end(), is_other);
  const Json settings = settings_in(exercise, text_of(*scenario));
  if (settings.is_null()) return files;
  bool is_continued = false;
  std::erase_if(files, [&](const HandedFile* file) {
    if (file == scenario) return false;
    const Json view = view_in(*file);
    if (view.value("overrides", Json()).empty() ||
        settings_in(exercise, with_scenario(exercise, view, *scenario).value_or(compact_text(view))) == settings)
      return true;
    is_continued |= goes_on_from(exercise, view, *scenario, settings);
    return false;
  });
  if (is_continued) std::erase(files, scenario);
  return files;
}

std::optional<std::string> view_with_its_scenario(const Exercise& exercise, const HandedFile& view,
                                                  const HandedFiles& files) {
  const Json values = files.size() > 1 ? view_in(view) : Json();
  for (const HandedFile& file : files)
    if (std::optional<std::string> whole = with_scenario(exercise, values, file)) return whole;
  return std::nullopt;
}

}  // namespace lockstep::grading
