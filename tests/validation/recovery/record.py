#!/usr/bin/env python3
"""Enacts generated fault schedules on real Redis servers, and prints each with its outcomes as a line of JSON.

It needs root, for network namespaces. tests/scenario/recovery_test.cpp compares them with the simulator's.
"""
import argparse
import json
import random
import signal
import subprocess
import sys
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from hosts import Hosts
from schedules import CLIENTS, SHIFT_MAX, Json, schedule, seconds, servers_of
from servers import Servers

OUTAGE_MIN = 3.0  # a shorter time without a grant is no outage
SIGNALS = {"shutdown": signal.SIGTERM, "crash": signal.SIGKILL, "pause": signal.SIGSTOP}


def inject(fault: Json, start: float, hosts: Hosts, servers: Servers, partitions: threading.Lock) -> None:
    begin = start + seconds(fault["at"])
    for change, at in ((1, begin), (-1, begin + seconds(fault["for"]))):
        time.sleep(max(0.0, at - time.monotonic()))
        if "partition" in fault:
            with partitions:
                hosts.partition({"clients" if name in CLIENTS else name for name in fault["partition"][0]}, change)
            continue
        kind, = SIGNALS.keys() & fault.keys()
        if change > 0 or kind == "pause":
            servers.send(fault[kind], SIGNALS[kind] if change > 0 else signal.SIGCONT)
        else:
            servers.start(fault[kind])


def served_again(grants: list[float], end: float, shift: float) -> float | None:
    """The end of the last outage: 0 if there was none, and None if it lasts."""
    if not grants or end - grants[-1] > OUTAGE_MIN:
        return None
    ends = [later for earlier, later in zip(grants, grants[1:]) if later - earlier > OUTAGE_MIN]
    return round(ends[-1] - shift, 1) if ends else 0


def enact(scenario: Json, folder: Path) -> Json:
    hosts = Hosts([*servers_of(scenario), "clients"])
    servers = Servers(scenario, hosts, folder)
    servers.start_all()
    start, shift, partitions = time.monotonic(), random.uniform(0, SHIFT_MAX), threading.Lock()
    (folder / "origin").write_text(f"{time.time() + shift}\n")  # the schedule's time 0, for reading the logs
    with ThreadPoolExecutor() as pool:
        faults = [pool.submit(inject, one, start + shift, hosts, servers, partitions) for one in scenario["faults"]]
        seen = json.loads(subprocess.check_output(
            hosts.command("clients", [sys.executable, str(Path(__file__).with_name("clients.py"))]), text=True,
            input=json.dumps({"scenario": scenario, "addresses": hosts.addresses, "start": start, "shift": shift})))
        for fault in faults:
            fault.result()
    return {"failovers": servers.failovers(), "masters": servers.masters(), "held": seen["holder"] == "granted",
            "key": {"refused": "exists", "granted": "gone", "failed": "unknown"}[seen["checker"]],
            "served_again": served_again(seen["grants"], seconds(scenario["duration"]), shift)}


def enact_apart(number: int, folder: Path) -> Json:
    """All processes and namespaces of a run end with its first process."""
    folder.mkdir(parents=True)
    command = ["unshare", "--net", "--mount", "--pid", "--mount-proc", "--kill-child",
               sys.executable, __file__, str(number), "--enact-in", str(folder)]
    outcome: Json = json.loads(subprocess.check_output(command))
    print(f"{folder.name}: {outcome}", file=sys.stderr)
    return outcome


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("numbers", type=int, nargs="+", help="the schedules")
    parser.add_argument("--repeats", type=int, default=3, help="real runs of each")
    parser.add_argument("--jobs", type=int, default=60, help="runs at once; they mostly wait")
    parser.add_argument("--logs", type=Path, help="a new folder that keeps the servers' logs")
    parser.add_argument("--enact-in", type=Path, help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.enact_in:
        return print(json.dumps(enact(schedule(options.numbers[0]), options.enact_in)))
    version = subprocess.check_output(["redis-server", "--version"], text=True).split()[2].removeprefix("v=")
    with tempfile.TemporaryDirectory() as temporary, ThreadPoolExecutor(options.jobs) as pool:
        folder = (options.logs or Path(temporary)).resolve()
        runs = {number: [pool.submit(enact_apart, number, folder / f"{number}-{repeat}")
                         for repeat in range(options.repeats)] for number in options.numbers}
        for number, outcomes in runs.items():
            line = {"scenario": schedule(number), "redis": version, "outcomes": [one.result() for one in outcomes]}
            print(json.dumps(line, separators=(",", ":")), flush=True)


if __name__ == "__main__":
    main()
