// Preloaded into PostgreSQL. The backend of a client runs only in its turns (postgres/gate.hpp), and takes its clocks,
// timers, random bytes and process id from Lockstep. The server's other processes run as usual.
#include <dlfcn.h>
#include <fcntl.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <utility>

#include "extras/application/postgres/gate.hpp"

// What the server exports to extensions. It is the same in each supported version.
extern "C" {
[[gnu::weak]] extern std::uint32_t* my_wait_event_info;
[[gnu::weak]] extern std::array<std::int64_t, 2> buffer_usage __asm__("pgBufferUsage");  // hits and reads come first
[[gnu::weak]] const char* pgstat_get_wait_event_type(std::uint32_t);
[[gnu::weak]] const char* pgstat_get_wait_event(std::uint32_t);
[[gnu::weak]] std::uint32_t transaction_id() __asm__("GetTopTransactionIdIfAny");
[[gnu::weak]] void at_transaction_end(void (*)(int, void*), void*) __asm__("RegisterXactCallback");
[[gnu::weak]] void flush_buffers(std::uint32_t) __asm__("FlushDatabaseBuffers");
[[gnu::weak]] void drop_buffers(std::uint32_t) __asm__("DropDatabaseBuffers");
}

namespace {

using namespace lockstep::application::postgres;

constexpr std::int64_t second_ns = 1'000'000'000;

Control* control = nullptr;
int gate = -1;  // open in a backend
pid_t own_pid = 0;
bool has_accepted = false, has_callback = false, has_written = false;
std::int64_t alarm_ns = INT64_MAX, commit_delay_ns = 0, pages_seen = 0;
std::uint64_t random_state = 0;

template <class Function>
Function* original(const char* name) {
  return reinterpret_cast<Function*>(dlsym(RTLD_NEXT, name));
}

[[gnu::constructor]] void map_control() {
  const int file = open("control", O_RDWR | O_CLOEXEC);
  if (file < 0) return;
  control = static_cast<Control*>(mmap(nullptr, sizeof(Control), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0));
  close(file);
}

void become_backend() {
  control->slots[control->next_slot] = {static_cast<pid_t>(syscall(SYS_getpid)), 0};
  own_pid = first_pid + static_cast<pid_t>(control->next_slot);
  random_state = control->next_seed;
  const sockaddr_un address{AF_UNIX, "../gate"};
  gate = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (syscall(SYS_connect, gate, &address, sizeof address) != 0) _exit(1);
}

void await_turn(Wait wait, std::int64_t until_ns) {
  const std::int64_t pages = buffer_usage[0] + buffer_usage[1];
  const Report report{wait, std::exchange(pages_seen, pages) != pages,
                      std::exchange(has_written, false) || transaction_id() != 0, until_ns};
  Turn turn;
  if (TEMP_FAILURE_RETRY(write(gate, &report, sizeof report)) <= 0 ||
      TEMP_FAILURE_RETRY(read(gate, &turn, sizeof turn)) <= 0)
    _exit(1);
  commit_delay_ns = turn.commit_delay_ns;
  if (turn.task == Turn::Task::flush_buffers) flush_buffers(turn.database);
  if (turn.task == Turn::Task::drop_buffers) drop_buffers(turn.database);
}

void on_transaction_end(int event, void*) {
  constexpr int pre_commit = 5;
  if (transaction_id() == 0) return;
  const std::int64_t until_ns = control->wall_ns + (event == pre_commit ? commit_delay_ns : 0);
  while (control->wall_ns < until_ns) await_turn(Wait::commit, until_ns);
  has_written = true;
}

Wait present_wait() {
  if (*my_wait_event_info == 0) return Wait::sleep;
  const auto is = [](const char* name) { return std::strcmp(pgstat_get_wait_event(*my_wait_event_info), name) == 0; };
  if (is("ClientRead")) return Wait::request;
  if (is("PgSleep")) return Wait::sleep;
  const char* const type = pgstat_get_wait_event_type(*my_wait_event_info);
  return std::strcmp(type, "Lock") == 0 || is("BufferPin") || is("SafeSnapshot") ? Wait::lock : Wait::turn;
}

}  // namespace

extern "C" {

// The postmaster forks a backend right after it has accepted the connection.
int accept(int listener, sockaddr* address, socklen_t* length) {
  has_accepted = true;
  return accept4(listener, address, length, 0);
}

pid_t fork() noexcept {
  const pid_t id = original<pid_t()>("fork")();
  if (std::exchange(has_accepted, false) && id == 0 && control != nullptr) become_backend();
  return id;
}

// A backend holds no internal lock here, so any other can run meanwhile.
int epoll_wait(int set, epoll_event* events, int count, int ms) {
  if (gate < 0) return epoll_pwait(set, events, count, ms, nullptr);
  if (!std::exchange(has_callback, true)) at_transaction_end(on_transaction_end, nullptr);
  const Wait wait = present_wait();
  const std::int64_t until_ns = ms < 0 ? INT64_MAX : control->wall_ns + ms * (second_ns / 1000);
  for (bool has_run = true;; has_run = false) {
    const int ready = epoll_pwait(set, events, count, wait == Wait::turn && !has_run ? 1 : 0, nullptr);
    if (ready != 0 || control->wall_ns >= until_ns) return ready;
    if (control->wall_ns >= alarm_ns) {
      alarm_ns = INT64_MAX;
      raise(SIGALRM);
      errno = EINTR;
      return -1;
    }
    await_turn(wait, std::min(alarm_ns, until_ns));
  }
}

int connect(int socket, const sockaddr* address, socklen_t length) {
  while (gate >= 0) await_turn(Wait::outside, INT64_MAX);
  return static_cast<int>(syscall(SYS_connect, socket, address, length));
}

// The backend has released all that it had in shared memory. A crash ends it without this report.
void exit(int status) noexcept {
  if (gate < 0) original<void(int)>("exit")(status);
  const Report report{Wait::ended, true, has_written};
  _exit(write(gate, &report, sizeof report) > 0 ? status : 1);
}

pid_t getpid() noexcept { return gate >= 0 ? own_pid : static_cast<pid_t>(syscall(SYS_getpid)); }

// Backends wake each other by signals, so Lockstep learns here which of them need a turn.
int kill(pid_t id, int number) noexcept {
  const auto index = static_cast<std::size_t>(std::abs(id) - first_pid);
  if (control == nullptr || index >= slot_count || control->slots[index].real_pid == 0)
    return static_cast<int>(syscall(SYS_kill, id, number));
  const auto result = static_cast<int>(syscall(SYS_kill, control->slots[index].real_pid, number));
  __atomic_store_n(&control->slots[index].is_signalled, 1, __ATOMIC_SEQ_CST);
  return result;
}

int setitimer(int which, const itimerval* timer, itimerval* old) noexcept {
  if (gate < 0) return static_cast<int>(syscall(SYS_setitimer, which, timer, old));
  const std::int64_t ns = timer->it_value.tv_sec * second_ns + timer->it_value.tv_usec * 1000;
  alarm_ns = ns > 0 ? control->wall_ns + ns : INT64_MAX;
  return 0;
}

int clock_gettime(clockid_t clock, timespec* reading) noexcept {
  if (gate < 0) return static_cast<int>(syscall(SYS_clock_gettime, clock, reading));
  *reading = {.tv_sec = control->wall_ns / second_ns, .tv_nsec = control->wall_ns % second_ns};
  return 0;
}

int time_of_day(timeval* reading, void*) noexcept __asm__("gettimeofday");
int time_of_day(timeval* reading, void*) noexcept {
  timespec now{};
  clock_gettime(CLOCK_REALTIME, &now);
  *reading = {.tv_sec = now.tv_sec, .tv_usec = now.tv_nsec / 1000};
  return 0;
}

// OpenSSL's generator, which also seeds random(). This one is SplitMix64.
int random_bytes(unsigned char* bytes, int count) __asm__("RAND_bytes");
int random_bytes(unsigned char* bytes, int count) {
  for (int i = 0; i < count; ++i) {
    std::uint64_t z = random_state += 0x9e3779b97f4a7c15;
    z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
    z = (z ^ z >> 27) * 0x94d049bb133111eb;
    bytes[i] = static_cast<unsigned char>(z ^ z >> 31);
  }
  return 1;
}

int is_seeded() __asm__("RAND_status");
int is_seeded() { return 1; }

int reseed() __asm__("RAND_poll");
int reseed() { return 1; }

// For the extension uuid-ossp.
void uuid_generate_random(unsigned char* uuid) {
  random_bytes(uuid, 16);
  uuid[6] = static_cast<unsigned char>((uuid[6] & 15) | 64);
  uuid[8] = static_cast<unsigned char>((uuid[8] & 63) | 128);
}
}
