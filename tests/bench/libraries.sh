#!/usr/bin/env bash
# Usage: tests/bench/libraries.sh [PATTERN] [OPTION...]
#
# Searches docs/examples/two-workers.json with each real library of examples/*/libraries/setups.tsv whose name matches
# PATTERN, and prints a Markdown table of speed and coverage. The options go to `lockstep explore`. Install the libraries
# first, as each language's page says.
set -euo pipefail
root=$(dirname "$(readlink -f "$0")")/../..
lockstep=${LOCKSTEP:-$root/build/bin/lockstep}
pattern=${1:-.}
[ $# -eq 0 ] || shift
page=$(mktemp)
trap 'rm -f "$page"' EXIT
TIMEFORMAT='%R %U %S'

# The first group of a regular expression in the verdict; empty: it has none.
part() { sed -nE "s/.*$1.*/\\1/p" <<<"$verdict"; }

echo '| Library | Runs | Runs per CPU-second | Races | Pauses, crashes, partitions | All single faults: time to complete | Own causes |'
echo '| --- | ---: | ---: | --- | --- | ---: | ---: |'
for table in "$root"/examples/*/libraries/setups.tsv; do
  cd "$(dirname "$table")"
  tail -n +2 "$table" | while IFS=$'\t' read -r name command; do
    [[ $name =~ $pattern ]] || continue
    "$lockstep" run "$root/docs/examples/two-workers.json" --lock-command "$command" >"$page" </dev/null || true # may compile
    # With `exec`, the child is Lockstep's own, so its CPU time is counted.
    read -r real user system < <({ time "$lockstep" explore "$root/docs/examples/two-workers.json" --max-faults 1 \
      --lock-command "exec $command" "$@" >"$page" 2>&1 </dev/null || true; } 2>&1)
    verdict=$(sed -n '2,/^$/p' "$page" | tr -s ' \n' ' ')
    common=$(part "partitions, at the scenario's timing: ([^,.]*)")
    runs=$(sed -E "s/Single pauses[^.]*\\.//; s/([0-9]) ([0-9]{3})/\\1\\2/g" <<<"$verdict" |
      { grep -oE '[0-9]+ runs' || true; } | awk '{ sum += $1 } END { print sum + 0 }')
    rest=$(part 'would take about ([0-9]+ [a-z]+) more')
    own=$(part ' ([0-9]+) causes? of its own')
    awk -v name="$name" -v runs="$runs" -v cpu="$user + $system" -v races="$(part 'Races: ([^,.]*)')" \
      -v common="${common:-$(part 'from this menu: ([^,.]*)')}" -v whole="${rest:+$rest more}" -v real="$real" -v own="${own:-0}" 'BEGIN {
        split(cpu, times, " [+] ")
        printf "| %s | %d | %.0f | %s | %s | %s | %d |\n", name, runs, runs / (times[1] + times[2]), races, common,
          whole == "" ? sprintf("%.0f s", real) : whole, own
      }'
  done
done
