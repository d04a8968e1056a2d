# The published packages of tests/corpus/README.md get their verdicts with default options. It needs PyPI and npm.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_node
needs_pytest
needs_postgres
not_under_sanitizers

"$python" "$source_folder/tests/corpus/run.py" --work .
