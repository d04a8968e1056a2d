#include "viz/editor/view_link.hpp"

#include <filesystem>
#include <functional>

#include "lab/input/file_reading.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/user_lock.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/link/untrusted.hpp"
#include "lab/teach/course/puzzle.hpp"
#include "viz/editor/experiment/file_form.hpp"
#include "viz/editor/experiment/settings.hpp"
#include "viz/editor/experiment/variants.hpp"
#include "viz/editor/saved_forms.hpp"

namespace lockstep::viz {

/// As named_file(), which does not look into an experiment's pointers and lists of values.
static std::string named_file_with_experiment(const Json& scenario) {
  const auto names_file = [](const std::string& pointer, const Json& value) {
    return !named_file({{pointer.substr(pointer.rfind('/') + 1), value}}).empty();
  };
  for (const Json& variant : experiment_part(scenario, "variants"))
    for (const auto& change : variant.items())
      if (names_file(change.key(), change.value())) return change.key();
  const Json parameters = experiment_part(scenario, "parameters");
  for (const auto& parameter : parameters.items())
    for (const Json& value : listed_values(parameter.value()))
      if (names_file(parameter.key(), value)) return parameter.key();
  return named_file(scenario);
}

Json view_with_scenario(const ViewFile& view, Json original) {
  Json json = json_of(view);
  original.erase("answer");
  json["scenario"] = std::move(original);
  return json;
}

Json view_for_link(const ViewFile& view, Json original, const std::string& file, const std::string& catalogue) {
  Json json = view_with_scenario(view, std::move(original));
  if (std::error_code error;
      std::filesystem::equivalent(story_named(stem_of(file), catalogue).value_or(""), file, error))
    json["scenario"] = stem_of(file);
  return json;
}

std::string link_in(const std::string& argument) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(argument, error)) return has_link(argument) ? argument : "";
  const std::string text = read_text(argument, 2 * link_bytes_max).value_or("");
  return has_link(text) && text[text.find_first_not_of(" \t\n")] != '{' ? text : "";
}

/// `carried`: in the editor's form.
static std::optional<Scenario> file_with_scenario(const Json& carried, const std::vector<std::string>& files,
                                                  const LockCommand& command) {
  for (const std::string& file : files) {
    if (std::error_code error; !std::filesystem::is_regular_file(file, error)) continue;
    std::optional<Scenario> scenario = read_scenario_file(file, command).scenario;
    if (!scenario) continue;
    Json written = to_json(*scenario);
    written.erase("answer");
    copy_experiment(experiment_file_at(file), written);
    if (written == carried) return scenario;
  }
  return std::nullopt;
}

/// Those that a draft or a run by hand may be of.
static std::vector<std::string> puzzles_for(const Json& view, const std::string& folder) {
  if (folder.empty() || !(view.contains("name") || view.contains("by_hand"))) return {};
  std::vector<std::string> files = scenarios_below(folder).files;
  std::erase_if(files, [](const std::string& file) {
    return !course::is_puzzle(read_values_of_file(file).json.value_or(Json()));
  });
  return files;
}

static OpenedLink refused_view(std::string problem) { return {std::nullopt, "", std::move(problem)}; }

/// `read`: the view's scenario; `filed`: that as it is written, if it has an experiment.
/// `prepare` sees each edited version, and returns why it is refused.
static OpenedLink open_edits(Json view, Scenario read, const Json& filed, const std::vector<std::string>& sources,
                             const std::function<std::string(Json&)>& prepare) {
  const Json own = view["scenario"];
  Json written = to_json(read);
  copy_experiment(filed, written);
  for (const char* key : {"overrides", "before"}) {
    if (!view.contains(key)) continue;
    std::optional<Json> edited =
        apply_edits(own.is_string() || !filed.is_null() ? written : own, {{"overrides", view[key]}});
    if (!edited) return refused_view("the view's edits do not fit its scenario");
    if (std::string problem = prepare(*edited); !problem.empty()) return refused_view(std::move(problem));
    view[key] = view_patch(&written, *edited);
  }
  std::optional<Scenario> source = file_with_scenario(written, sources, read.lock_command);
  const bool is_of_file = own.is_string() || source;
  if (source) read = std::move(*source);
  view["scenario"] = read.file;
  return {std::move(read), compact_text(view), "", filed, is_of_file};
}

OpenedLink open_link(std::string_view text, const std::string& catalogue, const std::string& puzzles,
                     const LockCommand& command) {
  const auto refuse_files = [](const Json& scenario) {
    const std::string named = named_file_with_experiment(scenario);
    return named.empty() ? "" : named + " names a file, which a link cannot have";
  };
  DecodedLink link = decode_link(text);
  if (!link.view) return refused_view(link.problem);
  const Json own = link.view->at("scenario");
  const std::optional<std::string> file =
      own.is_string() ? story_named(own.get<std::string>(), catalogue) : std::nullopt;
  if (own.is_string() && !file) return refused_view("the catalogue has no scenario " + quote(own.get<std::string>()));
  if (std::string problem = refuse_files(own); !problem.empty()) return refused_view(std::move(problem));
  ReadResult read = file ? read_scenario_file(*file, command) : read_scenario_json(own, "link.json", "", command);
  if (!read.scenario) return refused_view("the link's scenario: " + first_problem(read.problems));
  const Json filed = file ? experiment_file_at(*file, command) : own.contains("experiment") ? own : Json();
  return open_edits(*link.view, std::move(*read.scenario), filed, puzzles_for(*link.view, file ? "" : puzzles),
                    refuse_files);
}

OpenedLink open_view_with_scenario(Json view, const std::string& view_file, const std::vector<std::string>& sources,
                                   const std::string& puzzles, const LockCommand& command) {
  if (std::string problem = problem_of_view(view); !problem.empty()) return refused_view(std::move(problem));
  const std::string folder = directory_of(view_file);
  const auto embed_scripts = [&folder](Json& scenario) {
    embed_lua_files(scenario, folder);
    return std::string();
  };
  Json& own = view["scenario"];
  embed_scripts(own);
  // It has its source's name, but not its ending: whatever file has that name beside the view is another scenario.
  const std::string source = view.value("source", Json()).is_string() ? view["source"].get<std::string>() : "untitled";
  const std::string file = (std::filesystem::path(folder) / (stem_of(source) + ".view")).string();
  ReadResult read = read_scenario_json(own, file, folder, command);
  if (!read.scenario) return refused_view("its scenario: " + first_problem(read.problems));
  std::vector<std::string> files = puzzles_for(view, puzzles);
  files.insert(files.begin(), sources.begin(), sources.end());
  return open_edits(view, std::move(*read.scenario), own.contains("experiment") ? own : Json(), files, embed_scripts);
}

}  // namespace lockstep::viz
