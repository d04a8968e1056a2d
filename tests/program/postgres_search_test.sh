# The search over SQL against Hermitage's table and against the unreduced search, and its digest under load.
# shellcheck disable=SC2086 # $pytest is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_packages
needs_postgres
rm -rf .lockstep reduced unreduced
mkdir reduced unreduced
services=$source_folder/tests/application/services

step $pytest "$services/test_isolation.py" "$services/test_windows.py::test_each_window"

for case in races:5 crashes:1; do
  export LOCKSTEP_SEEDS="${case#*:}"
  step env LOCKSTEP_OUTCOMES=reduced $pytest "$services/test_sql_reach.py" -k "${case%:*}"
  step env LOCKSTEP_OUTCOMES=unreduced LOCKSTEP_SQL_UNREDUCED=1 $pytest "$services/test_sql_reach.py" -k "${case%:*}"
done
step diff -r reduced unreduced

for binaries in "" "$newest_postgres"; do
  for jobs in 1 6; do
    status 0 env LOCKSTEP_POSTGRES="$binaries" $pytest "$services/test_server.py::test_digest" -s --lockstep-jobs $jobs
    grep -o 'digest [0-9a-f]\+' out | tee "digest-$jobs" | grep .
  done
  cmp digest-1 digest-6
done
