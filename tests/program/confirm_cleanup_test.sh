# `confirm` refuses before it starts anything, and leaves no process behind, however it ends.
. "$(dirname "$0")/support.sh"
. "$here/confirm_support.sh"
port='{"name": "redis-py-lock", "ttl": "3s"}'

contest "$port" '{}' '{"at": "1s", "suspend": "alice", "for": "5s"}' >suspended.json
rm -f started
status 2 "$lockstep" confirm suspended.json --lock-command 'touch started' --server ./no-such-server --repeat 0
says err "cannot enact /faults/0: the monotonic clock"
says err "--server: ./no-such-server is no program"
says err "--repeat: expected"
[ ! -e started ] || fail "the command was started"
contest '"etcd-mutex"' '{"service": "etcd"}' '' >etcd.json
status 2 env PATH=/nowhere "$lockstep" confirm etcd.json --lock-command true
says err "apt-get install etcd-server"

# Alice and the server are paused, and each worker has a child in a session of its own.
contest "$port" '{}' '{"at": "0s", "stop": ["alice", "n1"], "for": "15s"}' >paused.json
# shellcheck disable=SC2016 # for the worker's shell
worker='cd "$TMPDIR"; setsid sleep 300 & echo ready; while read -r _ call _; do echo "$call no"; done'

# The state of each process that runs in the temporary folder, such as S or T.
states() {
  for process in /proc/[0-9]*; do
    case $(readlink "$process/cwd" 2>/dev/null) in "$TMPDIR"/*) sed 's/.*) \(.\).*/\1/' "$process/stat" 2>/dev/null ;; esac
  done
}
three_are_paused() { [ "$(states | grep -c T)" -eq 3 ]; }
nothing_is_left() { [ -z "$(states)" ] && [ -z "$(ls -A "$TMPDIR")" ]; }

for signal in INT KILL; do
  "$lockstep" confirm paused.json --lock-command "$worker" >out 2>err &
  running=$!
  within_a_minute three_are_paused
  kill -s "$signal" "$running"
  found=0
  wait "$running" || found=$?
  if [ "$signal" = INT ]; then
    [ "$found" -eq 130 ] || fail "expected status 130, found $found"
    nothing_is_left || fail "something is left after Ctrl-C"
  fi
  within_a_minute nothing_is_left
done
