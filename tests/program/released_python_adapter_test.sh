# The adapter for Python as it was released still drives a lock.
. "$(dirname "$0")/released_support.sh"
. "$here/adapters_support.sh"
needs_released_runtimes

for release in $(releases_with adapters); do
  enter "$release"
  PYTHONPATH=$PWD/adapters/python
  status 0 "$python" -c 'import importlib.util; print(importlib.util.find_spec("lockstep_adapter").origin)'
  says out "$release/adapters/python/"

  renews_and_releases "$python examples/python/redis_py_lock.py"
  two_workers 1 '{"name": "set-token", "ttl": "1s", "retry_delay": "5s"}' >calm.json
  search 1 calm.json --faults 'crash<=1s' --check stuck_lock --first \
    --lock-command "$python examples/python/setnx_expire.py"
  says out '"stuck_lock"'
done
