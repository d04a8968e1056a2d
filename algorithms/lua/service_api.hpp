// The functions through which a script reaches its service: one file for each.
//
// Such a function reads its arguments, where it may raise a Lua error, and returns `wait_for(lua, task)`. The task
// sends the request, pushes the results onto `call.lua` and returns their number.
#pragma once

#include <memory>
#include <optional>
#include <string_view>

#include "algorithms/lua/values.hpp"
#include "algorithms/user/lock_call.hpp"
#include "sim/lock/lock.hpp"
#include "sim/lock/options.hpp"

namespace lockstep::lua_lock {

/// A function of the script that is under way.
struct Call : LockCall {
  Client* client = nullptr;
  lua_State* lua = nullptr;
  Task<int> wait;
  std::optional<std::uint64_t> multi_connection{};  ///< to Redis, from its MULTI on; 0: it has failed
  std::uint64_t session = 0;                        ///< to which the last key that it has asked for belongs
  int entry_line = 0;                               ///< where its function begins
  bool has_result = false;
  MonotonicTime began{};
  std::optional<CodePosition::Kind> position{};  ///< nothing: it is spawned, and its line is not recorded

  /// Sets `line` and `callers`. `running`: its own thread, or that of a pcall.
  void note_lines(lua_State* running);
  void mark(LuaMark::Kind kind) const { client->add_lua_mark({kind, lock, line, callers}); }
  /// Needs: it has returned.
  void mark_result(LuaMark::Kind kind) const;
  bool has_key_prefix() const { return key != client->name_of(lock); }
};

/// One client's connections and session.
class ServiceApi {
 public:
  virtual ~ServiceApi() = default;

  virtual std::string_view service() const = 0;
  virtual void begin(LeaseHolder&) {}
  /// If its leases last as long as a session.
  virtual std::optional<LocalTime> session_valid_until() const { return std::nullopt; }
  /// Whether this was one of its sessions, and is over.
  virtual bool has_ended(std::uint64_t /*session*/) const { return false; }
  virtual Task<void> end(Client&) { co_return; }
};

std::unique_ptr<ServiceApi> make_redis_api(const LockOptions& options, const LockPlace& place);
std::unique_ptr<ServiceApi> make_etcd_api(const LockOptions& options, const LockPlace& place);
std::unique_ptr<ServiceApi> make_zookeeper_api(const LockOptions& options, const LockPlace& place);

void register_client_functions(lua_State* lua);
void register_redis_functions(lua_State* lua);
void register_etcd_functions(lua_State* lua);
void register_zookeeper_functions(lua_State* lua);

// For those functions. Each raises a Lua error at the script's top level.
Call& current_call(lua_State* lua);
/// Also if the script has declared another service.
ServiceApi& api_of(lua_State* lua, std::string_view service);
/// The script's global `node_timeout`.
Duration node_timeout_of(lua_State* lua);
int wait_for(lua_State* lua, Task<int> task);

/// For the tasks: ends the run with an error at the line of the wait.
[[noreturn]] void fail_call(const Call& call, std::string_view what);
/// For the tasks: pushes the results for a reply that is missing.
int push_no_reply(const Call& call, const Reply& reply);

}  // namespace lockstep::lua_lock
