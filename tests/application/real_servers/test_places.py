"""An application test between ordinary ones, with the setups and teardowns of xunit and unittest."""
import os
import socket
import unittest

import psycopg
import psycopg2
import pytest
import redis
from attempts import attempt, open_connections

from lockstep_pytest import Simulation


def setup_module() -> None:
    attempt("setup_module")


def teardown_module() -> None:
    attempt("teardown_module")


class Places(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        attempt("setUpClass")
        cls.addClassCleanup(attempt, "class cleanup")

    @classmethod
    def tearDownClass(cls) -> None:
        attempt("tearDownClass")

    def setup_method(self, method: object) -> None:
        attempt("setup_method")

    def teardown_method(self, method: object) -> None:
        attempt("teardown_method")

    def setUp(self) -> None:
        attempt("setUp")
        self.addCleanup(attempt, "cleanup")

    def tearDown(self) -> None:
        attempt("tearDown")

    @pytest.fixture
    def simulation(self, sim: Simulation) -> None:
        self.sim = sim
        # After tearDown, which counts as a part of the test and so may use no server after the search.
        self.addCleanup(sim.explore, "", max_runs=1, budget="10min")

    def test_1_ordinary(self) -> None:
        attempt("body")
        for driver in (psycopg, psycopg2):
            cursor = driver.connect(os.environ["DATABASE_URL"]).cursor()
            open_connections.append(lambda name, execute=cursor.execute: execute(f"SELECT '{name}'"))
        plain = socket.create_connection(("127.0.0.1", int(os.environ["COUNTED_REDIS_PORT"])))
        open_connections.append(lambda name: plain.sendall(f"ECHO {name}\r\n".encode()))
        open_connections.append(redis.Redis.from_url(os.environ["REDIS_URL"]).echo)

    @pytest.mark.usefixtures("simulation")
    def test_2_simulated(self) -> None:
        attempt("body")
        self.sim.processes(attempt, "process", start=0)
        self.sim.processes(self.sim.redis.incr, "n", name="counter", start=0)

    def test_3_ordinary(self) -> None:
        for use in open_connections:
            use("still-open")
