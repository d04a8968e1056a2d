# An application test leaves the results of other tests as they would be without it, and a killed pytest leaves no file.
# shellcheck disable=SC2086 # $pytest is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
cp "$source_folder"/tests/application/bystanders/*.py .
printf '[pytest]\nlog_file = results/run.log\n' >pytest.ini

needs_packages
rm -rf results without
step $pytest test_bystanders.py -k 'not simulated'
mv results without
says without/fixture/rmtree/tests.txt before
step $pytest test_bystanders.py
diff -r without results >&2 || fail "the application test has changed other results"
says written.txt simulated

rm conftest.py
cat >test_covered.py <<'TEST'
import glob, time, pytest

@pytest.mark.xdist_group("first")
def test_ordinary():
    import covered

@pytest.mark.xdist_group("second")
def test_until_the_other_worker_has_saved():
    assert any(glob.glob(".coverage.*") or time.sleep(0.1) for _ in range(600))

@pytest.mark.xdist_group("second")
def test_simulated(sim):
    sim.processes(sim.redis.incr, "n")
    sim.explore("", max_runs=3)
TEST
echo 'answer = 42' >covered.py
step $pytest test_covered.py -p xdist.plugin -p pytest_cov.plugin -p pytest_reportlog.plugin -n 2 --dist loadgroup \
  --cov=covered --cov-fail-under=100 --report-log=run.jsonl
step "$python" -m json.tool --json-lines run.jsonl
says log test_ordinary

cat >test_logs.py <<'TEST'
import logging.handlers
log = logging.getLogger("worker")
log.addHandler(logging.handlers.RotatingFileHandler("rotated.log", maxBytes=40, backupCount=1))
log.addHandler(logging.FileHandler("delayed.log", "w", delay=True))

def test_ordinary():
    log.error("ordinary")

def test_simulated(sim):
    sim.processes(lambda: [log.error("simulated %s", sim.redis.incr("n")) for _ in range(9)])
    sim.explore("", max_runs=3)
TEST
rm -f rotated.log
step $pytest test_logs.py
for file in rotated.log delayed.log; do says $file ordinary; done

cat >test_killed.py <<'TEST'
def test_killed(sim):
    sim.processes(lambda: [sim.redis.incr("n") for _ in range(50)], count=3)
    sim.explore(max_faults=3)
TEST
export TMPDIR="$PWD/temporary"
rm -rf "$TMPDIR"
mkdir "$TMPDIR"
is_searching() { ls "$TMPDIR"/lockstep-*/*.imports >/dev/null 2>&1; }
is_clean() { [ -z "$(ls "$TMPDIR")" ]; }
for signal in TERM KILL; do
  $pytest test_killed.py >out 2>&1 &
  within_a_minute is_searching
  kill -s $signal $!
  within_a_minute is_clean
done
