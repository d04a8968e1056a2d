// What a worker writes: adapters/worker-protocol.md.
#pragma once

#include <optional>
#include <string>

#include "sim/kernel/time.hpp"
#include "sim/trace/fact.hpp"

namespace lockstep::confirm {

struct WorkerLine {
  enum class Kind : std::uint8_t { other, ready, answer, renewed, doubt, lost, error, exit };

  Kind kind = Kind::other;
  std::int64_t number = 0;  ///< of the call or the lease
  Outcome outcome = Outcome::none;
  std::optional<Duration> valid_for{};  ///< Duration::max(): for ever, or not known
  bool is_validity_unknown = false;
  std::optional<ClockKind> clock{};
  std::uint64_t token = 0;
  std::string text{};  ///< of an error, an unknown outcome or an exit
};

/// A line of the protocol with a word that makes no sense is an error.
WorkerLine parse_worker_line(const std::string& line);

}  // namespace lockstep::confirm
