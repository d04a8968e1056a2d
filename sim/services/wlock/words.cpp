// What WLock calls its operations, and how they are told: see sim/service/words.hpp.
#include "sim/service/words.hpp"

#include "sim/services/wlock/errors.hpp"
#include "sim/services/wlock/lock_service.hpp"
#include "sim/services/wlock/operations.hpp"

namespace lockstep::wlock {
namespace {

// clang-format off
constexpr OperationWords operations[] = {
    {op::acquire_lock, "AcquireLock", Use::locking, "acquire {resource} for {token}"},
    {op::renew_lock,   "RenewLock",   Use::request, "renew {resource} for {token}"},
    {op::release_lock, "ReleaseLock", Use::request, "release {resource} of {token}"},
};

constexpr ErrorWords errors[] = {{err::token_error, "TOKEN_ERROR"}};
// clang-format on

constexpr RecordWords records[] = {
    {.name = "lock",
     .creates = "acquires {0}",
     .overwrites = "takes over {0}",
     .deletes = "releases {0}",
     .is_refused = "is refused because of {0}",
     .was_deleted = "released"}};

}  // namespace

constexpr ServiceWords words{.operations = operations, .errors = errors, .node = "WLock", .monitor = "",
                             .expiry = RecordExpiry::by_leader, .records = records};

}  // namespace lockstep::wlock
