# After application tests, a project's files equal those after ordinary tests with the same hooks.
# shellcheck disable=SC2086 # $run is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
. "$here/real_files_support.sh"
needs_node
not_under_sanitizers
start_real_redis
export REDIS_SOCKET="$redis_socket"
enter_node_project real-files
plant() { rm -rf data && node changes.js; }

plant
status 0 env NO_REPLY=1 ORDINARY=1 node hooks.test.js
describe_files >expected
plant
step env NO_REPLY=1 node hooks.test.js
describe_files | diff expected - >&2 || fail "without any reply, hooks leave other files than for ordinary tests"

plant
status 0 env ORDINARY=1 node hooks.test.js
describe_files >expected
for run in "vitest run --no-cache --globals" ${LOCKSTEP_EXHAUSTIVE:+node "jest --runInBand"}; do
  plant
  step $run hooks.test.js
  describe_files | diff expected - >&2 || fail "$run: application tests leave other files than ordinary ones: $(cat log)"
  says log "only a private copy of"
done

step env NEEDS_REPLY=1 node hooks.test.js
says data/early.ini mine
says log "Lockstep has restored data/early.ini"

# Around ordinary tests, these hooks leave all as it was.
plant_backups
describe_files >expected
mkdir temporary
for run in "ORDINARY=1 node" node "vitest run --no-cache --globals" ${LOCKSTEP_EXHAUSTIVE:+"jest --runInBand"}; do
  step env TMPDIR="$PWD/temporary" $run backups.test.js
  describe_files | diff expected - >&2 || fail "$run: hooks have lost or left files: $(cat log)"
  if grep "could not restore" log || find temporary | grep lockstep-originals; then fail "$run: expected no such line"; fi
  case $run in ORDINARY*) continue ;; esac
  says log "Lockstep has restored data/"
  says log "afterEach() does not run"
  case $run in
    node) says log "after() does not run" ;;
    vitest*) for text in "onTestFinished()" "a hook returns"; do says log "$text does not run"; done ;;
  esac
done

for run in node ${LOCKSTEP_EXHAUSTIVE:+"vitest run --no-cache --globals" "jest --runInBand"}; do
  echo old >shared.log
  step $run cached.test.js
  describe_files | diff expected - >&2 || fail "$run: a cached reply has destroyed files: $(cat log)"
  says shared.log "of another program"
  says log "has left both in shared.log"
done

step node exports.js
