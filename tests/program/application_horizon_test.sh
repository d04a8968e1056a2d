# Queues with leases of generated lengths get the right verdicts with default options.
# shellcheck disable=SC2086 # $pytest is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_pytest
rm -rf .lockstep
step env LOCKSTEP_COSTLY=1 $pytest "$source_folder/tests/application/test_horizon.py" \
  "$source_folder/tests/application/test_recovery.py"
