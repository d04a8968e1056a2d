// Preloaded into a real process, it adds an offset to the wall clock. The offset is in the file that LOCKSTEP_CLOCK
// names, as 64 bits of nanoseconds, and Lockstep changes it while the process runs. If the next 64 bits are not zero,
// the clock stands at that time.
//
// libfaketime does this too, but it hangs a Redis that is built with jemalloc, which reads the clock while the library
// is still allocating. This one allocates nothing and looks up no symbol.
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

#include <cstdint>
#include <cstdlib>
#include <ctime>

namespace {

constexpr std::int64_t second_ns = 1'000'000'000;
const std::int64_t* offset_ns = nullptr;

[[gnu::constructor]] void map_offset() {
  const char* const path = std::getenv("LOCKSTEP_CLOCK");
  const int file = path != nullptr ? open(path, O_RDONLY | O_CLOEXEC) : -1;
  if (file < 0) return;
  void* const mapped = mmap(nullptr, 2 * sizeof *offset_ns, PROT_READ, MAP_SHARED, file, 0);
  close(file);
  if (mapped != MAP_FAILED) offset_ns = static_cast<const std::int64_t*>(mapped);
}

}  // namespace

extern "C" int clock_gettime(clockid_t clock, timespec* reading) noexcept {
  const auto result = static_cast<int>(syscall(SYS_clock_gettime, clock, reading));
  if (result != 0 || offset_ns == nullptr || (clock != CLOCK_REALTIME && clock != CLOCK_REALTIME_COARSE)) return result;
  std::int64_t ns = __atomic_load_n(offset_ns + 1, __ATOMIC_RELAXED);
  if (ns == 0) ns = reading->tv_sec * second_ns + reading->tv_nsec + __atomic_load_n(offset_ns, __ATOMIC_RELAXED);
  *reading = {.tv_sec = ns / second_ns, .tv_nsec = ns % second_ns};
  return 0;
}

// Under another name, since the C library's declaration promises the compiler that `reading` is not null.
extern "C" int shifted_time_of_day(timeval* reading, void* zone) noexcept __asm__("gettimeofday");
extern "C" int shifted_time_of_day(timeval* reading, void* zone) noexcept {
  if (zone != nullptr) *static_cast<struct timezone*>(zone) = {};
  timespec now{};
  clock_gettime(CLOCK_REALTIME, &now);
  if (reading != nullptr) *reading = {.tv_sec = now.tv_sec, .tv_usec = now.tv_nsec / 1000};
  return 0;
}

extern "C" time_t time(time_t* reading) noexcept {
  timespec now{};
  clock_gettime(CLOCK_REALTIME, &now);
  if (reading != nullptr) *reading = now.tv_sec;
  return now.tv_sec;
}
