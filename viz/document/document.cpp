#include "viz/document/document.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "lab/input/limits.hpp"
#include "lab/input/plain_text.hpp"
#include "lab/input/portable_path.hpp"
#include "lab/scenario/format/lua_file_name.hpp"
#include "lab/scenario/format/outside_files.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/user_lock.hpp"
#include "viz/document/disk.hpp"
#include "viz/document/scripts.hpp"

namespace lockstep::viz {
namespace {

/// `key`: the one that leads to `values`. In an experiment it is a pointer.
void add_file_references(const Json& values, const std::string& pointer, const std::string& key,
                         std::map<std::string, std::string>& found) {
  if (values.is_string()) {
    const std::string last = key.substr(key.rfind('/') + 1), text = values.get<std::string>();
    if (last == "file" || (last == "lua" && is_lua_file_name(text))) found[pointer] = text;
  }
  if (!values.is_structured()) return;
  for (const auto& item : values.items())
    add_file_references(item.value(), pointer_to(pointer, item.key()),
                        values.is_array() && key.ends_with("/file") ? key : item.key(), found);
}

const std::string* known_fingerprint(const Fingerprints& known, const std::string& path) {
  for (const auto& [other, fingerprint] : known)
    if (is_same_path(other, path)) return &fingerprint;
  return nullptr;
}

void note_content(Fingerprints& known, const FileContent& file) {
  std::erase_if(known, [&file](const auto& one) { return is_same_path(one.first, file.path); });
  known[absolute_path(file.path)] = fingerprint_of_bytes(file.bytes);
}

/// A file that was read earlier keeps the fingerprint from then, so that a change since is still noticed.
Fingerprints files_of_scenario(const FileContent& scenario, const Fingerprints& earlier) {
  Fingerprints files;
  for (const auto& [pointer, name] : file_references(values_in_text(scenario.bytes))) {
    const std::string path = path_beside(scenario.path, name);
    const std::string* const known = known_fingerprint(earlier, path);
    files[path] = known != nullptr ? *known : fingerprint_of_file(path);
  }
  note_content(files, scenario);
  return files;
}

}  // namespace

Json values_in_text(const std::string& text) {
  Problems unreported;
  return parse_json(text, unreported).value_or(Json());
}

std::map<std::string, std::string> file_references(const Json& values) {
  std::map<std::string, std::string> found;
  add_file_references(values, "", "", found);
  return found;
}

std::string path_beside(const std::string& scenario, const std::string& reference) {
  const std::filesystem::path folder = std::filesystem::path(absolute_path(scenario)).parent_path();
  return (folder / portable_path(folder, reference)).string();
}

void note_outside_files(const Json& written, const std::string& file, Document& document) {
  Json& known = document.outside_files;
  for (const Json& one : list_outside_files(written, directory_of(file)))
    if (std::find(known.begin(), known.end(), one) == known.end()) known.push_back(one);
}

Document read_document(const std::string& path, const LockCommand& command) {
  Document document;
  std::error_code error;
  const std::optional<std::string> bytes =
      std::filesystem::file_size(path, error) <= limits::scenario_bytes ? bytes_of_file(path) : std::nullopt;
  if (!bytes) return document;
  document.path = path;
  document.files = files_of_scenario({path, *bytes}, {});
  if (is_lua_file_name(path)) return document;
  document.source = absolute_path(path);
  document.text = measuring::utf16_as_utf8(*bytes);
  document.values = values_in_text(*bytes);
  note_outside_files(document.values, path, document);
  use_lock_command(document.values, command);
  embed_lua_files(document.values, directory_of(path));
  return document;
}

std::vector<std::string> objections_to(const WriteRequest& request, const Document& document,
                                       const Fingerprints& agreed) {
  std::vector<std::string> objections;
  const bool is_export = request.version.is_null();
  // Having read a file allows only Save to replace it: Save as and exports would put something else there.
  const bool may_replace =
      is_export ? request.subject == document.exported : is_same_path(request.files.back().path, document.path);
  for (const FileContent& file : request.files) {
    const std::string present = fingerprint_of_file(file.path);
    const auto is_present = [&present](const std::string* one) { return one != nullptr && *one == present; };
    const std::string* const known =
        may_replace ? known_fingerprint(is_export ? document.exports : document.files, file.path) : nullptr;
    if (present.empty() || present == fingerprint_of_bytes(file.bytes) ||
        is_present(known_fingerprint(agreed, file.path)))
      continue;
    if (is_present(known)) {
      for (const Script& script :
           dropped_scripts(values_in_text(bytes_of_file(file.path).value_or("")), values_in_text(file.bytes)))
        objections.push_back(fmt::format("It will no longer have the Lua script {}.", script.name));
      continue;
    }
    objections.push_back(file_name_in(file.path) + (known != nullptr
                                                        ? " has changed on disk. Those changes will be lost."
                                                        : " already exists. Its content will be lost."));
  }
  for (const std::string& warning : request.warnings)
    if (std::find(document.accepted.begin(), document.accepted.end(), warning) == document.accepted.end())
      objections.push_back(warning);
  return objections;
}

std::string carry_out(const WriteRequest& request, Document& document) {
  if (request.version.is_null() && std::exchange(document.exported, request.subject) != request.subject)
    document.exports.clear();
  for (const FileContent& file : request.files) {
    if (const std::string reason = replace_file(file.path, file.bytes); !reason.empty())
      return fmt::format("Cannot write {}: {}.", absolute_path(file.path), reason);
    note_content(request.version.is_null() ? document.exports : document.files, file);
  }
  if (request.version.is_null()) return "";
  document.path = request.files.back().path;
  document.name = stem_of(document.path);
  document.saved = request.version;
  document.files = files_of_scenario(request.files.back(), document.files);
  note_outside_files(values_in_text(request.files.back().bytes), document.path, document);
  return "";
}

std::string file_changed_on_disk(const Document& document) {
  for (const auto& [path, known] : document.files)
    if (const std::string present = fingerprint_of_file(path); !present.empty() && present != known) return path;
  return "";
}

}  // namespace lockstep::viz
