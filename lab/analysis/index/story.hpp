// The drawable things of a trace, derived once for all formats that show more than single facts.
//
// Facts are instants; a picture needs what lies between them: who was inside when, how long a key lived, which
// arrow belongs to which. All times here are true times; where a thing ended on a process's own clock, the
// clock history of the trace says when that was.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/check/history.hpp"
#include "sim/check/verdict.hpp"
#include "sim/trace/clock_history.hpp"
#include "sim/trace/trace.hpp"

namespace lockstep::exports {

/// One call of acquire, from the wish to the end of the belief that it gave: what the history says of it, in true times.
struct Hold {
  using End = BeliefEnd;

  AcquisitionId acquisition{};
  ProcessId client{};
  Resource resource{};
  TrueTime asked{};
  std::optional<TrueTime> granted;
  std::optional<TrueTime> refused;
  std::optional<TrueTime> crashed;  ///< while it still waited
  TrueTime believed_until{};        ///< release begun, left by itself, crashed, or the end of the run
  End end = End::still_inside;
  TrueTime valid_until{};        ///< end of the last validity on the own clock; TrueTime::max(): never
  std::vector<TimeSpan> lapses;  ///< parts of the belief in which the validity was over
  std::vector<TrueTime> extended;
  std::vector<TrueTime> not_extended;  ///< tries in vain
  std::uint64_t token = 0;
  std::int64_t fencing_token = 0;
  std::int64_t others_max = 0;     ///< so many others may have the lock with it: 0 if it is exclusive
  std::optional<Outcome> release;  ///< how the release went, as the client saw it
  std::size_t asked_fact = 0, grant_fact = 0;

  /// From the wish on until it was granted or refused, the client crashed, or the run ended.
  TimeSpan wait(TrueTime run_end) const {
    return {asked, granted ? *granted : refused ? *refused : crashed ? *crashed : run_end};
  }
  /// Inside the critical section, as the client saw it; empty when it never was.
  TimeSpan belief() const { return granted ? TimeSpan{*granted, believed_until} : TimeSpan{}; }
};

/// A key's life on one node under one value.
struct KeyLease {
  enum class End : std::uint8_t { deleted, expired, overwritten, lost, moved, alive };

  ProcessId node{};
  ProcessId owner{};  ///< who set it
  Resource resource{};
  std::uint64_t token = 0;
  TimeSpan life;
  End end = End::alive;
  std::size_t fact = 0;  ///< that set it
  ProcessId ended_by{};  ///< who deleted or overwrote it, or the node to which it moved; none when time did
  std::vector<TrueTime> retimed;
  AcquisitionId acquisition{};  ///< for which it was set, also of a copy; none if the trace does not say
  ProcessId client{};           ///< likewise
  Resource lock{};              ///< that it belongs to, whatever its own name
  TrueTime due = TrueTime::max();  ///< of one that has expired: its deadline, which precedes its end if its server was down
};

/// One message on its way: a request or a reply.
struct Trip {
  MessageId message{};
  ProcessId from{}, to{};
  bool is_reply = false;
  Operation operation = no_operation;
  Outcome outcome = Outcome::none;
  Resource resource{};
  AcquisitionId acquisition{};
  std::uint64_t token = 0;
  std::int64_t value = 0;
  std::int64_t round = 0;  ///< of requests to several servers at once; 0: alone
  TrueTime sent{};
  std::vector<TrueTime> arrivals;  ///< more than one when it was duplicated
  std::optional<TrueTime> lost;    ///< when it was lost for good
  std::vector<TrueTime> losses;    ///< transmissions that were lost and repeated
  bool ignored = false;            ///< it came, but its receiver had stopped waiting
  std::size_t sent_fact = 0;
};

/// A request with what became of it, as its client saw it.
struct Exchange {
  enum class End : std::uint8_t { answered, timed_out, no_connection, cut_short };

  MessageId message{};
  ProcessId client{}, server{};
  std::size_t trip = 0;              ///< index into Story::trips
  std::optional<std::size_t> reply;  ///< index into Story::trips
  std::optional<TrueTime> executed;
  TimeSpan life;  ///< sent until answered or given up
  End end = End::cut_short;
};

/// A stretch in which a process was not simply running.
struct Condition {
  enum class Trouble : std::uint8_t { stopped, suspended, slowed, crashed, occupied };

  ProcessId process{};
  Trouble kind{};
  TimeSpan span;
  bool lasts = false;          ///< the run ended before it did
  std::int64_t factor = 1000;  ///< slowed: thousandths
  bool lost_memory = false;    ///< crashed: came up empty
  std::size_t fact = 0;        ///< that began it
};

/// A node's disk is up to date with something: a flush, or a snapshot.
struct DiskMark {
  ProcessId node{};
  TrueTime at{};
  bool is_snapshot = false;
};

/// Links cut over the same stretch of time, as one partition; or, where messages are held back instead, stalled.
struct Cut {
  struct Link {
    ProcessId from{}, to{};
    friend auto operator<=>(const Link&, const Link&) = default;
  };
  std::vector<Link> links;
  TimeSpan span;
  bool lasts = false;
  bool is_held = false;  ///< what is under way arrives afterwards
};

/// Links that became slow or lossy over the same stretch of time.
struct LinkChange {
  std::vector<Cut::Link> links;
  TimeSpan span;
  bool lasts = false;
  std::int64_t delay_factor = 1000;  ///< thousandths
  std::int64_t loss_ppb = 0;
};

/// One packet that the user has dropped.
inline bool is_drop(const LinkChange& change) {
  return change.loss_ppb >= 1'000'000'000 && !change.lasts && change.span.length() == Duration(1);
}

/// A jump of a clock.
struct ClockStep {
  ProcessId process{};
  ClockKind clock{};
  TrueTime at{};
  Duration by{0};
};

/// The rate of a clock from an instant on: one that is not the true one, or the true one after such a one.
/// Differences that do not add up to a millisecond over the run are left out.
struct ClockRate {
  ProcessId process{};
  ClockKind clock{};
  TrueTime at{};
  std::int64_t ppb = 0;
};

/// A wall clock that did not begin with the reading that most others of the run began with.
struct ClockOffset {
  ProcessId process{};
  TrueTime at{};
  Duration by{0};
};

struct StoreAccess {
  ProcessId store{}, client{};
  TrueTime at{};
  bool is_write = false;
  bool accepted = true;
  Operation operation = no_operation;
  Resource resource{};
  AcquisitionId acquisition{};
  std::uint64_t fencing_token = 0;
  std::int64_t value = 0;
  std::int64_t version = 0;
  std::size_t fact = 0;
};

/// A stretch with more than one client inside one lock.
struct Overlap {
  Resource resource{};
  TimeSpan span;
  std::vector<ProcessId> clients;  ///< all that were inside at some time of it
  std::size_t most = 2;            ///< at once
  bool is_allowed = false;         ///< readers, or no more than a semaphore has permits
};

struct Story {
  Story(const Trace& trace, const History& history);

  ClockHistory clocks;
  TrueTime end{};
  std::vector<Resource> locks;      ///< resources that somebody asked for, in order of declaration
  std::vector<Hold> holds;          ///< by time of asking
  std::vector<KeyLease> keys;       ///< of locks, by begin
  std::vector<KeyLease> other_keys;  ///< likewise those that clients keep beside them, such as a counter of tokens
  std::vector<Trip> trips;          ///< by time of sending
  std::vector<Exchange> exchanges;  ///< by time of sending
  std::vector<DiskMark> disk_marks;
  std::vector<Condition> conditions;
  std::vector<Cut> cuts;
  std::vector<LinkChange> link_changes;
  std::vector<ClockStep> clock_steps;
  std::vector<ClockRate> clock_rates;
  std::vector<ClockOffset> clock_offsets;
  Duration wall_start{0};  ///< what a correct wall clock reads at time zero
  std::vector<StoreAccess> accesses;
  std::vector<Overlap> overlaps;  ///< by (begin, resource)
  std::vector<Fact> memory_losses;
};

/// All links from each of one side to each of another.
struct Sides {
  std::vector<ProcessId> left, right;
  bool both_ways = false;
};

/// At most `most` of them, which may not cover all links.
std::vector<Sides> sides_of(const std::vector<Cut::Link>& links, std::size_t most);

/// "alice | n3, n4" or "n3 -> alice" for one direction only; "alice | n3; bob | n4" where there is no one line
/// between two sides.
std::string describe_links(const Trace& trace, const std::vector<Cut::Link>& links);
/// With `between` in place of " | ".
std::string describe_sides(const Trace& trace, const std::vector<Cut::Link>& links, std::string_view between);

/// "4x delay, 5 % loss".
std::string describe_change(const LinkChange& change);

}  // namespace lockstep::exports
