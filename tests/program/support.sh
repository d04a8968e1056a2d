# Included by every test script: a few words to check with. A test ends at the first thing that is not so.
set -eu
lockstep=$1
source_folder=$2
here=$(dirname "$0")
# As in a clone, so that the commands which reports suggest do not depend on where the build is.
[ -e lockstep ] || ln -sf "$lockstep" lockstep
export XDG_STATE_HOME="$PWD/.state"  # where outputs are remembered

fail() {
  printf 'FAILED: %s\n' "$*" >&2
  exit 1
}

# status EXPECTED COMMAND...: the output goes to ./out and ./err.
status() {
  expected=$1
  shift
  found=0
  "$@" >out 2>err </dev/null || found=$?
  [ "$found" -eq "$expected" ] || {
    cat out err >&2
    fail "expected exit status $expected, found $found: $*"
  }
}

# step COMMAND...: it must succeed; its output goes to ./log.
step() {
  "$@" >log 2>&1 || {
    cat log >&2
    fail "$*"
  }
}

# says FILE TEXT: the file holds the text, word for word.
says() {
  grep -qF -- "$2" "$1" || {
    cat "$1" >&2
    fail "expected in $1: $2"
  }
}

is_empty() {
  [ ! -s "$1" ] || {
    cat "$1" >&2
    fail "expected $1 to be empty"
  }
}

# within_a_minute COMMAND...: repeats it until it succeeds.
within_a_minute() {
  for _ in $(seq 600); do
    if "$@"; then return; fi
    sleep 0.1
  done
  fail "this did not come true: $*"
}

# ./lockstep test without --all asks for smaller inputs.
has_extras() { [ -d "$source_folder/extras" ]; }
is_quick() { [ "${LOCKSTEP_QUICK:-}" = 1 ]; }
quick_or_full() { if is_quick; then echo "$1"; else echo "$2"; fi; }

# sample STEP: copies standard input; in a quick run only the first line and every STEPth after it.
sample() {
  awk -v step="$(quick_or_full "$1" 1)" '(NR - 1) % step == 0; END { exit NR == 0 }' || fail "nothing to take a sample of"
}

# A calm story, one that expects what does not happen, and one that is no scenario.
write_stories() {
  cat >calm.json <<'STORY'
{
  "title": "A calm day",
  "duration": "10s",
  "algorithm": {"name": "set-token", "ttl": "5s"},
  "storage": {"name": "disk"},
  "clients": {
    "alice": {"does": [{"acquire": "file"}, {"read": "disk"}, {"write": "disk"}, {"release": "file"}]}
  },
  "expect": {"never": ["mutual_exclusion"], "numbers": {"acquisitions": "== 1"}}
}
STORY
  sed 's/"never": \["mutual_exclusion"\]/"sometimes": ["stale_write"]/' calm.json >disappointed.json
  sed 's/"5s"/5/' calm.json >unsound.json
}
