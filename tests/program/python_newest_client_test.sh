# The newest redis-py that the documentation names runs with no option set, which means RESP3.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_python
needs_newest_redis_py

status 0 "$python" -c 'import redis; print("redis==" + redis.__version__)'
says "$python_examples/libraries/requirements/redis-8.txt" "$(cat out)"
for lock in redis_py_lock redis_asyncio_lock; do
  rm -f "$lock.answers"
  renews_and_releases "$python '$python_examples/$lock.py' | tee -a $lock.answers"
  # shellcheck disable=SC2016
  says "$lock.answers" 'HELLO\r\n$1\r\n3'
  one_digest "$python '$python_examples/$lock.py'" 20
done
