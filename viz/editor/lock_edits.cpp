#include "viz/editor/lock_edits.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>
#include <vector>

#include "algorithms/registry.hpp"
#include "algorithms/user/user_locks.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/fault_names.hpp"
#include "lab/scenario/format/user_lock.hpp"
#include "lab/scenario/format/write_parts.hpp"
#include "lab/teach/grade/lock_change.hpp"
#include "sim/services/list/services.hpp"
#include "viz/editor/process_edits.hpp"

namespace lockstep::viz {
namespace {

const Algorithm* row_of_script(const LuaLock& lock) {
  const LuaDescription description = describe_lua({.name = lock.name, .text = lock.text});
  return description.problem.empty() ? find_algorithm(description.algorithm) : nullptr;
}

/// nullptr: a script with an error.
const Algorithm* row_of_lock(const Json& scenario) {
  if (const std::optional<LuaLock> script = lua_lock_of(scenario)) return row_of_script(*script);
  return find_algorithm(scenario.at("algorithm").value("name", ""));
}

std::string service_in(const Json& scenario) {
  return scenario.at("nodes").value("service", std::string(lock_services().front()->name));
}

bool checks_tokens(const Json& scenario) {
  const std::vector<Json::json_pointer> stores = stores_in(scenario);
  return std::any_of(stores.begin(), stores.end(),
                     [&](const auto& store) { return scenario.at(store).value("checks_fencing_token", false); });
}

void renumber_nodes(Json& value, const std::vector<std::string>& old_names) {
  if (value.is_structured()) {
    for (Json& member : value) renumber_nodes(member, old_names);
  } else if (value.is_string()) {
    const auto found = std::find(old_names.begin(), old_names.end(), value.get_ref<const std::string&>());
    if (found != old_names.end()) value = "n" + std::to_string(found - old_names.begin() + 1);
  }
}

bool fits_nodes(const Json& scenario, const Algorithm& row) {
  return service_in(scenario) == row.service && (!row.majority || node_names(scenario).size() >= 3);
}

/// The editor's form spells out every default, so the user's values are those that differ from the lock's own. The TTL
/// always counts, since the lengths of the work and the faults were chosen for it.
void add_users_values(const Json& scenario, Json& values) {
  const Algorithm* const row = scenario.value("algorithm", Json()).is_object() ? row_of_lock(scenario) : nullptr;
  if (row == nullptr) return;
  const Json& options = scenario["algorithm"];
  LockOptions defaults = row->defaults;
  defaults.name = row->name;
  if (row->timeout_of_ttl > 0)
    defaults.node_timeout =
        std::chrono::duration_cast<Duration>(duration_at(options, "ttl").value_or(defaults.ttl) * row->timeout_of_ttl);
  const Json usual = writing::algorithm_of(defaults);
  for (const std::string_view option : row->options) {
    const std::string key(option);
    if (key == "place" || key == "fencing" || key == "command" || key.starts_with("lua")) continue;
    const bool is_ttl = key == "ttl" && duration_at(options, "ttl");
    if (options.contains(key) && (is_ttl || options[key] != usual.value(key, Json())))
      values[key] = options[key];
    else
      values.erase(key);
  }
}

/// Sets each one that the new lock accepts, and names the others.
void keep_users_values(const Json& values, const Algorithm& row, Json& scenario, std::string& note) {
  Json left = Json::object();
  for (const auto& value : values.items())
    if (row.uses(value.key())) left[value.key()] = value.value();
  // One may need another, as "renewal" needs "extension".
  for (Json before; std::exchange(before, left) != left;)
    for (const auto& value : before.items()) {
      Json next = scenario;
      next["algorithm"][value.key()] = value.value();
      // The reader only warns of a TTL that the service will reject.
      const Duration ttl = duration_at(next["algorithm"], "ttl").value_or(row.ttl_min);
      if (ttl < row.ttl_min || ttl > row.ttl_max || !checked_edit(next, "").scenario) continue;
      scenario = std::move(next);
      left.erase(value.key());
    }
  for (const auto& value : left.items())
    note += "; it does not accept " + value.key() + ' ' + plain_words(value.value());
}

/// What a change of the lock may replace or drop, since it names servers.
constexpr std::array server_parts = {"/nodes",           "/sentinels",     "/cluster",
                                     "/algorithm/place", "/network/links", "/faults"};

Json part_of(const Json& scenario, const Json::json_pointer& part) {
  return scenario.contains(part) ? scenario[part] : Json();
}

void copy_servers(const Json& from, Json& to) {
  for (const char* path : server_parts)
    if (const Json::json_pointer part(path); from.contains(part))
      to[part] = from[part];
    else if (to.contains(part))
      to[part.parent_pointer()].erase(part.back());
}

/// What a change of the lock takes from earlier versions.
struct UsersChoices {
  Json values = Json::object();  ///< of the lock's options
  std::size_t quorum_nodes = 5;
  const Json* servers = nullptr;
};

/// `options` is the new /algorithm, without what follows from the rest of the scenario.
Edit switched_to(Json scenario, const Algorithm& row, Json options, std::string note, UsersChoices chosen = {}) {
  add_users_values(scenario, chosen.values);
  const Algorithm* before = row_of_lock(scenario);
  const Algorithm* lock_of_servers = chosen.servers != nullptr ? row_of_lock(*chosen.servers) : before;
  if (chosen.servers != nullptr) copy_servers(*chosen.servers, scenario);
  if (!fits_nodes(scenario, row) || (lock_of_servers != nullptr && lock_of_servers->majority != row.majority)) {
    const std::size_t count = row.majority ? chosen.quorum_nodes : 1;
    if (scenario.contains("faults")) renumber_nodes(scenario["faults"], node_names(scenario));
    const Json old_nodes = service_in(scenario) == row.service ? scenario["nodes"] : Json();
    scenario["nodes"] = {{"service", row.service}, {"count", count}};
    for (const char* key : {"persistence", "service_time"})
      if (old_nodes.contains(key)) scenario["nodes"][key] = old_nodes[key];
    for (const char* key : {"sentinels", "cluster"}) scenario.erase(key);
    note += " on " + std::to_string(count) + " " + std::string(row.service) + (count == 1 ? " node" : " nodes");
  } else if (scenario["algorithm"].contains("place")) {
    options["place"] = scenario["algorithm"]["place"];
  }
  if (checks_tokens(scenario) && row.uses("fencing")) options["fencing"] = true;
  scenario["algorithm"] = std::move(options);
  scenario.erase("choices");
  if (before != nullptr && before->is_election != row.is_election) scenario.erase("bounds");
  for (const char* group : {"clients", "populations"})
    if (scenario.contains(group))
      for (Json& client : scenario[group])
        if (const Json own = client.value("algorithm", Json()); own.contains("name") || own.contains("lua"))
          client.erase("algorithm");
  Edit edit = pruned_edit(std::move(scenario), std::move(note));
  if (!edit.scenario) return edit;
  Json& next = *edit.scenario;
  keep_users_values(chosen.values, row, next, edit.note);
  // Long enough to see a lease of the lock's own TTL expire, unless that takes hours.
  const Duration ttl = row.defaults.ttl;
  if (!row.uses("ttl") || next["algorithm"].contains("ttl") || ttl > std::chrono::minutes(2) ||
      run_length(next) >= 2 * ttl)
    return edit;
  next["duration"] = format_duration(2 * ttl);
  return checked_edit(std::move(next), edit.note + "; the run lasts " + format_duration(2 * ttl));
}

}  // namespace

bool have_same_servers(const Json& one, const Json& other) {
  return std::all_of(server_parts.begin(), server_parts.end(), [&](const char* path) {
    return part_of(one, Json::json_pointer(path)) == part_of(other, Json::json_pointer(path));
  });
}

Edit with_lock(Json scenario, const std::string& name, const std::vector<const Json*>& earlier, const Json* servers) {
  const Algorithm* row = find_algorithm(name);
  if (row == nullptr) return refused_edit("there is no lock \"" + name + "\"");
  UsersChoices chosen{.servers = servers};
  for (const Json* const version : earlier) {
    add_users_values(*version, chosen.values);
    if (version->contains("algorithm") && (*version)["algorithm"].is_object())
      if (const Algorithm* own = row_of_lock(*version); own != nullptr && own->majority && fits_nodes(*version, *own))
        chosen.quorum_nodes = node_names(*version).size();
  }
  return switched_to(std::move(scenario), *row, {{"name", name}}, name, std::move(chosen));
}

Edit with_lock_in_exercise(const grading::Exercise& exercise, Json scenario, const std::string& name, bool may_leave,
                           const std::vector<const Json*>& earlier) {
  if (find_algorithm(name) == nullptr || !may_be_changed(exercise, "/algorithm/name"))
    return with_lock(std::move(scenario), name, earlier);
  if (std::optional<Json> chosen = grading::with_lock_chosen(exercise, scenario, name))
    return {.scenario = std::move(chosen), .note = name};
  if (may_leave || may_be_changed(exercise, "/nodes")) return with_lock(std::move(scenario), name, earlier);
  return refused_edit(name + " does not fit this exercise's servers or clients; the editor (E) can change those too");
}

LuaLock starter_lua_lock() {
  return {.name = "my-lock.lua", .text = R"(-- One attempt: return a lease, false if refused, or nil if unknown.
function acquire(name)
  local lease = { token = random_token(), valid_until = now() + ttl }
  local reply = redis.call("SET", name, lease.token, "NX", "PX", ttl)
  return reply and now() < lease.valid_until and lease -- a late reply grants nothing
end

-- Deletes the key only if it still has this client's token.
function release(lease)
  return redis.call("EVAL", [[
    if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("DEL", KEYS[1]) end
    return 0]], 1, lease.name, lease.token)
end
)"};
}

std::optional<LuaLock> lua_lock_of(const Json& scenario) {
  if (!scenario.contains("algorithm")) return std::nullopt;
  const Json& algorithm = scenario["algorithm"];
  if (!algorithm.contains("lua") || !algorithm["lua"].is_array()) return std::nullopt;
  LuaLock lock{.name = "script", .text = ""};
  if (algorithm.contains("lua_name") && algorithm["lua_name"].is_string()) lock.name = algorithm["lua_name"];
  for (const Json& line : algorithm["lua"])
    if (line.is_string()) lock.text += line.get<std::string>() + '\n';
  return lock;
}

Edit with_lua_lock(Json scenario, const LuaLock& lock) {
  Json options = {{"lua", lock.text}, {"lua_name", lock.name}};
  write_lua_as_lines(options);
  const Algorithm* row = row_of_script(lock);
  const std::optional<LuaLock> before = lua_lock_of(scenario);
  // Another file for the same kind of lock keeps the options, which an exercise may forbid to change.
  const bool is_same_lock = before && (before->name == lock.name || row == nullptr || row == row_of_script(*before));
  if (row != nullptr && !(is_same_lock && fits_nodes(scenario, *row)))
    return switched_to(std::move(scenario), *row, std::move(options), lock.name);
  if (is_same_lock)
    scenario["algorithm"].update(options);
  else
    scenario["algorithm"] = std::move(options);
  return {.scenario = std::move(scenario), .note = "edit " + lock.name};
}

std::optional<std::size_t> error_line(std::string_view message, const LuaLock& lock) {
  const std::string prefix = lock.name + ':';
  for (std::size_t at = message.find(prefix); at != std::string_view::npos; at = message.find(prefix, at + 1)) {
    const std::string_view rest = message.substr(at + prefix.size());
    std::size_t line = 0;
    if (std::from_chars(rest.data(), rest.data() + rest.size(), line).ec == std::errc()) return line;
  }
  return std::nullopt;
}

bool uses_several_nodes(const Scenario& scenario) {
  const LockService& service = service_of(scenario);
  return find_algorithm(scenario.algorithm.name)->majority ||
         (service.original == nullptr && service.setups.size() > 1);
}

bool can_switch_fencing(const Scenario& scenario) {
  const Algorithm& row = *find_algorithm(scenario.algorithm.name);
  return (row.has_tokens || row.uses("fencing")) && !scenario.stores.empty();
}

bool can_switch_renewal(const Scenario& scenario) {
  const Algorithm& row = *find_algorithm(scenario.algorithm.name);
  return row.uses("extension") && !row.defaults.extension && scenario.algorithm.ttl != LockOptions::no_ttl;
}

std::vector<Json::json_pointer> stores_in(const Json& scenario) {
  std::vector<Json::json_pointer> stores;
  if (scenario.contains("storage")) stores.emplace_back("/storage");
  if (scenario.contains("stores"))
    for (std::size_t i = 0; i < scenario["stores"].size(); ++i) stores.emplace_back(pointer_to("/stores", i));
  return stores;
}

void set_token_checks(Json& scenario, bool is_on) {
  for (const Json::json_pointer& store : stores_in(scenario)) scenario.at(store)["checks_fencing_token"] = is_on;
}

bool has_fencing(const Json& scenario) {
  if (!checks_tokens(scenario)) return false;
  const Algorithm* row = row_of_lock(scenario);
  if (row == nullptr) return true;
  return row->has_tokens || scenario.at("algorithm").value("fencing", row->defaults.fencing);
}

Edit with_fencing(Json scenario, bool is_on) {
  const Algorithm* row = row_of_lock(scenario);
  if (row == nullptr) return refused_edit("correct the script first");
  if (is_on && !row->has_tokens && !row->uses("fencing"))
    return refused_edit(std::string(row->name) + " has no fencing tokens");
  if (stores_in(scenario).empty()) return refused_edit("no store could check the tokens: add a write step first");
  if (row->uses("fencing")) scenario["algorithm"]["fencing"] = is_on;
  set_token_checks(scenario, is_on);
  return is_on ? checked_edit(std::move(scenario), "fencing on") : pruned_edit(std::move(scenario), "fencing off");
}

bool has_renewal(const Json& scenario) {
  if (scenario.at("algorithm").contains("extension")) return true;
  const Algorithm* row = find_algorithm(scenario["algorithm"].value("name", ""));
  return row != nullptr && (row->stays_alive || row->defaults.extension);
}

Edit with_renewal(Json scenario, bool is_on) {
  const Algorithm* row = row_of_lock(scenario);
  Json& algorithm = scenario["algorithm"];
  if (row == nullptr) return refused_edit("correct the script first");
  if (!row->uses("extension"))
    return refused_edit(std::string(row->name) + (row->stays_alive ? " renews by itself" : " has no such option"));
  if (!is_on) {
    if (row->defaults.extension) return refused_edit(std::string(row->name) + " always renews");
    algorithm.erase("extension");
    algorithm.erase("renewal");
    return pruned_edit(std::move(scenario), "renewal off");
  }
  const std::optional<Duration> ttl = algorithm.contains("ttl") ? duration_at(algorithm, "ttl") : row->defaults.ttl;
  if (!ttl || *ttl == LockOptions::no_ttl) return refused_edit("a lock without a TTL needs no renewal");
  const std::string every = format_duration(std::chrono::ceil<std::chrono::milliseconds>(*ttl / 3));
  algorithm["extension"] = {{"every", every}};
  return checked_edit(std::move(scenario), "renew every " + every);
}

}  // namespace lockstep::viz
