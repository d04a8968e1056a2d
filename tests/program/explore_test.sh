# `lockstep explore` from outside: exit statuses, saved counterexamples, and the same bytes however the work is divided.
. "$(dirname "$0")/support.sh"
rm -rf found ./*.jsonl
cp "$source_folder/docs/examples/two-workers.json" mine.json
timing=--timing=$(quick_or_full fixed free)

# A client that is shut down while it waits for its second row cannot release the first.
status 0 "$lockstep" run for-update-deadlock --with '/expect={}' \
  --with '/faults=[{"when": {"process": "bob", "acquires": "checking"}, "shutdown": "bob"}]'
says out "bob down"

status 0 "$lockstep" explore mine.json --faults 'pauses of at most 5 s' --max-faults 1 "$timing"
says out "No violation with one fault from this menu: complete"
says out "pause<=5s"

status 1 "$lockstep" explore mine.json --faults pause --max-faults 1 --check data --out found --json --junit report.xml "$timing"
says out '{"checks":["mutual_exclusion","stale_write","lost_update"],"faults":[{'
says out '"file":"found/mine.mutual_exclusion.paused_past_expiry.json"'
says report.xml '<failure message="two holders, stale write, lost update: The holder was paused'
status 0 "$lockstep" run found
status 0 "$lockstep" run found --with '/faults=[]' --json
says out '"result":"removed"'

# Saved faults are tried first, on the scenario as it is now.
status 1 "$lockstep" explore mine.json --faults pause --check data --out found --first
says out "still fails  found/mine."
says out "not begun"
status 0 "$lockstep" explore mine.json --faults pause --max-faults 1 --check data --out found "$timing" \
  --with '/clients/alice/does/3/if_version=true; /clients/bob/does/3/if_version=true'
says out "passes now   found/mine."

# A counterexample that the user has rewritten stays, and the new one gets one other name.
saved=found/mine.mutual_exclusion.paused_past_expiry
sed -i '/"title"/d' $saved.json
cp $saved.json rewritten
for _ in 1 2; do
  status 1 "$lockstep" explore mine.json --faults pause --max-faults 1 --check data --out found --json "$timing"
  says out "\"file\":\"$saved-new.json\""
done
step cmp rewritten $saved.json
[ ! -e $saved-new-2.json ] || fail "the copies pile up"
rm $saved.json

set -- explore mine.json --faults "$(quick_or_full pause restart,slow)" --max-faults "$(quick_or_full 1 2)" --budget 1h "$timing"
status 1 "$lockstep" "$@" --jobs 1
mv out alone.txt
tr -s ' \n' ' ' <alone.txt >one-line.txt
says one-line.txt "$(quick_or_full "this menu" Pairs): complete"
status 1 "$lockstep" "$@" --jobs 3
cmp out alone.txt || fail "three jobs differ from one"
for k in 1 2 3; do status 0 "$lockstep" "$@" --shard "$k/3" --journal "$k.jsonl"; done
status 1 "$lockstep" explore --merge 3.jsonl 1.jsonl 2.jsonl
cmp out alone.txt || fail "three shards differ from one search"
status 1 "$lockstep" explore --merge 1.jsonl 2.jsonl
says out "from this menu: 66 %"
status 2 "$lockstep" explore --merge 1.jsonl 1.jsonl mine.json
says err "repeats shard 1"
says err "is not a whole journal"
if [ "${LOCKSTEP_HAS_MPI:-}" = 1 ] && command -v mpirun >/dev/null; then
  export OMPI_ALLOW_RUN_AS_ROOT=1 OMPI_ALLOW_RUN_AS_ROOT_CONFIRM=1
  status 1 mpirun --oversubscribe -n 3 "$lockstep" "$@"
  grep -B 1000 '^Add --details' out | cmp - alone.txt || fail "three ranks differ from one search"
  status 2 mpirun --oversubscribe -n 2 "$lockstep" explore mine.json --max-faults 9
fi

status 2 "$lockstep" explore mine.json --faults 'pasue,crash<=5' --max-faults 9 --check nothing --budget 0 --junit mine.json
for problem in 'did you mean "pause"?' '--faults: crash: expected' '--max-faults: expected' '--check: expected' \
  '--budget: expected' '--junit would overwrite'; do
  says err "$problem"
done
status 2 "$lockstep" explore mine.json --faults cache_fill "$timing" --max-faults 1
says err "none of these fits"

# A built-in lock's counterexample without a violation still shows what it is one for.
rm -rf fenced
"$lockstep" explore redlock-pause-after-check --with /algorithm/fencing=true --faults pause@servers --max-faults 1 \
  --timing fixed --budget 5min --out fenced >out 2>&1 || true
status 0 "$lockstep" run fenced/*.obligation.availability.json
says out "breaks the obligation availability"

# The bug comes before the statistics.
status 1 "$lockstep" explore get-then-del --faults pause --max-faults 1 --timing fixed --details
sed '/^Searched/q' out >answer.txt
says answer.txt "1. ownership"
if grep -q 'from this menu' answer.txt; then fail "statistics before the finding"; fi
says out "from this menu"
