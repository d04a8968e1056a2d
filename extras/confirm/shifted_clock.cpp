#include "extras/confirm/shifted_clock.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <fstream>
#include <iterator>

#include "extras/confirm/error.hpp"
#include "extras/spawn/shims.hpp"

namespace lockstep::confirm {
namespace {

constexpr const char* shim_name = "lockstep-clock.so";

/// Go asks the kernel for the time by itself. Its linker puts a note near the beginning of the program.
bool is_go_program(pid_t id) {
  std::string start(8192, '\0');
  std::ifstream(fmt::format("/proc/{}/exe", id), std::ios::binary).read(start.data(), std::ssize(start));
  return start.find(std::string_view("\4\0\0\0Go\0\0", 8)) != std::string::npos;
}

}  // namespace

std::filesystem::path find_clock_shim(const std::string& program_folder) {
  if (const auto path = find_shim(program_folder, shim_name)) return *path;
  throw CannotEnact(
      fmt::format("shifting a wall clock needs {}, which was not installed with this program", shim_name));
}

ShiftedClock::ShiftedClock(const std::filesystem::path& shim, const std::filesystem::path& folder, Duration offset)
    : shim_(folder / shim_name), file_(folder / "clock") {
  std::error_code error;
  std::filesystem::copy_file(shim, shim_, error);
  const int file = open(file_.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644);
  void* mapped = MAP_FAILED;
  if (file >= 0 && fchmod(file, 0644) == 0 && chmod(shim_.c_str(), 0755) == 0 &&
      ftruncate(file, 2 * sizeof *offset_ns_) == 0)
    mapped = mmap(nullptr, 2 * sizeof *offset_ns_, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  close(file);
  if (mapped == MAP_FAILED) throw CannotEnact("cannot write to " + folder.string());
  offset_ns_ = static_cast<std::int64_t*>(mapped);
  set(offset);
}

ShiftedClock::~ShiftedClock() { munmap(offset_ns_, 2 * sizeof *offset_ns_); }

void ShiftedClock::set(Duration offset) { __atomic_store_n(offset_ns_, offset.count(), __ATOMIC_RELAXED); }

void ShiftedClock::stop_at(Duration wall) { __atomic_store_n(offset_ns_ + 1, wall.count(), __ATOMIC_RELAXED); }

void ShiftedClock::add_to(std::vector<std::string>& environment) const {
  std::erase_if(environment, [](const std::string& entry) { return entry.starts_with("LD_PRELOAD="); });
  environment.push_back("LD_PRELOAD=" + shim_.string());
  environment.push_back("LOCKSTEP_CLOCK=" + file_.string());
}

void ShiftedClock::check_use(const ProcessTree& processes, std::string_view name) const {
  for (const pid_t id : processes.leaves()) {
    std::ifstream file(fmt::format("/proc/{}/maps", id));
    const std::string maps(std::istreambuf_iterator<char>(file), {});
    if (is_go_program(id))
      throw CannotEnact(
          fmt::format("the wall clock of {} cannot be shifted: Go does not ask the C library for the time", name));
    if (!maps.empty() && maps.find(shim_name) == std::string::npos)
      throw CannotEnact(fmt::format(
          "the wall clock of {} cannot be shifted: it has not loaded {} (LD_PRELOAD). Is it linked statically, or is "
          "TMPDIR mounted noexec?",
          name, shim_.string()));
  }
}

}  // namespace lockstep::confirm
