# The same application tests in Vitest and Jest, in TypeScript: lines, replays, and what must not pass.
# shellcheck disable=SC2086 # $run is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_node
not_under_sanitizers
export LOCKSTEP_PROGRAM="$lockstep" LOCKSTEP_JOBS=1 NO_COLOR=1
rm -rf project
ln -sfn "$node_examples/node_modules" node_modules
cp -R "$source_folder/adapters/node/test/runners" project
cd project || exit
echo '{}' >package.json
touch early-libpq.node late-libpq.node
# A copy, as npm installs it: the runners would compile a link.
mkdir -p node_modules/lockstep-adapter
for name in package.json src test.js; do cp -R "$source_folder/adapters/node/$name" node_modules/lockstep-adapter; done
PATH=$node_examples/node_modules/.bin:$PATH
merged() { "$@" 2>&1; }

for run in "vitest run" "jest --runInBand"; do
  rm -rf .lockstep
  cp "mocks.${run%% *}.ts" mocks.test.ts
  status 1 merged $run
  grep -Eq 'Tests:? .* 4 passed' out || fail "expected 4 tests to pass: $(cat out)"
  for line in seats.ts:16 seats.ts:17 seats.ts:18 seats.test.ts:14 "Warning: seats.test.ts:16"; do says out "$line"; done
  says out "mistakes.test.ts:13: afterEach() does not run"
  if [ -n "${LOCKSTEP_EXHAUSTIVE:-}" ]; then
    says out "useFakeTimers() is not simulated"
    says out 'changes "send"'
    says out "mistakes.test.ts:29"
    says out "toMatchSnapshot() does not work"
  fi
  says out "the command SET is used in the test's body"
  says out "SQL is used in the test's body"
  says out "add await"
  says out "pg-native is not simulated"
  for line in seats.test.ts:17 "setup.ts:1: vi.doMock()" "setup.ts:2: jest.doMock()" "setup.ts:4: afterEach()"; do says out "Warning: $line"; done
  if grep -E 'libpq has connected|Warning: (setup.ts:3|seats.test.ts:15)' out; then fail "expected no such line"; fi
  case $run in jest*) tr -s ' \n' ' ' <out >joined && says joined "got [ { seat: 1 } ], expected [ { seat: 2 } ]" ;; esac

  replay=$(sed -n 's/.*Replay  *\(LOCKSTEP_REPLAY=.*a-seat.*\) npx /\1 /p' out | head -n 1)
  status 1 merged sh -c "$replay"
  says out "seats.ts:18"
  says out "1 skipped"
  [ -n "${LOCKSTEP_EXHAUSTIVE:-}" ] || continue
  sed -i 's/sold once/sold twice/' .lockstep/a-seat-*.json
  status 1 merged sh -c "$replay"
  says out "nothing was replayed"
done

mkdir node_modules/mocha
echo 'require("lockstep-adapter/test");' >node_modules/mocha/cli.js
status 1 node node_modules/mocha/cli.js
says err "cannot run in mocha, only in node:test, Vitest or Jest"
