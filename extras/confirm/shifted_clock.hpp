// The wall clock of a real process, shifted by the library in shim/.
#pragma once

#include <string_view>

#include "extras/spawn/process_tree.hpp"
#include "sim/kernel/time.hpp"

namespace lockstep::confirm {

/// The library, beside the program or where it is installed. Errors: CannotEnact.
std::filesystem::path find_clock_shim(const std::string& program_folder);

class ShiftedClock {
 public:
  /// Keeps its files in `folder`, where an unprivileged server can read them.
  ShiftedClock(const std::filesystem::path& shim, const std::filesystem::path& folder, Duration offset);
  ShiftedClock(const ShiftedClock&) = delete;
  ShiftedClock& operator=(const ShiftedClock&) = delete;
  ~ShiftedClock();

  void set(Duration offset);
  /// It shows this time since 1970 until the next call.
  void stop_at(Duration wall);
  /// Makes a process go by this clock.
  void add_to(std::vector<std::string>& environment) const;
  /// Errors: CannotEnact, if these processes read the clock in another way. `name` is theirs in the scenario.
  void check_use(const ProcessTree& processes, std::string_view name) const;

 private:
  std::filesystem::path shim_, file_;
  std::int64_t* offset_ns_ = nullptr;
};

}  // namespace lockstep::confirm
