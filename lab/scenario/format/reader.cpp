#include "lab/scenario/format/reader.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <map>
#include <system_error>

#include "lab/input/file_reading.hpp"
#include "lab/platform/files.hpp"
#include "lab/scenario/format/choice_streams.hpp"
#include "lab/scenario/format/experiment_keys.hpp"
#include "lab/scenario/format/json_cursor.hpp"
#include "lab/input/limits.hpp"
#include "lab/scenario/format/counterexample.hpp"
#include "lab/scenario/format/reader_parts.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/user_lock.hpp"

namespace lockstep {
namespace {

using namespace reading;

std::string read_lines(const JsonCursor& at) {
  if (at.is_text()) return at.value().get<std::string>();
  const auto lines = at.elements("a string or an array of strings");
  if (!lines) return "";
  std::string result;
  for (const JsonCursor& line : *lines) {
    const std::optional<std::string> text = line.text();
    if (!text) continue;
    if (!result.empty()) result += ' ';
    result += *text;
  }
  return result;
}

void read_head(ObjectCursor& root, Scenario& scenario) {
  if (const auto at = root.take("$schema")) at->text();
  if (const auto at = root.take("title")) scenario.title = at->text().value_or("");
  if (const auto at = root.take("question")) scenario.question = at->text().value_or("");
  if (const auto at = root.take("source")) scenario.source = at->text().value_or("");
  if (const auto at = root.take("lesson")) scenario.lesson = read_lines(*at);
  if (const auto at = root.take("exercise")) scenario.exercise = read_lines(*at);
  if (const auto at = root.take("answer")) scenario.answer = at->text().value_or("");
  scenario.is_counterexample = is_title_of_counterexample(scenario.title);
  if (const auto at = root.take("counterexample")) scenario.is_counterexample = at->boolean().value_or(false);
  if (const auto at = root.take("seed")) scenario.seed = at->natural(0, UINT64_MAX).value_or(1);
  if (const auto at = root.take("duration")) {
    if (const auto duration = at->positive_duration()) {
      if (*duration > limits::duration) {
        at->expected("a duration of at most " + format_duration(limits::duration));
      } else {
        scenario.duration = *duration;
      }
    }
  }
  if (const auto at = root.take("warm_up")) {
    scenario.warm_up = at->duration().value_or(0s);
    if (scenario.warm_up >= scenario.duration)
      at->expected("a time before the end of the run (" + format_duration(scenario.duration) + ")");
  }
  if (const auto at = root.take("ties")) scenario.shuffle_ties = at->word(names_of(tie_words())) == std::size_t{1};
}

void read_choices(ObjectCursor& root, Scenario& scenario) {
  const auto at = root.take("choices");
  if (!at) return;
  const auto choices = at->elements("an array of choices");
  if (!choices) return;
  for (const JsonCursor& element : *choices) {
    ObjectCursor object(element, ObjectKind::choice);
    if (!object) continue;
    Choice choice;
    if (const auto stream = object.take("stream")) {
      choice.stream = canonical_stream(stream->text("the name of a stream").value_or(""), scenario);
    } else {
      object.missing("stream", "the name of a stream");
    }
    if (const auto ordinal = object.take("ordinal")) {
      choice.ordinal = ordinal->natural(0, UINT64_MAX).value_or(0);
    } else {
      object.missing("ordinal", "the index of the decision in its stream");
    }
    if (const auto value = object.take("value")) {
      choice.value = value->integer(INT64_MIN, INT64_MAX).value_or(0);
    } else {
      object.missing("value", "the recorded value");
    }
    scenario.choices.push_back(std::move(choice));
  }
}

/// Numbers every value in the order of the file.
void number_pointers(const Json& value, const std::string& pointer, std::map<std::string, std::size_t>& order) {
  order.emplace(pointer, order.size());
  if (value.is_object()) {
    for (const auto& [key, member] : value.get_ref<const Json::object_t&>()) {
      number_pointers(member, pointer_to(pointer, key), order);
    }
  } else if (value.is_array()) {
    for (std::size_t i = 0; i < value.size(); ++i) number_pointers(value[i], pointer_to(pointer, i), order);
  }
}

/// Problems in the order of the file; one about something that is missing comes before those about its neighbours.
void sort_problems(const Json& json, std::vector<Problem>& problems) {
  std::map<std::string, std::size_t> order;
  number_pointers(json, "", order);
  const auto place = [&order](std::string pointer) {
    for (;;) {
      const auto found = order.find(pointer);
      if (found != order.end()) return found->second;
      const std::size_t slash = pointer.rfind('/');
      if (slash == std::string::npos) return std::size_t{0};
      pointer.resize(slash);
    }
  };
  std::stable_sort(problems.begin(), problems.end(),
                   [&place](const Problem& a, const Problem& b) { return place(a.pointer) < place(b.pointer); });
}

/// How deep arrays and objects lie in each other, or the limit plus one. For values that did not come from our parser.
bool too_deep(const Json& value, std::size_t left) {
  if (!value.is_structured()) return false;
  if (left == 0) return true;
  for (const Json& member : value) {
    if (too_deep(member, left - 1)) return true;
  }
  return false;
}

ReadResult read_values(const Json& json, std::string file, std::string base_directory, Problems& problems) {
  Reading reading{.scenario = {}, .problems = problems, .base_directory = std::move(base_directory)};
  Scenario& scenario = reading.scenario;
  scenario.name = stem_of(file);
  scenario.title = scenario.name;
  scenario.file = std::move(file);

  if (too_deep(json, limits::nesting)) {
    problems.add(
        {"", "at most " + std::to_string(limits::nesting) + " levels of nesting", "more", ""});
    return {std::nullopt, problems.take()};
  }
  if (json.contains("application_failure")) {
    problems.add({"", "a scenario", "a failure of an application test: view and export show it, and its test runner replays it", ""});
    return {std::nullopt, problems.take()};
  }
  if (json.contains("lockstep_view")) {
    problems.add({"", "a scenario", "a view file: view opens it, and can save it as a scenario", ""});
    return {std::nullopt, problems.take()};
  }
  const std::optional<Json> with_lua = with_lua_loaded(json, reading.base_directory, problems);
  const JsonCursor at(with_lua ? *with_lua : json, "", problems);
  ObjectCursor root(at, ObjectKind::scenario, "a JSON object");
  if (root) {
    read_head(root, scenario);
    read_site_names(root, reading);
    read_nodes(root, reading);
    read_stores(root, reading);
    read_service(root, reading);
    read_clients(root, reading);
    read_populations(root, reading);
    read_jobs(root, reading);
    read_network(root, reading);
    read_algorithm(root, reading);
    join_tasks(reading);
    read_faults(root, reading);
    read_expect(root, reading);
    read_choices(root, scenario);
    root.take("experiment");  // lab/sweep/engine reads it
    root.finish();
    check_rules(at, reading);
  }
  for (std::string& warning : unknown_stream_warnings(scenario)) reading.notes.insert(std::move(warning));
  scenario.notes.sentences.assign(reading.notes.begin(), reading.notes.end());
  if (problems.empty()) return {std::move(scenario), {}};
  sort_problems(json, problems.kept());
  return {std::nullopt, problems.take()};
}

ReadResult failed(std::string expected, std::string found) {
  return {std::nullopt, {{"", std::move(expected), std::move(found), ""}}};
}

constexpr std::string_view a_scenario_file = "a scenario file";

std::string at_most(std::size_t bytes) { return "at most " + std::to_string(bytes >> 20) + " MiB"; }

/// The bytes of a scenario file, or why there are none.
struct FileText {
  std::string text;
  std::vector<Problem> problems;
};

FileText refused(std::string expected, std::string found) {
  return {"", {{"", std::move(expected), std::move(found), ""}}};
}

FileText text_of_file(const std::string& path) {
  std::error_code error;
  const std::filesystem::file_status status = std::filesystem::status(path, error);
  if (status.type() == std::filesystem::file_type::not_found)
    return refused(std::string(a_scenario_file), "no such file");
  if (status.type() == std::filesystem::file_type::directory)
    return refused(std::string(a_scenario_file), "a directory");
  // The size first, so that a huge file costs nothing; pipes and devices have none and are read up to the limit.
  if (status.type() == std::filesystem::file_type::regular) {
    const std::uintmax_t size = std::filesystem::file_size(path, error);
    if (!error && size > limits::scenario_bytes) {
      return refused(at_most(limits::scenario_bytes), std::to_string(size) + " bytes");
    }
  }
  FileBytes read = read_input(path, limits::scenario_bytes + 1);
  if (read.error) return refused(std::string(a_scenario_file), "one that cannot be read (" + read.error.message() + ")");
  return {std::move(read.bytes), {}};
}

}  // namespace

std::vector<Problem> read_described(const Json& json, const ObjectSettings& settings, void* into) {
  Problems problems;
  const Reading reading{.scenario = {}, .problems = problems, .base_directory = ""};
  reading::read_object(JsonCursor(json, "", problems), settings, into, reading);
  std::vector<Problem> found = problems.take();
  sort_problems(json, found);
  return found;
}

std::string directory_of(const std::string& path) {
  const std::size_t slash = path.find_last_of(platform::path_separators);
  if (slash == std::string::npos) return "";
  return path.substr(0, slash == 0 || path[slash - 1] == ':' ? slash + 1 : slash);  // "C:" alone is no root
}

std::string stem_of(const std::string& path) {
  const std::size_t slash = path.find_last_of(platform::path_separators);
  std::string name = slash == std::string::npos ? path : path.substr(slash + 1);
  const std::size_t dot = name.rfind('.');
  if (dot != std::string::npos && dot > 0) name.resize(dot);
  return name;
}

ReadResult read_scenario_file(const std::string& path, const LockCommand& command) {
  if (command)
    if (const ReadValues values = read_values_of_file(path, command); values.json)
      return read_scenario_json(*values.json, path, directory_of(path), command);
  const FileText file = text_of_file(path);
  if (!file.problems.empty()) return {std::nullopt, file.problems};
  return read_scenario_text(file.text, path, directory_of(path));
}

ReadValues read_written_values(const std::string& path) {
  const FileText file = text_of_file(path);
  if (!file.problems.empty()) return {std::nullopt, file.problems};
  Problems problems;
  std::optional<Json> json = parse_json(file.text, problems);
  if (problems.empty() && json) return {std::move(json), {}};
  return {std::nullopt, problems.take()};
}

ReadValues read_values_of_file(const std::string& path, const LockCommand& command) {
  ReadValues values = read_written_values(path);
  if (values.json) use_lock_command(*values.json, command);
  if (values.json) embed_lua_files(*values.json, directory_of(path));
  return values;
}

ReadResult read_scenario_text(std::string_view text, std::string file, std::string base_directory) {
  if (text.size() > limits::scenario_bytes) return failed(at_most(limits::scenario_bytes), "more");
  Problems problems;
  const std::optional<Json> json = parse_json(text, problems);
  if (!json) return {std::nullopt, problems.take()};
  return read_values(*json, std::move(file), std::move(base_directory), problems);
}

ReadResult read_scenario_json(const Json& json, std::string file, std::string base_directory, const LockCommand& command) {
  Problems problems;
  ReadResult read = read_values(json, std::move(file), std::move(base_directory), problems);
  if (read.scenario) read.scenario->lock_command = command;
  return read;
}

}  // namespace lockstep
