# The search finds the same causes in the port redis-py-lock as in the real library. A difference is a defect of the port.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_python
not_under_sanitizers

two_workers 1 '{"name": "redis-py-lock", "ttl": "1s", "retry_delay": "2s"}' >one-node.json
# The default menu without power_loss: only the connections of a real library are reset when the machine is back.
menu=pause,crash,partition,step_clock,stall,data_loss,drift,slow,slow_link,suspend,shutdown,order,slow_script
same_causes one-node.json $menu 7 "$python '$python_examples/redis_py_lock.py'"
