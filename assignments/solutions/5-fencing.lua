-- One script grants the lock and counts the grant, so tokens are in the order of the grants.

local ACQUIRE = [[
if not redis.call("SET", KEYS[1], ARGV[1], "NX", "PX", ARGV[2]) then return 0 end
return redis.call("INCR", KEYS[2])]]
local RELEASE = [[
if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("DEL", KEYS[1]) end
return 0]]

function acquire(name)
  local lease = { token = random_token(), valid_until = now() + ttl }
  local count = redis.call("EVAL", ACQUIRE, 2, name, name .. ":grants", lease.token, ttl)
  if not count or count == 0 or now() >= lease.valid_until then return false end
  lease.fencing_token = count
  return lease
end

function release(lease)
  return redis.call("EVAL", RELEASE, 1, lease.name, lease.token)
end
