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

# A folder under ./data for each seed of the tests of backups.
plant_backups() {
  rm -rf data
  mkdir -p data/0/folder/inner data/0/folder/empty
  for name in file folder/a folder/inner/b; do echo "my $name" >"data/0/$name"; done
  chmod 600 data/0/file
  chmod 750 data/0/folder/inner
  ln -s a data/0/folder/link
  for seed in $(seq $((LOCKSTEP_SEEDS * 3))); do cp -a data/0 "data/$seed"; done
}

export LOCKSTEP_SEEDS=8
[ -z "${LOCKSTEP_EXHAUSTIVE:-}" ] || LOCKSTEP_SEEDS=100
