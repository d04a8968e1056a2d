// What a lock owes its clients in every run, whatever the faults. A failure with all of it kept is no mistake of the
// lock.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/analysis/failure.hpp"

namespace lockstep::analysis {

/// The last two say only that something has gone wrong; the others also say what.
enum class Obligation : std::uint8_t {
  no_crash,
  ownership,
  grant,
  expiry,
  validity,
  elapsed_time,
  renewal,
  release,
  fencing,
  fairness,
  exclusion,
  availability,
  count
};

std::string_view name_of(Obligation obligation);
/// One sentence, without its full stop.
std::string_view definition_of(Obligation obligation);
/// What can come of breaking it, as a phrase.
std::string_view risk_of(Obligation obligation);
inline bool is_symptom(Obligation obligation) { return obligation >= Obligation::exclusion; }

/// An obligation that a run has broken.
struct Breach {
  Obligation obligation{};
  std::string what;                ///< "alice deleted bob's key on n1 at 11.007 s"
  std::string request{};           ///< that broke it, or the client's last; may be empty
  int line = 0;                    ///< of a Lua lock, that sent the request
  std::size_t fact = 0;            ///< index into the trace
  bool lacks_loss_signal = false;  ///< the holder was not told that its lease was lost
};

/// What the title of a saved counterexample begins with.
inline constexpr std::string_view counterexample_title = "Counterexample for ";

/// Whether this failure of the same run can be the breach's damage.
bool is_damage_of(const Breach& breach, const Failure& failure, const Run& run);
/// "my-lock.lua:8: DEL job"; empty: no request is to blame.
std::string place_of(const Breach& breach, const Scenario& scenario);

}  // namespace lockstep::analysis
