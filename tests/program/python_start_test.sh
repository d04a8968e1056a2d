# The start of an application test: what plugins may do, its errors, and when it is repeated for each process.
# shellcheck disable=SC2086 # $pytest is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_packages
rm -rf .lockstep ./*.py once index
printf '[pytest]\npythonpath = site-packages\n' >pytest.ini

# starts STATUS TOP BODY: with a line at the top of the test file, and one in the test.
starts() {
  : >setups.txt
  cat >test_start.py <<TEST
import ctypes, os, subprocess, uuid
$2
def test_start(sim):
    os.write(ctypes.CDLL(None).open(b"setups.txt", os.O_WRONLY | os.O_APPEND), b"setup\n")  # real even if repeated
    $3
    sim.processes(sim.redis.incr, "n", count=2)
    sim.explore("", max_runs=3)
TEST
  status "$1" $pytest test_start.py
}
is_repeated() { [ "$(wc -l <setups.txt)" -gt 1 ]; }

cat >conftest.py <<'PLUGIN'
import socket, subprocess
def pytest_configure():
    assert subprocess.run("sleep 0.1; echo v1", shell=True, capture_output=True, timeout=60).stdout == b"v1\n"
    assert socket.getaddrinfo("localhost", None) and socket.gethostbyname("localhost") == "127.0.0.1"
PLUGIN
starts 0 '' pass
starts 1 '' 'subprocess.run("true")'
says out "a child process is not allowed"

for hook in 'if True' 'def pytest_addoption()' 'def pytest_configure()' 'def pytest_collection_modifyitems()'; do
  printf 'import sys\n%s:\n    if "lockstep_adapter" in sys.modules: raise KeyError("real cause")\n' "$hook" >conftest.py
  starts 1 '' pass
  says out "KeyError: 'real cause'"
  says out "conftest.py:3"
done
rm conftest.py

starts 0 'import tempfile; tempfile.NamedTemporaryFile().close(); tempfile.TemporaryFile().close()' pass

mkdir -p site-packages index
printf 'import uuid\ndef add(): open(f"index/{uuid.uuid4().hex}", "x")\n' >site-packages/indexing.py
for _ in 1 2; do starts 0 'import indexing' 'indexing.add(); assert len(os.listdir("index")) == 1'; done

starts 0 'BOOT_ID = uuid.uuid4().hex' pass
! is_repeated || fail "an unused value has repeated the setup"
starts 0 'BOOT_ID = os.environ.setdefault("ID", uuid.uuid4().hex)' pass
is_repeated || fail "a value in the environment is the same for all processes"
echo 'from test_start import BOOT_ID' >imported_later.py
starts 0 'BOOT_ID = uuid.uuid4().hex' 'open("once", "x")'
rm once
starts 1 'BOOT_ID = uuid.uuid4().hex' 'if ctypes.CDLL(None).mkdir(b"once", 0o700): raise FileExistsError'
says out FileExistsError
says out "test_start.py:2"
starts 1 'TENANT = uuid.uuid4().hex' 'sim.redis.set(TENANT, 1)'
says out "No verdict"
says out "test_start.py:2"
