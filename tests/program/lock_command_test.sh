#!/bin/sh
# --lock-command with children in shell: one that works, and those that misbehave. No process is left behind.
# shellcheck source=tests/program/support.sh
. "$(dirname "$0")/support.sh"
scenario=$source_folder/docs/examples/two-workers.json
rm -rf found crashes pids marker ./*.events

# SET NX PX and a plain DEL, with a new socket for each call. Its number is the call's, twice, and one more for a release.
cat >lock.sh <<'LOCK'
echo '{"protocol":1}'
number() { value=${line#*\""$1"\":}; value=${value%%[,\}]*}; }
act() { printf '{"actions":[%s]}\n' "$1"; }
while read -r line; do
  case $line in
    *'"acquire"'*) number call; act '{"do":"connect","host":"n1","socket":'$((2 * value))'}' ;;
    *'"release"'*) number call; act '{"do":"connect","host":"n1","socket":'$((2 * value + 1))'}' ;;
    *'"connected"'*)
      number socket
      bytes='*6\r\n$3\r\nSET\r\n$3\r\njob\r\n$1\r\n1\r\n$2\r\nNX\r\n$2\r\nPX\r\n$5\r\n10000\r\n'
      [ $((value % 2)) = 0 ] || bytes='*2\r\n$3\r\nDEL\r\n$3\r\njob\r\n'
      act '{"do":"write","socket":'$value',"bytes":"'$bytes'"}' ;;
    *'"data"'* | *'"closed"'*)
      number socket
      case $line in *+OK* | *'":1\r'*) outcome=yes ;; *'"data"'*) outcome=no ;; *) outcome=unknown ;; esac
      act '{"do":"close","socket":'$value'},{"do":"return","outcome":"'$outcome'","call":'$((value / 2))'}' ;;
    *) act '' ;;
  esac
done
LOCK
status 0 "$lockstep" run "$scenario" --lock-command 'sh lock.sh' --details
says out "2 acquisitions, 0 refusals, 2 releases"
status 0 "$lockstep" run "$scenario" --lock-command 'sh lock.sh' --with '/faults=[{"at":"0s","crash":"n1","for":"5s"}]' --details
says out "2 acquisitions, 0 refusals, 2 releases"
status 0 "$lockstep" run "$scenario" --lock-command 'sh lock.sh' --with '/faults=[{"at":"0s","power_loss":"n1","for":"5s"}]' --details
says out "2 acquisitions, 0 refusals, 2 releases"
# A change of the lock does not undo the option.
status 2 "$lockstep" run "$scenario" --lock-command false --with '/algorithm={"name":"set-token"}'
status 2 "$lockstep" run "$scenario" --lock-command 'sh lock.sh' --with /algorithm/name=set-token
says err "contradicts --lock-command"
export XDG_CACHE_HOME="$PWD/cache"
status 1 "$lockstep" explore "$scenario" --lock-command 'sh lock.sh' --faults "$(quick_or_full pause@alice pause)" --max-faults 1 \
  --check foreign_release --jobs 2 --out found --timing "$(quick_or_full fixed free)"
says "cache/$(grep -o 'lockstep/[0-9a-f]*\.sh' out)" "foreign_delete.json --lock-command 'sh lock.sh'"

# Errors in a pipelined handshake are no reason for a warning, but those of other commands are.
for command in CLIENT:0 STRLEN:1; do
  # shellcheck disable=SC2016 # a length in RESP
  request='*1\\r\\n$6\\r\\n'${command%:*}'\\r\\n'
  sed "/act '{\"do\":\"write\"/i\\
bytes='$request$request'\$bytes
/^ *\*'\"data\"'/i\\
*-ERR*) act '' ;;" lock.sh >errors.sh
  status 0 "$lockstep" explore "$scenario" --lock-command 'sh errors.sh' --max-faults 0 --timing fixed --json
  [ "$(grep -c 'Redis answers the lock' err)" -eq "${command#*:}" ] || fail "the warning after $command: $(cat err)"
done

# A file names no program, and runs none.
set -- found/*.json
status 0 "$lockstep" run "$1" --lock-command 'sh lock.sh'
! grep -q 'lock\.sh' "$1" || fail "the counterexample has the command in it"
status 2 "$lockstep" run "$1"
says err "--lock-command"
status 2 "$lockstep" run "$1" --with '/algorithm/command="touch marker"'
[ ! -e marker ] || fail "a scenario has started a program"
status 2 "$lockstep" run etcd-waiter --lock-command 'touch marker' --with /nodes/service=etcd

# Commands that read a scenario again, or make one, pass the option on to those runs. No journal has it.
with_lock() { status "$@" --lock-command 'sh lock.sh'; }
with_lock 0 "$lockstep" shrink "$1"
says out "It still violates"
with_lock 0 "$lockstep" compare "$scenario" --with /network/one_way_delay=2ms --runs 2
with_lock 0 "$lockstep" matrix --show command/calm
with_lock 0 "$lockstep" run "$scenario" --with '/experiment={"runs":2,"variants":{"slow":{"/network/one_way_delay":"2ms"}}}'
with_lock 0 "$lockstep" explore "$scenario" --faults pause@alice --max-faults 1 --timing fixed --shard 1/1 --journal search.journal
! grep -q 'lock\.sh' search.journal || fail "the journal has the command in it"
with_lock 1 "$lockstep" explore --merge search.journal
rm search.journal

# An adapter that isolates its clients gets fewer events for the same result.
sed 's/"protocol":1/&,"isolated":true/' lock.sh >isolated.sh
for lock in lock isolated; do
  status 1 "$lockstep" explore "$scenario" --lock-command "tee -a $lock.events | sh $lock.sh" --faults pause@alice \
    --max-faults 1 --timing fixed --jobs 1 --budget 10min
  mv out $lock.out
done
cmp lock.out isolated.out || fail "known answers have changed the result"
[ $((3 * $(wc -l <isolated.events))) -lt $((2 * $(wc -l <lock.events))) ] || fail "known answers were not used"

# A library that crashes its process is a finding, and its counterexample can be run.
sed '/^  case/a *closed*) act '\''{"do":"crash","reason":"lock.js:3: unhandled rejection"}'\'' ;;' lock.sh >crash.sh
status 1 "$lockstep" explore "$scenario" --lock-command 'sh crash.sh' --faults crash@n1 --max-faults 1 --timing fixed --first --out crashes
says out "client crash"
status 0 "$lockstep" run crashes/*client_crash* --lock-command 'sh crash.sh'
says out "unhandled"
status 0 "$lockstep" explain crashes/*client_crash* --lock-command 'sh crash.sh' --timing "$(quick_or_full fixed free)"
says out "Cause (uncaught_exception)"
status 0 "$lockstep" sweep crashes/*client_crash* --lock-command 'sh crash.sh' --runs 2 --journal crashes/journal
status 0 "$lockstep" merge crashes/journal
says out "Client crash in"

# A wall clock that steps ahead ends a validity time on that clock only.
for clock in '' _monotonic; do
  sed 's/"do":"return",/&"valid_until'"$clock"'_us":'"$([ -n "$clock" ] && echo 9000000 || echo 1700000009000000)"',/' lock.sh >valid.sh
  status 0 "$lockstep" run "$scenario" --lock-command 'sh valid.sh' --json \
    --with '/faults=[{"at":"1s","step_clock":"alice","by":"1h"}]; /clients/alice/on_expiry=check_before_write'
  mv out "valid$clock.out"
done
says valid.out '"abandoned":1'
says valid_monotonic.out '"abandoned":0'

# A difference between runs ends a search at once, is told in words, and costs no finding.
# shellcheck disable=SC2016  # they are for the lock
sed 's/^while read -r line; do/&\n  case $line in *reset*) runs=$((runs + 1)) ;; esac/; s/^      act .{"do":"write"/      [ "$runs" -lt 60 ] || bytes=$(printf %s "$bytes" | sed s,10000,20000,)\n&/' \
  lock.sh >drifting.sh
status 1 "$lockstep" explore "$scenario" --lock-command 'sh drifting.sh' --faults pause --timing fixed --jobs 1 --budget 10min
says out "two holders"
says err "in one run sent on socket 2: SET job 1 NX PX 10000"
says err "in another sent on socket 2: SET job 1 NX PX 20000"
# Pauses, crashes and partitions come before the other faults.
sed 's/-lt 60/-lt 300/' drifting.sh >later.sh
status 1 "$lockstep" explore "$scenario" --lock-command 'sh later.sh' --timing fixed --jobs 1 --budget 10min --against none
percent() { tr -s ' \n' ' ' <out | sed "s/.*$1: \([0-9]*\) %.*/\1/"; }
[ "$(percent "scenario's timing")" -gt $((2 * $(percent "this menu"))) ] || fail "the common faults did not come first"
# Two processes that differ are refused too.
# shellcheck disable=SC2016
sed 's/\\n$1\\r\\n1\\r/\\n$9\\r\\n'\''$(printf %09d $$)'\''\\r/' lock.sh >by_pid.sh
status 2 "$lockstep" run "$scenario" --lock-command 'sh by_pid.sh'
says err "not deterministic"

# fails MESSAGE COMMAND: the command also starts a process of its own.
fails() {
  status 2 "$lockstep" run "$scenario" --lock-command "sleep 600 >/dev/null & echo \$\$ \$! >>pids; $2"
  says err "$1"
}
greets='echo "{\"protocol\":1}"; read -r _; echo "{}"; read -r _'
fails "exited with status 127" 'no-such-program'
says err "not found"
fails "killed by signal 11" "$greets; kill -SEGV \$\$"
fails 'wrote "hello" to its standard output' 'echo hello; cat'
fails "several lines" yes
fails "over 4 MB" 'cat /dev/zero'
fails "failed: no threads" "$greets; echo '{\"error\":\"no threads\"}'; cat"
fails "not among the nodes" "$greets; echo '{\"actions\":[{\"do\":\"connect\",\"socket\":1,\"host\":\"n9\"}]}'; cat"
fails "not under way" "$greets; echo '{\"actions\":[{\"do\":\"return\",\"call\":9,\"outcome\":\"no\"}]}'; cat"
fails "without any time passing" "$greets; while echo '{\"wake_us\":0}'; do read -r _; done"
fails "not deterministic" "$greets; n=0; while echo \"{\\\"n\\\":\$((n += 1))}\"; do read -r _; done"
export LOCKSTEP_LOCK_TIMEOUT=1
fails "did not answer within 1 s" "$greets; sleep 600"
unset LOCKSTEP_LOCK_TIMEOUT
status 0 "$lockstep" run "$scenario" --lock-command 'echo "lockstep: compiling" >&2; sleep 1; sh lock.sh'
says err "lockstep: compiling"

# Nor when Lockstep itself is killed.
"$lockstep" run "$scenario" --lock-command 'echo $$ >>pids; touch marker; exec sleep 600' >out 2>err &
until [ -e marker ]; do sleep 0.1; done
kill -KILL $!
is_running() { grep -qs '^State:[[:space:]]*[^Z[:space:]]' "/proc/$1/status"; }
tr ' ' '\n' <pids | while read -r pid; do
  tries=100
  while is_running "$pid"; do
    [ $((tries -= 1)) -gt 0 ] || fail "process $pid was left behind"
    sleep 0.1
  done
done
