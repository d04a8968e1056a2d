// What somebody who knows another language probably meant.
#pragma once

#include <string>
#include <string_view>

namespace lockstep::lua_lock {

/// `message`: an error of Lua itself, which begins with "NAME:LINE:".
std::string with_hint(std::string message, std::string_view script);

/// Of a script that does not work as a lock: whether it was written to run inside Redis.
bool is_server_script(std::string_view script);
inline constexpr std::string_view server_script_hint =
    R"(this is a script for the Redis server, but a lock is the client's code. Send your scripts with EVAL, like this:

    local ACQUIRE = [[ your script that takes KEYS[1] ]]
    local RELEASE = [[ your script that frees KEYS[1] ]]
    function acquire(name)
      local token = random_token()
      local reply = redis.call("EVAL", ACQUIRE, 1, name, token, ttl)  -- KEYS[1], ARGV[1], ARGV[2]
      return reply == 1 and { token = token }  -- if your script returns 1 on success
    end
    function release(lease)
      return redis.call("EVAL", RELEASE, 1, lease.name, lease.token)
    end)";

}  // namespace lockstep::lua_lock
