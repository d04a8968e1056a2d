"""Exactly the marked lines get a warning, and only the test with a tearDown fails."""
import socket
import time
import unittest
import uuid
from pathlib import Path
from typing import Iterator

import pytest

from lockstep_pytest import Simulation


@pytest.fixture
def names(request: pytest.FixtureRequest, sim: Simulation) -> list[str]:
    def finish() -> None:
        assert not sim.redis.exists("names")  # warns

    request.addfinalizer(finish)
    instance = str(uuid.uuid4())  # warns
    order = str(uuid.uuid4())  # lockstep: ignore
    unsent = str(uuid.uuid4())
    return [instance, order, unsent]


@pytest.fixture(name="host")
def host_without_errors(caplog: pytest.LogCaptureFixture) -> Iterator[str]:
    try:
        yield socket.gethostname()  # warns
        for record in caplog.get_records("call"):
            pytest.fail(record.message)  # warns
    finally:
        if caplog.records:
            raise RuntimeError(caplog.text)  # warns


def test_what_processes_have_in_common(sim: Simulation, names: list[str], host: str) -> None:
    def export() -> None:
        Path("export.csv").write_text("a")
        sim.redis.sadd("names", host, *names[:2])
        Path("export.csv").read_text()  # warns

    sim.processes(export, count=2)
    sim.explore("", max_runs=4)


def test_retry_after_a_race(sim: Simulation) -> None:
    def worker(warm_up: float) -> None:
        time.sleep(warm_up)
        while not sim.redis.sadd("busy", 1):
            time.sleep(30)
        sim.redis.pipeline().incr("done").delete("busy").execute()

    for warm_up in (0, 0.01):
        sim.processes(worker, warm_up, name=f"after {warm_up}", daemon=True, start=0)
    sim.at_end(lambda: sim.redis.get("done") == "2")  # warns
    sim.explore("", max_runs=12)


@pytest.mark.usefixtures("sim")
class Seats(unittest.TestCase):
    sim: Simulation

    def count_seats(self) -> None:
        for seat in self.sim.redis.lrange("seats", 1, -1):
            self.assertIsNone(seat)

    def tearDown(self) -> None:
        self.count_seats()

    def test_one_seat(self) -> None:
        self.sim.processes(self.sim.redis.rpush, "seats", "taken", count=2)
        self.sim.explore("", max_runs=4)
