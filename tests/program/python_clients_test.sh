# The newest and the oldest redis-py of docs/reference/adapters.md run with no option set, which means RESP3 and RESP2.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_python
oldest=$source_folder/build/oldest-redis-py
[ -d "$oldest/redis" ] || exit 77

for version in 8 4; do
  [ $version = 8 ] || PYTHONPATH=$PYTHONPATH:$oldest
  status 0 "$python" -c 'import redis; print("redis==" + redis.__version__)'
  says "$python_examples/libraries/requirements/redis-$version.txt" "$(cat out)"
  for lock in redis_py_lock redis_asyncio_lock; do
    rm -f "$lock.answers"
    renews_and_releases "$python '$python_examples/$lock.py' | tee -a $lock.answers"
    # shellcheck disable=SC2016
    [ $version = 4 ] || says "$lock.answers" 'HELLO\r\n$1\r\n3'
    one_digest "$python '$python_examples/$lock.py'" 20
  done
done
