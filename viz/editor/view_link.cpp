#include "viz/editor/view_link.hpp"

#include <filesystem>
#include <fstream>

#include "sim/input/plain_text.hpp"
#include "sim/scenario/format/catalogue.hpp"
#include "sim/scenario/format/reader.hpp"
#include "sim/scenario/format/write.hpp"
#include "sim/scenario/link/untrusted.hpp"
#include "sim/teach/course/puzzle.hpp"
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

EncodedLink link_of(const ViewFile& view, Json original, const std::string& file, const std::string& catalogue) {
  Json json = json_of(view);
  std::error_code error;
  original.erase("answer");
  if (std::filesystem::equivalent(story_named(stem_of(file), catalogue).value_or(""), file, error))
    json["scenario"] = stem_of(file);
  else
    json["scenario"] = std::move(original);
  return encode_link(json);
}

std::string link_in(const std::string& argument) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(argument, error)) return has_link(argument) ? argument : "";
  std::ifstream input(argument, std::ios::binary);
  std::string text(2 * link_bytes_max, '\0');
  input.read(text.data(), static_cast<std::streamsize>(text.size()));
  text.resize(static_cast<std::size_t>(input.gcount()));
  text = measuring::plain_text(text);
  return has_link(text) && text[text.find_first_not_of(" \t\n")] != '{' ? text : "";
}

/// `linked`: in the editor's form.
static std::optional<Scenario> puzzle_with_scenario(const Json& linked, const std::string& folder) {
  for (const std::string& file : scenarios_below(folder).files) {
    if (!course::is_puzzle(read_values_of_file(file).json.value_or(Json()))) continue;
    std::optional<Scenario> puzzle = read_scenario_file(file).scenario;
    if (!puzzle) continue;
    puzzle->answer.clear();
    if (to_json(*puzzle) == linked) return puzzle;
  }
  return std::nullopt;
}

OpenedLink open_link(std::string_view text, const std::string& catalogue, const std::string& puzzles) {
  const auto refused = [](std::string problem) { return OpenedLink{std::nullopt, "", std::move(problem)}; };
  DecodedLink link = decode_link(text);
  if (!link.view) return refused(link.problem);
  Json& view = *link.view;
  const Json own = view["scenario"];
  const std::optional<std::string> file =
      own.is_string() ? story_named(own.get<std::string>(), catalogue) : std::nullopt;
  if (own.is_string() && !file) return refused("the catalogue has no scenario " + quote(own.get<std::string>()));
  if (const std::string named = named_file_with_experiment(own); !named.empty())
    return refused(named + " names a file, which a link cannot have");
  ReadResult read = file ? read_scenario_file(*file) : read_scenario_json(own, "link.json", "");
  if (!read.scenario) return refused("the link's scenario: " + first_problem(read.problems));
  const Json filed = file ? experiment_file_at(*file) : own.contains("experiment") ? own : Json();
  Json written = to_json(*read.scenario);
  copy_experiment(filed, written);
  for (const char* key : {"overrides", "before"}) {
    if (!view.contains(key)) continue;
    const std::optional<Json> edited =
        apply_edits(file || !filed.is_null() ? written : own, {{"overrides", view[key]}});
    if (!edited) return refused("the link's edits do not fit its scenario");
    if (const std::string named = named_file_with_experiment(*edited); !named.empty())
      return refused(named + " names a file, which a link cannot have");
    view[key] = view_patch(&written, *edited);
  }
  const bool may_be_puzzle = !file && !puzzles.empty() && (view.contains("name") || view.contains("by_hand"));
  const std::optional<Scenario> puzzle = may_be_puzzle ? puzzle_with_scenario(written, puzzles) : std::nullopt;
  if (puzzle) read.scenario = puzzle;
  view["scenario"] = read.scenario->file;
  return {std::move(read.scenario), compact_text(view), "", filed, file || puzzle};
}

}  // namespace lockstep::viz
