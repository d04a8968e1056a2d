# A journal of any release gives the figures that the release reported. Only adding runs to it is refused.
. "$(dirname "$0")/released_support.sh"

for release in $releases; do
  enter "$release"
  # The scenario's prose and expectations may have changed since.
  sed -i 's/"\(title\|exercise\|answer\)": "/&New /; s/"== 2"/">= 2"/' gc-pause.json gc-pauses.json
  [ "$release" != 2f03d8b ] || sed -i 's/"title":/"exercise": "New", &/' gc-pauses.json
  while read -r name options; do
    status 0 "$lockstep" merge "$name.jsonl" --out now.csv --out now.html --out now.jsonl
    for report in out now.html now.jsonl; do says $report "stored results of version"; done
    same_figures "$name.csv"
    # shellcheck disable=SC2086 # a list of words
    status 0 "$lockstep" sweep $options --journal "$name.jsonl" --out now.csv
    same_figures "$name.csv"
    cmp "$name.jsonl" "$released/$release/$name.jsonl" || fail "$release: $name.jsonl was changed"
  done <sweeps.txt

  status 0 "$lockstep" merge shard-1.jsonl shard-2.jsonl --journal both.jsonl
  status 0 "$lockstep" merge both.jsonl --out now.csv
  same_figures grid.csv
  status 2 "$lockstep" merge shard-1.jsonl --partial
  says out "Incomplete"

  status 2 "$lockstep" sweep gc-pause.json --runs 6 --until 83s --journal numbers.jsonl
  says err "cannot be added"
  cmp numbers.jsonl "$released/$release/numbers.jsonl" || fail "$release: a refused journal was changed"

  rm gc-pause.json
  status 0 "$lockstep" merge numbers.jsonl --out now.csv
  same_figures numbers.csv
done

status 2 "$lockstep" merge "$released/2f03d8b/shard-1.jsonl" "$released/83a18df/shard-2.jsonl"
says err "are from different sweeps"

# Today's journals also outlive their files of measurements.
status 0 "$lockstep" sweep measured.json --runs 20 --vary /algorithm/ttl=1s,5s --journal own.jsonl --out own.csv
rm durations.csv
status 0 "$lockstep" merge own.jsonl --out now.csv
says out "A file of measurements has changed"
same_figures own.csv
status 2 "$lockstep" merge "$released/83a18df/measured.jsonl"
says err "Restore it"
