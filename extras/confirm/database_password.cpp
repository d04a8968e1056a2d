#include "extras/confirm/database_password.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <array>
#include <cstdint>

#include "extras/confirm/error.hpp"

namespace lockstep::confirm {

const std::string& database_password() {
  static const std::string password = [] {
    std::array<std::uint8_t, 16> bytes{};
    if (getentropy(bytes.data(), bytes.size()) != 0) throw CannotEnact("cannot generate a password for PostgreSQL");
    return fmt::format("{:02x}", fmt::join(bytes, ""));
  }();
  return password;
}

void add_database_password(std::vector<std::string>& environment, const TemporaryFolder& folder) {
  const std::filesystem::path path = folder.path() / "pgpass";
  if (!std::filesystem::exists(path)) {
    const std::string line = fmt::format("*:*:*:lockstep:{}\n", database_password());
    const int file = open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    const bool is_written = file >= 0 && write(file, line.data(), line.size()) == std::ssize(line);
    if (file >= 0) close(file);
    if (!is_written) throw CannotEnact("cannot write " + path.string());
  }
  std::erase_if(environment, [](const std::string& variable) {
    return variable.starts_with("PGPASSWORD=") || variable.starts_with("PGPASSFILE=");
  });
  environment.push_back("PGPASSWORD=" + database_password());
  environment.push_back("PGPASSFILE=" + path.string());
}

}  // namespace lockstep::confirm
