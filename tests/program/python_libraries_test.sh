# Published packages at their newest versions give in a process the results that they give outside Lockstep.
# shellcheck disable=SC2086 # $pytest is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
command -v redis-server >/dev/null || exit 77
cp "$source_folder"/tests/application/packages/*.py .
echo '[pytest]' >pytest.ini

needs_packages
step "$python" outside.py
step $pytest test_packages.py
