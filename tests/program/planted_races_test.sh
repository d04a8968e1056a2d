# The report shows the planted race of a generated worker: for each service, kind of failure and fault.
# shellcheck disable=SC2086 # $pytest is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_packages
needs_postgres
rm -rf .lockstep
step env LOCKSTEP_PLANTED="$(seq 0 17)" $pytest "$source_folder/tests/application/services/test_planted_races.py"
