// The messages in flight at one instant of a run, without heartbeats.
#pragma once

#include <string>
#include <vector>

#include "lab/report/picture/recording.hpp"

namespace lockstep::schedule {

struct Flight {
  enum class State : std::uint8_t {
    travelling,
    resent,  ///< its last transmission is travelling
    held,
    held_behind,  ///< by the stall of an earlier message, with which it will be delivered
    lost,         ///< until `resent_at`
    blocked,      ///< sent into a partition, behind a packet that is lost
  };

  const exports::Trip* trip = nullptr;
  State state{};
  TrueTime resent_at{};
  /// Holding it since it was sent would change nothing that has happened.
  bool can_be_held = false;
};

bool is_shown(const exports::Trip& trip);
/// When it arrives or is lost for good; TrueTime::max(): not in this run.
TrueTime end_of(const exports::Trip& trip);
/// Of the transmission after the last one that has been lost by then. Nothing: none has been lost.
std::optional<TrueTime> next_transmission(const picture::Recording& recording, const exports::Trip& trip, TrueTime at);
/// Null: it goes from server to server.
const exports::Exchange* exchange_of(const exports::Story& story, const exports::Trip& trip);

/// After all events of that instant, in the order of their sending.
std::vector<Flight> flights_at(const picture::Recording& recording, TrueTime at);

/// Those of one request to several servers, or of its replies, stand together if they are in the same state.
std::vector<std::vector<Flight>> grouped(const exports::Story& story, const std::vector<Flight>& flights);

/// "SET NX PX", "write 1", or of a reply "OK".
std::string label_of(const account::Account& run, const exports::Trip& trip);

}  // namespace lockstep::schedule
