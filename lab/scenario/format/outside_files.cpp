#include "lab/scenario/format/outside_files.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <functional>

#include "lab/input/portable_path.hpp"
#include "lab/scenario/format/lua_file_name.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/reader_parts.hpp"
#include "lab/scenario/format/user_lock.hpp"
#include "lab/scenario/format/write.hpp"

namespace lockstep {
namespace {

std::filesystem::path real_path_of(const std::filesystem::path& path) {
  std::error_code error;
  return std::filesystem::weakly_canonical(std::filesystem::absolute(path.empty() ? "." : path, error), error);
}

std::filesystem::path referenced_file(const std::string& reference, const std::string& folder) {
  return real_path_of(std::filesystem::path(folder) / portable_path(folder, reference));
}

void replace_equal_values(Json& values, const Json& content, const std::function<Json()>& replacement) {
  if (values == content)
    values = replacement();
  else if (values.is_structured())
    for (Json& part : values) replace_equal_values(part, content, replacement);
}

const Json::json_pointer& measurements_pointer() {
  static const Json::json_pointer pointer("/empirical/file");
  return pointer;
}

/// For each reference in `part`, which belongs to a scenario file in `folder`.
void list_files_of(const Json& part, const std::string& folder, Json& listed) {
  const auto add = [&](const Json& content) {
    listed.push_back({{"folder", real_path_of(folder).string()}, {"written", part}, {"content", content}});
  };
  if (part.is_string()) {
    const auto& reference = part.get_ref<const std::string&>();
    if (!is_lua_file_name(reference) || !is_outside_folder(reference, folder)) return;
    Json embedded = {{"algorithm", {{"lua", reference}}}};
    embed_lua_files(embedded, folder);
    if (const Json& lines = embedded["algorithm"]["lua"]; lines.is_array()) add(lines);
  } else if (part.contains(measurements_pointer()) && part[measurements_pointer()].is_string()) {
    if (!is_outside_folder(part[measurements_pointer()].get<std::string>(), folder)) return;
    Problems problems;
    const reading::Reading context{.scenario = {}, .problems = problems, .base_directory = folder};
    // Round trips are halved for a one-way delay, and an experiment may put the value in either place.
    const auto read_at = [&](const char* pointer) {
      return reading::read_distribution(JsonCursor(part, pointer, problems), context);
    };
    const std::optional<Distribution> whole = read_at(""), one_way = read_at("/one_way_delay");
    if (whole) add(to_json(*whole));
    if (one_way && one_way != whole) add(to_json(*one_way));
  } else if (part.is_structured()) {
    for (const Json& member : part) list_files_of(member, folder, listed);
  }
}

Json list_files_of_source(const std::string& source) {
  if (std::error_code error; !std::filesystem::is_regular_file(source, error)) return {};  // a pipe is read only once
  return list_outside_files(read_written_values(source).json.value_or(Json()), directory_of(source));
}

/// The name of a symbolic link in the folder that leads to the file.
std::string link_in(const std::filesystem::path& folder, const std::filesystem::path& file) {
  std::error_code error;
  std::string name = file.filename().string();
  for (int copy = 2; exists(symlink_status(folder / name, error)) && !equivalent(folder / name, file, error); ++copy)
    name = fmt::format("{}-{}{}", file.stem().string(), copy, file.extension().string());
  create_symlink(file, folder / name, error);  // without it, opening the scenario names the missing file
  return name;
}

/// `reference` is that of a scenario file in `source`, and the result that of one in `folder`.
std::string reference_from(const std::string& folder, const std::string& reference, const std::string& source) {
  const std::filesystem::path target = real_path_of(folder), file = referenced_file(reference, source);
  if (target == real_path_of(source) && std::filesystem::path(reference).is_relative()) return reference;
  return is_lua_file_name(reference) ? file.lexically_proximate(target).generic_string() : link_in(target, file);
}

}  // namespace

bool is_outside_folder(const std::string& reference, const std::string& folder) {
  const std::filesystem::path way = referenced_file(reference, folder).lexically_relative(real_path_of(folder));
  return way.empty() || *way.begin() == "..";
}

Json list_outside_files(const Json& written, const std::string& folder) {
  Json listed = Json::array();
  list_files_of(written, folder, listed);
  return listed;
}

std::vector<std::string> name_listed_files(Json& values, const Json& listed, const std::optional<std::string>& folder) {
  std::vector<std::string> references;
  for (const Json& file : listed)
    replace_equal_values(values, file.at("content"), [&] {
      Json named = file.at("written");
      Json& reference = named.is_string() ? named : named[measurements_pointer()];
      if (folder)
        reference = reference_from(*folder, reference.get<std::string>(), file.at("folder").get<std::string>());
      references.push_back(reference.get<std::string>());
      return named;
    });
  return references;
}

void name_outside_files(Json& values, const std::string& source) {
  name_listed_files(values, list_files_of_source(source));
}

void name_outside_files_for_copy(Json& values, const std::string& source, const std::string& folder) {
  name_listed_files(values, list_files_of_source(source), folder);
}

}  // namespace lockstep
