# The real libraries do what `choose` predicts for the code that it reads and prints.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_python
needs_node
needs_go
not_under_sanitizers

"$python" "$source_folder/tests/validation/printed_settings.py" "$lockstep" 102
