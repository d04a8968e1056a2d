# A real PostgreSQL and Redis that stand for a user's own, and count what reaches them. Included after support.sh.
#
# start_counting_servers sets the traps that stop them, and exports:
#   COUNTED_POSTGRES_URL, COUNTED_POSTGRES_PORT   on 127.0.0.1; the user and the database are postgres, without a password
#   COUNTED_POSTGRES_FOLDER                       has its Unix socket
#   COUNTED_REDIS_URL, COUNTED_REDIS_PORT         on 127.0.0.1
#   COUNTED_REDIS_SOCKET
# All counts are since the last reset_counts. Reading them makes no connection.

start_counting_servers() {
  counted_binaries=
  for initdb in "$(command -v initdb || true)" /usr/lib/postgresql/*/bin/initdb; do
    [ ! -x "$initdb" ] || counted_binaries=$(dirname "$(readlink -f "$initdb")")
  done
  [ -n "$counted_binaries" ] && command -v redis-server >/dev/null && command -v redis-cli >/dev/null || exit 77

  # The path of a socket must be short, and under root the user nobody must reach it.
  counted=$(mktemp -d /tmp/counted.XXXXXX)
  counted_processes=
  trap stop_counting_servers EXIT
  trap 'exit 1' HUP INT TERM
  [ "$(id -u)" -ne 0 ] || chown nobody "$counted"
  export COUNTED_POSTGRES_FOLDER="$counted" COUNTED_REDIS_SOCKET="$counted/redis.sock"

  (exec_unprivileged "$counted_binaries/initdb" --no-sync --no-locale -E UTF8 -A trust -U postgres data) >/dev/null ||
    fail "initdb has failed"
  start_on_free_port postgres
  export COUNTED_POSTGRES_PORT="$counted_port" COUNTED_POSTGRES_URL="postgresql://postgres@127.0.0.1:$counted_port/postgres"
  start_on_free_port redis
  export COUNTED_REDIS_PORT="$counted_port" COUNTED_REDIS_URL="redis://127.0.0.1:$counted_port/0"
  redis-cli -s "$COUNTED_REDIS_SOCKET" monitor >>"$counted/monitor.log" 2>&1 &
  await_line $! monitor OK || fail "MONITOR has failed"
  reset_counts
}

stop_counting_servers() {
  for process in $counted_processes; do
    kill -INT "$process" 2>/dev/null || true
    wait "$process" || true
  done
  rm -rf "$counted"
}

reset_counts() { for server_log in "$counted"/*.log; do : >"$server_log"; done; }

postgres_connections() { grep -c 'connection received' "$counted/postgres.log" || true; }
redis_connections() { grep -c ' Accepted ' "$counted/redis.log" || true; }

# What the servers were asked, a line each. This also shows the use of a connection that was open already.
postgres_statements() { grep -E 'LOG:  (statement|execute)|DETAIL:  [Pp]arameters' "$counted/postgres.log" || true; }
redis_commands() { cat "$counted/monitor.log"; }

# counts_connections POSTGRES REDIS WHAT: exactly so many.
counts_connections() {
  [ "$(postgres_connections) $(redis_connections)" = "$1 $2" ] || {
    postgres_statements >&2
    redis_commands >&2
    fail "$3: expected $1 connections to PostgreSQL and $2 to Redis, found $(postgres_connections) and $(redis_connections)"
  }
}

# counted_sql STATEMENT and counted_redis ARGUMENT... print the reply. Each counts as a connection.
counted_sql() { "$counted_binaries/psql" -XAtq -v ON_ERROR_STOP=1 -c "$1" "$COUNTED_POSTGRES_URL"; }
counted_redis() { redis-cli -s "$COUNTED_REDIS_SOCKET" "$@"; }

# PostgreSQL refuses to run as root.
exec_unprivileged() {
  cd "$counted" || exit
  [ "$(id -u)" -ne 0 ] || set -- setpriv --reuid nobody --regid "$(id -g nobody)" --clear-groups "$@"
  exec "$@"
}

exec_postgres() {
  exec_unprivileged "$counted_binaries/postgres" -D data -F -h 127.0.0.1 -p "$1" -k "$counted" \
    -c log_connections=on -c log_statement=all -c autovacuum=off -c shared_buffers=8MB
}

exec_redis() {
  exec redis-server --bind 127.0.0.1 --port "$1" --unixsocket "$COUNTED_REDIS_SOCKET" --dir "$counted" --save '' --loglevel verbose
}

# start_on_free_port postgres|redis: sets $counted_port. A server ends at once if its port is taken.
start_on_free_port() {
  for _ in 1 2 3 4 5; do
    counted_port=$((20000 + $(od -An -N2 -tu2 /dev/urandom) % 10000))
    "exec_$1" "$counted_port" >>"$counted/$1.log" 2>&1 </dev/null &
    counted_earlier=$counted_processes
    counted_processes="$counted_processes $!"
    if await_line $! "$1" 'ready to accept connections'; then return; fi
    counted_processes=$counted_earlier
  done
  fail "$1 does not start: $(cat "$counted/$1.log")"
}

# await_line PROCESS LOG TEXT: false if the process ends first.
await_line() {
  for _ in $(seq 600); do
    if grep -qis "$3" "$counted/$2.log"; then return; fi
    kill -0 "$1" 2>/dev/null || return 1
    sleep 0.1
  done
  fail "expected in the log of $2: $3"
}
