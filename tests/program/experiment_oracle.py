"""Usage: experiment_oracle.py PROGRAM SOURCE_FOLDER COUNT

Each cell of a generated experiment must equal a plain sweep of a scenario that this script builds by itself.
"""
import copy
import itertools
import json
import pathlib
import random
import shlex
import subprocess
import sys

PROGRAM, SOURCE, COUNT = sys.argv[1], pathlib.Path(sys.argv[2]), int(sys.argv[3])
BASE = {
    "duration": "20s",
    "nodes": {"count": 3},
    "network": {"one_way_delay": {"uniform": ["1ms", "3ms"]}},
    "algorithm": {"name": "redlock", "ttl": "2s", "drift_factor": 0.02, "retry_delay": "300ms"},
    "storage": {"name": "disk"},
    "populations": {"worker": {"count": 2, "lock": "job", "think": "1s", "hold": "1s", "read_modify_write": "disk"}},
    "faults": [{"rate": "6/min", "pause": "worker", "for": "3s"}],
}
LACKS = {"setnx": ["ttl", "drift_factor"], "set-token": ["drift_factor"], "redlock": []}
OVERRIDES = {
    "/algorithm/name": list(LACKS), "/nodes/count": [1, 5], "/algorithm/fencing": [True], "/faults": [[]],
    "/network/loss": [0.02],
}
PARAMETERS = {
    "/algorithm/ttl": ["1500ms", "4s"], "/faults/0/for": ["5s", "1s"], "/algorithm/drift_factor": [0, 0.1],
    "/populations/worker/count": [2, 3], "/network/loss": [0, 0.05],
}
NAMES = ["plain", "it's; \"odd\"", "-dash", "замок <b>", "12"]


def lines_of(*arguments):
    done = subprocess.run([PROGRAM, *arguments], capture_output=True, encoding="utf-8")
    assert done.returncode == 0, (arguments, done.stdout, done.stderr)
    return [json.loads(line) for line in done.stdout.splitlines()]


def assign(scenario, pointer, value):
    *path, key = pointer[1:].split("/")
    for step in path:
        scenario = scenario[int(step) if step.isdigit() else step]
    scenario[key] = copy.deepcopy(value)


def cells_of(base, variants, parameters):
    for name, overrides in variants.items():
        lacking = LACKS[overrides.get("/algorithm/name", "redlock")]
        absent = {*overrides, *("/algorithm/" + key for key in lacking)}
        if "/faults" in overrides:
            absent.add("/faults/0/for")
        for values in itertools.product(*([None] if key in absent else parameters[key] for key in parameters)):
            scenario = copy.deepcopy(base)
            for pointer, value in [*overrides.items(), *zip(parameters, values)]:
                if value is not None:
                    assign(scenario, pointer, value)
            for key in lacking:
                del scenario["algorithm"][key]
            yield name, dict(zip(parameters, values)), scenario


def numbers_of(line):
    checks = {name: (check["runs"], check["per_run"]) for name, check in line["checks"].items()}
    return line["digest"], line["runs"], line["estimates"], checks


def check_generated(seed):
    draw = random.Random(seed)
    base = {**BASE, "seed": draw.randrange(1000)}
    variants = {name: {key: draw.choice(OVERRIDES[key]) for key in draw.sample(list(OVERRIDES), draw.randint(1, 3))}
                for name in draw.sample(NAMES, draw.randint(1, 3))}
    variants["base"] = {}
    parameters = {key: PARAMETERS[key] for key in draw.sample(list(PARAMETERS), seed % 3)}
    experiment = {"runs": 12, "variants": variants, "parameters": parameters, "metrics": ["availability"]}
    pathlib.Path("whole.json").write_text(json.dumps({**base, "experiment": experiment}))
    found = lines_of("sweep", "whole.json", "--json")
    cells = list(cells_of(base, variants, parameters))
    assert [(line["variant"], line["values"]) for line in found] == [cell[:2] for cell in cells], seed
    replays = 0
    for line, (_, _, scenario) in zip(found, cells):
        pathlib.Path("cell.json").write_text(json.dumps(scenario))
        alone, = lines_of("sweep", "cell.json", "--json", "--runs", "12", "--estimate", "availability")
        assert numbers_of(line) == numbers_of(alone), (seed, line["point"])
        for example in line["checks"]["any"]["examples"][:1]:
            replayed, = lines_of(*shlex.split(example["command"])[1:], "--json")
            direct, = lines_of("run", "cell.json", "--seed", str(example["seed"]), "--json")
            assert replayed["digest"] == direct["digest"] and replayed["violations"], (seed, example)
            replays += 1

    for journal in pathlib.Path().glob("*.journal"):
        journal.unlink()
    for shard in "123":
        lines_of("sweep", "whole.json", "--quiet", "--shard", shard + "/3", "--journal", shard + ".journal")
    assert lines_of("merge", "1.journal", "2.journal", "3.journal", "--json") == found, seed
    lines_of("sweep", "whole.json", "--json", "--runs", "5", "--variant", "base", "--journal", "part.journal")
    assert lines_of("sweep", "whole.json", "--json", "--journal", "part.journal") == found, seed
    return len(cells), replays, sum(None in cell[1].values() for cell in cells)


def check_drift():
    """Alice leaves at TTL * (1 - factor) - 2 ms. A fast server expires her key at TTL / (1 + drift)."""
    ttl, constant, longest_retry, delays = 10, 0.002, 0.15, 0.02
    kinds = set()
    for line in lines_of("sweep", str(SOURCE / "experiments/drift-allowance.json"), "--json", "--runs", "40"):
        factor, ppm = line["values"].values()
        window = ttl * (1 - factor) - constant - ttl / (1 + ppm / 1e6)
        check = line["checks"]["mutual_exclusion"]
        assert check["exercised"] and (check["runs"] > 0) == (window > 0), (factor, ppm, window)
        assert window < longest_retry + delays or check["runs"] == line["runs"], (factor, ppm, window)
        kinds.add((window > 0, window > longest_retry + delays))
    assert len(kinds) == 3


totals = [sum(column) for column in zip(*map(check_generated, range(COUNT)))]
print("%d cells, %d replays, %d cells with a parameter that does not apply" % tuple(totals))
assert all(totals)
check_drift()
