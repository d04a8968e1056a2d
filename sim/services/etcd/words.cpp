// What etcd calls its operations, and how they are told: see sim/service/words.hpp.
#include "sim/service/words.hpp"

#include "sim/services/etcd/lock_service.hpp"
#include "sim/services/etcd/operations.hpp"

namespace lockstep::etcd {
namespace {

// clang-format off
constexpr OperationWords operations[] = {
    {op::grant_lease,    "LeaseGrant",     Use::request, "LeaseGrant {value:s}"},
    {op::keep_alive,     "LeaseKeepAlive", Use::request, "LeaseKeepAlive {token}"},
    {op::revoke_lease,   "LeaseRevoke",    Use::request, "LeaseRevoke {token}"},
    {op::create_key,     "Txn",            Use::locking, "create {resource}/{token} if absent, and read the oldest key of {resource}"},
    {op::get_key,        "Range",          Use::request, "read {resource}/{token}"},
    {op::get_key_before, "Range last",     Use::request, "read the last key of {resource} before revision {value}"},
    {op::watch_deletion, "Watch",          Use::request, "watch {resource}/{token} until it is deleted"},
    {op::delete_key,     "DeleteRange",    Use::request, "delete {resource}/{token}"},
    {op::get_record,     "Get Lease",      Use::request, "read the Lease {resource}"},
    {op::update_record,  "Update Lease",   Use::locking, "write {token} to the Lease {resource} if unchanged"},
    {op::transaction,    "any Txn",        Use::locking, {}, "Txn", true},
    {op::range,          "any Range",      Use::request, {}, "Range", true},
    {op::watch,          "any Watch",      Use::request, {}, "Watch", true},
};
// clang-format on

constexpr RecordWords records[] = {
    {.renews = "extends the lease of {0} to {1}", .expires = "{0} is deleted with its expired lease"},
    {.name = "Lease",
     .creates = "takes {0}",
     .overwrites = "takes over {0}",
     .deletes = "releases {0}",
     .is_refused = "is refused because of {0}",
     .holder_learns = "cannot renew the Lease",
     .was_deleted = "released",
     .made_by = {op::update_record}}};
constexpr PurposeWords purposes[] = {{op::keep_alive, "renewal"}};

}  // namespace

constexpr ServiceWords words{.operations = operations, .node = "etcd", .ttl_clock = ClockKind::monotonic,
                             .expiry = RecordExpiry::by_leader, .records = records, .purposes = purposes,
                             .revoke = op::revoke_lease};

}  // namespace lockstep::etcd
