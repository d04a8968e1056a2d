# Application tests in Node.js with HTTP and PostgreSQL, and their examples.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_node
not_under_sanitizers
export LOCKSTEP_PROGRAM="$lockstep" LOCKSTEP_JOBS=1 NO_COLOR=1
unset DATABASE_URL
rm -rf project
mkdir project
ln -sfn "$node_examples/node_modules" node_modules
cd project || exit
for name in package.json src test; do cp -R "$node_examples/postgres/$name" .; done
cp "$source_folder"/adapters/node/test/application/* .
node_test() { node --test --test-reporter=tap "$@"; }

status 0 node_test http.js postgres.js idioms.js
status 1 node_test real-database.js
says out "# pass 2"
says out "SQL is used in the test's body"
says out "a real connection is used in the test's body"

if [ -z "${LOCKSTEP_EXHAUSTIVE:-}" ]; then
  sed -i 's/explore({ faults: "[^"]*"/&, ...(version === "fixed" \&\& { faults: "", maxRuns: 5, caveats: ["untried_races"] })/' test/*
fi

status 1 node_test test/wallet.test.js
says out "# pass 1"
says out "not ok 1 - broken"
says out "110 !== 120"
says out "wallet.js:8"

status 1 ../node_modules/.bin/vitest run --no-cache test/billing.test.ts
says out "1 failed | 1 passed"
says err "broken: an order is charged once"
says err "after a crash"
says err "billing.ts:13"
