// The network after some facts of a trace: the messages in flight, the cut links, and what each client waits for.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "sim/check/history.hpp"
#include "sim/trace/trace.hpp"

namespace lockstep::viz {

struct ClientTraffic {
  std::uint32_t pending = 0;   ///< requests without an answer so far
  Operation asking{};          ///< the operation last asked for
  std::uint32_t attempts = 0;  ///< SETs or SETNXs sent for its last acquisition, each quorum round counted once
  std::int64_t last_round = 0;

  friend bool operator==(const ClientTraffic&, const ClientTraffic&) = default;
};

/// A message that has been sent and has neither arrived nor been lost for good.
struct Flight {
  ProcessId from{}, to{};
  Operation operation{};
  Outcome outcome{};  ///< none: a request
  Resource resource{};
  std::size_t fact = 0;    ///< of its sending
  std::uint32_t lost = 0;  ///< transmissions that were lost so far
  friend bool operator==(const Flight&, const Flight&) = default;
};

struct Traffic {
  explicit Traffic(const Trace& trace) : clients(trace.processes().size() + 1) {}

  std::vector<ClientTraffic> clients;                         ///< by process id
  std::map<std::pair<MessageId, ProcessId>, Flight> flights;  ///< by number and sender
  std::set<std::pair<ProcessId, ProcessId>> cut;  ///< directions that deliver nothing
  std::size_t applied = 0;                        ///< facts

  void apply(const Fact& fact);

  friend bool operator==(const Traffic&, const Traffic&) = default;
};

/// The traffic at any place of a trace, within milliseconds: states are kept every few thousand facts.
class Playback {
 public:
  /// Needs: the trace outlives the playback.
  explicit Playback(const Trace& trace);

  /// After the facts [0, count).
  const Traffic& after(std::size_t count);

 private:
  const Trace* trace_;
  std::size_t stride_;
  std::vector<Traffic> kept_;  // kept_[i]: after i * stride facts
  Traffic now_;
};

}  // namespace lockstep::viz
