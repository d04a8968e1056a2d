# The costs of experiments against their rows of acquires, and the files that carry them.
. "$(dirname "$0")/support.sh"
step python3 "$here/costs_oracle.py" "$lockstep" "$(quick_or_full 3 18)"

status 0 "$lockstep" list metrics
says out "grants per second"
status 2 "$lockstep" sweep costs.json --runs-csv costs.json
says err "--runs-csv would overwrite"
status 2 "$lockstep" sweep costs.json --with '/experiment/figures=[{"show": "fairness", "over": "time"}, "wait_distributon"]'
says err "/experiment/figures/0/show"
says err 'did you mean "wait_distribution"'
