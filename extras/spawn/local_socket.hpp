// Unix sockets at paths of any length. An address itself has room for only about 100 bytes.
#pragma once

#include <unistd.h>

#include <filesystem>
#include <utility>

namespace lockstep {

class Descriptor {
 public:
  explicit Descriptor(int number = -1) : number_(number) {}
  Descriptor(Descriptor&& other) noexcept : number_(std::exchange(other.number_, -1)) {}
  Descriptor& operator=(Descriptor&& other) noexcept {
    std::swap(number_, other.number_);
    return *this;
  }
  ~Descriptor() {
    if (number_ >= 0) close(number_);
  }

  int get() const { return number_; }

 private:
  int number_;
};

// Errors: RunError.
Descriptor connect_to_socket(const std::filesystem::path& path);
Descriptor listen_at_socket(const std::filesystem::path& path);

}  // namespace lockstep
