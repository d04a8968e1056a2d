# The tutorial on application tests, from the failure to the fix.
# shellcheck disable=SC2086 # $pytest is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_pytest
rm -rf .lockstep
echo '[pytest]' >pytest.ini

tutorial_block python 1 >billing.py
tutorial_block python 2 >test_billing.py
status 1 $pytest test_billing.py
tutorial_block text 1 | while IFS= read -r line; do says out "$line"; done
saved=$(echo .lockstep/*.json)
says out "pytest --lockstep-replay=$saved"
says "${saved%.json}.html" 'billing.py:7: charge(order)'
for format in svg text jsonl csv mermaid perfetto dot html; do
  status 0 "$lockstep" export "$saved" --format $format
  says out bill_all-1
done
says out LPOP
status 2 "$lockstep" run "$saved"
says err "view and export show it"

status 1 $pytest test_billing.py
says out "This is the saved failure"

if command -v redis-server >/dev/null; then
  status 0 "$lockstep" confirm "$saved" --lock-command "$pytest"
  says out "Confirmed: the same failure on a real Redis"
  # Only the model fails this one.
  cat >test_model.py <<'TEST'
def test_model(sim):
    sim.processes(lambda: sim.redis.incr("n"))
    sim.at_end(lambda: "mem_allocator" in sim.redis.info())
    sim.explore("")
TEST
  status 1 $pytest test_model.py
  status 1 "$lockstep" confirm .lockstep/model-*.json --lock-command "$pytest"
  says out "Differs"
fi

sed -i 's/\( *\)charge(order)/\1breakpoint()\n&/' billing.py
printf 'p order.upper()\nc\nc\nc\np len(bank.name)\nc\n' | $pytest "--lockstep-replay=$saved" --pdb >out 2>&1 || true
says out "(Pdb bill_all-1) 'A'"
says out "(Pdb check) 4"

sed 's/"crash"/"crush"/; s/"100ms"/100/' "$saved" >edited.json
status 1 $pytest --lockstep-replay=edited.json
says out "/faults/0/kind"
says out "/faults/0/for"

tutorial_block python 1 | sed "s/.*charge(order)/$(tutorial_block python 3)/" >billing.py
sed -i 's/sim.explore(\(.*\))/print("digest", sim.explore(\1, max_runs=300, budget="10min").digest)/' test_billing.py
for jobs in 1 3; do
  status 0 $pytest test_billing.py -s --lockstep-jobs $jobs
  says out "No failure in 300 runs, but max_runs ended the search"
  says out "lock:billing (contended in"
  grep -o 'digest [0-9a-f]*' out >"digest-$jobs"
done
cmp digest-1 digest-3
