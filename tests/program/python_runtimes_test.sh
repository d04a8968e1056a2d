# The adapter on the oldest and the newest supported Python. The other tests use Debian's.
# shellcheck disable=SC2086 # $pytest is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
echo '[pytest]' >pytest.ini
tests=$source_folder/tests/application

for runtime in oldest newest; do
  needs_runtime $runtime
  version=$("$python" -c 'import sys; print("%d.%d" % sys.version_info[:2])')
  says "$source_folder/docs/reference/adapters.md" " $version"
  step "$python" -m unittest discover -s "$source_folder/adapters/python/tests"
  renews_and_releases "$python '$python_examples/redis_asyncio_lock.py'"

  rm -rf .lockstep
  tutorial_block python 1 >billing.py
  tutorial_block python 2 >test_billing.py
  status 1 $pytest test_billing.py
  says out "bill_all-1 crashes before LPOP orders"
  if [ -n "${LOCKSTEP_EXHAUSTIVE:-}" ]; then
    step env LOCKSTEP_SEEDS=1 $pytest "$tests"
  else
    step $pytest "$tests/test_runtime.py" "$tests/test_inspection.py" -k 'standard or lack or timeout or innocent or shared'
  fi
done
