import logging
from pathlib import Path

from lockstep_pytest import Simulation


def note(name: str) -> None:
    logging.warning("logged %s", name)
    for path in Path("results").glob("*/*/tests.txt"):
        with open(path, "a") as file:
            print(name, file=file)


def test_before() -> None:
    note("before")
    Path("written.txt").write_text("ordinary")


def test_simulated(sim: Simulation) -> None:
    Path("written.txt").write_text("simulated")
    sim.processes(sim.redis.incr, "n")
    sim.explore("", max_runs=3)


def test_after() -> None:
    note("after")
