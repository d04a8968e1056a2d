// What Consul calls its operations and facts, and how they are told: see sim/service/words.hpp.
#include "sim/service/words.hpp"

#include "sim/services/consul/errors.hpp"
#include "sim/services/consul/facts.hpp"
#include "sim/services/consul/lock_service.hpp"
#include "sim/services/consul/operations.hpp"

namespace lockstep::consul {
namespace {

std::string_view read(const Fact& fact) {
  return fact.value == 0 ? "read {resource}" : "read {resource}, blocking until it changes";
}

// clang-format off
constexpr OperationWords operations[] = {
    {op::create_session,  "session create",  Use::request, "create a session"},
    {op::renew_session,   "session renew",   Use::request, "renew session {token}"},
    {op::destroy_session, "session destroy", Use::request, "destroy session {token}"},
    {op::read,            "KV get",          Use::request, read},
    {op::acquire,         "KV acquire",      Use::locking, "acquire {resource} for session {token}"},
    {op::release,         "KV release",      Use::request, "release {resource} from session {token}"},
};

constexpr ErrorWords errors[] = {{err::invalid_session, "invalid session"}, {err::invalid_ttl, "invalid session TTL"}};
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

constexpr ServiceWords words{.operations = operations, .facts = facts, .errors = errors, .node = "Consul", .monitor = "", .ttl_clock = ClockKind::monotonic,
                             .expiry = RecordExpiry::by_leader, .records = records};

}  // namespace lockstep::consul
