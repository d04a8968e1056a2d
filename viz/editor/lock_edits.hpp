// Changes of a scenario's lock. Like all editing operations, they take a scenario as to_json() writes it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "lab/teach/exercise/exercise.hpp"
#include "viz/editor/edit.hpp"

namespace lockstep::viz {

/// A built-in lock on its service. The TTL, fencing and each option that the user has set stay, if the lock has them.
/// `earlier`: versions, oldest first, with the values that the present lock has no use for.
/// `servers`: a version whose servers, links and faults are taken instead, since the present lock may have dropped
/// some.
Edit with_lock(Json scenario, const std::string& name, const std::vector<const Json*>& earlier = {},
               const Json* servers = nullptr);
/// With their links and the faults.
bool have_same_servers(const Json& one, const Json& other);
/// The same, unless the exercise lets the lock be changed: then its run length, servers and stated options stay, and
/// faults follow the lock's commands. A lock that needs other servers is refused, unless `may_leave` the exercise.
Edit with_lock_in_exercise(const grading::Exercise& exercise, Json scenario, const std::string& name, bool may_leave,
                           const std::vector<const Json*>& earlier = {});

struct LuaLock {
  std::string name, text;
};
/// A correct lock on one Redis node, to start from.
LuaLock starter_lua_lock();
std::optional<LuaLock> lua_lock_of(const Json& scenario);
/// The nodes follow the script's service. A script with an error is accepted, so that it can be corrected.
Edit with_lua_lock(Json scenario, const LuaLock& lock);
/// The line that a message such as "my-lock.lua:12: ..." names, from 1.
std::optional<std::size_t> error_line(std::string_view message, const LuaLock& lock);

/// Further nodes would take part: the lock asks all of them, or they form one cluster.
bool uses_several_nodes(const Scenario& scenario);

/// Whether with_fencing() and with_renewal() have anything to switch.
bool can_switch_fencing(const Scenario& scenario);
bool can_switch_renewal(const Scenario& scenario);

std::vector<Json::json_pointer> stores_in(const Json& scenario);
void set_token_checks(Json& scenario, bool is_on);
/// The lock hands out fencing tokens and a store checks them.
bool has_fencing(const Json& scenario);
/// It adds no step. fencing_edits.hpp has the whole choice.
Edit with_fencing(Json scenario, bool is_on);

bool has_renewal(const Json& scenario);
/// The option "extension", every third of the TTL.
Edit with_renewal(Json scenario, bool is_on);

}  // namespace lockstep::viz
