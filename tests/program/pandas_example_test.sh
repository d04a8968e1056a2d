# The guide's pandas example reads the rows of acquires, and finds the percentile that the sweep printed.
. "$(dirname "$0")/support.sh"
python=$source_folder/build/venv/long/bin/python3
"$python" -c 'import pandas' 2>/dev/null || exit 77
step "$lockstep" sweep "$source_folder/experiments/leader-failure.json" --runs 3 --estimate acquire_latency.p99 \
  --acquires-csv acquires.csv --out points.jsonl
# shellcheck disable=SC2016 # the fences of a code block
sed -n '/^```python$/,/^```$/p' "$source_folder/docs/guides/experiments.md" | sed '/^```/d' >example.py
cat >>example.py <<'CHECK'
import json
points = [json.loads(line) for line in open("points.jsonl")]
assert len(points) == len(p99) == 2
for point in points:
    pooled, = [one["pooled"]["value"] for one in point["estimates"] if one["text"] == "acquire_latency.p99"]
    assert abs(p99[point["variant"]] * 1e6 / pooled - 1) < 0.02, (point["variant"], p99, pooled)
CHECK
step "$python" example.py
