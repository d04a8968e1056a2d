# In examples/python/postgres, each broken worker fails and all else passes.
# shellcheck disable=SC2086 # $pytest is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_packages
needs_postgres
rm -rf .lockstep
status 1 $pytest -p pytest_django.plugin -rfp "$python_examples/postgres"
[ "$(grep -c '^The final check fails' out)" -eq 5 ] || fail "expected five failed checks: $(cat out)"
[ "$(grep -c '^PASSED.*\(\[fixed\]\|test_packages\)' out)" -eq 7 ] || fail "expected seven passes: $(cat out)"
