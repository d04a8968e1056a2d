# The examples for Python run on the simulator, deterministically, and what would escape it is refused.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_python

renews_and_releases "$python '$python_examples/redis_py_lock.py'"
one_digest "$python '$python_examples/redis_py_lock.py'" 100
renews_and_releases "$python '$python_examples/redis_asyncio_lock.py'"
one_digest "$python '$python_examples/redis_asyncio_lock.py'" 20

# A thread renews the lock, and a pool in the module belongs to one client.
cat >renewing.py <<'LOCK'
from lockstep_adapter import serve
from contextlib import contextmanager
import redis, threading
shared = redis.Redis("n1")
class Lock:
    def __init__(self, client): self.ttl = client.ttl
    @contextmanager
    def hold(self, lease):
        with shared.lock(lease.name, timeout=self.ttl, thread_local=False) as lock:
            done = threading.Event()
            def renew():
                while not done.wait(self.ttl / 3): lock.reacquire(); lease.renewed()
            threading.Thread(target=renew).start()
            yield
            done.set()
serve(Lock, refusals=redis.exceptions.LockError)
LOCK
renews_and_releases "$python renewing.py" itself
one_digest "$python renewing.py" 20

two_workers 1 '{"name": "set-token", "ttl": "1s", "retry_delay": "5s"}' >calm.json
runs_cleanly calm.json "$python '$python_examples/setnx_expire.py'"
search 1 calm.json --faults 'crash<=1s' --check stuck_lock --first --lock-command "$python '$python_examples/setnx_expire.py'"
says out "setnx_expire.py:17: SETNX"
sed '/redis.pexpire/d; s/setnx(lease.name, token)/set(lease.name, token, nx=True, px=self.ttl_ms)/' \
  "$python_examples/setnx_expire.py" >fixed.py
search 0 calm.json --faults 'crash<=1s' --check stuck_lock --lock-command "$python fixed.py"

# A lock that blocks its clients does not pass.
sed 's/return lease.name, token/return None/' "$python_examples/setnx_expire.py" >never_grants.py
sed '/redis.pexpire/d; s/return self.redis.eval.*/return True/' "$python_examples/setnx_expire.py" >never_frees.py
for lock in "never_grants:makes no progress" "never_frees:breaks an obligation: release"; do
  search 1 calm.json --faults 'pause<=1ms' --check data --first --lock-command "$python ${lock%%:*}.py"
  says err "${lock#*:}"
done

# A renewal that overwrites another client's key is the lock's own mistake.
sed 's/lock.reacquire()/self.redis.set(lock.name, lock.local.token, xx=True, px=int(self.ttl * 1000))/' \
  "$python_examples/redis_py_lock.py" >overwrites.py
two_workers 1 '{"name": "set-token", "ttl": "1s", "retry_delay": "300ms", "extension": {"every": "400ms"}}' |
  sed 's/200ms/1500ms/g' >extending.json
breaks ownership extending.json --faults pause@clients --check foreign_release --lock-command "$python overwrites.py"
says out "overwrote"

# Permits are honoured, whether the lock file or the scenario gives them, and so is a shared mode.
cat >counting.py <<'LOCK'
from lockstep_adapter import serve
import json, redis, sys
JOIN = """if redis.call('scard', KEYS[1]) >= tonumber(ARGV[2]) or redis.call('sismember', KEYS[1], 'writer') == 1 then
  return 0 end return redis.call('sadd', KEYS[1], ARGV[1])"""
limit, terms = int(sys.argv[1]), json.loads(sys.argv[2])
class Lock:
    def __init__(self, client): self.redis, self.name = redis.Redis("n1"), client.name
    def acquire(self, lease):
        member, most = ("writer", 1) if terms.get("shared") and not lease.shared else (self.name, limit)
        return self.redis.eval(JOIN, 1, lease.name, member, most) and (lease.name, member)
    def release(self, held): return self.redis.srem(*held)
serve(Lock, terms=terms)
LOCK
# counts EXPECTED_STATUS LIMIT TERMS [ARGUMENT...]
counts() {
  wanted=$1 command="$python counting.py $2 '$3'"
  shift 3
  status "$wanted" "$lockstep" explore "$@" --max-faults 0 --timing fixed --budget 10min --jobs 1 --lock-command "$command"
}
counts 0 2 '{"permits": 2}'
says out "2 permits"
counts 1 3 '{"permits": 2}'
says out "breaks an obligation: exclusion"
two_workers 1 '{"name": "redisson-semaphore", "permits": 2}' | sed 's/{"read": "counter"}, \|{"write": "counter"}, //g' >permits.json
counts 0 2 '{}' permits.json
says out "2 permits"
counts 0 9 '{"shared": true}'
says out "a shared mode"
sed -i 's/("writer", 1)/("writer", limit)/' counting.py
counts 1 9 '{"shared": true}'
says out "readers and writers"

# A crash is aimed between two commands on keys other than the lock's.
cat >two_keys.py <<'LOCK'
from lockstep_adapter import serve
import os, redis
class Lock:
    def __init__(self, client): self.redis, self.ttl = redis.Redis("n1"), client.ttl
    def acquire(self, lease):
        lock = self.redis.lock(lease.name, timeout=self.ttl)
        if not lock.acquire(blocking=False): return None
        if self.redis.incr("begun") != self.redis.incr("ended"): os._exit(1)
        return lock
    def release(self, lock): lock.release()
serve(Lock, refusals=redis.exceptions.LockError)
LOCK
breaks no_crash calm.json --faults crash@clients --lock-command "$python two_keys.py"
says out '"sends":"command"'

refuses() {
  cat >bad.py <<LOCK
import lockstep_adapter, socket, subprocess
class Lock:
    def __init__(self, client): $1
lockstep_adapter.serve(Lock)
LOCK
  is_refused "$python bad.py" "bad.py:3: $2"
}
refuses 'socket.socketpair()' "a real socket is not allowed (socketpair). --lock-command simulates Redis only"
refuses 'subprocess.run("true")' "a child process is not allowed"
refuses 'socket.socket(socket.AF_UNIX).connect("own.sock")' "a real socket to own.sock is not allowed"
refuses 'None.key' "AttributeError"
