// A Lua state that is as good as new and costs a few microseconds.
//
// Opening Lua's libraries takes longer than a short run. So a state lives in one block of memory, which is copied when
// the state has been prepared, and copied back for the next user. Nothing of an earlier user is left in it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string_view>

struct lua_State;

namespace lockstep {

/// Who runs code in a state, and limits it.
class LuaHost {
 public:
  /// Whether the state may have `in_use` bytes in all, after it has grown a block to `size`.
  virtual bool may_allocate(std::size_t in_use, std::size_t size) = 0;
  /// Counts work that Lua's instruction count does not see. Raises a Lua error when it is too much.
  virtual void charge(lua_State* lua, std::uint64_t steps) = 0;

  static LuaHost& of(lua_State* lua);

 protected:
  ~LuaHost() = default;
};

class LuaHeap;

class LuaState {
 public:
  /// A state as `prepare` leaves it, which is called only if this thread has no unused state of that `kind`.
  /// Needs: `prepare` keeps no pointer to `host` in the state; no value has a finalizer.
  LuaState(LuaHost& host, std::string_view kind, const std::function<void(lua_State*)>& prepare);
  LuaState(const LuaState&) = delete;
  LuaState& operator=(const LuaState&) = delete;
  ~LuaState();

  lua_State* get() const;
  std::size_t bytes_in_use() const;

 private:
  std::unique_ptr<LuaHeap> heap_;
};

}  // namespace lockstep
