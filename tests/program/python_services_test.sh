# The Django tutorial, from the failure to the fix, and tests/application/services.
# shellcheck disable=SC2086 # $pytest is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_packages
needs_postgres
rm -rf .lockstep
services=$source_folder/tests/application/services
step env LOCKSTEP_SEEDS=2 $pytest "$services" -k 'not (anomalies or digest or crashes or each_window)'

export LOCKSTEP_POSTGRES="$newest_postgres"
pytest="$pytest -p pytest_django.plugin"
cp -R "$python_examples/postgres/store" "$python_examples/postgres/pytest.ini" .
tutorial_block python 1 django >selling.py
tutorial_block python 2 django >test_selling.py
status 1 $pytest test_selling.py
tutorial_block text 1 django | while IFS= read -r line; do says out "$line"; done
status 1 $pytest "--lockstep-replay=$(echo .lockstep/never_oversold*.json)"
says out "assert 2 == 1"
sed -i "s/.*with transaction.*/$(tutorial_block python 3 django)/" selling.py
sed -i 's/4s"/&, max_runs=100, budget="5min"/' test_selling.py
status 0 $pytest test_selling.py
says out "No failure in 100 runs"

status 1 env LOCKSTEP_POSTGRES=/nonexistent $pytest test_selling.py
says out "apt-get install postgresql"

# A search that is killed leaves no server and no file.
TMPDIR=$(mktemp -d)
export TMPDIR
chmod 755 "$TMPDIR"
is_searching() { cat "$TMPDIR"/lockstep-*/2/data/postmaster.pid >server.txt 2>/dev/null && [ -s server.txt ]; }
is_clean() { ! kill -0 "$(head -n 1 server.txt)" 2>/dev/null && [ -z "$(ls "$TMPDIR")" ]; }
$pytest "$services/test_server.py::test_digest" >out 2>&1 &
within_a_minute is_searching
if [ "$(id -u)" -eq 0 ]; then
  as_nobody() { setpriv --reuid 65534 --regid 65534 --clear-groups "$@"; }
  step as_nobody test -e "$TMPDIR"
  for path in "$TMPDIR"/lockstep-*/2/shim.so "/proc/$(head -n 1 server.txt)/cwd/PG_VERSION"; do
    ! as_nobody test -e "$path" || fail "another process of nobody reaches $path"
  done
fi
pkill -KILL -P $!
within_a_minute is_clean
rmdir "$TMPDIR"
