-- SET NX PX with an owner token, on one Redis node. The C++ twin is set-token.

local RELEASE = [[
if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("DEL", KEYS[1]) end
return 0]]
local EXTEND = [[
if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("PEXPIRE", KEYS[1], ARGV[2]) end
return 0]]

function acquire(name)
  local lease = { name = name, token = random_token(), valid_until = now() + ttl }
  local reply = redis.call("SET", name, lease.token, "NX", "PX", ttl)
  if reply == false then return false end
  if reply and now() < lease.valid_until then return lease end
  release(lease) -- no reply, or a late one: the key may be set
  return reply and false
end

function release(lease)
  return redis.call("EVAL", RELEASE, 1, lease.name, lease.token)
end

function extend(lease)
  local sent = now()
  local reply = redis.call("EVAL", EXTEND, 1, lease.name, lease.token, ttl)
  if reply ~= 1 then return reply end
  lease.valid_until = sent + ttl
  return lease
end
