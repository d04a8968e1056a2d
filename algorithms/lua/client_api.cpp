// What a script has on every service: its client's clocks, random numbers, sleep and background work.
#include <algorithm>
#include <cmath>

#include "algorithms/command/child/child_process.hpp"
#include "algorithms/lua/lua_lock.hpp"
#include "sim/kernel/lock_error.hpp"

namespace lockstep::lua_lock {
namespace {

constexpr std::uint64_t steps_per_wait = 50;

/// nullptr while the script is only read.
Client* client_if_any(lua_State* lua) {
  const LuaLock* lock = Interpreter::of(lua).lock();
  return lock == nullptr ? nullptr : &lock->client();
}

LuaLock& running_lock(lua_State* lua) {
  current_call(lua);
  return *Interpreter::of(lua).lock();
}

template <ClockKind clock>
int lua_read_clock(lua_State* lua) {
  const Client* client = client_if_any(lua);
  lua_pushnumber(lua, client == nullptr ? 0 : milliseconds_of(client->now(clock).reading));
  return 1;
}

int lua_acquire_timeout(lua_State* lua) {
  lua_pushnumber(lua, milliseconds_of(current_call(lua).client->patience()));
  return 1;
}

int lua_random_token(lua_State* lua) {
  Client* client = client_if_any(lua);
  lua_pushstring(lua, std::to_string(client == nullptr ? 1 : client->unique_token().value).c_str());
  return 1;
}

int lua_current_owner_id(lua_State* lua) {
  const Client* client = client_if_any(lua);
  lua_pushstring(lua, std::to_string(client == nullptr ? 1 : client->owner_id().value).c_str());
  return 1;
}

int lua_random(lua_State* lua) {
  Client* client = client_if_any(lua);
  double value = client == nullptr ? 0 : static_cast<double>(client->random_bits() >> 11) * 0x1p-53;
  if (const int arguments = lua_gettop(lua); arguments > 0) {
    const double low = arguments == 1 ? 1 : std::floor(luaL_checknumber(lua, 1));
    const double high = std::floor(luaL_checknumber(lua, arguments));
    luaL_argcheck(lua, low <= high, arguments, "interval is empty");
    value = std::floor(value * (high - low + 1)) + low;
  }
  lua_pushnumber(lua, value);
  return 1;
}

Task<int> sleep_in(Client& client, Duration length) {
  co_await client.sleep_for(std::min(length, LockOptions::no_ttl));
  co_return 0;
}

int lua_sleep(lua_State* lua) { return wait_for(lua, sleep_in(*current_call(lua).client, check_duration(lua, 1))); }

int lua_spawn(lua_State* lua) {
  luaL_checktype(lua, 1, LUA_TFUNCTION);
  lua_settop(lua, 1);
  LuaHost::of(lua).charge(lua, steps_per_wait);
  running_lock(lua).spawn(lua);
  return 0;
}

template <bool is_lost>
int lua_report(lua_State* lua) {
  LuaHost::of(lua).charge(lua, steps_per_wait);
  running_lock(lua).report(lua, is_lost);
  return 0;
}

int lua_print(lua_State* lua) {
  const Client* client = client_if_any(lua);
  if (client == nullptr) return 0;
  std::string line = std::string(client->name()) + ':';
  for (int i = 1; i <= lua_gettop(lua); ++i) {
    line += ' ';
    if (lua_isboolean(lua, i))
      line += lua_toboolean(lua, i) != 0 ? "true" : "false";
    else
      line += lua_isstring(lua, i) != 0 ? check_string(lua, i) : luaL_typename(lua, i);
  }
  LuaHost::of(lua).charge(lua, line.size());
  show_lock_output(line + '\n');
  return 0;
}

}  // namespace

void register_client_functions(lua_State* lua) {
  lua_register(lua, "now", lua_read_clock<ClockKind::monotonic>);
  lua_register(lua, "wall_time", lua_read_clock<ClockKind::wall>);
  lua_register(lua, "acquire_timeout", lua_acquire_timeout);
  lua_register(lua, "random_token", lua_random_token);
  lua_register(lua, "current_owner_id", lua_current_owner_id);
  lua_register(lua, "sleep", lua_sleep);
  lua_register(lua, "spawn", lua_spawn);
  lua_register(lua, "renewed", lua_report<false>);
  lua_register(lua, "lost", lua_report<true>);
  lua_register(lua, "print", lua_print);
  lua_getglobal(lua, "math");
  lua_pushcfunction(lua, lua_random);
  lua_setfield(lua, -2, "random");
}

Call& current_call(lua_State* lua) {
  const LuaLock* lock = Interpreter::of(lua).lock();
  Call* call = lock == nullptr ? nullptr : lock->current();
  if (call == nullptr)
    luaL_error(lua, "this is not possible at the top level: call it from acquire, release or extend");
  return *call;  // NOLINT(clang-analyzer-core.uninitialized.UndefReturn): luaL_error does not return
}

ServiceApi& api_of(lua_State* lua, std::string_view service) {
  ServiceApi& api = running_lock(lua).api();
  if (api.service() != service) luaL_error(lua, "this needs service = \"%s\"", std::string(service).c_str());
  return api;
}

Duration node_timeout_of(lua_State* lua) {
  if (push_field(lua, LUA_GLOBALSINDEX, "node_timeout") != LUA_TNUMBER)
    luaL_error(lua, "node_timeout must be a number");
  const Duration timeout = check_duration(lua, -1);
  lua_pop(lua, 1);
  return std::max<Duration>(timeout, 1us);
}

void Call::note_lines(lua_State* running) {
  line = 0;
  callers = {};
  std::size_t count = 0;
  const auto add = [&](int found) { (line == 0 ? line : callers.at(std::min(count++, callers.size() - 1))) = found; };
  constexpr int levels_max = 50;
  lua_Debug frame;
  int outermost = 0;
  for (lua_State* thread : {running == lua ? nullptr : running, lua})
    for (int level = 0; thread != nullptr && level < levels_max && lua_getstack(thread, level, &frame) != 0; ++level)
      if (outermost = Interpreter::line_of(thread, frame); outermost != 0) add(outermost);
  if (outermost == 0) add(entry_line);  // a tail call leaves no line
}

int wait_for(lua_State* lua, Task<int> task) {
  LuaHost::of(lua).charge(lua, steps_per_wait);
  Call& call = current_call(lua);
  call.wait = std::move(task);
  call.note_lines(lua);
  return lua_yield(lua, 0);
}

void fail_call(const Call& call, std::string_view what) {
  fail_lock(Interpreter::of(call.lua).at_line(call.line, what));
}

int push_no_reply(const Call& call, const Reply& reply) {
  return push_unknown(call.lua, reply.error == ReplyError::closed ? "connection closed" : "timeout");
}

}  // namespace lockstep::lua_lock
