"""A test that gets Ctrl-C."""
from pathlib import Path
from typing import Iterator

import pytest
from changes import swapped

from lockstep_pytest import Simulation


@pytest.fixture
def settings() -> Iterator[None]:
    with swapped("stopped"):
        yield


def test_interrupted(sim: Simulation, settings: None) -> None:
    sim.processes(lambda: [sim.redis.incr("n") for _ in range(50)], count=3)
    sim.redis.ping()
    Path("searching").touch()
    sim.explore(max_faults=3)
