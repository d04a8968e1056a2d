# The adapter works on the oldest and the newest Node.js of docs/reference/adapters.md.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
not_under_sanitizers
runtimes=$source_folder/build/runtimes
[ -x "$runtimes/node-oldest/bin/node" ] && [ -x "$runtimes/node-newest/bin/node" ] || exit 77
other_programs=$PATH
export LOCKSTEP_PROGRAM="$lockstep" LOCKSTEP_JOBS=1
ln -sfn "$node_examples/node_modules" node_modules
cp "$source_folder"/adapters/node/test/application/* .
two_workers 1 '{"name": "set-token", "ttl": "1s", "retry_delay": "300ms"}' >calm.json

# passes FILE NAME...: so many tests pass as there are names. Some versions count a skipped test as passed.
passes() {
  file=$1
  shift
  status 0 node --test --test-reporter=tap --test-name-pattern="$(IFS='|' && echo "$*")" "$file"
  [ "$(grep '^ *ok ' out | grep -vc '# SKIP')" -ge $# ] || fail "expected $# tests of $file to run: $(cat out)"
}

for runtime in oldest newest; do
  PATH=$runtimes/node-$runtime/bin:$other_programs
  needs_node
  rm -rf .lockstep
  step node --test "$source_folder"/adapters/node/test/*.test.js
  runs_cleanly calm.json "node '$node_examples/redlock-5-retrying.js'"
  passes findings.js "ioredis-6: queued" "quotes its own expression"
  passes refusals.js "a mock that is read"
  passes passes.mjs "a suite" "the connection and timer of its imports"
  passes inspections.js "stop the test: variable" "gets a warning"
  passes databases.js "a write to the body's database"
done

# What only the newest runner has must not hide a failure.
export EXCUSE=none
rm -f attempts.json
for flag in --test-isolation=none --test-rerun-failures=attempts.json --test-rerun-failures=attempts.json; do
  status 1 node --test "$flag" excuses.js
  says out "exited with code 3"
done
status 1 env EXCUSE=expectFailure node --test excuses.js
says out "not an expected failure"
