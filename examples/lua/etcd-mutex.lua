-- A key for each client under the lock's prefix; the oldest holds the lock. The C++ twin is etcd-mutex,
-- which releases with one plain delete, as etcd's own client does.
service = "etcd"

-- True: no older key is left. Nil: no reply.
local function wait_for_older_keys(prefix, revision)
  while acquire_timeout() > 0 do
    local older = etcd.get(prefix, {
      prefix = true, sort = "create", order = "descending", limit = 1, max_create_revision = revision - 1,
    })
    if not older then return nil end
    if not older.kvs[1] then return true end
    etcd.watch(older.kvs[1].key, { from = older.revision, only = "delete", timeout = math.min(ttl, acquire_timeout()) })
  end
  return false
end

function acquire(name)
  local session = etcd.session()
  if not session then return nil end
  local prefix = name .. "/"
  local key = prefix .. session
  local oldest = { get = prefix, prefix = true, sort = "create", limit = 1 }
  local cancelled = "cancelled/" .. random_token()
  local reply = etcd.txn({
    compare = { { key = key, target = "create", value = 0 }, { key = cancelled, target = "create", value = 0 } },
    success = { { put = key, lease = session }, oldest },
    failure = { { get = key }, oldest },
  })
  if reply == nil then cancel(cancelled, key, session) end
  if not reply then return reply end
  local revision = reply.succeeded and reply.revision or reply.responses[1].kvs[1].create_revision
  local lease = { key = key, fencing_token = revision }
  if reply.responses[2].kvs[1].key == key then return lease end
  -- The session may have expired during the wait, and the key with it.
  local own = wait_for_older_keys(prefix, revision) and etcd.get(key)
  if own then return own.count == 1 and lease end
  release(lease)
  return own
end

-- A key that stays blocks everybody while its session lives, so the delete is repeated. One that has timed out may
-- still arrive, so it names the revision: by then the key may be that of the next acquire.
function release(lease)
  if not lease.key then return false end
  local own = { key = lease.key, target = "create", value = lease.fencing_token }
  while true do
    local reply = etcd.txn({ compare = { own }, success = { { delete = lease.key } } })
    if reply then return reply.succeeded end
    sleep(500)
  end
end

-- A request that has timed out may still arrive, and create a key that nobody deletes. The marker makes it fail.
function cancel(marker, key, session)
  local once = { key = marker, target = "create", value = 0 }
  while etcd.txn({ compare = { once }, success = { { put = marker, lease = session }, { delete = key } } }) == nil do
    sleep(500)
  end
end
