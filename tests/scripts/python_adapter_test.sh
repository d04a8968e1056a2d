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
sed '/redis.pexpire/d; s/setnx(lease.name, token)/set(lease.name, token, nx=True, px=self.ttl_ms)/' \
  "$python_examples/setnx_expire.py" >fixed.py
search 0 calm.json --faults 'crash<=1s' --check stuck_lock --lock-command "$python fixed.py"

# A lock that blocks its clients does not pass.
sed 's/return lease.name, token/return None/' "$python_examples/setnx_expire.py" >never_grants.py
sed '/redis.pexpire/d; s/return self.redis.eval.*/return True/' "$python_examples/setnx_expire.py" >never_frees.py
for lock in never_grants never_frees; do
  search 1 calm.json --faults 'pause<=1ms' --check data --first --lock-command "$python $lock.py"
  says err "makes no progress"
done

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
