// What a lock owes its clients in every run, whatever the faults. A failure with all of it kept is no mistake of the
// lock.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "lab/analysis/failure.hpp"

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

/// A request of a lock, or a decision of its code.
struct SourcePlace {
  std::string what, who;     ///< "DEL job" and "alice"
  std::vector<int> lines{};  ///< of a Lua lock, then those that called it
  std::vector<std::string> library_lines{};
};

/// An obligation that a run has broken.
struct Breach {
  Obligation obligation{};
  std::string what;                     ///< "alice deleted bob's key on n1 at 11.007 s"
  std::string request{};                ///< that broke it, or the client's last; may be empty
  int line = 0;                         ///< of a Lua lock, that sent the request
  std::size_t fact = 0;                 ///< index into the trace
  bool lacks_loss_signal = false;       ///< the holder was not told that its lease was lost
  std::vector<std::size_t> evidence{};  ///< the facts that prove it, in order; each time in `what` is that of one
  std::vector<SourcePlace> places{};    ///< behind those, the request to blame first
  std::vector<std::string> events{};    ///< the evidence in words, of a search's finished finding
  std::string damage{};                 ///< of such a finding: its violation
  std::string brief{};                  ///< of such a finding: `what` with rounded times
};

/// What the title of a saved counterexample begins with.
inline constexpr std::string_view counterexample_title = "Counterexample for ";

/// Whether this failure of the same run can be the breach's damage.
bool is_damage_of(const Breach& breach, const Failure& failure, const Run& run);
/// "my-lock.lua:8: DEL job"; empty: no request is to blame.
std::string place_of(const Breach& breach, const Scenario& scenario);
/// Fills `events`.
void word_events(Breach& breach, const Run& run);
std::string place_text(const SourcePlace& place, const Scenario& scenario);

}  // namespace lockstep::analysis
