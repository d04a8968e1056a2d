# Application tests in node --test: the examples, replays, findings, and the mistakes that must not pass.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_node
not_under_sanitizers
export LOCKSTEP_PROGRAM="$lockstep" LOCKSTEP_JOBS=1
rm -rf project
mkdir project
ln -sfn "$node_examples/node_modules" node_modules
cd project || exit
for name in package.json src test; do cp -R "$node_examples/application/$name" .; done
cp "$source_folder"/adapters/node/test/application/* .
node_test() { node --test --test-reporter=tap "$@"; }

sed -i 's/explore({/& maxRuns: 150,/' test/*.js
status 1 node_test
[ "$(grep -c '^ *not ok .* broken: ' out)" -eq 5 ] || fail "expected five broken workers to fail: $(cat out)"
[ "$(grep -c '^ *ok .* fixed: ' out)" -eq 5 ] || fail "expected five fixed workers to pass: $(cat out)"
[ "$(find .lockstep -name 'broken-*.json' | wc -l)" -eq 5 ] || fail "expected five saved failures"
saved=$(echo .lockstep/broken-each-order-*.json)
says out "LOCKSTEP_REPLAY=$saved node --test test/billing.test.js"
says out "billing.js:9"
says out "maxRuns ended the search"
for file in .lockstep/broken-*.json; do
  status 0 "$lockstep" export "$file" --format svg
  says out Redis
done

export LOCKSTEP_REPLAY="$saved"
sed -i 's/await charge(order);/console.log("charging", order); &/' src/billing.js
status 1 node_test test/billing.test.js
says out "charging a"
says out "SKIP not the replayed test"
status 1 node_test findings.js
says out "belongs to test/billing.test.js"
status 1 node_test --test-name-pattern=fixed test/billing.test.js
says out "nothing was replayed"
for files in "" "findings.js test/billing.test.js"; do
  # shellcheck disable=SC2086
  status 1 node_test $files
  says out "charging a"
  ! grep -q "nothing was replayed" out || fail "another file failed the replay: $(cat out)"
done
status 0 node debug.js test/billing.test.js src/billing.js 9 order
says out "order is a"
sed -i 's/billed once/charged once/' test/billing.test.js
status 1 node_test test/billing.test.js
says out "there is no test"
unset LOCKSTEP_REPLAY

status 0 node_test findings.js refusals.js passes.mjs databases.js inspections.js doubts.js
says out "Warning: inspections.js:"

# A warning about a whole search has its test in the place of a line.
cat >warns.sh <<'PROGRAM'
#!/bin/sh
echo '{"outcome": "passed", "report": "No failure.", "warnings": [{"at": "", "message": "Nothing was written."}]}'
PROGRAM
chmod +x warns.sh
echo 'require("lockstep-adapter/test").test("idle", (sim) => sim.explore());' >idle.js
status 0 env LOCKSTEP_PROGRAM=./warns.sh node --test idle.js
says out "Warning: idle.js > idle: Nothing was written."

status 1 env EXCUSE=exit node --test excuses.js
status 1 env EXCUSE=todo-no-verdict node --test excuses.js
says out "not an expected failure"
status 0 env EXCUSE=todo-failure node --test --test-reporter=tap excuses.js
says out "not ok 1 - fails # TODO"
rm -f attempts.json
for flag in --test-isolation=none --test-rerun-failures=attempts.json --test-rerun-failures=attempts.json; do
  status 1 env EXCUSE=none node --test "$flag" excuses.js
  says out "exited with code 3"
done
status 1 env EXCUSE=expectFailure node --test excuses.js
says out "not an expected failure"

status 1 node_test mistakes.js
says out "# pass 0"
says out "nothing was tested"
says out "write await sim.explore()"
says out "mistakes.js:12: the command SET is used in the test's body"
says out 'has no option "max_faults"'
says out "after the last sim.explore() never runs"

# TypeScript, with node-redis as sim.redis and a shared ES module.
mkdir -p node_modules/redis node_modules/large
echo 'module.exports = require("redis-6");' >node_modules/redis/index.js
echo 'module.exports = undefined;' >node_modules/ioredis.js
echo '{"name": "large", "type": "module", "exports": "./index.js"}' >node_modules/large/package.json
echo 'console.error("large is loaded"); export const key = "queue";' >node_modules/large/index.js
cat >typed.mts <<'TEST'
import { test, type Sim } from "lockstep-adapter/test";
import assert from "node:assert/strict";
import { key } from "large";

test("typed", async (sim: Sim) => {
  const expected: number = 1;
  sim.processes(() => sim.redis.rPush(key, "a"), { count: 2 });
  sim.atEnd(async () => assert.equal(await sim.redis.lLen(key), expected));
  await sim.explore({ shared: ["large"] });
});
TEST
status 1 env LOCKSTEP_LOCK_OUTPUT=1 node --import tsx typed.mts
says out "2 !== 1"
says out "typed.mts:7"
says out "typed.mts:8"
[ "$(grep -c 'large is loaded' err)" -le 3 ] || fail "a shared package was loaded for each process"
sed -i 's/count: 2/count: 1/; s/^  await sim.explore({/  sim.atEnd(() => assert.equal(expected, 1));\n& faults: "", maxRuns: 3,/' typed.mts
status 0 node --import tsx typed.mts
says out "Warning: typed.mts:9:"
[ "$(grep -c Warning: out)" -eq 1 ] || fail "expected one warning: $(cat out)"
