#include "extras/spawn/local_socket.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/socket.h>
#include <sys/un.h>

#include <cerrno>
#include <cstring>

#include "sim/kernel/lock_error.hpp"

namespace lockstep {
namespace {

Descriptor socket_for(const std::filesystem::path& path, int (*attach)(int, const sockaddr*, socklen_t)) {
  const Descriptor folder(open(path.parent_path().c_str(), O_PATH | O_CLOEXEC));
  sockaddr_un address{.sun_family = AF_UNIX};
  fmt::format("/proc/self/fd/{}/{}", folder.get(), path.filename().string())
      .copy(address.sun_path, sizeof address.sun_path - 1);
  Descriptor made(socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  if (made.get() < 0 || attach(made.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
    throw RunError(fmt::format("cannot use the socket {}: {}", path.string(), std::strerror(errno)));
  return made;
}

}  // namespace

Descriptor connect_to_socket(const std::filesystem::path& path) { return socket_for(path, ::connect); }

Descriptor listen_at_socket(const std::filesystem::path& path) {
  Descriptor listener = socket_for(path, ::bind);
  listen(listener.get(), SOMAXCONN);
  return listener;
}

}  // namespace lockstep
