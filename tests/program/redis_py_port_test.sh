# The search finds the same causes in the port redis-py-lock as in the real library. A difference is a defect of the port.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_python
not_under_sanitizers

two_workers 1 '{"name": "redis-py-lock", "ttl": "1s", "retry_delay": "2s"}' >one-node.json
same_causes one-node.json default 7 "$python '$python_examples/redis_py_lock.py'"
