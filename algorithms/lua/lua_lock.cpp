#include "algorithms/lua/lua_lock.hpp"

#include <fmt/format.h>

#include <cmath>

#include "algorithms/lua/hints.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/kernel/random.hpp"

namespace lockstep::lua_lock {
namespace {

/// Of the table on top of the stack. Returns what is wrong.
std::string read_terms(lua_State* lua, Terms& terms) {
  for (lua_pushnil(lua); lua_next(lua, -2) != 0; lua_pop(lua, 1)) {
    if (lua_type(lua, -2) != LUA_TSTRING) return "expected names in terms, as in { permits = 2 }";
    TermValue value;
    if (lua_isboolean(lua, -1)) value = lua_toboolean(lua, -1) != 0;
    if (lua_type(lua, -1) == LUA_TNUMBER) value = lua_tonumber(lua, -1);
    if (std::string problem = set_term(terms, lua_tostring(lua, -2), value); !problem.empty()) return problem;
  }
  return "";
}

Declarations declarations_of(const Interpreter& interpreter) {
  Declarations declared;
  lua_State* lua = interpreter.main();
  const auto has = [&](const char* name, int type, bool is_required) {
    const int found = push_field(lua, LUA_GLOBALSINDEX, name);
    if (found != type && (found != LUA_TNIL || is_required) && declared.problem.empty())
      declared.problem = interpreter.at_line(0, fmt::format("expected a global {} named {}, found {}",
                                                            lua_typename(lua, type), name, lua_typename(lua, found)));
    return found == type;
  };
  has("acquire", LUA_TFUNCTION, true);
  has("release", LUA_TFUNCTION, true);
  declared.has_extend = has("extend", LUA_TFUNCTION, false);
  if (has("service", LUA_TSTRING, false)) declared.service = lua_tostring(lua, -1);
  if (has("key_prefix", LUA_TSTRING, false)) declared.key_prefix = lua_tostring(lua, -1);
  if (has("majority", LUA_TBOOLEAN, false)) declared.majority = lua_toboolean(lua, -1) != 0;
  if (push_field(lua, LUA_GLOBALSINDEX, "terms") == LUA_TTABLE)
    if (const std::string problem = read_terms(lua, declared.terms); !problem.empty())
      declared.problem = interpreter.at_line(0, problem);
  declared.majority = declared.majority || declared.terms.quorum == true;
  if (declared.service != "redis" && declared.service != "etcd" && declared.service != "zookeeper")
    declared.problem = interpreter.at_line(0, R"(expected "redis", "etcd" or "zookeeper" for service)");
  lua_settop(lua, 0);
  return declared;
}

/// Of the value at index 1.
Outcome outcome_of(lua_State* lua) {
  if (lua_isnil(lua, 1)) return Outcome::unknown;
  const bool is_zero = lua_type(lua, 1) == LUA_TNUMBER && lua_tonumber(lua, 1) == 0;
  return lua_toboolean(lua, 1) == 0 || is_zero ? Outcome::no : Outcome::yes;
}

/// Of the table at index 1, unless it has that field already.
void add_name(lua_State* lua, std::string_view name) {
  if (push_field(lua, 1, "name") == LUA_TNIL) {
    lua_pushliteral(lua, "name");
    lua_pushlstring(lua, name.data(), name.size());
    lua_rawset(lua, 1);
  }
  lua_pop(lua, 1);
}

}  // namespace

Declarations read_declarations(const LuaSource& source) {
  Interpreter interpreter(source, nullptr);
  Declarations declared = interpreter.run_top_level(10'000, 1000, 1) ? declarations_of(interpreter)
                                                                     : Declarations{.problem = interpreter.error()};
  if (!declared.problem.empty() && is_server_script(source.text))
    declared.problem = interpreter.at_line(0, server_script_hint);
  return declared;
}

LuaLock::LuaLock(const LockOptions& options, const LockPlace& place, std::unique_ptr<ServiceApi> api)
    : options_(options),
      nodes_(place.nodes.size()),
      api_(std::move(api)),
      interpreter_(std::make_shared<Interpreter>(options.own.as<LuaSource>(), this)) {}

void LuaLock::fail(std::string_view what) const { fail_lock(interpreter_->at_line(0, what)); }

void LuaLock::begin(Client& client, LeaseHolder& holder) {
  client_ = &client;
  holder_ = &holder;
  api_->begin(holder);
  const double ttl = std::ceil(milliseconds_of(options_.ttl));  // Redis takes whole milliseconds
  if (!interpreter_->run_top_level(ttl, milliseconds_of(options_.node_timeout), nodes_))
    fail_lock(interpreter_->error());
  Declarations declared = declarations_of(*interpreter_);
  if (!declared.problem.empty()) fail_lock(declared.problem);
  key_prefix_ = std::move(declared.key_prefix);
  declaration_.terms = declared.terms;
  if (const std::string problem = add_terms_of_scenario(options_, declaration_.terms); !problem.empty()) fail(problem);
}

void Call::mark_result(LuaMark::Kind kind) const {
  const Outcome outcome = outcome_of(lua);
  const bool is_yes = outcome == Outcome::yes;
  std::string_view value = has_result ? "nil" : "nothing";
  if (lua_isboolean(lua, 1)) value = is_yes ? "true" : "false";
  if (lua_isstring(lua, 1) != 0) value = "a string";
  if (lua_type(lua, 1) == LUA_TNUMBER) value = !is_yes ? "0" : lua_tonumber(lua, 1) == 1 ? "1" : "a number";
  if (lua_istable(lua, 1)) value = kind == LuaMark::Kind::releases ? "a table" : "a lease";
  client->add_lua_mark({kind, lock, line, callers, outcome, client->monotonic_now() - began, value});
}

Call LuaLock::make_call(const Thread& thread, Resource resource) {
  Call call;
  call.lock = resource;
  call.key = key_prefix_ + std::string(client_->name_of(resource));
  call.last_sent = client_->now(ClockKind::monotonic);
  call.began = client_->monotonic_now();
  call.client = client_;
  call.lua = thread.get();
  call.position = CodePosition::Kind::lua;
  return call;
}

Task<void> LuaLock::run(Call& call, int arguments) {
  if (lua_Debug function; lua_isfunction(call.lua, 1)) {
    lua_pushvalue(call.lua, 1);
    lua_getinfo(call.lua, ">S", &function);
    call.entry_line = std::max(function.linedefined, 0);
  }
  for (int values = arguments;;) {
    if (const MonotonicTime now = client_->monotonic_now(); std::exchange(last_ran_, now) != now)
      interpreter_->begin_instant();
    current_ = &call;
    const Interpreter::Status status = interpreter_->resume(call.lua, values);
    current_ = nullptr;
    if (status == Interpreter::Status::failed) fail_lock(interpreter_->error());
    if (call.position) client_->note_position(*call.position, status == Interpreter::Status::waits ? call.line : 0);
    if (status == Interpreter::Status::returned) break;
    Task<int> wait = std::move(call.wait);
    values = co_await std::move(wait);
  }
  call.line = interpreter_->return_line();
  call.callers = {};
  // A function of one line only wraps the one that has decided.
  if (const int inner = interpreter_->previous_return_line(); inner != 0 && call.line == call.entry_line)
    call.callers[0] = std::exchange(call.line, inner);
  call.has_result = lua_gettop(call.lua) > 0;
  lua_settop(call.lua, 1);
}

LocalTime LuaLock::validity_of(lua_State* lua, const LockCall& call, std::string& problem) {
  declaration_.states_validity = false;
  const LocalTime by_default = api_->session_valid_until().value_or(
      options_.ttl == LockOptions::no_ttl ? LocalTime::never(call.last_sent.clock) : call.last_sent + options_.ttl);
  if (!lua_istable(lua, 1)) return by_default;
  const int top = lua_gettop(lua);
  const bool by_wall = push_field(lua, 1, "clock") == LUA_TSTRING && lua_tostring(lua, -1) == std::string_view("wall");
  const int type = push_field(lua, 1, "valid_until");
  const std::optional<Duration> until = type == LUA_TNUMBER ? duration_of(lua_tonumber(lua, -1)) : std::nullopt;
  lua_settop(lua, top);
  declaration_.states_validity = until.has_value();
  if (until) return {by_wall ? ClockKind::wall : ClockKind::monotonic, *until};
  if (type != LUA_TNIL) problem = "a lease's valid_until must be a number";
  return by_default;
}

Task<AcquireResult> LuaLock::acquire(Client& client, Resource resource) {
  const Thread thread(interpreter_);
  Call call = make_call(thread, resource);
  lua_State* lua = call.lua;
  const std::string name(client.name_of(resource));
  call.acquires = true;
  call.owner = random::mix(random::hash(client.name()) + ++acquires_);  // until a request shows the real one
  push_field(lua, LUA_GLOBALSINDEX, "acquire");
  lua_pushlstring(lua, name.data(), name.size());
  if (client.wants_shared()) lua_pushboolean(lua, 1);
  co_await run(call, client.wants_shared() ? 2 : 1);
  call.mark_result(outcome_of(lua) == Outcome::yes ? LuaMark::Kind::grants
                   : call.has_result               ? LuaMark::Kind::refuses
                                                   : LuaMark::Kind::returns_nothing);
  if (const Outcome outcome = outcome_of(lua); outcome != Outcome::yes) co_return outcome;

  if (!lua_istable(lua, 1)) {
    lua_newtable(lua);
    lua_replace(lua, 1);
  }
  add_name(lua, name);
  std::string problem;
  Lease lease{resource, OwnerToken(call.owner), call.created, validity_of(lua, call, problem)};
  if (push_field(lua, 1, "fencing_token") != LUA_TNIL) {
    const double token = lua_tonumber(lua, -1);
    if (token >= 1 && token < 9e15)
      lease.fencing = FencingToken(static_cast<std::uint64_t>(token));
    else
      problem = fmt::format("a lease's fencing_token must be a number from 1, but it is {}",
                            lua_isnumber(lua, -1) != 0 ? fmt::format("{}", token) : "no number");
  }
  if (!problem.empty()) fail_call(call, problem);
  // A hold ends with the session that owns its key, and no later session renews it.
  if (api_->has_ended(call.session)) {
    if (!declaration_.states_validity)
      lease.valid_until = std::min(lease.valid_until, client.now(lease.valid_until.clock));
    background_.report_loss(client, *holder_, resource);
  }
  lua_settop(lua, 1);
  if (const auto forgotten = leases_.add(lease, luaL_ref(lua, LUA_REGISTRYINDEX)))
    luaL_unref(lua, LUA_REGISTRYINDEX, static_cast<int>(*forgotten));
  co_return lease;
}

void LuaLock::push_call(const Call& call, const char* function, std::optional<std::int64_t> handle) const {
  if (push_field(call.lua, LUA_GLOBALSINDEX, function) != LUA_TFUNCTION)
    fail(fmt::format("the scenario needs a global function named {}", function));
  if (handle) return lua_rawgeti(call.lua, LUA_REGISTRYINDEX, static_cast<int>(*handle));
  lua_newtable(call.lua);  // a release that comes "always" may have no lease
  set_string(call.lua, "name", client_->name_of(call.lock));
  set_string(call.lua, "token", "");
}

Task<Outcome> LuaLock::release(Client&, Lease lease) {
  const Thread thread(interpreter_);
  Call call = make_call(thread, lease.resource);
  call.owner = lease.owner.value;
  const std::optional<std::int64_t> handle = leases_.handle_of(lease);
  push_call(call, "release", handle);
  if (handle) {
    leases_.remove(*handle);
    luaL_unref(call.lua, LUA_REGISTRYINDEX, static_cast<int>(*handle));
  }
  co_await run(call, 1);
  call.mark_result(LuaMark::Kind::releases);
  co_return outcome_of(call.lua);
}

Task<AcquireResult> LuaLock::extend(Client&, Lease lease) {
  const Thread thread(interpreter_);
  Call call = make_call(thread, lease.resource);
  call.owner = lease.owner.value;
  call.position = CodePosition::Kind::lua_extend;
  push_call(call, "extend", leases_.handle_of(lease));
  co_await run(call, 1);
  call.mark_result(outcome_of(call.lua) == Outcome::yes ? LuaMark::Kind::renews : LuaMark::Kind::fails_to_renew);
  if (const Outcome outcome = outcome_of(call.lua); outcome != Outcome::yes) co_return outcome;
  std::string problem;
  lease.valid_until = validity_of(call.lua, call, problem);
  if (!problem.empty()) fail_call(call, problem);
  co_return lease;
}

void LuaLock::spawn(lua_State* lua) {
  if (background_.count() >= spawned_max)
    luaL_error(lua, "over %d functions run at once", static_cast<int>(spawned_max));
  const LockCall& parent = current_call(lua);
  auto thread = std::make_unique<Thread>(interpreter_);
  lua_xmove(lua, thread->get(), 1);
  background_.start(run_spawned(std::move(thread), parent));
}

Task<void> LuaLock::run_spawned(std::unique_ptr<Thread> thread, LockCall parent) {
  co_await client_->sleep_for(1ns);  // Lua is running the caller
  Call call{std::move(parent), client_, thread->get()};
  call.acquires = false;
  co_await run(call, 0);
  call.mark(LuaMark::Kind::ends_spawned);
}

void LuaLock::report(lua_State* lua, bool is_lost) {
  luaL_checktype(lua, 1, LUA_TTABLE);
  std::string problem;
  const LocalTime valid_until = validity_of(lua, current_call(lua), problem);
  if (!problem.empty()) luaL_error(lua, "%s", problem.c_str());
  const HeldLeases::Entry* held = leases_.find_if([lua](const HeldLeases::Entry& one) {
    lua_rawgeti(lua, LUA_REGISTRYINDEX, static_cast<int>(one.handle));
    const bool is_it = lua_rawequal(lua, 1, -1) != 0;
    lua_pop(lua, 1);
    return is_it;
  });
  if (held == nullptr) return;
  current_->note_lines(lua);
  client_->add_lua_mark({is_lost ? LuaMark::Kind::fails_to_renew : LuaMark::Kind::renews, held->lease.resource,
                         current_->line, current_->callers});
  if (is_lost)
    background_.report_loss(*client_, *holder_, held->lease.resource);
  else
    background_.report_renewal(*client_, *holder_, held->lease.resource, valid_until);
}

}  // namespace lockstep::lua_lock
