-- Assignment 3. This lock deletes the key, whoever holds it.

function acquire(name)
  local lease = { valid_until = now() + ttl }
  if not redis.call("SET", name, "locked", "NX", "PX", ttl) then return false end
  return lease
end

function release(lease)
  return redis.call("DEL", lease.name)
end
