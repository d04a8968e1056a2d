# In examples/python/application, each broken worker fails and each fixed one passes.
# shellcheck disable=SC2086 # $pytest is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_pytest
rm -rf .lockstep
status 1 $pytest -rfp "$python_examples/application"
[ "$(grep -c '^The final check fails' out)" -eq 6 ] || fail "expected six failed checks: $(cat out)"
[ "$(grep -c '^PASSED.*\[fixed\]' out)" -eq 6 ] || fail "expected six fixed workers to pass: $(cat out)"
