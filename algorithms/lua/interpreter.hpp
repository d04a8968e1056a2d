// One client's copy of a lock's script: a Lua 5.1 sandbox without files or real time, with limits on steps and memory.
#pragma once

#include <array>
#include <memory>
#include <string>

#include "algorithms/user/user_locks.hpp"
#include "sim/lua/state.hpp"
#include "sim/services/redis/argv/lua/state.hpp"

namespace lockstep::lua_lock {

class LuaLock;

class Interpreter final : public LuaHost {
 public:
  static constexpr std::uint64_t steps_per_instant_max = 2'000'000, steps_max = 500'000'000;
  static constexpr std::size_t memory_max = std::size_t{16} << 20, value_bytes_max = std::size_t{256} << 10;

  /// `lock`: nullptr if the script is only read. Needs: `source` outlives this.
  Interpreter(const LuaSource& source, LuaLock* lock);

  static Interpreter& of(lua_State* lua) { return static_cast<Interpreter&>(LuaHost::of(lua)); }
  LuaLock* lock() const { return lock_; }
  lua_State* main() const { return state_.get(); }
  const std::string& name() const { return source_->name; }

  /// Runs the script's top level. False: see error().
  bool run_top_level(double ttl_ms, double node_timeout_ms, std::size_t nodes);

  enum class Status : std::uint8_t { returned, waits, failed };
  /// Continues a thread with so many values from its stack. Then it has the results, or error() says why not.
  Status resume(lua_State* thread, int values);
  /// Virtual time has passed since the script last ran.
  void begin_instant() { steps_before_instant_ = steps_; }
  /// With the script's name and the line.
  const std::string& error() const { return error_; }
  /// The script's line at which this thread is; 0: none.
  static int line_of(lua_State* thread);
  static int line_of(lua_State* thread, lua_Debug& frame);
  /// At which a function of the script has last returned.
  int return_line() const { return return_lines_[0]; }
  int previous_return_line() const { return return_lines_[1]; }
  /// "my-lock.lua:12: " and `text`.
  std::string at_line(int line, std::string_view text) const;

  void charge(lua_State* lua, std::uint64_t steps) override;

 private:
  bool may_allocate(std::size_t in_use, std::size_t size) override;
  void prepare(lua_State* lua) const;
  void note_exhausted_memory(lua_State* thread);
  static void on_hook(lua_State* lua, lua_Debug* where);
  static int raise_unless_catchable(lua_State* lua);

  const LuaSource* source_;
  LuaLock* lock_;
  std::array<int, 2> return_lines_{};
  bool is_running_ = false;
  const char* exhausted_ = nullptr;  // which limit of memory
  std::uint64_t steps_ = 0, steps_before_instant_ = 0;
  std::string error_;  // no pcall catches it
  LuaState state_;
};

/// A Lua thread that the collector leaves alone while this lives.
class Thread {
 public:
  explicit Thread(std::shared_ptr<Interpreter> interpreter)
      : interpreter_(std::move(interpreter)),
        lua_(lua_newthread(interpreter_->main())),
        reference_(luaL_ref(interpreter_->main(), LUA_REGISTRYINDEX)) {}
  Thread(const Thread&) = delete;
  Thread& operator=(const Thread&) = delete;
  ~Thread() { luaL_unref(interpreter_->main(), LUA_REGISTRYINDEX, reference_); }

  lua_State* get() const { return lua_; }

 private:
  std::shared_ptr<Interpreter> interpreter_;
  lua_State* lua_;
  int reference_;
};

}  // namespace lockstep::lua_lock
