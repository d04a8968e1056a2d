"""https://github.com/redis/redis-py/issues/818"""
from contextlib import suppress

from lockstep_pytest import Simulation
from redis import StrictRedis
from redis.exceptions import LockError
from redis.lock import Lock


def test_the_lock_of_a_crashed_worker_expires(sim: Simulation) -> None:
    reports = sim.recorder()

    def worker() -> None:
        lock = Lock(StrictRedis.from_url(sim.redis_url), "report", timeout=5, sleep=1)
        with suppress(LockError), lock:  # The release of an expired lock raises.
            reports.record("written")

    sim.processes(worker, count=2)

    @sim.at_end
    def check() -> None:
        assert reports.calls

    sim.explore()
