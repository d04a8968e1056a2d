-- A queue of ephemeral sequential znodes, after "ZooKeeper Recipes and Solutions". The C++ twin is zookeeper-queue.
service = "zookeeper"

local function sequence(child) return child:sub(-10) end

-- The client's own znode and the one before it, by name. False: it has none. Nil: the connection was lost.
local function place_in_queue(lease)
  local children = zookeeper.get_children(lease.parent)
  if not children then return children end
  table.sort(children, function(a, b) return sequence(a) < sequence(b) end)
  for i, child in ipairs(children) do
    if child:find(lease.id, 1, true) == 1 then return child, children[i - 1] end
  end
  return false
end

-- After a lost reply the znode may exist, and the id in its name tells.
local function join_queue(lease)
  local path, why = zookeeper.create(lease.parent .. "/" .. lease.id, "", { ephemeral = true, sequential = true })
  if path then lease.path = path end
  if why == "NoNode" then zookeeper.create(lease.parent) end
  return path
end

function acquire(name)
  local session = zookeeper.session()
  local lease = { parent = "/" .. name, id = random_token() .. "-lock-" }
  local joined = join_queue(lease)
  while zookeeper.session() == session do
    local own, before = false, nil
    if joined ~= false then own, before = place_in_queue(lease) end
    if own == false then
      if lease.path then return false end
      joined = join_queue(lease)
    elseif own then
      lease.path = lease.parent .. "/" .. own
      if not before then return lease end
      if acquire_timeout() > 0 and zookeeper.get_data(lease.parent .. "/" .. before, { watch = true }) then
        zookeeper.next_event(acquire_timeout())
      end
      if acquire_timeout() == 0 then
        release(lease)
        return false
      end
    end
  end
  return false
end

function release(lease)
  if not lease.path then return false end
  local deleted
  repeat deleted = zookeeper.delete(lease.path) until deleted ~= nil
  return deleted
end
