# Included by the tests that compare a project's files after application tests with those after ordinary tests.

# Starts a Redis that has the key "in use", and puts its socket in $redis_socket.
start_real_redis() {
  command -v redis-server >/dev/null || exit 77
  redis_socket=$(mktemp -d)/redis
  redis-server --port 0 --unixsocket "$redis_socket" --save '' >/dev/null &
  redis_process=$!
  trap 'kill "$redis_process"; rm -rf "${redis_socket%/*}"' EXIT
  within_a_minute redis-cli -s "$redis_socket" set "in use" 1 >/dev/null 2>&1
}

# The names, kinds, modes and contents under ./data.
describe_files() {
  { find data -printf '%p %y %m %l\n' && find data -type f -exec cksum {} +; } | sort
}

export LOCKSTEP_SEEDS=8
[ -z "${LOCKSTEP_EXHAUSTIVE:-}" ] || LOCKSTEP_SEEDS=100
