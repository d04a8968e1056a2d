#include "algorithms/lua/values.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "sim/lock/options.hpp"

namespace lockstep::lua_lock {
namespace {

constexpr double exact_integer_max = 9007199254740992.0;

bool is_integer(double number) { return number == std::floor(number) && std::abs(number) <= exact_integer_max; }

}  // namespace

double milliseconds_of(Duration length) {
  return length == Duration::max() ? HUGE_VAL : static_cast<double>(length.count()) / 1e6;
}

std::optional<Duration> duration_of(double milliseconds) {
  if (std::isnan(milliseconds)) return std::nullopt;
  const double century = milliseconds_of(LockOptions::no_ttl);
  if (milliseconds >= century) return Duration::max();
  return Duration(std::llround(std::max(milliseconds, -century) * 1e6));
}

std::string check_string(lua_State* lua, int index) {
  if (lua_type(lua, index) == LUA_TNUMBER && is_integer(lua_tonumber(lua, index)))
    return std::to_string(static_cast<std::int64_t>(lua_tonumber(lua, index)));  // Lua would write 1e+15
  return std::string(redis::lua::check_text(lua, index));
}

std::int64_t check_integer(lua_State* lua, int index) {
  const double number = luaL_checknumber(lua, index);
  if (!is_integer(number)) luaL_error(lua, "expected a whole number, found %f", number);
  return static_cast<std::int64_t>(number);
}

Duration check_duration(lua_State* lua, int index) {
  const std::optional<Duration> length = duration_of(luaL_checknumber(lua, index));
  if (!length) luaL_error(lua, "expected milliseconds, found NaN");
  return std::max(length.value_or(0ns), Duration(0));
}

int push_field(lua_State* lua, int table, const char* name) {
  lua_pushstring(lua, name);
  lua_rawget(lua, table);
  return lua_type(lua, -1);
}

Fields::Fields(lua_State* lua, int table, std::initializer_list<std::string_view> known) : lua_(lua), table_(table) {
  if (lua_isnoneornil(lua, table)) {
    table_ = 0;
    return;
  }
  if (!lua_istable(lua, table)) luaL_error(lua, "expected a table, found a %s", luaL_typename(lua, table));
  for (lua_pushnil(lua); lua_next(lua, table) != 0; lua_pop(lua, 1)) {
    const char* name = lua_type(lua, -2) == LUA_TSTRING ? lua_tostring(lua, -2) : "a value without a name";
    if (std::find(known.begin(), known.end(), name) == known.end())
      luaL_error(
          lua, "%s",
          fmt::format("expected one of the fields {}; found {}", fmt::join(known.begin(), known.end(), ", "), name)
              .c_str());
  }
}

bool Fields::push(const char* name, int type) const {
  if (table_ == 0) return false;
  const int found = push_field(lua_, table_, name);
  if (found == LUA_TNIL) {
    lua_pop(lua_, 1);
    return false;
  }
  if (type != LUA_TNONE && found != type && !(type == LUA_TSTRING && found == LUA_TNUMBER))
    luaL_error(lua_, "expected a %s for %s, found a %s", lua_typename(lua_, type), name, lua_typename(lua_, found));
  return true;
}

bool Fields::has(const char* name) const {
  if (!push(name, LUA_TNONE)) return false;
  lua_pop(lua_, 1);
  return true;
}

bool Fields::flag(const char* name) const {
  if (!push(name, LUA_TBOOLEAN)) return false;
  const bool value = lua_toboolean(lua_, -1) != 0;
  lua_pop(lua_, 1);
  return value;
}

std::string Fields::string(const char* name) const {
  if (!push(name, LUA_TSTRING)) return "";
  std::string value = check_string(lua_, -1);
  lua_pop(lua_, 1);
  return value;
}

std::int64_t Fields::integer(const char* name) const {
  if (!push(name, LUA_TNUMBER)) return 0;
  const std::int64_t value = check_integer(lua_, -1);
  lua_pop(lua_, 1);
  return value;
}

std::optional<Duration> Fields::duration(const char* name) const {
  if (!push(name, LUA_TNUMBER)) return std::nullopt;
  const Duration value = check_duration(lua_, -1);
  lua_pop(lua_, 1);
  return value;
}

std::size_t Fields::word(const char* name, std::initializer_list<std::string_view> words) const {
  if (!has(name)) return 0;
  const std::string value = string(name);
  const auto* found = std::find(words.begin(), words.end(), value);
  if (found == words.end())
    luaL_error(
        lua_, "%s",
        fmt::format("expected one of {} for {}; found {}", fmt::join(words.begin(), words.end(), ", "), name, value)
            .c_str());
  return static_cast<std::size_t>(found - words.begin());
}

void set_string(lua_State* lua, const char* name, std::string_view value) {
  lua_pushlstring(lua, value.data(), value.size());
  lua_setfield(lua, -2, name);
}

void set_number(lua_State* lua, const char* name, std::int64_t value) {
  lua_pushnumber(lua, static_cast<double>(value));
  lua_setfield(lua, -2, name);
}

int push_unknown(lua_State* lua, std::string_view reason) {
  lua_pushnil(lua);
  lua_pushlstring(lua, reason.data(), reason.size());
  return 2;
}

int push_failure(lua_State* lua, std::string_view reason) {
  lua_pushboolean(lua, 0);
  lua_pushlstring(lua, reason.data(), reason.size());
  return 2;
}

}  // namespace lockstep::lua_lock
