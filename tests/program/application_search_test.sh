# tests/application: each kind of finding and refusal, and the search against an enumeration.
# shellcheck disable=SC2086 # $pytest is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_pytest
rm -rf .lockstep
export LOCKSTEP_SEEDS=2
step $pytest "$source_folder/tests/application"
