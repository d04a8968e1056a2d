# In each runner of Node.js, no hook of an application test reaches a real server, and ordinary tests keep their connections.
# shellcheck disable=SC2086 # $run is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
. "$here/counting_servers.sh"
needs_node
not_under_sanitizers
enter_node_project isolation

start_counting_servers
export DATABASE_URL="$COUNTED_POSTGRES_URL" PGHOST=127.0.0.1 PGPORT="$COUNTED_POSTGRES_PORT" PGUSER=postgres PGDATABASE=postgres
sed -i '1i host all ada all scram-sha-256' "$(counted_sql 'SHOW hba_file')"
step counted_sql "CREATE USER ada PASSWORD 'secret'; SELECT pg_reload_conf()"
step counted_redis set stock 7

merged() { timeout 120 "$@" 2>&1; }

# passes COMMAND...: and no server hears of an application test.
passes() {
  reset_counts
  : >node_modules/uses.txt
  status 0 merged "$@"
  { postgres_statements && redis_commands; } >heard
  if grep -m 5 application: heard; then fail "a hook has reached a server: $*"; fi
  if grep -Ev '^(application:.* 0|(ordinary|both):.* all)$' node_modules/uses.txt; then fail "so many ways reached a server: $*"; fi
}

# shares_imports COMMAND FILTER: ordinary tests find the environment, the clients and the timers as they do without Lockstep.
shares_imports() {
  with_url="env REDIS_URL=$COUNTED_REDIS_URL"
  rm -f node_modules/seen.txt
  case $1 in jest*) ending=--forceExit ;; *) ending= ;; esac
  passes $with_url ORACLE=1 $1 $ending imports.test.js
  mv node_modules/seen.txt oracle.txt
  says oracle.txt "second $COUNTED_REDIS_URL 7,7,7,7,7,postgres,ada"
  passes $with_url $1 imports.test.js
  diff oracle.txt node_modules/seen.txt || fail "$1: ordinary tests see something else with Lockstep"

  passes $with_url $1 "$2=application" imports.test.js
  counts_connections 0 0 "the imports in $1"
  passes env -u REDIS_URL NO_SERVERS=1 $1 "$2=timers" imports.test.js
  counts_connections 0 0 "unused clients in $1"
  says out "REDIS_URL was not set"

  case $1 in jest*) return ;; esac # It has no top-level await.
  passes $with_url $1 withheld.test.mjs
  for what in SQL "a Redis command"; do says out "imports reach no server outside ordinary tests, so $what had no effect"; done
}

# isolates COMMAND FILTER KIND...: FILTER selects tests by name, and the kinds of hooks are those beyond the usual four.
isolates() {
  run=$1 filter=$2
  shift 2
  shares_imports "$run" "$filter"
  passes env FILE_HOOKS=application $run "$filter=second application" hooks.test.js
  counts_connections 0 0 "$run"
  for kind in beforeAll afterAll beforeEach afterEach "$@"; do says node_modules/uses.txt "application:$kind 0"; done
  says out "Warning: hooks.test.js: the hooks of an application test reach no server, so SQL had no effect"

  passes env FILE_HOOKS=both $run hooks.test.js
  for kind in test beforeAll afterAll beforeEach afterEach "$@"; do
    for way in url redisUrl; do grep -Eq "(ordinary|both):$kind:$way" heard || fail "$run: the $kind of an ordinary test is cut off"; done
  done
  if grep :transaction heard | grep -v '\[3 '; then fail "$run: a client has lost its database"; fi
  says node_modules/uses.txt "application:nested:afterAll 0"
  says out "a hook around both application tests and ordinary tests has used a real server"

  passes $run needs.test.js
  for text in "a hook has failed: TypeError" "a hook has not ended" "a real connection was opened before" "PostgreSQL 15.0"; do
    says out "$text"
  done
}

isolates "node --test" --test-name-pattern t.after
isolates "vitest run --no-cache" -t cleanupAll cleanupEach onTestFinished aroundEach aroundAll fixture
isolates "jest --runInBand" -t
passes env "REDIS_URL=$COUNTED_REDIS_URL" jest --runInBand simulated.test.js
counts_connections 0 0 "a hook in the simulated processes"
# ioredis connects only after the test file has been imported.
echo 'const redis = new (require("ioredis"))(process.env.COUNTED_REDIS_URL); afterAll(() => redis.disconnect());' >late.js
echo 'require("lockstep-adapter/test").test("application", require("./support").body);' >late.test.js
passes jest --runInBand late.test.js --setupFilesAfterEnv ./late.js
says out "a real connection was opened before"

# Only the runner's own import of a native driver connects, and that gets a warning.
step "${CXX:-c++}" -shared -fPIC -o addon.node addon.cpp
for run in "node --test" "vitest run --no-cache" "jest --runInBand"; do
  passes $run addon.test.js
  counts_connections 0 2 "a native addon in $run"
  says out "the native addon addon.node can open its own connections"
done

# The simulated processes run rewritten code, whose positions would garble the coverage of the other tests.
passes env NODE_V8_COVERAGE=coverage NODE_OPTIONS="--test-reporter=tap --test-reporter-destination=report.txt" node coverage.test.js
[ "$(grep -l support.js coverage/* | wc -l)" -eq 1 ] || fail "expected only the runner's coverage"
[ "$(grep -c '^ok ' report.txt)" -eq 3 ] || fail "expected three tests in the report"

mkdir "$COUNTED_POSTGRES_FOLDER/tmp"
status 137 env TMPDIR="$COUNTED_POSTGRES_FOLDER/tmp" jest --runInBand killed.test.js
if ls -d "$COUNTED_POSTGRES_FOLDER"/tmp/lockstep* 2>/dev/null; then fail "a killed runner has left a folder"; fi
