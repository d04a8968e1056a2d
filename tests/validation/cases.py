"""The cases of the validation table: each cause that the search finds, on both sides of its threshold."""
import copy
import json
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Any

Json = dict[str, Any]

SEEDS = 20
STEPS_PER_UNIT = 10  # of a second, or of the factor of a slowdown
MARGIN = 3  # steps from the threshold
RESTART = 15  # steps that a server other than Redis and its clients may take to come back
RECONNECT = 10  # steps until a SYN is repeated after a partition, which the simulated network has only with `handshake`


@dataclass
class Case:
    port: str
    cause: str
    side: str  # "failing" or "safe"
    key: str  # of the fault, whose value is on this side of the threshold; empty: there is no such value
    file: str
    predicted: list[str]


def json_lines(lockstep: Path, *arguments: object) -> list[Json]:
    done = subprocess.run([str(lockstep), *map(str, arguments), "--json"], capture_output=True, text=True)
    if done.returncode > 1:
        raise RuntimeError(done.stderr)
    return [json.loads(line) for line in done.stdout.splitlines()]


def violated(result: Json) -> list[str]:
    return [check for check, count in result["violations"].items() if count]


def with_value(scenario: Json, key: str, step: int) -> Json:
    changed = copy.deepcopy(scenario)
    fault = changed["faults"][0]
    if "restart" in fault:
        fault["crash"] = fault.pop("restart")
    fault[key] = step / STEPS_PER_UNIT if key == "times" else f"{step / STEPS_PER_UNIT:g}s"
    return changed


def steps_of(value: object) -> float:
    text = str(value)
    unit = next((factor for suffix, factor in (("us", 1e-6), ("ms", 1e-3)) if text.endswith(suffix)), 1)
    return float(text.rstrip("ums")) * unit * STEPS_PER_UNIT


def sides_of(lockstep: Path, scenario: Json, check: str, scratch: Path) -> tuple[str, int | None, int | None]:
    """The fault's key, and its values on the failing and the safe side of the threshold nearest to the scenario's.

    Around each, every seed violates the same checks.
    """
    fault = scenario["faults"][0]
    key = next((name for name in ("by", "times") if name in fault), "for")
    given = steps_of(fault.get(key, 0 if "restart" in fault else scenario["duration"]))
    steps = range(STEPS_PER_UNIT if key == "times" else 1, round(max(given + 40, steps_of(scenario["duration"]) / 2)))
    values = [with_value(scenario, key, step)["faults"][0][key] for step in steps]
    scratch.write_text(json.dumps(with_value(scenario, key, steps[0])))
    points = json_lines(lockstep, "sweep", scratch, "--runs", SEEDS, "--vary",
                        f"/faults/0/{key}=" + ",".join(map(str, values)))
    # Whether leases overlap as well is a race of its own, and few libraries tell.
    counts = {step: {name: found["runs"] for name, found in point["checks"].items()
                     if found["runs"] and name not in ("lease_overlap", "any", "data")}
              for step, point in zip(steps, points)}
    restarts = any(fault.get(kind) in ("zk", "etcd", "db") for kind in ("crash", "restart", "power_loss"))
    later = RESTART if restarts else RECONNECT if "partition" in fault and check == "stuck_lock" else MARGIN

    def is_steady(step: int) -> bool:
        around = range(step - MARGIN, step + 1 + later)
        return set(counts[step].values()) <= {SEEDS} and all(counts.get(one, counts[step]) == counts[step]
                                                             for one in around)

    steady = [step for step in steps if is_steady(step)]

    def nearest(to: float, fails: bool) -> int | None:
        fitting = sorted((abs(step - to), step) for step in steady if (check in counts[step]) == fails)
        return fitting[0][1] if fitting else None

    safe = nearest(given, False)
    return key, nearest(given if safe is None else safe, True), safe


def cases_of_cause(lockstep: Path, port: str, file: Path, folder: Path) -> list[Case]:
    """`file` is called PORT.CHECK.CAUSE.json."""
    _, check, cause = file.stem.split(".")
    scenario = json.loads(file.read_text())
    scenario.pop("expect", None)
    sides: list[tuple[str, Json, str]] = [("failing", scenario, "")]
    if scenario.get("faults") and not {"drift", "suspend", "slow_script"} & scenario["faults"][0].keys():
        key, failing, safe = sides_of(lockstep, scenario, check, folder / "scratch.json")
        if failing is not None:
            sides[0] = ("failing", with_value(scenario, key, failing), key)
        if safe is not None:
            sides.append(("safe", with_value(scenario, key, safe), key))
        else:
            sides.append(("safe", {**scenario, "faults": []}, ""))
    cases = []
    for side, content, varied in sides:
        path = folder / f"{file.stem}.{side}.json"
        path.write_text(json.dumps(content, indent=1))
        predicted = violated(json_lines(lockstep, "run", path)[0])
        cases.append(Case(port, f"{check}.{cause}", side, varied, str(path), predicted))
    return cases


def cases_of_port(lockstep: Path, port: str, folder: Path) -> list[Case]:
    scenarios = Path(__file__).parent / "scenarios"
    found = json_lines(lockstep, "explore", scenarios / f"{port}.json", "--max-faults", 1, "--budget", "10min",
                       "--out", folder / "found" / port)
    files = [Path(cause["file"]) for cause in found if cause.get("file")] + sorted(scenarios.glob(f"{port}.*.json"))
    return [case for file in files for case in cases_of_cause(lockstep, port, file, folder)]
