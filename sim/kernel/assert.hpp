// SIM_ASSERT: on in every build type. A failed one is a defect of the simulator, never of a scenario: it
// prints where, what and how to replay, and ends the program with exit status 3.
#pragma once

#include <string>

#if defined(__SANITIZE_ADDRESS__)
#define LOCKSTEP_ADDRESS_SANITIZER
#elif defined(__has_feature)
#if __has_feature(address_sanitizer)
#define LOCKSTEP_ADDRESS_SANITIZER
#endif
#endif

namespace lockstep {

/// Whether pools use freed memory again. Under AddressSanitizer it goes to the quarantine, where a use is reported.
#ifdef LOCKSTEP_ADDRESS_SANITIZER
inline constexpr bool pools_recycle = false;
#else
inline constexpr bool pools_recycle = true;
#endif

/// What a failed assertion on this thread prints after "replay with: "; set by the code that starts a run.
void set_replay_hint(std::string command);

[[noreturn]] void assertion_failed(const char* file, int line, const char* what);

}  // namespace lockstep

#define SIM_ASSERT(condition, what) \
  do {                              \
    if (!(condition)) [[unlikely]] ::lockstep::assertion_failed(__FILE__, __LINE__, what); \
  } while (false)
