# No output of any command replaces one of the user's files.
. "$(dirname "$0")/support.sh"
step python3 "$here/outputs_oracle.py" "$lockstep" "$source_folder" "$(quick_or_full 1 4)"
cat log
