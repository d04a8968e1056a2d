#include "cli/common/scenario_files.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <ostream>

#include "lab/input/file_names.hpp"
#include "lab/input/file_reading.hpp"
#include "lab/input/plain_text.hpp"
#include "lab/input/scanning.hpp"
#include "lab/platform/files.hpp"
#include "lab/report/table.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/lessons.hpp"
#include "lab/scenario/format/lua_file_name.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/scenario/program_name.hpp"
#include "lab/scenario/variant.hpp"

namespace lockstep {
namespace {

namespace fs = std::filesystem;

std::string default_catalogue = LOCKSTEP_SOURCE_CATALOGUE;

/// As a person would write it from here.
std::string as_written_here(const fs::path& path) {
  std::error_code error;
  const fs::path here = fs::current_path(error);
  if (error) return path.string();
  const fs::path relative = path.lexically_relative(here);
  if (relative.empty() || *relative.begin() == "..") return path.string();
  return relative.string();
}

/// The stories whose names begin with a word, or else have it in them, in an order to learn by, with their titles.
std::string stories_with(const std::string& word, const std::string& program_folder) {
  if (word.empty() || word.find_first_of("/.") != std::string::npos) return "";
  std::vector<std::string> beginning, others;
  for (const Topic& topic : topics_of(catalogue_folder(program_folder)))
    for (const std::string& file : topic.files) {
      const std::size_t at = stem_of(file).find(word);
      if (at != std::string::npos) (at == 0 ? beginning : others).push_back(file);
    }
  const std::vector<std::string>& files = beginning.empty() ? others : beginning;
  std::size_t width = 0;
  for (const std::string& file : files) width = std::max(width, stem_of(file).size());
  std::string lines;
  for (const std::string& file : files) {
    const ReadResult read = read_scenario_file(file);
    lines += "\n  " + joined({padded(stem_of(file), width), read.scenario ? plain(read.scenario->title) : ""});
  }
  return lines;
}

std::string not_there(const std::string& path, const std::string& program_folder) {
  if (const std::string stories = stories_with(path, program_folder); !stories.empty())
    return "which scenario about " + quote_path(path) + "?" + stories;
  std::vector<std::string> names;
  for (const std::string& file : scenarios_below(catalogue_folder(program_folder)).files)
    names.push_back(stem_of(file));
  std::string sentence = "there is no file, folder or catalogue scenario " + quote_path(path);
  if (const std::optional<std::string> meant = suggest(stem_of(path), names))
    sentence += "; did you mean \"" + *meant + "\"?";
  return sentence;
}

/// JSON under a name that an editor has proposed. Backups, traces and journals have other names.
bool may_be_scenario(const std::string& file) {
  if (has_extension(file, ".jsonc") || has_extension(file, ".json5")) return true;
  if (!has_extension(file, ".txt") && fs::path(file).has_extension()) return false;
  const std::string text = measuring::plain_text(read_bytes(file, 256).bytes);
  return scanning::stripped(text).starts_with('{') || text.starts_with("//");
}

ReadValues values_after_changes(const std::string& file, const std::vector<Change>& changes, const LockCommand& command,
                                std::vector<Json>* unchanged = nullptr) {
  ReadValues values = read_values_of_file(file, command);
  if (unchanged != nullptr) unchanged->push_back(values.json.value_or(Json()));
  if (!values.json) return values;
  for (Problem& problem : apply_changes(changes, *values.json, command).problems) values.problems.push_back(std::move(problem));
  return values;
}

}  // namespace

std::string catalogue_folder(const std::string& program_folder) {
  if (const char* given = std::getenv("LOCKSTEP_CATALOGUE"); given != nullptr && *given != '\0') return given;
  std::error_code error;
  const fs::path installed = fs::path(program_folder) / LOCKSTEP_INSTALLED_CATALOGUE;
  if (!program_folder.empty() && fs::is_directory(installed, error))
    return as_written_here(installed.lexically_normal());
  return as_written_here(default_catalogue);
}

void set_default_catalogue(std::string folder) { default_catalogue = std::move(folder); }

FoundFiles find_scenarios(const std::vector<std::string>& paths, const std::string& program_folder) {
  FoundFiles found;
  std::vector<std::string> wanted = paths;
  if (wanted.empty()) wanted.push_back(catalogue_folder(program_folder));
  for (const std::string& path : wanted) {
    std::error_code error;
    if (fs::is_directory(path, error)) {
      const ScenarioListing listing = scenarios_below(path);
      if (!listing.error.empty()) {
        found.problems.push_back("cannot read the folder " + quote_path(path) + ": " + listing.error);
      } else if (listing.files.empty()) {
        found.problems.push_back("there are no scenario files (*.json) in " + quote_path(path));
      }
      found.files.insert(found.files.end(), listing.files.begin(), listing.files.end());
      for (const std::string& other : listing.others)
        if (may_be_scenario(other))
          found.warnings.push_back(quote_path(other) + " is left out, since its name does not end in .json");
    } else if (fs::exists(path, error)) {
      found.files.push_back(path);
    } else if (const std::optional<std::string> file = story_named(path, catalogue_folder(program_folder))) {
      found.files.push_back(*file);
    } else {
      found.problems.push_back(not_there(path, program_folder));
    }
  }
  // Journals store these names, and every system understands slashes.
  for (std::string& file : found.files)
    for (const char separator : std::string_view(platform::path_separators)) std::replace(file.begin(), file.end(), separator, '/');
  return found;
}

std::optional<Json> read_changed_values(const std::string& file, const std::vector<Change>& changes,
                                        const LockCommand& command, const Console& console) {
  ReadValues values = values_after_changes(file, changes, command);
  if (values.problems.empty()) return std::move(values.json);
  console.err << format_problems(file, values.problems);
  return std::nullopt;
}

std::optional<std::vector<Scenario>> read_scenarios(const std::vector<std::string>& files, const Console& console,
                                                    const LockCommand& command, const std::vector<Change>& changes,
                                                    std::vector<FileError>* errors, std::vector<Json>* unchanged) {
  std::vector<Scenario> scenarios;
  bool all_sound = true;
  for (const std::string& file : files) {
    ReadResult result;
    if (changes.empty() && unchanged == nullptr) {
      result = read_scenario_file(file, command);
    } else if (ReadValues values = values_after_changes(file, changes, command, unchanged); values.problems.empty()) {
      result = read_scenario_json(*values.json, file, directory_of(file), command);
    } else {
      result.problems = std::move(values.problems);
    }
    if (result.scenario && result.problems.empty()) {
      if (all_sound) scenarios.push_back(std::move(*result.scenario));
    } else {
      all_sound = false;
      console.err << format_problems(file, result.problems);
      if (is_lua_file_name(file))
        console.err << fmt::format("A lock alone is no scenario. To test it: {} explore {}\n", program_name(), shell_word(file));
      if (errors != nullptr) errors->push_back({file, format_problems(file, result.problems)});
    }
  }
  if (!all_sound) return std::nullopt;
  return scenarios;
}

std::optional<std::string> find_one_scenario(const std::string& path, const CommandContext& context) {
  FoundFiles found;
  std::error_code error;
  if (fs::is_directory(path, error)) {
    found.problems.push_back(quote_path(path) + " is a folder; this command takes one scenario file");
  } else {
    found = find_scenarios({path}, context.program_folder);
  }
  for (const std::string& problem : found.problems) context.console.err << "lockstep: " << problem << "\n";
  if (!found.problems.empty()) return std::nullopt;
  return found.files.front();
}

std::optional<Scenario> read_one_scenario(const std::string& path, const CommandContext& context,
                                          const std::vector<Change>& changes) {
  const std::optional<std::string> file = find_one_scenario(path, context);
  if (!file) return std::nullopt;
  std::optional<std::vector<Scenario>> scenarios = read_scenarios({*file}, context.console, context.lock_command(), changes);
  if (!scenarios) return std::nullopt;
  return std::move(scenarios->front());
}

}  // namespace lockstep
