# After application tests, a project's files equal those after ordinary tests with the same fixtures and hooks.
# shellcheck disable=SC2086 # $pytest is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
. "$here/real_files_support.sh"
start_real_redis
export REDIS_URL="unix://$redis_socket"
cp "$source_folder"/tests/application/real_files/*.py .
echo '[pytest]' >pytest.ini
plant() { rm -rf data searching && "$python" changes.py; }
selection="not rare"
[ -z "${LOCKSTEP_EXHAUSTIVE:-}" ] || selection=""

needs_packages
plant
status 0 env ORDINARY=1 $pytest -k "$selection"
describe_files >expected
plant
status 1 $pytest -k "$selection"
describe_files | diff expected - >&2 || fail "application tests leave other files than ordinary ones: $(cat out)"
for text in "1 passed" "a child process is not allowed" "lacks this use of JSON.GET" "only a private copy of"; do
  says out "$text"
done

# Around ordinary tests, these fixtures leave all as it was.
plant_backups
describe_files >expected
touch removed.log
status 0 env ORDINARY=1 $pytest --noconftest backups.py -k "$selection"
describe_files | diff expected - >&2 || fail "the fixtures do not restore their files"
echo old | tee shared.log >removed.log
status 1 $pytest --noconftest backups.py -k "$selection"
describe_files | diff expected - >&2 || fail "an interrupted fixture has lost or left files: $(cat out)"
says out "Lockstep has restored data/"
for log in shared.log removed.log; do says $log "of another program"; done
says out "has left both in removed.log, shared.log"
if grep "could not restore" out; then fail "expected no such line"; fi
[ -n "${LOCKSTEP_EXHAUSTIVE:-}" ] || exit 0

plant
describe_files >expected
env --default-signal=INT $pytest --noconftest stopped.py -k interrupted >out 2>&1 &
within_a_minute test -e searching
kill -s INT $!
wait $! || says out KeyboardInterrupt
describe_files | diff expected - >&2 || fail "Ctrl-C has left a fixture's files"
