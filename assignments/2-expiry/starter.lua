-- Assignment 2. This lock takes the key, and then gives it a TTL.

function acquire(name)
  local lease = { valid_until = now() + ttl }
  if redis.call("SETNX", name, "locked") ~= 1 then return false end
  redis.call("PEXPIRE", name, ttl)
  return lease
end

function release(lease)
  return redis.call("DEL", lease.name)
end
