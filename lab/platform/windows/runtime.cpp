// What MinGW's runtime needs before main() to behave as that of Linux.
#include <fcntl.h>
#include <io.h>
#include <pthread.h>
#include <windows.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cstdlib>
#include <cwchar>
#include <memory>
#include <utility>
#include <vector>

// The Command Prompt leaves *.json to the program.
extern "C" {
int _dowildcard = -1;  // NOLINT(bugprone-reserved-identifier, readability-identifier-naming): MinGW's name
}

namespace {

struct ThreadObject {
  void (*destroy)(void*);
  void* object;
};
using ThreadObjects = std::vector<ThreadObject>;

pthread_key_t thread_objects;
UINT former_code_page = 0;

void destroy_thread_objects(void* list) {
  if (list == nullptr) return;  // winpthreads calls again for a value that was set to null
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
  // NOLINTNEXTLINE(bugprone-unhandled-exception-at-new): without memory, the program ends
  if (pthread_getspecific(thread_objects) == nullptr) pthread_setspecific(thread_objects, new ThreadObjects);
  static_cast<ThreadObjects*>(pthread_getspecific(thread_objects))->push_back({destroy, object});
  return 0;
}

// With g++ 12, std::filesystem::path writes UTF-8, but reads a narrow name through mbrtowc, as Latin-1. The linker
// sends those calls here. A surrogate pair takes two calls, of which the second consumes the last byte.
// NOLINTNEXTLINE(bugprone-reserved-identifier,readability-identifier-naming): the linker's name for it
extern "C" std::size_t __wrap_mbrtowc(wchar_t* out, const char* text, std::size_t size, std::mbstate_t* /*state*/) {
  thread_local wchar_t low_surrogate = 0;
  std::array<wchar_t, 2> wide = {std::exchange(low_surrogate, 0), 0};
  std::size_t length = 1;
  if (wide[0] == 0 && text != nullptr) {
    length = static_cast<std::size_t>(std::clamp(std::countl_one(static_cast<unsigned char>(*text)), 1, 4));
    const int units = length > size ? 0
                                    : MultiByteToWideChar(CP_UTF8, MB_ERR_INVALID_CHARS, text, static_cast<int>(length),
                                                          wide.data(), 2);
    if (units == 0) wide = {L'\uFFFD', 0};
    low_surrogate = wide[1];
    length = units == 0 ? 1 : units == 2 ? 3 : length;
  }
  if (out != nullptr) *out = wide[0];
  return wide[0] == 0 ? 0 : length;
}
