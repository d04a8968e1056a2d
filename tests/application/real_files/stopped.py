"""Tests whose fixture would not reach its last line."""
import subprocess
from pathlib import Path
from typing import Iterator

import pytest
from changes import swapped

from lockstep_pytest import Simulation


@pytest.fixture
def settings(request: pytest.FixtureRequest) -> Iterator[None]:
    with swapped("stopped"):
        yield
        if "refused" in request.node.name:
            subprocess.run("true")


def test_refused_teardown(sim: Simulation, settings: None) -> None:
    sim.processes(sim.redis.incr, "n")
    sim.explore("", max_runs=1)


def test_interrupted(sim: Simulation, settings: None) -> None:
    sim.processes(lambda: [sim.redis.incr("n") for _ in range(50)], count=3)
    sim.redis.ping()
    Path("searching").touch()
    sim.explore(max_faults=3)
