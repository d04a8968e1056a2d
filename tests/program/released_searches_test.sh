# The journals of a release's searches merge, with the runs and violations that it reported. Its counterexamples are
# replayed and explained. released_scenarios_test.sh checks their expectations.
. "$(dirname "$0")/released_support.sh"

checks_in() { grep -o '"checks":\[[^]]*' "$1" | cut -d '[' -f 2 | tr , '\n' | sort -u; }

for release in $(releases_with searches | sample 10); do
  enter "$release"
  sample 7 <searches.txt >tried
  while read -r name _; do
    violated=0
    [ ! -s "searches/$name.causes" ] || violated=1
    status $violated "$lockstep" explore --merge "searches/$name-2.jsonl" "searches/$name-1.jsonl" --json \
      --out "found/$name"
    grep -o 'complete, [0-9 ]* runs' "searches/$name.coverage" >coverage
    while read -r line; do says err "$line"; done <coverage
    checks_in out >now
    checks_in "searches/$name.causes" | comm -23 - now >lost
    is_empty lost
    [ $violated -eq 0 ] || status 0 "$lockstep" run "found/$name"
  done <tried

  status 1 "$lockstep" explore --merge searches/redlock-1.jsonl
  says out "50 %"
  status 2 "$lockstep" explore --merge searches/redlock-1.jsonl searches/pairs-2.jsonl
  says err "is of another search"

  status 1 "$lockstep" explore two-workers.json --faults pause --out counterexamples/redlock --first --details
  says out "still fails  counterexamples/redlock/two-workers."
  status 0 "$lockstep" explain counterexamples/lua/two-workers.mutual_exclusion.paused_past_expiry.json \
    --timing "$(quick_or_full fixed free)"
  says out alice
done
