// What MinGW's runtime needs before main() to behave as that of Linux.
#include <fcntl.h>
#include <io.h>
#include <pthread.h>
#include <windows.h>

#include <cstdlib>
#include <memory>
#include <vector>

namespace {

struct ThreadObject {
  void (*destroy)(void*);
  void* object;
};
using ThreadObjects = std::vector<ThreadObject>;

pthread_key_t thread_objects;
UINT former_code_page = 0;

void destroy_thread_objects(void* list) {
  const std::unique_ptr<ThreadObjects> objects(static_cast<ThreadObjects*>(list));
  pthread_setspecific(thread_objects, list);  // a destructor may make another
  while (!objects->empty()) {
    const ThreadObject last = objects->back();
    objects->pop_back();
    last.destroy(last.object);
  }
  pthread_setspecific(thread_objects, nullptr);
}

[[gnu::constructor(101)]] void prepare_runtime() {
  pthread_key_create(&thread_objects, destroy_thread_objects);
  // Files and output have the same bytes as on Linux.
  _fmode = _O_BINARY;
  for (const int descriptor : {0, 1, 2}) _setmode(descriptor, _O_BINARY);
  former_code_page = GetConsoleOutputCP();
  SetConsoleOutputCP(CP_UTF8);
  std::atexit([] { SetConsoleOutputCP(former_code_page); });
}

}  // namespace

// MinGW's own runs the destructors of thread_local objects after their emulated storage has been freed. Keys are
// destroyed in the order of their creation, and this one is older than that of the storage.
// NOLINTNEXTLINE(bugprone-reserved-identifier,readability-identifier-naming): the compiler calls it by this name
extern "C" int __cxa_thread_atexit(void (*destroy)(void*), void* object, void* /*library*/) noexcept {
  if (pthread_getspecific(thread_objects) == nullptr) pthread_setspecific(thread_objects, new ThreadObjects);
  static_cast<ThreadObjects*>(pthread_getspecific(thread_objects))->push_back({destroy, object});
  return 0;
}
