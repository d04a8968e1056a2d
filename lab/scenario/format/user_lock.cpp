#include "lab/scenario/format/user_lock.hpp"

#include <filesystem>

#include "algorithms/registry.hpp"
#include "algorithms/user/user_locks.hpp"
#include "lab/input/file_reading.hpp"
#include "lab/input/portable_path.hpp"
#include "lab/scenario/format/json_cursor.hpp"
#include "lab/scenario/format/lua_file_name.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep {
namespace {

bool names_lua_file(const Json& lua) { return lua.is_string() && is_lua_file_name(lua.get_ref<const std::string&>()); }

bool has_lua(const Json& algorithm) { return algorithm.is_object() && algorithm.contains("lua"); }

std::optional<std::string> text_of_lua_file(const Json& lua, const std::string& base_directory) {
  if (!names_lua_file(lua)) return std::nullopt;
  const std::filesystem::path path =
      std::filesystem::path(base_directory) / portable_path(base_directory, lua.get<std::string>());
  std::error_code error;
  if (!std::filesystem::is_regular_file(path, error)) return std::nullopt;
  return read_text(path.string(), 2 * LuaSource::bytes_max + 4);  // enough to see that it is too long, also in UTF-16
}

std::optional<LuaSource> read_lua_source(const Json& algorithm, const std::string& pointer,
                                         const std::string& base_directory, Problems& problems) {
  const Json& lua = algorithm.at("lua");
  const auto refuse = [&](std::string expected, std::string found) {
    problems.add({pointer, std::move(expected), std::move(found), ""});
    return std::nullopt;
  };
  LuaSource source{.name = "script"};
  if (const auto name = algorithm.find("lua_name"); name != algorithm.end() && name->is_string())
    source.name = name->get<std::string>();
  if (names_lua_file(lua)) {
    const auto& path = lua.get_ref<const std::string&>();
    std::optional<std::string> text = text_of_lua_file(lua, base_directory);
    if (!text) return refuse("a Lua file", quote_path(path) + ", which cannot be read");
    source = {std::filesystem::path(portable_path(base_directory, path)).filename().string(), std::move(*text)};
  } else if (lua.is_string()) {
    source.text = lua.get<std::string>();
  } else if (lua.is_array() && std::all_of(lua.begin(), lua.end(), [](const Json& line) { return line.is_string(); })) {
    for (const Json& line : lua) source.text += line.get<std::string>() + '\n';
  } else {
    return refuse("a file name that ends in .lua, or the script as a string or an array of lines", describe(lua));
  }
  if (source.text.size() > LuaSource::bytes_max) return refuse("a script of at most 128 kB", "more");
  if (!source.text.ends_with('\n')) source.text += '\n';
  source.name = abbreviated(source.name, 40);
  return source;
}

void load_lua(Json& algorithm, const std::string& pointer, const std::string& base_directory, Problems& problems) {
  if (algorithm.contains("name"))
    problems.add({pointer + "/name", "", "contradicts \"lua\": a lock has either a name or a script", ""});
  const std::optional<LuaSource> source = read_lua_source(algorithm, pointer + "/lua", base_directory, problems);
  const LuaDescription description = source ? describe_lua(*source) : LuaDescription{.algorithm = "lua"};
  if (!description.problem.empty())
    problems.add({pointer + "/lua", "", "has an error: " + description.problem, ""});
  else if (source && !description.has_extend && algorithm.contains("extension") && !algorithm["extension"].is_null())
    problems.add({pointer + "/extension", "", "is not possible: " + source->name + " has no function extend", ""});
  algorithm["name"] = description.algorithm;
  algorithm["lua_name"] = source ? source->name : "";
  algorithm["lua"] = source ? source->text : "";
}

/// The options of the scenario's lock that this row has too.
Json shared_options(const Json& scenario, const Algorithm& row) {
  Json options = Json::object();
  if (const auto present = scenario.find("algorithm"); present != scenario.end() && present->is_object())
    for (const auto& [key, value] : present->items())
      if (row.uses(key) && !key.starts_with("lua")) options[key] = value;
  // A semaphore has its permits also if the scenario does not name them.
  const Json present = scenario.value("algorithm", Json());
  const Json name = present.is_object() ? present.value("name", Json()) : present;
  const Algorithm* replaced = name.is_string() ? find_algorithm(name.get<std::string>()) : nullptr;
  if (replaced != nullptr && replaced->others_max != nullptr && !options.contains("permits"))
    options["permits"] = std::min<std::int64_t>(replaced->others_max(replaced->defaults), 999'999) + 1;
  return options;
}

std::vector<std::string> pointers_to_lua_locks(const Json& scenario) {
  std::vector<std::string> pointers;
  const auto has_lua_lock = [](const Json& owner) {
    return owner.contains("algorithm") && has_lua(owner["algorithm"]);
  };
  if (has_lua_lock(scenario)) pointers.emplace_back("/algorithm");
  for (const char* group : {"clients", "populations"})
    if (scenario.contains(group) && scenario[group].is_structured())
      for (const auto& member : scenario[group].items())
        if (has_lua_lock(member.value()))
          pointers.push_back(pointer_to(pointer_to("", group), member.key()) + "/algorithm");
  return pointers;
}

Json lines_of_script(const std::string& text) {
  Json lines = Json::array();
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = std::min(text.find('\n', at), text.size());
    lines.push_back(text.substr(at, end - at));
    at = end + 1;
  }
  return lines;
}

/// Nothing: it stays as it is, and the reader says what is wrong.
std::optional<LuaSource> embed_lua_file(Json& algorithm, const std::string& base_directory) {
  Problems unreported;
  std::optional<LuaSource> source = read_lua_source(algorithm, "", base_directory, unreported);
  if (source && names_lua_file(algorithm["lua"])) {
    algorithm["lua_name"] = source->name;
    algorithm["lua"] = lines_of_script(source->text);
  }
  return source;
}

}  // namespace

std::optional<Json> with_lua_loaded(const Json& scenario, const std::string& base_directory, Problems& problems) {
  std::optional<Json> loaded;
  for (const std::string& pointer : pointers_to_lua_locks(scenario)) {
    if (!loaded) loaded = scenario;
    load_lua(loaded->at(Json::json_pointer(pointer)), pointer, base_directory, problems);
  }
  return loaded;
}

void embed_lua_files(Json& scenario, const std::string& base_directory) {
  for (const std::string& pointer : pointers_to_lua_locks(scenario))
    embed_lua_file(scenario.at(Json::json_pointer(pointer)), base_directory);
  const Json::json_pointer variants("/experiment/variants");
  if (!scenario.contains(variants) || !scenario[variants].is_object()) return;
  for (Json& variant : scenario[variants]) {
    if (variant.contains("/algorithm") && has_lua(variant["/algorithm"]))
      embed_lua_file(variant["/algorithm"], base_directory);
    if (!variant.contains("/algorithm/lua")) continue;
    Json lock = {{"lua", variant["/algorithm/lua"]}};
    embed_lua_file(lock, base_directory);
    for (const auto& [key, value] : lock.items()) variant["/algorithm/" + key] = value;
  }
}

void write_lua_as_lines(Json& algorithm) {
  if (!has_lua(algorithm)) return;
  algorithm.erase("name");
  algorithm["lua"] = lines_of_script(algorithm["lua"].get<std::string>());
}

void use_lua(Json& scenario, Json lua) {
  Json lock = {{"lua", std::move(lua)}};
  const std::optional<LuaSource> source = embed_lua_file(lock, "");
  Json options = shared_options(scenario, *find_algorithm(source ? describe_lua(*source).algorithm : "lua"));
  options.update(lock);
  scenario["algorithm"] = std::move(options);
}

void use_lock_command(Json& scenario, const LockCommand& command) {
  if (!command || !scenario.is_object()) return;
  Json options = {{"name", command_algorithm}};
  options.update(shared_options(scenario, *find_algorithm(command_algorithm)));
  scenario["algorithm"] = std::move(options);
}

std::string_view service_of_lock(const Json& algorithm) {
  Problems unreported;
  const std::optional<LuaSource> source =
      has_lua(algorithm) ? read_lua_source(algorithm, "", "", unreported) : std::nullopt;
  return find_algorithm(source ? describe_lua(*source).algorithm : "lua")->service;
}

std::string title_of_lock(const LockOptions& lock) {
  if (const LuaSource* script = lua_source_of(lock)) return script->name;
  return lock.name == command_algorithm ? "the library's lock" : lock.name;
}

std::optional<Algorithm> row_of_lua_file(const std::string& path, Problems& problems) {
  const std::optional<LuaSource> source = read_lua_source({{"lua", path}}, "", "", problems);
  if (!source) return std::nullopt;
  const LuaDescription description = describe_lua(*source);
  if (!description.problem.empty()) {
    problems.add({"", "", "has an error: " + description.problem, ""});
    return std::nullopt;
  }
  Algorithm row = *find_algorithm(description.algorithm);
  row.name = path;
  row.stays_alive = row.stays_alive && !description.has_extend;
  *static_cast<LuaSource*>(row.defaults.own.edit()) = *source;
  return row;
}

}  // namespace lockstep
