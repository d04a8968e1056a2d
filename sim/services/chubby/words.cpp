// What Chubby calls its operations and facts, and how they are told: see sim/service/words.hpp.
#include "sim/service/words.hpp"

#include "sim/services/chubby/errors.hpp"
#include "sim/services/chubby/facts.hpp"
#include "sim/services/chubby/lock_service.hpp"
#include "sim/services/chubby/operations.hpp"

namespace lockstep::chubby {
namespace {

// clang-format off
constexpr OperationWords operations[] = {
    {op::create_session, "create session", Use::request, "create a session"},
    {op::keep_alive,     "KeepAlive",      Use::request, "KeepAlive {token}"},
    {op::end_session,    "end session",    Use::request, "end session {token}"},
    {op::acquire,        "Acquire",        Use::locking, "acquire {resource} for session {token}"},
    {op::release,        "Release",        Use::request, "release {resource} from session {token}"},
};

constexpr ErrorWords errors[] = {{err::session_expired, "session expired"}};
// clang-format on

constexpr FactWords facts[] = {
    {.kind = fact::lock_delayed,
     .name = "lock_delayed",
     .phrase = "withholds the free lock {resource} for another {value:ms} (lock-delay)",
     .sentence = "{process} withholds \"{resource}\" for another {value:ms}, in case its last holder is still working "
                 "(lock-delay)",
     .is_turn = true,
     .hinders = Hindrance::requests,
     .hinders_for_value = true},
};

constexpr RecordWords records[] = {
    {.name = "lock",
     .creates = "acquires {0}",
     .overwrites = "takes over {0}",
     .deletes = "releases {0}",
     .renews = "keeps the session of {0} alive for {1}",
     .is_refused = "is refused because of {0}",
     .expires = "{0} ends with its expired session",
     .holder_learns = "can no longer rely on its session",
     .was_deleted = "released"}};

}  // namespace

constexpr ServiceWords words{.operations = operations, .facts = facts, .errors = errors, .node = "Chubby", .monitor = "", .ttl_clock = ClockKind::monotonic,
                             .expiry = RecordExpiry::by_leader, .records = records};

}  // namespace lockstep::chubby
