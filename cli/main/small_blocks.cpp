// The programs' operator new and delete: malloc, behind each thread's lists of freed small blocks. A search builds and
// drops a world of some hundred blocks in each run, which is more than malloc's own cache holds.
//
// No library has this file, since replacing the operators is a program's decision.
#include <algorithm>
#include <array>
#include <cstdlib>
#include <new>
#include <utility>

namespace {

/// Sizes are 8, 24, 40 and so on, which malloc serves without waste.
constexpr std::size_t class_of(std::size_t size) { return (size + 7) / 16; }
constexpr std::size_t size_of(std::size_t size_class) { return 16 * size_class + 8; }
constexpr std::size_t classes = 256, blocks_max = 256, bytes_max = 32 << 10;  // the limits are of one list

struct Block {
  Block* next;
};
struct List {
  Block* first = nullptr;
  std::size_t room = 0;  ///< zero before a thread's first allocation, and after its end
};
constinit thread_local std::array<List, classes> lists;
constinit thread_local bool has_begun = false;

struct ThreadLife {
  ThreadLife() {
    for (std::size_t i = 0; i < classes; ++i) lists[i].room = std::min(blocks_max, bytes_max / size_of(i));
  }
  ThreadLife(const ThreadLife&) = delete;
  ThreadLife& operator=(const ThreadLife&) = delete;
  ~ThreadLife() {
    for (List& list : lists)
      for (Block* block = std::exchange(list, {}).first; block != nullptr;)
        std::free(std::exchange(block, block->next));
  }
};

[[gnu::noinline]] void* from_malloc(std::size_t size) {
  if (!std::exchange(has_begun, true)) thread_local const ThreadLife life;
  while (true) {
    if (void* const block = std::malloc(size)) return block;
    const std::new_handler handler = std::get_new_handler();
    if (handler == nullptr) throw std::bad_alloc();
    handler();
  }
}

}  // namespace

void* operator new(std::size_t size) {
  if (size > size_of(classes - 1)) return from_malloc(size);
  List& list = lists[class_of(size)];
  if (list.first == nullptr) return from_malloc(size_of(class_of(size)));
  ++list.room;
  return std::exchange(list.first, list.first->next);
}

void operator delete(void* block) noexcept { std::free(block); }

void operator delete(void* block, std::size_t size) noexcept {
  if (block == nullptr || size > size_of(classes - 1) || lists[class_of(size)].room == 0) return std::free(block);
  List& list = lists[class_of(size)];
  --list.room;
  list.first = new (block) Block{list.first};
}
