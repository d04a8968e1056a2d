"""Runs the cases of tests/corpus/README.md with the program in LOCKSTEP_PROGRAM, and checks their verdicts."""
import argparse
import json
import os
import re
import shutil
import subprocess
import sys
import time
from pathlib import Path

from cases import SEARCHES, Failure, Search
from cpu_time import CpuClock
from installation import SOURCE, prepare

PASS = re.compile(r"No failure in (\d+) runs?")


def judge(expected: Failure | None, status: int, output: str, folder: Path) -> tuple[bool, str]:
    """Whether the verdict is the expected one, and what it is."""
    if status == 0 and (passed := PASS.search(output)):
        return expected is None, f"passes in {passed[1]} runs"
    files = list(folder.glob(".lockstep/*.json"))
    if status != 1 or len(files) != 1:
        return False, "has no verdict"
    saved = json.loads(files[0].read_text())
    reason = " ".join([saved["run"]["headline"], *saved["run"]["schedule"]])
    faults = ", ".join(fault["kind"] for fault in saved["faults"] if fault["kind"] != "delay") or "no fault"
    return bool(expected and re.search(expected.reason, reason) and faults in expected.faults), f"fails with {faults}"


def gets_its_verdict(search: Search, work: Path, clock: CpuClock) -> bool:
    folder = work / search.case / search.variant
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    command, variables = prepare(search, folder, work / "packages")
    cpu, start = clock.seconds(), time.monotonic()
    with open(folder / "output.txt", "w") as log:
        status = subprocess.call(command, cwd=folder, stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                                 env={"LOCKSTEP_JOBS": "1", **os.environ, **variables, "VARIANT": search.variant})
    times = f"{clock.seconds() - cpu:5.1f} s CPU {time.monotonic() - start:6.1f} s real"
    output = (folder / "output.txt").read_text()
    is_right, result = judge(search.failure, status, output, folder)
    if not is_right:
        result += f", but expected: {search.failure or 'a pass'}\n{output}"
    print(f"{search.case + ':' + search.variant:32} {search.version:8} {times}  {result}", flush=True)
    return is_right


def names_of(search: Search) -> set[str]:
    return {search.case, f"{search.case}:{search.variant}"}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="CASE[:VARIANT]", help="by default all")
    parser.add_argument("--work", type=Path, default=SOURCE / "build/corpus", help="for packages and reports")
    arguments = parser.parse_args()
    names = set(arguments.names)
    if unknown := names.difference(*map(names_of, SEARCHES)):
        known = ", ".join(f"{search.case}:{search.variant}" for search in SEARCHES)
        parser.error(f"there is no {', '.join(sorted(unknown))}; choose from {known}")
    clock = CpuClock()
    if not clock.counts_forks:
        print("Without perf_event_open, the CPU times leave out simulated Python processes.")
    results = [gets_its_verdict(search, arguments.work.resolve(), clock)
               for search in SEARCHES if not names or names & names_of(search)]
    print(f"{sum(results)} of {len(results)} verdicts are as expected.")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
