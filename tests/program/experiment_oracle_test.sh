# Generated experiments against separate sweeps, and the drift experiment against a formula.
. "$(dirname "$0")/support.sh"
command -v python3 >/dev/null || exit 77
python3 "$here/experiment_oracle.py" "$lockstep" "$source_folder" "$(quick_or_full 6 90)"
