# An answer has at most 30 lines of at most 80 columns, and --details has the rest.
. "$(dirname "$0")/support.sh"
unset COLUMNS
rm -rf found saved
export LOCKSTEP_CATALOGUE=catalogue
ln -sfn "$source_folder/scenarios" catalogue

# fits ARGUMENT...: also that no needed part was cut short.
fits() {
  "$lockstep" "$@" >out 2>err </dev/null || [ $? -eq 1 ] || fail "$*"
  if [ "$(wc -l <out)" -gt 30 ] || [ "$(wc -L <out)" -gt 80 ] || grep -qx '  \.\.\.' out; then
    cat out >&2
    fail "more than a screen: $*"
  fi
}

find catalogue/ -name '*.json' ! -name '*.schema.json' | sort | sample 10 >files
while read -r file; do
  grep -q '"probability"' "$file" || fits run "$(basename "$file" .json)"
done <files

fits run redlock-pause-after-check
says out "Data corrupted"
says out "Despite this failure: 15 of 15 expectations held"
says out "has 5 of 5 votes and needs 3"
status 0 "$lockstep" run redlock-pause-after-check --details
# From 0 to 16.1 s in 56 columns: alice's lease ends at 9.9 s and bob's begins at 10.1 s; both write.
grep -Eq '^  alice +={34}!{18}W$' out || fail "alice's row"
grep -Eq '^  bob {45}={7}W={13}$' out || fail "bob's row"
grep -Eq '^  alice paused +-{53}$' out || fail "the pause"
grep -Eq '^  two holders {37}\^{18}$' out || fail "the overlap"
says out "Settings"
fits run redlock-pause-after-check --until 5s
says out "stopped after 5 s"

fits run gc-pauses --seed 3 --with /duration=20min --with /algorithm/ttl=3s
says out "All violations: two holders"
says out "Cause of the worst"
fits run redlock-pause-after-check --until 14s
says out "0.050 s  alice: paused"
says out "The run has a violation after its end: stale write, lost update"
# A command that exceeds a line is saved.
export XDG_CACHE_HOME="$PWD/my cache"
fits run redlock-pause-after-check --with /algorithm/ttl=9s --with "/title=Alice's long pause, and no fencing"
ln -sf "$lockstep" lockstep
status 0 env PATH="$PWD:$PATH" sh -c "cd / && $(sed -n 's/^  Draw it: sh/sh/p' out) --out saved.txt"
says saved.txt "Alice's long pause"
fits run fencing
says out "disk rejects alice's write"
status 0 "$lockstep" run fencing --details
grep -Eq '^  alice .*X' out || fail "the rejected write"

fits explore "$source_folder/docs/examples/two-workers.json" --check lost_update --faults pause --max-faults 1 --timing fixed
tr -s ' \n' ' ' <out | grep -q 'no obligation that --check selects' || fail "the condition of --check"
fits explain orphan-key --timing fixed
says out "A wait counts only above 5s"
fits explain get-then-del --timing fixed
says out "breaks the obligation ownership"
if has_extras; then
  fits choose --lock redisson --symptom stuck
  says out " 3. "
fi

cp "$source_folder/docs/examples/two-workers.json" .
fits explore two-workers.json --faults pause --max-faults 1 --timing fixed --out found
fits explain found/*paused_past_expiry.json --timing fixed
says out "in this schedule only"
says out "add --save DIR"
status 0 "$lockstep" explain found/*paused_past_expiry.json --timing fixed --save saved
# The first experiment is the run without its fault.
says out "run saved/experiment-1.json"
status 0 "$lockstep" run saved/experiment-1.json --json
says out '"first_violation":null'

# Each of these takes seconds.
if is_quick; then exit; fi
fits explain redlock-pause-after-check --with '/algorithm/fencing=true; /storage/checks_fencing_token=true' --check 'two holders'
says out "At another timing the data is corrupted"
has_extras || exit 0
fits choose --ttl 30s --takes 2s..40s --jobs 20/min
says out "SET key token NX PX 120000"
# A condition of good news is in the short answer too.
fits choose --ttl 10s --takes 2s..40s --jobs 5/s --fencing
tr -s ' \n' ' ' <out | grep -q 'checks the token on reads too' || fail "the condition of fencing"
fits choose --ttl 60s --takes 5s..20s --jobs 1000/s --pauses never
says out "None for the simulated system"
says out "(--downtime)"
# The details have the guesses that do not matter too.
"$lockstep" choose --ttl 60s --takes 5s..20s --jobs 1000/s --pauses never --details | awk '$1 == "?" { print $2 }' >guesses
says guesses shape
says guesses polls
! grep -q -- --polls out || fail "a guess that does not matter"
fits choose --shape hot-key --jobs 5000rps --takes 5-20ms --ttl 3s --clients 3
says out "Price   A crashed holder"
