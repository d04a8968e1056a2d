// What a picture of a run must label whatever else it omits: the faults that the cause names, and their consequence.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "lab/analysis/cause/cause.hpp"

namespace lockstep::picture {

struct Callout {
  enum class Tone : std::uint8_t { fault, violation, plain };

  ProcessId process{};  ///< on whose lane it stands
  TimeSpan span;
  std::string words;
  Tone tone = Tone::fault;
  /// Arrows lead to these: a vote, a wait, wake-ups. Such a callout is drawn only among lanes that are shown anyway.
  std::vector<ProcessId> targets{};
  std::optional<std::size_t> fact{};  ///< its event
};

/// `headline`: the violation that the picture is about. The most important come first.
std::vector<Callout> callouts_of(const account::Account& run, std::optional<std::size_t> headline, const Cause& cause);

}  // namespace lockstep::picture
