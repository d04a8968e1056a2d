#include "viz/document/scenario_file.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "lab/scenario/format/lua_file_name.hpp"
#include "lab/scenario/format/outside_files.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/user_lock.hpp"
#include "lab/scenario/format/write.hpp"
#include "viz/document/disk.hpp"
#include "viz/editor/experiment/file_form.hpp"
#include "viz/editor/lock_edits.hpp"
#include "viz/editor/process_edits.hpp"

namespace lockstep::viz {
namespace {

/// Needs: the text is a scenario, so a slash outside a string begins a comment.
bool has_json_comment(const std::string& text) {
  bool is_in_string = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '/' && !is_in_string) return true;
    if (text[at] == '"') is_in_string = !is_in_string;
    if (text[at] == '\\') ++at;
  }
  return false;
}

/// Searches and the form of a new experiment leave out the keys that do not change a run.
Json with_authors_texts(const Json& values, const Json& authors) {
  constexpr std::array<std::string_view, 11> texts = {"$schema",    "title",       "question",  "source",
                                                      "lesson",     "exercise",    "answer",    "goal",
                                                      "may_change", "fault_model", "max_faults"};
  Json result = Json::object();
  for (const auto& [key, value] : authors.items())
    if (values.contains(key) || std::find(texts.begin(), texts.end(), key) != texts.end()) result[key] = value;
  result.update(values);
  return result;
}

Json values_to_save(const Document& document, const ScenarioToSave& scenario, bool replaces_source) {
  Json edited = scenario.edited;
  const Json title = scenario.original.at("title");
  if (replaces_source && edited.value("counterexample", false) && !scenario.original.value("counterexample", false))
    edited["title"] = title;
  const bool is_new_experiment = edited.contains("experiment") && !document.values.contains("experiment");
  // A file without a title is called by its name, and a new experiment by what it compares.
  const bool is_placeholder = title == stem_of(scenario.file) || title == new_scenario().at("title");
  const bool drops_title = is_new_experiment ? !replaces_source : document.values.is_null() && is_placeholder;
  if (drops_title && edited.value("title", Json()) == title) edited.erase("title");
  Json values = is_new_experiment           ? short_form(edited, scenario.file)
                : document.values.is_null() ? edited
                                            : authors_form(document.values, scenario.original, edited, scenario.file);
  if (!replaces_source) return values;
  if (document.values.contains("expect") && edited.contains("expect")) values.emplace("expect", Json(edited["expect"]));
  return with_authors_texts(values, document.values);
}

/// Names the Lua files again that reading has embedded. An edited script goes to its file if the source is replaced.
void name_lua_files(Json& values, const Document& document, bool replaces_source, WriteRequest& request) {
  const Json written = values_in_text(document.text);
  const std::map<std::string, std::string> references = file_references(written);
  for (const auto& reference : references) {
    const Json::json_pointer at(reference.first), name_at(reference.first + "_name");
    if (!is_lua_file_name(reference.second) || !values.contains(at) || !values.contains(name_at) ||
        values[name_at] != document.values.value(name_at, Json()))
      continue;
    const std::string path = path_beside(document.source, reference.second);
    const bool is_scenarios_lock = reference.first == "/algorithm/lua";
    const bool is_edited =
        values[at] != document.values[at] || (is_scenarios_lock && values[at] != document.saved.value(at, Json()));
    const std::optional<std::string> on_disk = bytes_of_file(path);
    if (!on_disk) continue;
    if (is_edited) {
      // A second use of the file would change with it, which the run on the screen has not.
      const auto uses = std::count_if(references.begin(), references.end(),
                                      [&](const auto& one) { return one.second == reference.second; });
      const std::optional<LuaLock> lock = lua_lock_of(values);
      if (!replaces_source || !is_scenarios_lock || uses > 1 || !lock) continue;
      request.files.push_back({path, in_style_of(*on_disk, lock->text)});
      request.warnings.push_back(
          fmt::format("The edited script will replace {}, which other scenarios may use.", reference.second));
    }
    values[at] = reference.second;
    if (!written.contains(name_at)) values[at.parent_pointer()].erase(name_at.back());
  }
}

void warn_of_lost_references(const Json& written, const Json& values, const LockCommand& command,
                             WriteRequest& request) {
  const std::map<std::string, std::string> kept = file_references(values);
  for (const auto& reference : file_references(written))
    if (std::none_of(kept.begin(), kept.end(), [&](const auto& one) { return one.second == reference.second; }))
      request.warnings.push_back(fmt::format("It will no longer refer to {}.", reference.second));
  Json commanded = written;
  use_lock_command(commanded, command);
  if (commanded != written) request.warnings.emplace_back("Its lock will be replaced by that of --lock-command.");
}

void list_expectations(const std::string& prefix, const Json& expect, std::vector<std::string>& list) {
  if (expect.is_string()) list.push_back(prefix + expect.get<std::string>());
  if (!expect.is_structured()) return;
  for (const auto& item : expect.items())
    list_expectations(expect.is_array() || item.key() == "numbers" ? prefix : prefix + item.key() + ' ', item.value(),
                      list);
}

}  // namespace

/// Only a scenario can be read, so each distribution is read as a step of one.
void embed_measurements(Json& values, const std::string& file) {
  if (!values.is_structured()) return;
  if (std::none_of(values.begin(), values.end(), [](const Json& part) { return part.contains("file"); })) {
    for (Json& part : values) embed_measurements(part, file);
    return;
  }
  const Json::json_pointer steps("/clients/alice/does"), work("/clients/alice/does/0/work");
  Json holder = new_scenario();
  holder[steps] = Json::array();
  holder[work] = values;
  if (const Json read = editors_form(holder, file); read.contains(work)) values = read[work];
}

WriteRequest scenario_request(const Document& document, const ScenarioToSave& scenario) {
  WriteRequest request;
  const bool replaces_source = is_same_path(scenario.path, document.source);
  const bool is_beside_source = !document.source.empty() &&
                                is_same_path(directory_of(absolute_path(scenario.path)), directory_of(document.source));
  Json values = values_to_save(document, scenario, replaces_source);
  // A copy may be a student's submission, and the answer was for the unedited exercise.
  if (!replaces_source && scenario.edited != scenario.original) values.erase("answer");
  if (!is_beside_source || (scenario.stands_alone && !values.contains("experiment")))
    embed_measurements(values, scenario.file);
  if (const auto left = file_references(values); !left.empty() && !is_beside_source) {
    request.note = fmt::format("it needs {} in its folder", left.begin()->second);
    if (editors_form(values, scenario.path).is_null()) return request;
  }
  if (is_beside_source && !scenario.stands_alone) name_lua_files(values, document, replaces_source, request);
  if (const auto names = name_listed_files(values, document.outside_files, directory_of(scenario.path)); !names.empty())
    request.note = fmt::format("it needs {}", names.front());
  const Json written = values_in_text(document.text);
  request.files.push_back(
      {scenario.path, values == written ? document.text : in_style_of(document.text, file_text(values))});
  if (values == written) return request;
  if (replaces_source) warn_of_lost_references(written, values, document.lock_command, request);
  if (!has_json_comment(document.text)) return request;
  if (replaces_source)
    request.warnings.emplace_back("Its comments will be lost.");
  else if (request.note.empty())
    request.note = "the comments are only in " + file_name_in(document.source);
  return request;
}

std::vector<std::string> dropped_expectations(const Json& before, const Json& after) {
  std::vector<std::string> dropped, kept;
  list_expectations("", before.value("expect", Json()), dropped);
  list_expectations("", after.value("expect", Json()), kept);
  for (const std::string& one : kept) std::erase(dropped, one);
  return dropped;
}

std::string in_style_of(const std::string& example, const std::string& text) {
  const std::string mark = "\xEF\xBB\xBF";
  const bool has_crlf = example.find("\r\n") != std::string::npos;
  std::string result = example.starts_with(mark) ? mark : "";
  for (const char c : text) {
    if (c == '\n' && has_crlf) result += '\r';
    result += c;
  }
  return result;
}

}  // namespace lockstep::viz
