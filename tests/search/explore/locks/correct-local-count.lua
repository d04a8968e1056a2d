-- A nested acquire sends nothing, and shares the outer lease.
terms = { reentrant = true }
local RELEASE = [[if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("DEL", KEYS[1]) end return 0]]
local holds = {}

function acquire(name)
  local hold = holds[name]
  if not hold or now() >= hold.ends then
    hold = { count = 0, token = random_token(), ends = now() + ttl }
    local reply = redis.call("SET", name, hold.token, "NX", "PX", ttl)
    if reply == false then return false end
    if not reply or now() >= hold.ends then
      redis.call("EVAL", RELEASE, 1, name, hold.token)
      return false
    end
    holds[name] = hold
  end
  hold.count = hold.count + 1
  return { name = name, hold = hold, valid_until = hold.ends }
end

function release(lease)
  local hold = lease.hold
  hold.count = hold.count - 1
  if hold.count > 0 then return true end
  if holds[lease.name] == hold then holds[lease.name] = nil end
  return redis.call("EVAL", RELEASE, 1, lease.name, hold.token)
end
