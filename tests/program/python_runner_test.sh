# pytest reports what the search found: in subtests, under xdist, with reruns, and in replays. Warnings fail nothing.
# shellcheck disable=SC2086 # $pytest is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_packages
rm -rf .lockstep
cp "$source_folder"/tests/application/runner/*.py "$source_folder"/tests/application/site-packages/*.py .
mkdir -p site-packages
mv mail_fake.py site-packages
printf '[pytest]\npythonpath = site-packages\n' >pytest.ini
# Longer than the address of a Unix socket may be.
TMPDIR=$PWD/$(printf '%0120d' 0)
export TMPDIR
mkdir -p "$TMPDIR"
plugins="-p xdist.plugin -p pytest_rerunfailures -p pytest_check.plugin"
export PYTEST_ADDOPTS="$plugins"

status 1 $pytest -n 2 --reruns 1 -W error::pytest.PytestWarning -rfp
for name in search_in_a_subtest subtest_in_the_check soft_assertion key_that_is_not_utf8 very_long_ttl; do
  grep -q "FAILED.*::test_$name" out || fail "test_$name has not failed: $(cat out)"
done
[ "$(grep -c '^PASSED' out)" -eq 1 ] || fail "expected only test_warnings to pass: $(cat out)"
says out "PASSED test_warnings.py"
warns_as_marked() {
  grep -n '# warns' "$1" | cut -d : -f 1 >expected
  sed -n "s/.*$1:\([0-9]*\): PytestWarning.*/\1/p" out | sort -n | diff expected - >&2 || fail "other lines of $1 warn"
}
warns_as_marked test_warnings.py

[ "$(find .lockstep -name '*.json' | wc -l)" -eq 5 ] || fail "expected five saved failures"
for saved in .lockstep/key*.json .lockstep/very*.json .lockstep/search*.json; do
  status 1 $pytest "--lockstep-replay=$saved"
  says out "Replay    pytest --lockstep-replay=$saved"
done
sed 's/long_ttl/& #2/' .lockstep/very*.json >second.json
status 1 $pytest --lockstep-replay=second.json
says out "no longer makes the search"

status 1 env PYTEST_ADDOPTS= $pytest doubts.py
for text in "1 failed, 2 passed" "No verdict: doubts.py:" "the final check failed and only held later"; do says out "$text"; done
warns_as_marked doubts.py
