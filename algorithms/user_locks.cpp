#include "algorithms/user/user_locks.hpp"

#include <fmt/format.h>

#include "algorithms/command/command_lock.hpp"
#include "algorithms/lists.hpp"
#include "algorithms/lua/lua_lock.hpp"
#include "algorithms/redis/fencing.hpp"
#include "algorithms/user/lock_call.hpp"
#include "sim/services/redis/command_payloads.hpp"

namespace lockstep {
namespace {

constexpr Setting lua_rows[] = {
    setting<&LuaSource::name>("lua_name", "the script's name in messages").say("{lua_name}"),
    setting<&LuaSource::text>("lua", "the script").required("a lock in Lua").unsaid(),
    setting<&LuaSource::permits>("permits", "maximum number of concurrent holders")
        .from(1, 1'000'000)
        .by_default("as the lock declares")
        .quiet(),
};
constexpr ObjectSettings lua_settings = describes<LuaSource>("lua_options", "A lock in Lua", lua_rows);

struct CommandOptions {
  std::optional<std::int64_t> permits;
};
constexpr Setting command_rows[] = {setting<&CommandOptions::permits>("permits", "maximum number of concurrent holders")
                                        .from(1, 1'000'000)
                                        .by_default("as the lock declares")
                                        .quiet()};
constexpr ObjectSettings command_settings =
    describes<CommandOptions>("command_options", "A real library", command_rows);

template <std::unique_ptr<lua_lock::ServiceApi> (*make_api)(const LockOptions&, const LockPlace&)>
std::unique_ptr<Lock> make_lua_lock(const LockOptions& options, const LockPlace& place) {
  return std::make_unique<lua_lock::LuaLock>(options, place, make_api(options, place));
}

std::unique_ptr<Lock> with_fencing(std::unique_ptr<Lock> lock, const LockOptions& options, const LockPlace& place) {
  if (options.fencing) return std::make_unique<Fenced>(std::move(lock), options, place, true);
  return lock;
}

std::unique_ptr<Lock> make_lua_on_redis(const LockOptions& options, const LockPlace& place) {
  return with_fencing(make_lua_lock<lua_lock::make_redis_api>(options, place), options, place);
}

Algorithm lua_row(std::string_view name, std::string_view service) {
  return {.name = name,
          .summary = "a lock written in Lua",
          .source = "its script",
          .service = service,
          .options = {"node_timeout", "retry_count", "retry_delay", "ttl", "extension"},
          .defaults = {.retry_delay = Distribution::constant(100ms), .own = Values(lua_settings)},
          .loss_signal_name = "a refused renewal or lost()",
          .terms_are_declared = true};
}

}  // namespace

const LuaSource* lua_source_of(const LockOptions& options) {
  return options.own.settings() == &lua_settings ? &options.own.as<LuaSource>() : nullptr;
}

Algorithm row_for_one_run(Algorithm command_row, const LockCommand& command) {
  command_row.factory = [process = std::make_shared<ProcessOfRun>(command)](const LockOptions& options,
                                                                            const LockPlace& place) {
    return with_fencing(std::make_unique<CommandLock>(options, place, process), options, place);
  };
  return command_row;
}

std::string add_terms_of_scenario(const LockOptions& options, Terms& terms) {
  const LuaSource* script = lua_source_of(options);
  std::optional<std::int64_t> permits = script != nullptr ? script->permits : std::nullopt;
  if (options.own.settings() == &command_settings) permits = options.own.as<CommandOptions>().permits;
  if (permits && terms.permits > 1 && permits != terms.permits)
    return fmt::format("declares {} permits, but the scenario's \"permits\" is {}", terms.permits, *permits);
  terms.permits = permits.value_or(terms.permits);
  return "";
}

bool is_redis_command(std::string_view name) { return redis::is_command_name(name); }

KeyHint key_hint_of(const Payload& payload, std::string_view lock) {
  const auto* command = dynamic_cast<const redis::CommandPayload*>(&payload);
  if (command == nullptr || command->lock_key.empty()) return {};
  return {command->lock_key != lock, sets_if_absent(command->argv) ? std::string_view(command->argv[1]) : ""};
}

LuaDescription describe_lua(const LuaSource& source) {
  const lua_lock::Declarations declared = lua_lock::read_declarations(source);
  return {.algorithm = declared.service == "etcd"        ? "lua-etcd"
                       : declared.service == "zookeeper" ? "lua-zookeeper"
                       : declared.majority               ? "lua-majority"
                                                         : "lua",
          .has_extend = declared.has_extend,
          .problem = declared.problem};
}

std::vector<Algorithm> user::locks() {
  Algorithm single = lua_row("lua", "redis");
  single.options.insert(single.options.end(), {"fencing", "place", "wait"});
  single.make = make_lua_on_redis;
  single.may_last = true;  // unlike on etcd and ZooKeeper, where the TTL is that of a session

  Algorithm majority = single;
  majority.name = "lua-majority";
  majority.majority = true;
  majority.defaults.node_timeout = 50ms;
  majority.defaults.retry_delay = Distribution::uniform(100ms, 300ms);

  Algorithm on_etcd = lua_row("lua-etcd", "etcd");
  on_etcd.make = make_lua_lock<lua_lock::make_etcd_api>;

  Algorithm on_zookeeper = lua_row("lua-zookeeper", "zookeeper");
  on_zookeeper.options = {"retry_count", "retry_delay", "ttl"};
  on_zookeeper.make = make_lua_lock<lua_lock::make_zookeeper_api>;

  for (Algorithm* row : {&on_etcd, &on_zookeeper}) {
    row->stays_alive = row->has_tokens = true;
    row->loss_signal_name = "the end of its session, or lost()";
    row->if_server_dies = ServerDeath::fails;
    row->blocks = always_blocks;
  }

  Algorithm command{.name = command_algorithm,
                    .summary = "the lock of --lock-command",
                    .source = "its library",
                    .service = "redis",
                    .options = {"retry_count", "retry_delay", "fencing", "ttl", "extension", "place", "wait"},
                    .defaults = {.retry_delay = Distribution::constant(100ms), .own = Values(command_settings)},
                    .has_owner_id = false,
                    .loss_signal_name = "a refused renewal or the library's report",
                    .if_server_dies = ServerDeath::fails_after_reboot,
                    .terms_are_declared = true};
  return {single, majority, on_etcd, on_zookeeper, command};
}

}  // namespace lockstep
