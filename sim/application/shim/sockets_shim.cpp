// Preloaded into Python. It hands the sockets of native code, such as libpq, to lockstep_pytest/native_sockets.py. The
// real socket is never connected, and only lends its descriptor.
#include <dlfcn.h>
#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <cstdint>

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

}  // namespace

extern "C" {

int getaddrinfo(const char* host, const char* service, const addrinfo* hints, addrinfo** found) {
  return original(getaddrinfo, "getaddrinfo")(lockstep_socket_handler != nullptr ? "127.0.0.1" : host, service, hints,
                                              found);
}

int connect(int descriptor, const sockaddr* address, socklen_t length) {
  const ssize_t result = lockstep_socket_handler != nullptr ? handle("connect", descriptor, address, length) : 1;
  if (result == 1) return original(connect, "connect")(descriptor, address, length);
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
