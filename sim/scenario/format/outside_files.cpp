#include "sim/scenario/format/outside_files.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <functional>

#include "sim/input/portable_path.hpp"
#include "sim/scenario/format/lua_file_name.hpp"
#include "sim/scenario/format/reader.hpp"
#include "sim/scenario/format/reader_parts.hpp"
#include "sim/scenario/format/user_lock.hpp"
#include "sim/scenario/format/write.hpp"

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

/// The reference that is to be written for a file, given the one in the source.
using Renaming = std::function<std::string(const std::string& reference)>;

/// For each reference in `part`, which belongs to a scenario file in `folder`.
void name_files_of(const Json& part, const std::string& folder, const Renaming& rename, Json& values) {
  static const Json::json_pointer measurements("/empirical/file");
  if (part.is_string()) {
    const auto& reference = part.get_ref<const std::string&>();
    if (!is_lua_file_name(reference) || !is_outside_folder(reference, folder)) return;
    Json embedded = {{"algorithm", {{"lua", reference}}}};
    embed_lua_files(embedded, folder);
    if (const Json& lines = embedded["algorithm"]["lua"]; lines.is_array())
      replace_equal_values(values, lines, [&] { return rename(reference); });
  } else if (part.contains(measurements) && part[measurements].is_string()) {
    const auto& reference = part[measurements].get_ref<const std::string&>();
    if (!is_outside_folder(reference, folder)) return;
    Problems problems;
    const reading::Reading context{.scenario = {}, .problems = problems, .base_directory = folder};
    if (const std::optional<Distribution> read = reading::read_distribution(JsonCursor(part, "", problems), context))
      replace_equal_values(values, to_json(*read), [&] {
        Json named = part;
        named[measurements] = rename(reference);
        return named;
      });
  } else if (part.is_structured()) {
    for (const Json& member : part) name_files_of(member, folder, rename, values);
  }
}

void name_files_of_source(const std::string& source, const Renaming& rename, Json& values) {
  if (std::error_code error; !std::filesystem::is_regular_file(source, error)) return;  // a pipe is read only once
  if (const ReadValues written = read_written_values(source); written.json)
    name_files_of(*written.json, directory_of(source), rename, values);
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

}  // namespace

bool is_outside_folder(const std::string& reference, const std::string& folder) {
  const std::filesystem::path way = referenced_file(reference, folder).lexically_relative(real_path_of(folder));
  return way.empty() || *way.begin() == "..";
}

void name_outside_files(Json& values, const std::string& source) {
  name_files_of_source(
      source, [](const std::string& reference) { return reference; }, values);
}

void name_outside_files_for_copy(Json& values, const std::string& source, const std::string& folder) {
  const auto rename = [&](const std::string& reference) {
    const std::filesystem::path target = real_path_of(folder), file = referenced_file(reference, directory_of(source));
    if (target == real_path_of(directory_of(source))) return reference;
    return is_lua_file_name(reference) ? file.lexically_proximate(target).generic_string() : link_in(target, file);
  };
  name_files_of_source(source, rename, values);
}

}  // namespace lockstep
