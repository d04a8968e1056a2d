# A real run that a release saved opens whole, beside today's simulation of its scenario. No server is needed.
. "$(dirname "$0")/released_support.sh"
viewer=$(dirname "$lockstep")/lockstep-viz

# violations_in FILE: the check and the time of each.
violations_in() { head -n 1 "$1" | grep -o '"check":"[a-z_]*","at_ns":[0-9]*' || true; }

for release in $(releases_with real); do
  enter "$release"
  for folder in real/*; do
    set -- "$folder/scenario.json" --real "$folder/real.jsonl"
    status 0 "$lockstep" export "$@" --out now.jsonl
    sed 1d now.jsonl >events
    sed 1d "$folder/real.jsonl" | diff - events >&2 || fail "$release: $folder has other events"
    [ "$(violations_in now.jsonl)" = "$(violations_in "$folder/real.jsonl")" ] ||
      fail "$release: $folder has other violations"
    violations_in now.jsonl >>violations
    status 0 "$lockstep" export "$@" --out now.svg
    says now.svg alice
    [ ! -x "$viewer" ] || status 0 "$viewer" "$@" --screenshot both.png
    status 0 "$lockstep" export "$folder/real.jsonl" --out alone.svg
    says alone.svg alice
    [ ! -x "$viewer" ] || status 0 "$viewer" "$folder/real.jsonl" --present --screenshot alone.png
  done
  says violations mutual_exclusion
done
