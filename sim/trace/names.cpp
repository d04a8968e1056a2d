// The names of general facts and of outcomes, as exports and messages print them.
#include "sim/trace/fact.hpp"

namespace lockstep {

// clang-format off
std::string_view general_name_of(FactKind kind) {
  switch (kind) {
    case FactKind::started: return "started";
    case FactKind::monotonic_clock_set: return "monotonic_clock_set";
    case FactKind::wall_clock_set: return "wall_clock_set";
    case FactKind::stopped: return "stopped";
    case FactKind::suspended: return "suspended";
    case FactKind::resumed: return "resumed";
    case FactKind::slowed: return "slowed";
    case FactKind::crashed: return "crashed";
    case FactKind::restarted: return "restarted";
    case FactKind::message_sent: return "message_sent";
    case FactKind::message_delivered: return "message_delivered";
    case FactKind::message_lost: return "message_lost";
    case FactKind::message_duplicated: return "message_duplicated";
    case FactKind::message_ignored: return "message_ignored";
    case FactKind::request_timed_out: return "request_timed_out";
    case FactKind::connection_failed: return "connection_failed";
    case FactKind::link_cut: return "link_cut";
    case FactKind::link_healed: return "link_healed";
    case FactKind::link_changed: return "link_changed";
    case FactKind::command_executed: return "command_executed";
    case FactKind::key_set: return "key_set";
    case FactKind::key_retimed: return "key_retimed";
    case FactKind::key_deleted: return "key_deleted";
    case FactKind::key_expired: return "key_expired";
    case FactKind::memory_lost: return "memory_lost";
    case FactKind::acquire_started: return "acquire_started";
    case FactKind::granted: return "granted";
    case FactKind::refused: return "refused";
    case FactKind::extended: return "extended";
    case FactKind::extension_failed: return "extension_failed";
    case FactKind::entered_without_lock: return "entered_without_lock";
    case FactKind::left_without_lock: return "left_without_lock";
    case FactKind::write_started: return "write_started";
    case FactKind::cancelled: return "cancelled";
    case FactKind::lease_abandoned: return "lease_abandoned";
    case FactKind::release_started: return "release_started";
    case FactKind::released: return "released";
    case FactKind::store_read: return "store_read";
    case FactKind::store_written: return "store_written";
    case FactKind::store_rejected: return "store_rejected";
    case FactKind::ended: return "ended";
    case FactKind::role_changed: return "role_changed";
    case FactKind::suspected: return "suspected";
    case FactKind::declared_down: return "declared_down";
    case FactKind::found_well: return "found_well";
    case FactKind::vote_granted: return "vote_granted";
    case FactKind::elected: return "elected";
    case FactKind::clients_closed: return "clients_closed";
    case FactKind::slow_command_began: return "slow_command_began";
    case FactKind::slow_command_ended: return "slow_command_ended";
    case FactKind::key_evicted: return "key_evicted";
    case FactKind::fsynced: return "fsynced";
    case FactKind::snapshot_saved: return "snapshot_saved";
    case FactKind::key_lost: return "key_lost";
    case FactKind::data_loaded: return "data_loaded";
    case FactKind::job_due: return "job_due";
    case FactKind::job_begun: return "job_begun";
    case FactKind::job_ended: return "job_ended";
  }
  return {};
}
// clang-format on

std::string_view name_of(Outcome outcome) {
  switch (outcome) {
    case Outcome::none:
      return "none";
    case Outcome::yes:
      return "yes";
    case Outcome::no:
      return "no";
    case Outcome::unknown:
      break;
  }
  return "unknown";
}

}  // namespace lockstep
