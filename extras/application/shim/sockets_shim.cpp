// Preloaded into Python. It hands the sockets of native code, such as libpq, to lockstep_pytest/native_sockets.py. The
// real socket is never connected, and only lends its descriptor.
//
// After lockstep_confine(), the handler is also asked about datagrams and child processes, and the kernel refuses each
// `connect` that has not come through here: a direct system call, or one in a child process.
#include <dlfcn.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <netdb.h>
#include <poll.h>
#include <spawn.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>

// Of Python's stable ABI.
extern "C" {
[[gnu::weak]] int acquire_gil() __asm__("PyGILState_Ensure");
[[gnu::weak]] void release_gil(int) __asm__("PyGILState_Release");
[[gnu::weak]] void fetch_exception(void**, void**, void**) __asm__("PyErr_Fetch");
[[gnu::weak]] void restore_exception(void*, void*, void*) __asm__("PyErr_Restore");

/// Gives the call's result, or an error number with a minus sign. For `connect`, 1 means that the socket stays real.
ssize_t (*lockstep_socket_handler)(const char* call, int descriptor, const void* data, ssize_t size) = nullptr;
}

namespace {

std::array<bool, std::size_t{1} << 20> simulated;
bool is_confined = false;
/// The fourth argument of a `connect` that may pass the filter. Its halves are equal, to suit either byte order.
constexpr std::uint64_t approved = 0x4c6f636b'4c6f636b;

bool is_simulated(int descriptor) {
  const auto index = static_cast<std::size_t>(descriptor);
  return index < simulated.size() && simulated[index];
}

template <class Function>
Function* original(Function*, const char* name) {
  return reinterpret_cast<Function*>(dlsym(RTLD_NEXT, name));
}

/// A finalizer may close a connection while an exception propagates, which the handler must not see.
ssize_t handle(const char* call, int descriptor, const void* data, ssize_t size) {
  const int state = acquire_gil();
  void *type = nullptr, *value = nullptr, *traceback = nullptr;
  fetch_exception(&type, &value, &traceback);
  const ssize_t result = lockstep_socket_handler(call, descriptor, data, size);
  restore_exception(type, value, traceback);
  release_gil(state);
  if (result >= 0) return result;
  errno = static_cast<int>(-result);
  return -1;
}

bool may_send_to(const void* address, socklen_t length) {
  return !is_confined || address == nullptr || handle("sendto", -1, address, length) == 1;
}

bool may_spawn(const char* function) { return !is_confined || handle("spawn", -1, function, 0) == 1; }

void filter_connections(unsigned long flags) {
  sock_filter rules[] = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_io_uring_setup, 3, 0),  // a ring can connect without a system call
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_connect, 0, 3),
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, args[3])),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, static_cast<std::uint32_t>(approved), 1, 0),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)};
  const sock_fprog filter{std::size(rules), rules};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) == 0)
    syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW | flags, &filter);
}

}  // namespace

extern "C" {

/// Needs: the handler is set. On a kernel without seccomp, only the functions below guard the process.
void lockstep_confine() {
  is_confined = true;
  filter_connections(0);
}

/// Node.js loads this library as an addon, before any of the user's. That replaces no function, so no `connect` passes.
void* napi_register_module_v1(void*, void* exports) {
  filter_connections(SECCOMP_FILTER_FLAG_TSYNC);
  return exports;
}

ssize_t sendto(int descriptor, const void* data, std::size_t size, int flags, const sockaddr* to, socklen_t length) {
  return may_send_to(to, length) ? original(sendto, "sendto")(descriptor, data, size, flags, to, length) : -1;
}

ssize_t sendmsg(int descriptor, const msghdr* message, int flags) {
  if (!may_send_to(message->msg_name, message->msg_namelen)) return -1;
  return original(sendmsg, "sendmsg")(descriptor, message, flags);
}

int sendmmsg(int descriptor, mmsghdr* messages, unsigned count, int flags) {
  for (unsigned i = 0; i < count; ++i)
    if (!may_send_to(messages[i].msg_hdr.msg_name, messages[i].msg_hdr.msg_namelen)) return -1;
  return original(sendmmsg, "sendmmsg")(descriptor, messages, count, flags);
}

int system(const char* command) { return may_spawn("system") ? original(system, "system")(command) : -1; }

FILE* popen(const char* command, const char* mode) {
  return may_spawn("popen") ? original(popen, "popen")(command, mode) : nullptr;
}

int posix_spawn(pid_t* id, const char* path, const posix_spawn_file_actions_t* files, const posix_spawnattr_t* options,
                char* const arguments[], char* const environment[]) {
  if (!may_spawn("posix_spawn")) return EPERM;
  return original(posix_spawn, "posix_spawn")(id, path, files, options, arguments, environment);
}

int posix_spawnp(pid_t* id, const char* name, const posix_spawn_file_actions_t* files, const posix_spawnattr_t* options,
                 char* const arguments[], char* const environment[]) {
  if (!may_spawn("posix_spawnp")) return EPERM;
  return original(posix_spawnp, "posix_spawnp")(id, name, files, options, arguments, environment);
}

int getaddrinfo(const char* host, const char* service, const addrinfo* hints, addrinfo** found) {
  return original(getaddrinfo, "getaddrinfo")(lockstep_socket_handler != nullptr ? "127.0.0.1" : host, service, hints,
                                              found);
}

int connect(int descriptor, const sockaddr* address, socklen_t length) {
  const ssize_t result = lockstep_socket_handler != nullptr ? handle("connect", descriptor, address, length) : 1;
  if (result == 1) return static_cast<int>(syscall(SYS_connect, descriptor, address, length, approved));
  simulated[static_cast<std::size_t>(descriptor) % simulated.size()] = true;
  return static_cast<int>(result);
}

ssize_t send(int descriptor, const void* data, std::size_t size, int flags) {
  return is_simulated(descriptor) ? handle("send", descriptor, data, static_cast<ssize_t>(size))
                                  : sendto(descriptor, data, size, flags, nullptr, 0);
}

ssize_t recv(int descriptor, void* data, std::size_t size, int flags) {
  return is_simulated(descriptor) ? handle("recv", descriptor, data, static_cast<ssize_t>(size))
                                  : recvfrom(descriptor, data, size, flags, nullptr, nullptr);
}

// Under another name, since the C library's declaration tells the compiler that `watched` is only written.
int poll_sockets(pollfd* watched, nfds_t count, int ms) __asm__("poll");
int poll_sockets(pollfd* watched, nfds_t count, int ms) {
  return count == 1 && is_simulated(watched->fd) ? static_cast<int>(handle("poll", watched->fd, watched, ms))
                                                 : original(poll_sockets, "poll")(watched, count, ms);
}

int close(int descriptor) {
  if (is_simulated(descriptor)) {
    simulated[static_cast<std::size_t>(descriptor)] = false;
    handle("close", descriptor, nullptr, 0);
  }
  return original(close, "close")(descriptor);
}
}
