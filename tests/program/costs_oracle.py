"""Usage: costs_oracle.py PROGRAM COUNT

The costs of generated experiments must equal what this script computes from their rows of acquires, and all files
must be the same for any split of the runs.
"""
import csv
import json
import math
import pathlib
import random
import subprocess
import sys

PROGRAM, COUNT = sys.argv[1], int(sys.argv[2])
LOCKS = [
    {"algorithm": {"name": "set-token", "ttl": "1s", "retry_count": 4, "backoff": {"base": "5ms", "cap": "80ms"}}},
    {"algorithm": {"name": "redlock", "ttl": "1s", "retry_count": "forever"}, "nodes": {"count": 3}},
    {"algorithm": "etcd-mutex", "nodes": {"service": "etcd", "count": 3}},
]
WORKLOADS = [
    {"count": 5, "lock": "L", "think": {"exponential": "100ms"}},
    {"rate": "20/s", "max_clients": 3, "lock": {"count": 4, "zipf": 1}},
    {"rate": "10/s", "max_clients": 40, "lock": "L"},
]
FAULTS = [[], [{"at": "6s", "crash": "n1"}], [{"rate": "20/min", "pause": "holder", "for": "1500ms"}]]
METRICS = ["throughput", "served.50ms", "wait.mean", "acquire_latency.p50", "acquire_latency.p99.5",
           "acquire_latency.max"]
FILES = ["out.csv", "out.svg", "out.html", "out.jsonl", "runs.csv", "acquires.csv"]
OUTPUTS = [word for name in FILES[:4] for word in ("--out", name)]
OUTPUTS += ["--runs-csv", FILES[4], "--acquires-csv", FILES[5]]
LENGTH, WARM_UP, RUNS = 8e9, 1e9, 23


def files_of(*arguments):
    done = subprocess.run([PROGRAM, *arguments, "--quiet"], capture_output=True, encoding="utf-8", check=False)
    assert done.returncode == 0, (arguments, done.stdout, done.stderr)
    return [pathlib.Path(name).read_bytes() for name in FILES if "--out" in arguments]


def rows_of(name, variant):
    with open(name, encoding="utf-8", newline="") as file:
        return [row for row in csv.DictReader(file) if row["variant"] == variant]


def costs_of(rows, runs):
    grants = sum(row["outcome"] == "granted" and int(row["end_ns"]) >= WARM_UP for row in rows)
    rows = [row for row in rows if row["outcome"] == "unfinished" or int(row["end_ns"]) >= WARM_UP]
    waits = sorted(int(row["wait_ns"]) for row in rows if row["outcome"] != "refused")
    decided = [row for row in rows if row["outcome"] in ("granted", "refused") or int(row["wait_ns"]) > 50e6]
    in_time = sum(row["outcome"] == "granted" and int(row["wait_ns"]) <= 50e6 for row in decided)
    ranks = [waits[math.ceil(share * len(waits)) - 1] for share in (0.5, 0.995)]
    throughput = grants / runs / (LENGTH - WARM_UP) * 1e9
    return [throughput, in_time / len(decided), sum(waits) / len(waits), *ranks, waits[-1]]


def check(seed):
    draw = random.Random(seed)
    scenario = {
        **LOCKS[seed % 3], "seed": seed, "duration": "8s", "warm_up": "1s", "faults": draw.choice(FAULTS),
        "populations": {"c": {**WORKLOADS[(seed + seed // 3) % 3], "hold": {"exponential": "30ms"}}},
        "experiment": {
            "runs": RUNS, "variants": {"near": {}, "far, far": {"/network/one_way_delay": "3ms"}}, "metrics": METRICS,
            "figures": [{"show": "wait.p90", "over": "time"}, "wait_distribution", "grants_per_client"],
        },
    }
    pathlib.Path("costs.json").write_text(json.dumps(scenario), encoding="utf-8")
    whole = files_of("sweep", "costs.json", "--jobs", "1", *OUTPUTS)
    outcomes = set()
    for line in map(json.loads, whole[3].splitlines()):
        rows = rows_of("acquires.csv", line["variant"])
        outcomes |= {row["outcome"] for row in rows}
        for name, found, expected in zip(METRICS, line["estimates"], costs_of(rows, RUNS)):
            error = 1 / 128 if ".p" in name else 1e-6
            assert math.isclose(found["pooled"]["value"], expected, rel_tol=error), (seed, found, expected)
        is_cut = any(row["outcome"] == "unfinished" for row in rows)
        assert line["estimates"][len(METRICS) - 1]["pooled"]["lower_bound"] == is_cut, seed
        for run in rows_of("runs.csv", line["variant"]):
            expected = costs_of([row for row in rows if row["run"] == run["run"]], 1)
            assert math.isclose(float(run["throughput"]), expected[0], abs_tol=1e-5), (seed, run)
            assert math.isclose(float(run["served.50ms"]), expected[1], abs_tol=1e-8), (seed, run)

    for journal in pathlib.Path().glob("*.journal"):
        journal.unlink()
    files_of("sweep", "costs.json", "--runs", "9", "--journal", "more.journal")
    assert files_of("sweep", "costs.json", "--journal", "more.journal", *OUTPUTS) == whole, seed
    for shard in "12":
        files_of("sweep", "costs.json", "--shard", shard + "/2", "--journal", shard + ".journal")
    assert files_of("merge", "2.journal", "1.journal", *OUTPUTS) == whole, seed
    return outcomes


assert set().union(*map(check, range(COUNT))) >= {"granted", "refused", "unfinished"}
