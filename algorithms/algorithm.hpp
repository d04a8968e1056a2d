// A lock as a row of a list: what it is called, what it can be told, and how it is made.
//
// Each service has its list in its folder, such as algorithms/redis/list.cpp.
#pragma once

#include <functional>
#include <memory>
#include <string_view>
#include <vector>

#include "sim/lock/lock.hpp"
#include "sim/lock/loss_signal.hpp"
#include "sim/lock/options.hpp"
#include "sim/lock/page.hpp"
#include "sim/model/server_death.hpp"
#include "sim/service/settings.hpp"

namespace lockstep {

struct Algorithm {
  std::string_view name;     ///< as scenarios write it
  std::string_view summary;  ///< one line
  std::string_view source;   ///< the publication
  std::string_view service;  ///< the lock service that it runs on: the folder's name in sim/
  /// The keys of "algorithm" that it uses. The list names those that locks share; its own ones follow from `defaults.own`.
  std::vector<std::string_view> options;
  LockOptions defaults;
  double timeout_of_ttl = 0;  ///< its node_timeout is this share of the TTL, unless a scenario says it; 0: that of `defaults`
  std::unique_ptr<Lock> (*make)(const LockOptions& options, const LockPlace& place) = nullptr;
  /// It knows its owner by Client::new_owner_token(), which tasks can share. False: by a session, or not at all.
  bool has_owner_id = true;
  Page (*page)() = nullptr;  ///< its published steps, for the viewer
  bool majority = false;  ///< it asks all nodes and needs more than half of them; false: it asks the first one alone
  bool may_last = false;  ///< its TTL may be "forever"
  /// So many others may have the lock together with a client; nullptr: none.
  std::int64_t (*others_max)(const LockOptions& options) = nullptr;
  std::string_view excluded_by = {};  ///< of a reader's lock: the name of the writer's
  bool is_latch = false;  ///< no lock: clients wait with it until others have released it
  bool is_reentrant = false;  ///< who has it may take it again, and gives it back as often
  /// Its library tries again by itself: an acquire is all attempts that retry_count and retry_delay allow, not one of them.
  bool retries_itself = false;
  bool stays_alive = false;  ///< its client renews it all the time, without the option "extension"
  bool is_usual = false;  ///< what one would take on this service: `lockstep choose` names it beside the lock in use
  bool has_tokens = false;  ///< each lease has a fencing token, whatever the option "fencing" says
  /// What it takes off the validity of its leases in case clocks drift; nullptr: nothing.
  Duration (*drift_allowance)(const LockOptions& options) = nullptr;

  std::vector<Setting> rows = {};  ///< follows from `options`
  ObjectSettings settings = {};    ///< these rows: what can be set in its LockOptions

  std::string_view version = {};  ///< of the library that it models; empty: it is a published recipe
  LossSignal loss_signal = LossSignal::watchable;
  /// What a program watches, in the library's terms; empty: the result of a renewal, so nothing without one.
  std::string_view loss_signal_name = {};
  /// Unless a scenario says otherwise. A library that waits on its connection without a timeout must notice a reset.
  ServerDeath if_server_dies = ServerDeath::unnoticed;
  /// Whether a single attempt waits while another client holds the lock; nullptr: it is refused at once.
  bool (*blocks)(const LockOptions& options) = nullptr;
  bool is_election = false;  ///< its waiters are standbys, which do not starve
  Duration ttl_min{0};       ///< its service rejects a TTL outside this range
  Duration ttl_max = Duration::max();
  /// Used instead of `make` if set; it may capture. Runs on several threads call it at once.
  std::function<std::unique_ptr<Lock>(const LockOptions& options, const LockPlace& place)> factory = {};
  bool grants_once = false;  ///< no lock: after a release it refuses everybody, on purpose
  /// The release of its library that it was compared with on real servers (tests/validation/README.md); empty: none.
  std::string_view confirmed_with = {};
  Terms terms = {};                 ///< those that the fields above do not give
  bool terms_are_declared = false;  ///< by a user's lock, in `terms` or when it runs
  bool hides_validity = false;      ///< it asks several nodes, and tells its holder no time at which the lease ends
  /// After a timeout its library goes on using the connection, so that requests stay in order, unless nothing has got
  /// through for so long. Zero: it opens another at once. Duration::max(): it never does.
  Duration keeps_connection_for{0};

  bool uses(std::string_view option) const;
};

inline bool always_blocks(const LockOptions&) { return true; }

/// Makes a lock that needs nothing but its options and its place.
template <class Which>
std::unique_ptr<Lock> make(const LockOptions& options, const LockPlace& place) {
  return std::make_unique<Which>(options, place);
}

}  // namespace lockstep
