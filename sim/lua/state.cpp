#include "sim/lua/state.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cstdlib>
#include <cstring>
#include <string>
#include <vector>

extern "C" {
#include <lua.h>
}

#include "sim/kernel/assert.hpp"

namespace lockstep {

/// Small blocks come from an arena, by size class; large ones, and those for which it has no room, from malloc.
class LuaHeap {
 public:
  explicit LuaHeap(std::string_view of_kind) : kind(of_kind) {}
  LuaHeap(const LuaHeap&) = delete;
  LuaHeap& operator=(const LuaHeap&) = delete;
  ~LuaHeap() {
    if (lua != nullptr && outside_ > 0) lua_close(lua);
  }

  static void* reallocate(void* self, void* block, std::size_t old_size, std::size_t new_size) {
    return static_cast<LuaHeap*>(self)->resize(block, old_size, new_size);
  }

  void save() {
    if (outside_ > 0) return;
    saved_usage_ = usage_;
    saved_.assign(arena_.get(), arena_.get() + usage_.end);
  }
  bool can_restore() const { return outside_ == 0 && !saved_.empty(); }
  void restore() {
    usage_ = saved_usage_;
    std::memcpy(arena_.get(), saved_.data(), saved_.size());
  }
  std::size_t bytes_in_use() const { return usage_.bytes; }

  std::string kind;
  LuaHost* host = nullptr;
  lua_State* lua = nullptr;

 private:
  static constexpr std::size_t arena_size = std::size_t{120} << 10, small_max = 512, block_max = std::size_t{16} << 10;
  static constexpr std::size_t alignment = 16, small_classes = small_max / alignment;

  static std::size_t rounded(std::size_t size) {
    return size <= small_max ? (size + alignment - 1) / alignment * alignment : std::bit_ceil(size);
  }
  void*& free_list(std::size_t size) {
    if (size <= small_max) return usage_.free[(size - 1) / alignment];
    return usage_.free[small_classes + static_cast<std::size_t>(std::bit_width((size - 1) / small_max)) - 1];
  }
  bool is_in_arena(const void* block) const {
    return reinterpret_cast<std::uintptr_t>(block) - reinterpret_cast<std::uintptr_t>(arena_.get()) < arena_size;
  }

  void* allocate(std::size_t size) {
    if (pools_recycle && size <= block_max) {
      if (void*& first = free_list(size); first != nullptr) {
        void* block = first;
        std::memcpy(&first, block, sizeof first);
        return block;
      }
      if (const std::size_t at = usage_.end; at + rounded(size) <= arena_size) {
        usage_.end += rounded(size);
        return arena_.get() + at;
      }
    }
    void* block = std::malloc(size);
    if (block != nullptr) ++outside_;
    return block;
  }

  void release(void* block, std::size_t size) {
    if (!is_in_arena(block)) {
      --outside_;
      return std::free(block);
    }
    void*& first = free_list(size);
    std::memcpy(block, &first, sizeof first);
    first = block;
  }

  void* resize(void* block, std::size_t old_size, std::size_t new_size) {
    const std::size_t bytes = usage_.bytes - old_size + new_size;
    if (new_size > old_size && !host->may_allocate(bytes, new_size)) return nullptr;
    void* moved = nullptr;
    if (new_size > 0 && (moved = allocate(new_size)) == nullptr) return nullptr;
    if (block != nullptr) {
      if (moved != nullptr) std::memcpy(moved, block, std::min(old_size, new_size));
      release(block, old_size);
    }
    usage_.bytes = bytes;
    return moved;
  }

  struct Usage {
    std::size_t end = 0;    // of the part of the arena that has been handed out
    std::size_t bytes = 0;  // as Lua counts them
    std::array<void*, small_classes + 5> free{};
  };

  std::unique_ptr<char[]> arena_{new char[arena_size]};
  Usage usage_, saved_usage_;
  std::vector<char> saved_;
  std::size_t outside_ = 0;  // blocks from malloc
};

namespace {

constexpr std::size_t unused_heaps_max = 64;

std::vector<std::unique_ptr<LuaHeap>>& unused_heaps() {
  thread_local std::vector<std::unique_ptr<LuaHeap>> heaps;
  return heaps;
}

}  // namespace

LuaHost& LuaHost::of(lua_State* lua) {
  void* heap = nullptr;
  lua_getallocf(lua, &heap);
  return *static_cast<LuaHeap*>(heap)->host;
}

LuaState::LuaState(LuaHost& host, std::string_view kind, const std::function<void(lua_State*)>& prepare) {
  auto& unused = unused_heaps();
  const auto found =
      std::find_if(unused.begin(), unused.end(), [kind](const auto& heap) { return heap->kind == kind; });
  if (found != unused.end()) {
    heap_ = std::move(*found);
    unused.erase(found);
    heap_->host = &host;
    heap_->restore();
    return;
  }
  heap_ = std::make_unique<LuaHeap>(kind);
  heap_->host = &host;
  heap_->lua = lua_newstate(LuaHeap::reallocate, heap_.get());
  SIM_ASSERT(heap_->lua != nullptr, "Lua did not start");
  prepare(heap_->lua);
  lua_gc(heap_->lua, LUA_GCCOLLECT, 0);
  heap_->save();
}

LuaState::~LuaState() {
  if (!heap_->can_restore()) return;
  auto& unused = unused_heaps();
  if (unused.size() == unused_heaps_max) unused.erase(unused.begin());
  unused.push_back(std::move(heap_));
}

lua_State* LuaState::get() const { return heap_->lua; }
std::size_t LuaState::bytes_in_use() const { return heap_->bytes_in_use(); }

}  // namespace lockstep
