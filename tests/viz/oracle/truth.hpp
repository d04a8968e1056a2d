// What the simulated servers and clients have in their own data structures. It reads private members, and nothing that
// they keep for the trace.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "lab/report/picture/recording.hpp"
#include "sim/model/request.hpp"

namespace lockstep::oracle {

struct TrueRecord {
  Resource lock;
  std::set<ProcessId> owners;  ///< who has sent its value; none: the value does not tell
  std::optional<Duration> left{};
  std::vector<ProcessId> queue{};  ///< with itself
};

struct TrueHold {
  Resource lock;
  std::optional<Duration> left;
  bool is_lost = false;
  std::uint64_t token = 0;
};

/// A request, and the reply as the network has handed it to the client.
struct TrueRequest {
  MessageId id{};
  std::optional<Reply> reply{};
};

struct TrueWrite {
  ProcessId client{};
  std::uint64_t token = 0, highest_before = 0;
  bool is_accepted = false;

  bool operator==(const TrueWrite&) const = default;
};

struct TrueProcess {
  bool is_down = false, is_paused = false;
  std::vector<TrueRecord> records;
  std::vector<TrueHold> holds;
  std::map<Resource, std::int64_t> registers;
  std::map<Resource, std::uint64_t> fences;
  std::string role;  ///< empty: it is in no group
  std::optional<std::int64_t> term;
  std::size_t votes = 0;
  ProcessId voted_for{}, leader{};
  std::optional<double> election_timer;
  Duration wall_clock{0};
  std::map<ProcessId, TrueRequest> attempts, renewals;  ///< a client's last to each node
  std::map<ProcessId, TrueRequest> at_grant;  ///< its attempts when it last acquired: a renewal may be one too
  std::set<Resource> expired;                 ///< locks whose key has expired, but is still in this node's memory
  std::set<std::int64_t> counters;            ///< the numbers that a node's keys have had
  TrueWrite last_write;
  std::set<MessageId> messages;  ///< that it has sent, and that are in the network or in a receiver's queue
};

/// By process id.
using Truth = std::vector<TrueProcess>;

/// A time, and the last fact that a view shows with it.
using Instant = std::pair<TrueTime, std::size_t>;

/// Runs the scenario again. Each instant is complete, whatever its fact is, unless a fault follows that fact at once
/// or no client has begun.
std::map<Instant, Truth> truth_at(const picture::Recording& recording, const std::set<Instant>& instants);

}  // namespace lockstep::oracle
