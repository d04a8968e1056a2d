# A release's experiments meet their expectations, and their journals give the figures that the release reported.
. "$(dirname "$0")/released_support.sh"

for release in $(releases_with experiments); do
  enter "$release"
  for file in experiments/*.json; do
    name=experiment-runs/$(basename "$file" .json)
    cp "$name.jsonl" before.jsonl
    status 0 "$lockstep" merge "$name.jsonl" --strict --out now.csv
    same_figures "$name.csv"
    status 0 "$lockstep" sweep "$file" --journal "$name.jsonl" --out now.csv
    says out "stored results of version"
    same_figures "$name.csv"
    cmp "$name.jsonl" before.jsonl || fail "$release: $name.jsonl was changed"
  done
  is_quick || status 0 "$lockstep" sweep experiments --strict
  # The test of released scenarios sees that the exceptions open, and fail.
  awk -v release="$release" '$1 == release {print $2}' "$released/exceptions.txt" |
    while read -r name; do rm -f scenarios/*/"$name".json; done
  is_quick || status 0 "$lockstep" run scenarios --strict
done
