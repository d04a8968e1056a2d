# The examples for Go run on the simulator, deterministically. adapters/go has tests of its own for the details.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_go
not_under_sanitizers
tool="go -C '$source_folder/examples/go' tool lockstep-go"
probe="go -C '$source_folder/adapters/go' run ./cmd/lockstep-go"
step sh -c "$tool -build ./redsync ./redislock && $probe -build ./testdata/probe"
probe="$probe ./testdata/probe"

step sh -c "$tool -version"
says log "lockstep-go $(sed -n 's/^project(lockstep VERSION \([0-9.]*\).*/\1/p' "$source_folder/CMakeLists.txt")"

renews_and_releases "$tool ./redsync"
renews_and_releases "$tool ./redislock"
renews_and_releases "$probe watchdog" itself

# Other seeds give other runs, and the order of the runs and their division among processes change nothing.
rm -rf seeds
mkdir seeds
for seed in $(seq 100 139); do
  two_workers 3 '{"name": "redlock", "ttl": "1s", "retry_delay": "300ms"}' | sed '1a\
  "expect": {"caveats": ["no_expectation"]},\
  "seed": '"$seed"', "faults": [{"at": "50ms", "pause": "alice", "for": "2s"}, {"at": "150ms", "crash": "n1", "for": "300ms"}],' \
    >"seeds/$seed.json"
done
for jobs in 1 2; do
  status 0 "$lockstep" run seeds --jobs "$jobs" --json --lock-command "$tool ./redsync"
  [ "$(grep -c '"acquisitions":2' out)" -eq 40 ] || fail "expected two acquisitions in each run"
  grep -o '"digest":"[^"]*' out >"digests-$jobs"
done
cmp digests-1 digests-2 || fail "the runs differ between invocations"
[ "$(sort -u digests-1 | wc -l)" -gt 20 ] || fail "the runs do not follow the seed"

# The tokens reach the store, and a panic under a fault is a finding.
two_workers 1 '{"name": "set-token", "ttl": "1s", "retry_delay": "300ms"}' >calm.json
status 0 "$lockstep" run calm.json --with /storage/checks_fencing_token=true --lock-command "$probe plain" \
  --with '/faults=[{"at": "50ms", "pause": "alice", "for": "3s"}]' --details
says out "the store accepted 1 write and rejected 1"
search 1 calm.json --faults partition --timing fixed --check client_crash --first --lock-command "$probe panic"
says out "panic: no reply"

status 0 "$lockstep" explore calm.json --max-faults 0 --timing fixed --budget 10min --lock-command "$probe terms"
says out "2 permits, a shared mode"

is_refused "$probe etcd" "simulates Redis only"
is_refused "$tool ./missing" "cannot compile ./missing"
