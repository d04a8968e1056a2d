# Nothing that pytest runs for an application test reaches a real server, and ordinary tests still reach theirs.
# shellcheck disable=SC2086 # $pytest is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
. "$here/counting_servers.sh"
needs_packages
start_counting_servers
rm -rf .lockstep ./*.py
cp "$source_folder"/tests/application/real_servers/*.py .
echo '[pytest]' >pytest.ini
printf '[counted]\nhostaddr=127.0.0.1\nport=%s\n' "$COUNTED_POSTGRES_PORT" >services.conf
ln -s ".s.PGSQL.$COUNTED_POSTGRES_PORT" "$COUNTED_POSTGRES_FOLDER/.s.PGSQL.5432"
export DATABASE_URL="$COUNTED_POSTGRES_URL" REDIS_URL="$COUNTED_REDIS_URL" PGSERVICEFILE="$PWD/services.conf" \
  PGHOST=127.0.0.1 PGPORT="$COUNTED_POSTGRES_PORT" PGUSER=postgres

# run STATUS ARGUMENT...
run() {
  wanted=$1
  shift
  reset_counts
  : >attempts.csv
  status "$wanted" "$python" listeners.py $pytest --lockstep-jobs 1 "$@"
}
reaches_nothing() {
  counts_connections 0 0 "$1"
  says out "others reached: 0."
}
attempts() { grep -E "^($1)," attempts.csv | cut -d , -f 2- | grep -v '^process,' | sort -u; }
real() { grep -c "^real,.*,$1 " attempts.csv; }

run 0 -k simulated -p xdist.plugin -n 1
reaches_nothing "an application test under xdist"
says attempts.csv "refused,process,redis connect"
for hook in protocol logstart logreport logfinish; do says out "pytest_runtest_$hook is stopped"; done
! grep 'This line connects' out || fail "no import has connected"
attempts 'redirected|refused|Stopped' >kept-away.txt

# The control: for an ordinary test, each of these attempts arrives. It also leaves two connections open to each server.
run 0
attempts real | diff - kept-away.txt >&2 || fail "the two kinds of test have made different attempts"
counts_connections $(($(real postgres) + 2)) $(($(real redis) + 2)) "ordinary tests"
says out "others reached: $(real other)."
{ postgres_statements && redis_commands; } >received.txt
[ "$(grep -c still-open received.txt)" -eq 4 ] || fail "an ordinary test has lost its connection"
says received.txt test_3_ordinary
! grep simulated received.txt || fail "a hook has used an open connection"

# An installed plugin that runs the tests in its own way.
rm conftest.py
mkdir -p site-packages
cat >site-packages/own_protocol.py <<'PLUGIN'
import pytest
from _pytest import runner

@pytest.hookimpl(tryfirst=True)
def pytest_runtest_protocol(item, nextitem):
    return runner.pytest_runtest_protocol(item, nextitem)
PLUGIN
run 1 -k simulated -o pythonpath=site-packages -p own_protocol
reaches_nothing "another plugin's protocol"
says out "another plugin keeps Lockstep from running this test"

# warns_of_import STATUS POSTGRES REDIS LAST_LINE: pytest warns of each line that has connected.
warns_of_import() {
  cat >test_import.py <<TEST
import os, psycopg, psycopg2, redis
psycopg2.connect("").close()
redis.Redis.from_url(os.environ["REDIS_URL"]).ping()
$4
def test_import(sim):
    sim.processes(sim.redis.incr, "n")
    sim.explore("", max_runs=3)
TEST
  run "$1" test_import.py -W error::pytest.PytestWarning
  counts_connections "$2" "$3" "an import"
  for warning in '2: PytestWarning: This line connects to PostgreSQL' '3: PytestWarning: This line connects to Redis' \
    '4: PytestWarning: This line connects'; do says out "test_import.py:$warning"; done
}
warns_of_import 0 2 1 'psycopg.connect(os.environ["DATABASE_URL"]).close()'
warns_of_import 1 2 1 "psycopg2.connect('$COUNTED_POSTGRES_URL').close()"
