#!/usr/bin/env python3
"""Compares the simulated costs of redis-py's Lock with those on a real Redis. Run it on an idle machine.

usage: redis_py_costs.py LOCKSTEP [SECONDS]

The only input of the prediction is the time of an uncontended acquire, which is measured first.
The exit status is 1 if a throughput, median or p99 of the levels with think time is off by more than 15 %.
"""
import json
import math
import multiprocessing
import random
import socket
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

import redis

CLIENTS = 8
GROUPS = 6  # independent runs, each in a process and on a lock of its own
HOLD = (0.030, 0.070)
WARM_UP = 5.0
TOLERANCE = 0.15
# The mean think time in seconds, and whether the level is judged. The last two show what the gap between a release and
# the same client's next acquire does.
LEVELS = [(2.0, True), (0.25, True), (0.1, True), (0.0, False), (0.003, False)]
METRICS = ["throughput", "acquire_latency.p50", "acquire_latency.p99", "acquire_latency.p90"]
JUDGED = METRICS[:3]


def run_group(port: int, name: str, clients: int, think: float, seconds: float) -> list[tuple[float, float]]:
    """Returns the start and end of each acquire, in seconds from the start of the run."""
    acquires: list[tuple[float, float]] = []
    origin = time.perf_counter()

    def work(client: int) -> None:
        draws = random.Random(f"{name} {client}")
        lock = redis.Redis(host="127.0.0.1", port=port).lock(name, timeout=10)
        time.sleep(draws.uniform(0, 0.1))
        while time.perf_counter() - origin < seconds:
            if think > 0:
                time.sleep(draws.expovariate(1 / think))
            start = time.perf_counter()
            lock.acquire()
            acquires.append((start - origin, time.perf_counter() - origin))
            time.sleep(draws.uniform(*HOLD))
            lock.release()

    threads = [threading.Thread(target=work, args=(client,)) for client in range(clients)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    return acquires


def percentile(values: list[float], share: float) -> float:
    return sorted(values)[math.ceil(share * len(values)) - 1]


def measure(port: int, clients: int, think: float, seconds: float) -> dict[str, float]:
    with multiprocessing.Pool(GROUPS) as pool:
        names = [f"{clients} {think} {group}" for group in range(GROUPS)]
        runs = pool.starmap(run_group, [(port, name, clients, think, seconds) for name in names])
    acquires = [one for run in runs for one in run]
    waits = [(min(end, seconds) - start) * 1e9 for start, end in acquires if WARM_UP <= start < seconds]
    grants = sum(WARM_UP <= end < seconds for _, end in acquires)
    found = {f"acquire_latency.p{percent}": percentile(waits, percent / 100) for percent in (50, 90, 99)}
    return {"throughput": grants / GROUPS / (seconds - WARM_UP), **found}


def predict(lockstep: str, folder: Path, alone: dict[str, float], think: float, seconds: float) -> dict[str, float]:
    median, p99 = (f"{alone[name] / 2:.0f}ns" for name in ("acquire_latency.p50", "acquire_latency.p99"))
    clients: dict[str, object] = {"count": CLIENTS, "lock": "L", "hold": {"uniform": [f"{end}s" for end in HOLD]},
                                  "starts": {"uniform": ["0s", "100ms"]}}
    if think > 0:
        clients["think"] = {"exponential": f"{think}s"}
    file = folder / "prediction.json"
    file.write_text(json.dumps({
        "duration": f"{seconds}s", "warm_up": f"{WARM_UP}s", "algorithm": {"name": "redis-py-lock", "ttl": "10s"},
        "network": {"one_way_delay": {"lognormal": {"median": median, "p99": p99}}}, "populations": {"client": clients},
        "experiment": {"runs": 100, "metrics": METRICS}}))
    printed = subprocess.check_output([lockstep, "sweep", str(file), "--json"], text=True)
    return {one["text"]: one["pooled"]["value"] for one in json.loads(printed.splitlines()[0])["estimates"]}


def words(metric: str, value: float) -> str:
    return f"{value:.1f}/s" if metric == "throughput" else f"{value / 1e6:.4g} ms"


def compare(lockstep: str, folder: Path, port: int, seconds: float) -> bool:
    alone = measure(port, 1, 0.25, 30)
    predictions = [predict(lockstep, folder, alone, think, seconds) for think, _ in LEVELS]
    print(f"redis-py {redis.__version__}; an uncontended acquire takes {words('', alone['acquire_latency.p50'])}.")
    print("Predicted / measured:\n| think | " + " | ".join(METRICS) + " |")
    agrees = True
    for (think, is_judged), predicted in zip(LEVELS, predictions):
        real = measure(port, CLIENTS, think, seconds)
        cells = [f"{words(name, predicted[name])} / {words(name, real[name])}" for name in METRICS]
        off = [name for name in JUDGED if is_judged and abs(predicted[name] / real[name] - 1) > TOLERANCE]
        print(f"| {think * 1000:g} ms | {' | '.join(cells)} |", *(f"{name} is off." for name in off), flush=True)
        agrees = agrees and not off
    return agrees


def main() -> int:
    with socket.create_server(("127.0.0.1", 0)) as probe:
        port = probe.getsockname()[1]
    with tempfile.TemporaryDirectory() as folder:
        command = ["redis-server", "--bind", "127.0.0.1", "--port", str(port), "--save", "", "--dir", folder]
        with subprocess.Popen(command, stdout=subprocess.PIPE) as server:
            assert server.stdout is not None
            try:
                if not any(b"Ready to accept" in line for line in server.stdout):
                    sys.exit("redis-server did not start")
                return 0 if compare(sys.argv[1], Path(folder), port, float(sys.argv[2]) if sys.argv[2:] else 90) else 1
            finally:
                server.terminate()


if __name__ == "__main__":
    sys.exit(main())
