#!/usr/bin/env bash
# Usage: tests/bench/libraries.sh [PATTERN] [OPTION...]
#
# Searches docs/examples/two-workers.json with each real library of examples/*/libraries/setups.tsv whose name matches
# PATTERN, and prints a Markdown table of speed and coverage. The options go to `lockstep explore`. Install the libraries
# first, as each language's page says. Needs an idle machine. With PAGES=FOLDER, each search's report is kept there.
set -euo pipefail
root=$(dirname "$(readlink -f "$0")")/../..
lockstep=${LOCKSTEP:-$root/build/bin/lockstep}
pattern=${1:-.}
[ $# -eq 0 ] || shift
page=$(mktemp)
trap 'rm -f "$page"' EXIT

# Of the whole machine, since a child's own children are not waited for.
cpu_ticks() { awk '$1 == "cpu" { print $2 + $3 + $4 }' /proc/stat; }

# The first group of a regular expression in the verdict; empty: it has none.
part() { sed -nE "s/.*$1.*/\\1/p" <<<"$verdict"; }

echo '| Library | Runs | Runs per CPU-second | Races | Pauses, crashes, partitions | All single faults: time to complete | Broken obligations |'
echo '| --- | ---: | ---: | --- | --- | ---: | ---: |'
for table in "$root"/examples/*/libraries/setups.tsv; do
  cd "$(dirname "$table")"
  tail -n +2 "$table" | while IFS=$'\t' read -r name command; do
    [[ $name =~ $pattern ]] || continue
    "$lockstep" run "$root/docs/examples/two-workers.json" --lock-command "$command" >"$page" </dev/null || true # may compile
    ticks=$(cpu_ticks) began=$SECONDS
    "$lockstep" explore "$root/docs/examples/two-workers.json" --max-faults 1 --lock-command "$command" --details "$@" \
      >"$page" 2>&1 </dev/null || true
    ticks=$(($(cpu_ticks) - ticks)) real=$((SECONDS - began))
    [ -z "${PAGES:-}" ] || cp "$page" "$PAGES/${name//[^[:alnum:]]/-}.txt"
    verdict=$(sed -n '2,/^$/p; /^Searched/,/^$/p' "$page" | tr -s ' \n' ' ')
    common=$(part "partitions at the scenario's timing: ([^,.]*)")
    runs=$(sed -E "s/Single pauses[^.]*\\.//; s/([0-9]) ([0-9]{3})/\\1\\2/g" <<<"$verdict" |
      { grep -oE '[0-9]+ runs' || true; } | awk '{ sum += $1 } END { print sum + 0 }')
    rest=$(part 'would take a[a-z ]+ ([0-9]+ [a-z]+) more')
    own=$(part 'breaks [a-z0-9]+ obligations?: ([^.]*)')
    awk -v name="$name" -v runs="$runs" -v cpu="$ticks" -v hz="$(getconf CLK_TCK)" -v races="$(part 'Races: ([^,.]*)')" \
      -v common="${common:-$(part 'from this menu: ([^,.]*)')}" -v whole="${rest:+$rest more}" -v real="$real" -v own="${own:-none}" 'BEGIN {
        printf "| %s | %d | %.0f | %s | %s | %s | %s |\n", name, runs, runs * hz / cpu, races, common,
          whole == "" ? sprintf("%.0f s", real) : whole, own
      }'
  done
done
