// Stands for a native driver. When it is loaded, it connects to the counting Redis over its Unix socket and over TCP.
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <cstdint>
#include <cstdlib>
#include <cstring>

namespace {

template <class Address>
void ping(int family, const Address& address) {
  const int descriptor = socket(family, SOCK_STREAM, 0);
  char reply = 0;
  if (connect(descriptor, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0) {
    send(descriptor, "PING\r\n", 6, 0);
    recv(descriptor, &reply, 1, 0);
  }
  close(descriptor);
}

}  // namespace

extern "C" void* napi_register_module_v1(void*, void* exports) {
  const char *const path = std::getenv("COUNTED_REDIS_SOCKET"), *const port = std::getenv("COUNTED_REDIS_PORT");
  if (path == nullptr || port == nullptr) return exports;
  sockaddr_un local{AF_UNIX, {}};
  std::strncpy(local.sun_path, path, sizeof local.sun_path - 1);
  ping(AF_UNIX, local);
  const auto number = static_cast<std::uint16_t>(std::strtol(port, nullptr, 10));
  ping(AF_INET, sockaddr_in{AF_INET, htons(number), {htonl(INADDR_LOOPBACK)}, {}});
  return exports;
}
