// Why a run that would otherwise break an obligation does not count against the lock. Each excuse has the schedule in
// which a correct lock needs it, and its end. tests/search/explore/excuses.json has those schedules as scenarios.
#pragma once

#include <array>

#include "lab/analysis/contract/judge.hpp"

namespace lockstep::analysis {

enum class Excuse : std::uint8_t {
  // These stop the count of a wait. From their end, a lock has Contract::patience.

  /// The server is paused for a minute. Ends with the fault, and with the messages that it has delayed.
  fault,
  /// After an outage of a minute, a client's next attempt to connect is far off. Ends after as long again.
  backoff,
  /// A holder's host loses power, and the database keeps its connection. Ends with the server's TCP keep-alive.
  dead_connection,
  /// A restarted Redis answers LOADING for a minute. Ends with the last error. Errors about a client's own connection,
  /// session or request count only for the patience, since the lock has to react to them.
  server_error,
  /// One of three nodes is down, and two clients take one each after every constant retry delay. Ends with the fault,
  /// or when one has had a majority.
  split_vote,
  /// A holder whose key lives several TTLs crashes. Ends one TTL before that key expires.
  leftover_key,
  /// The master loses power while a replica synchronises, and WAIT fails. Ends after Redis's repl-timeout of 60 s.
  replica_timeout,
  /// A request is lost, and node_timeout is longer than the TTL. Ends after that timeout.
  request_timeout,
  /// A member misses a release, and leads after another has lost its data. The key is back while its session lives.
  /// Ends when the clients that had given up the lock before the loss have crashed.
  restored_key,
  /// etcd loses its data and counts revisions anew, so a watch from an old one sees nothing. Ends when the waiter next
  /// reads or writes.
  lost_revision,
  /// etcd loses power under an idle client's watch. Ends when the client hears from that server, or watches again.
  dead_watch,

  // The next three end when nobody holds or wants the lock, at least the patience after their reason is over.

  /// The server's clock is stepped forward, and a key expires under a valid lease. Over when all clocks agree.
  wrong_clock,
  /// The server restarts empty under a holder. In a cluster, a member with other data may still be elected or serve:
  /// over when they all agree. A lock without a known key may count permits, which a release after the loss makes
  /// wrong: over when Redis has no key left. Or its client may remember a row's version, which recurs and then looks
  /// expired: over when only clients that are new since the loss use it.
  lost_data,
  /// A fair lock drops a paused waiter from its queue. Over with the fault.
  lost_place,

  /// A lock states no validity, and its session expires while the grant is delayed. Ends with the holder's next grant
  /// or renewal without a fault.
  unnoticed_expiry,
  /// A release is lost, or an acquire that timed out is executed late. Ends with that key; a session's key whose
  /// acquire was answered gets only the patience.
  uncertain_release,
  count
};

inline constexpr std::array<std::string_view, static_cast<std::size_t>(Excuse::count)> excuse_names = {
    "fault",           "backoff",         "dead_connection",  "server_error",     "split_vote", "leftover_key",
    "replica_timeout", "request_timeout", "restored_key",     "lost_revision",    "dead_watch", "wrong_clock",
    "lost_data",       "lost_place",      "unnoticed_expiry", "uncertain_release"};

using ExcuseSet = std::bitset<excuse_names.size()>;

/// A run up to its first breach.
struct Judgement {
  std::optional<Breach> breach{};
  ExcuseSet excuses{};            ///< that averted one; of several that apply at a time, the first
  Duration longest_free_wait{0};  ///< before any fault, while no holder stood in the waiter's way
};

/// first_breach(), with what it let pass. The `denied` excuses do not apply.
Judgement judgement_of(const Contract& contract, const Scenario& scenario, const Run& run, ObligationSet waived = {},
                       ExcuseSet denied = {});

}  // namespace lockstep::analysis
