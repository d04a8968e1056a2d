# Included by the tests of --lock-command with real libraries, after support.sh. .ci/adapters installs what they need.
# shellcheck disable=SC2034
node_examples=$source_folder/examples/node
python_examples=$source_folder/examples/python
python=$source_folder/build/venv/quick/bin/python3
export PYTHONPATH="$source_folder/adapters/python" PYTHONDONTWRITEBYTECODE=1

needs_node() { command -v node >/dev/null && [ -d "$node_examples/node_modules/ioredis" ] || exit 77; }
needs_python() { "$python" -c 'import greenlet, redis' 2>/dev/null || exit 77; }
needs_go() {
  (cd "$source_folder/examples/go" && GOTOOLCHAIN=local GOPROXY=off go list -deps ./... tool) >/dev/null 2>&1 || exit 77
}
not_under_sanitizers() { case "${CXXFLAGS:-}" in *sanitize*) exit 77 ;; esac; }

# two_workers NODES ALGORITHM: prints a scenario without faults.
two_workers() {
  program='[{"acquire": "job"}, {"read": "counter"}, {"work": "200ms"}, {"write": "counter"}, {"release": "job"}]'
  cat <<SCENARIO
{
  "duration": "10s",
  "nodes": {"count": $1},
  "network": {"one_way_delay": "1ms"},
  "algorithm": $2,
  "storage": {"name": "counter"},
  "clients": {"alice": {"does": $program}, "bob": {"starts": "100ms", "does": $program}}
}
SCENARIO
}

# search EXPECTED_STATUS SCENARIO ARGUMENT...: all single faults, as JSON.
search() {
  wanted=$1
  shift
  status "$wanted" "$lockstep" explore "$@" --max-faults 1 --budget 10min --jobs 1 --json
}

# renews_and_releases COMMAND [itself]: both workers hold the lock in turn, for longer than its TTL.
renews_and_releases() {
  extension=', "extension": {"every": "400ms"}'
  [ "${2:-}" != itself ] || extension=
  two_workers 3 '{"name": "redlock", "ttl": "1s", "retry_delay": "300ms"'"$extension}" | sed 's/200ms/1500ms/g' >renewing.json
  runs_cleanly renewing.json "$1"
}

# runs_cleanly SCENARIO COMMAND
runs_cleanly() {
  status 0 "$lockstep" run "$1" --json --lock-command "$2"
  says out '"acquisitions":2,"refusals":0,"releases":2,"conclusion":"No violation."'
}

# one_digest COMMAND RUNS: in two processes, with a pause and a restart.
one_digest() {
  rm -rf copies
  mkdir copies
  two_workers 3 '{"name": "redlock", "ttl": "1s", "retry_delay": "300ms"}' | sed '1a\
  "expect": {"caveats": ["no_expectation"]},\
  "faults": [{"at": "50ms", "pause": "alice", "for": "2s"}, {"at": "150ms", "crash": "n1", "for": "300ms"}],' >faulty.json
  copies=$(quick_or_full 6 "$2")
  for copy in $(seq "$copies"); do cp faulty.json "copies/$copy.json"; done
  status 0 "$lockstep" run copies --jobs 2 --json --lock-command "$1"
  [ "$(grep -c '"digest":' out)" -eq "$copies" ] || fail "expected $copies runs of $1"
  [ "$(grep -o '"digest":"[^"]*' out | sort -u | wc -l)" -eq 1 ] || fail "the runs of $1 differ"
}

# is_refused COMMAND MESSAGE
is_refused() {
  status 2 "$lockstep" run "$source_folder/docs/examples/two-workers.json" --lock-command "$1"
  tr -s ' \n' ' ' <err >one-line.txt
  says one-line.txt "$2"
}

# same_causes SCENARIO MENU AT_LEAST COMMAND [ARGUMENT...]: the scenario's port and the real library fail alike.
same_causes() {
  scenario=$1 menu=$2 at_least=$3
  shift 3
  search 1 "$scenario" --faults "$menu" --timing fixed --against none
  causes >port.txt
  search 1 "$scenario" --faults "$menu" --timing fixed --against none --lock-command "$@"
  causes >real.txt
  diff port.txt real.txt >&2 || fail "the port of $scenario and $1 differ"
  [ "$(wc -l <real.txt)" -ge "$at_least" ] || fail "expected at least $at_least causes in $scenario"
}

causes() {
  says err "Single faults from this menu: complete"
  sed 's/^{"checks":\([^]]*]\).*"mechanism":\("[^"]*"\).*/\2 \1/' out | sort
}

# breaks OBLIGATION SCENARIO ARGUMENT...: a search of single faults at fixed timing finds this mistake of the lock.
breaks() {
  obligation=$1
  shift
  search 1 "$@" --timing fixed --own-only --first
  says out "\"obligation\":\"$obligation\""
}

# Makes `$pytest` run application tests with this program.
needs_pytest() {
  "$python" -c 'import greenlet, pytest, redis' 2>/dev/null || exit 77
  export LOCKSTEP_PROGRAM="$lockstep"
  pytest="$python -m pytest -p lockstep_pytest.plugin -p no:cacheprovider"
}

# As needs_pytest, with the packages of tests/application/requirements.txt.
needs_packages() {
  python=$source_folder/build/venv/long/bin/python3
  needs_pytest
  export PYTEST_DISABLE_PLUGIN_AUTOLOAD=1
  unset PYTHONDONTWRITEBYTECODE
  export PYTHONPYCACHEPREFIX="$LOCKSTEP_BUILD/pycache"
}

needs_postgres() {
  newest_postgres=$source_folder/build/postgres/bin
  ls /usr/lib/postgresql/*/bin/initdb "$newest_postgres/initdb" >/dev/null 2>&1 || exit 77
}

# enter_node_project NAME: a copy of that folder of adapters/node/test, with the adapter and the three runners.
enter_node_project() {
  export LOCKSTEP_PROGRAM="$lockstep" LOCKSTEP_JOBS=1 NO_COLOR=1
  rm -rf project
  ln -sfn "$node_examples/node_modules" node_modules
  cp -R "$source_folder/adapters/node/test/$1" project
  cd project || exit
  echo '{}' >package.json
  # A copy, as npm installs it: the runners would compile a link.
  mkdir -p node_modules/lockstep-adapter
  for name in package.json src test.js; do cp -R "$source_folder/adapters/node/$name" node_modules/lockstep-adapter; done
  PATH=$node_examples/node_modules/.bin:$PATH
}

# The adapters of earlier releases patch the runtimes of their time, and fail on today's. This puts those first on PATH.
needs_released_runtimes() {
  python=$source_folder/build/released/bin/python3
  needs_pytest
  PATH=${python%/*}:$PATH
}

# Makes ./node_modules, with the ioredis that the releases in tests/released had pinned and saved their failures with.
link_packages_of_releases() {
  mkdir node_modules
  ln -s "$node_examples"/node_modules/* node_modules/
  ln -sfn "$node_examples/node_modules/ioredis-5" node_modules/ioredis
}

# tutorial_block LANGUAGE N [PAGE]: by default of the tutorial on application tests.
tutorial_block() {
  awk -v start="\`\`\`$1" -v wanted="$2" '/^```/ { on = $0 == start && ++seen == wanted; next } on' \
    "$source_folder/docs/extras/${3:-application}.md"
}
