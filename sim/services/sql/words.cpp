// What a SQL database calls its operations, facts and errors, and how they are told: see sim/service/words.hpp.
#include "sim/service/words.hpp"

#include "sim/services/sql/errors.hpp"
#include "sim/services/sql/facts.hpp"
#include "sim/services/sql/lock_service.hpp"
#include "sim/services/sql/operations.hpp"

namespace lockstep::sql {
namespace {

std::string_view for_update(const Fact& fact) {
  switch (static_cast<IfLocked>(fact.value)) {
    case IfLocked::nowait:
      return "SELECT row {resource} FOR UPDATE NOWAIT";
    case IfLocked::skip_locked:
      return "SELECT row {resource} FOR UPDATE SKIP LOCKED";
    case IfLocked::wait:
      break;
  }
  return "SELECT row {resource} FOR UPDATE";
}

// clang-format off
constexpr OperationWords operations[] = {
    {op::insert_row,         "INSERT",            Use::locking, "INSERT row {resource} for {token}, {value:ms}"},
    {op::insert_or_take_row, "INSERT or UPDATE",  Use::locking, "INSERT row {resource} for {token}, {value:ms}, or take it over if expired"},
    {op::take_row,           "UPDATE",            Use::locking, "UPDATE row {resource} for {token}, {value:ms}, if expired"},
    {op::prolong_row,        "UPDATE lock_until", Use::request, "UPDATE row {resource} to {value:ms} from now, if it is {token}'s and not expired"},
    {op::end_row,            "UPDATE lock_until", Use::request, "UPDATE row {resource} to {value:ms} from now, if it is {token}'s"},
    {op::delete_row,         "DELETE",            Use::request, "DELETE row {resource} if it is {token}'s"},
    {op::read_row,           "SELECT",            Use::request, "SELECT row {resource}"},
    {op::take_version,       "UPDATE if version", Use::locking, "UPDATE row {resource} if the version is unchanged"},
    {op::select_for_update,  "SELECT FOR UPDATE", Use::locking, for_update},
    {op::commit,             "COMMIT"},
    {op::rollback,           "ROLLBACK"},
    {op::advisory_lock,      "advisory lock",     Use::locking, "advisory lock {resource}", "GET_LOCK"},
    {op::advisory_unlock,    "advisory unlock",   Use::request, "advisory unlock {resource}", "RELEASE_LOCK"},
    {op::select_one,         "SELECT 1"},
};

constexpr ErrorWords errors[] = {
    {err::lock_timeout,          "lock timeout"},
    {err::deadlock,              "deadlock"},
    {err::serialization_failure, "serialization failure"},
    {err::failed_transaction,    "transaction aborted"},
    {err::session_ended,         "connection closed"},
};
// clang-format on

std::string_view session_end(const Fact& fact) {
  if (fact.value == 0) return "ends {peer}'s session: its connection was closed";
  if (fact.value == 1) return "ends {peer}'s session: the client is unreachable";
  return "ends {peer}'s session: idle timeout";
}
std::string_view session_end_sentence(const Fact& fact) {
  if (fact.value == 0) return "{process} ends {peer}'s session: its connection was closed; its locks are released";
  if (fact.value == 1) return "{process} ends {peer}'s session: the client is unreachable; its locks are released";
  return "{process} ends {peer}'s session: idle timeout; its locks are released";
}

constexpr FactWords facts[] = {
    {.kind = fact::session_ended,
     .name = "session_ended",
     .phrase = session_end,
     .sentence = session_end_sentence,
     .is_turn = true,
     .mark = FactMark::cut_off,
     .label = "ends {peer}'s session"},
    {.kind = fact::deadlock_found,
     .name = "deadlock_found",
     .phrase = "detects a deadlock and aborts {peer}'s transaction",
     .sentence = "{process} detects a deadlock and aborts {peer}'s transaction",
     .is_turn = true,
     .mark = FactMark::lost,
     .label = "deadlock: aborts {peer}"},
};

constexpr RecordWords records[] = {
    {.name = "row",
     .creates = "takes {0}",
     .overwrites = "takes over {0}",
     .deletes = "frees {0}",
     .renews = "lets {0} expire in {1}",
     .is_refused = "finds {0} and changes nothing",
     .was_deleted = "freed"},
    {.name = "lock",
     .creates = "acquires {0}",
     .overwrites = "takes over {0}",
     .deletes = "releases {0}",
     .is_refused = "is refused because of {0}",
     .misses_session = "runs in another session than the one that has the lock, and releases nothing",
     .shares_session = "runs in the session that has {0}, and so acquires it too",
     .holder_learns = "learns that it has lost the lock",
     .was_deleted = "released",
     .made_by = {op::select_for_update, op::advisory_lock}}};

}  // namespace

constexpr ServiceWords words{.operations = operations, .facts = facts, .errors = errors, .node = "SQL",
                             .expiry = RecordExpiry::kept, .records = records};

}  // namespace lockstep::sql
