// What Consul calls its operations and facts, and how they are told: see sim/service/words.hpp.
#include "sim/service/words.hpp"

#include "sim/consul/errors.hpp"
#include "sim/consul/facts.hpp"
#include "sim/consul/lock_service.hpp"
#include "sim/consul/operations.hpp"

namespace lockstep::consul {
namespace {

std::string_view read(const Fact& fact) {
  return fact.value == 0 ? "read {resource}" : "read {resource} as soon as it changes";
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
     .phrase = "refuses {resource}, which is free, for another {value:ms}: lock-delay",
     .sentence = "{process} keeps {resource} from everybody for another {value:ms}: its last holder may still be at work "
                 "(lock-delay).",
     .is_turn = true,
     .hinders = Hindrance::requests,
     .hindrance = "{process} keeps it from everybody for the lock-delay"},
};

}  // namespace

constexpr ServiceWords words{.operations = operations, .facts = facts, .errors = errors, .node = "Consul", .monitor = ""};

}  // namespace lockstep::consul
