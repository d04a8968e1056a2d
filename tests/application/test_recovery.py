"""What excuses a final check that has failed, and what does not."""
import time

import pytest
from test_horizon import costly, queue, words

from lockstep_pytest import Failure, Simulation


@pytest.mark.parametrize("order", [1, pytest.param(-1, marks=costly)])
def test_heartbeat_that_only_a_skip_expires(sim: Simulation, order: int) -> None:
    def worker() -> None:
        while True:
            sim.redis.set("alive", 1, ex=30)
            if job := sim.redis.lmove("jobs", "taken"):
                sim.redis.pipeline().sadd("done", job).lrem("taken", 1, job).execute()
            time.sleep(20)

    def reaper() -> None:
        while True:
            if not sim.redis.exists("alive"):
                sim.redis.lmove("taken", "jobs")
            time.sleep(9)

    sim.redis.pipeline().rpush("jobs", "a").set("alive", 1, ex=30).execute()
    for function in [reaper, worker][::order]:
        sim.processes(function, daemon=True, restart=1, start=0)
    sim.at_end(lambda: sim.redis.scard("done") == 1)
    with pytest.raises(Failure, match="after a crash"):
        sim.explore("crash", max_runs=30)


@pytest.mark.parametrize("kept, lease", [(4 * 3600, 0), pytest.param(3600, 0, marks=costly),
                                         pytest.param(40, 0, marks=costly), pytest.param(40, 100, marks=costly)])
def test_deleted_evidence(sim: Simulation, kept: int, lease: int) -> None:
    def payer() -> None:
        while True:
            if sim.redis.exists("order"):
                sim.redis.zadd("payments", {sim.redis.incr("serial"): time.time()})
                sim.redis.delete("order")
            sim.redis.zremrangebyscore("payments", 0, time.time() - kept)
            time.sleep(4)

    if lease:
        queue(sim, lease, poll=4, restart=1)
    sim.redis.set("order", 1)
    sim.processes(payer, daemon=True, restart=1)
    sim.at_end(lambda: sim.redis.zcard("payments") <= 1)
    with pytest.raises(Failure, match="(?s)after a crash.*has deleted from payments"):
        sim.explore("crash", max_runs=40)


@costly
def test_recovery_that_only_deletes(sim: Simulation) -> None:
    def worker() -> None:
        sim.redis.zadd("busy", {(name := sim.redis.incr("serial")): time.time()})
        sim.redis.zrem("busy", name)
        while True:
            sim.redis.zremrangebyscore("busy", 0, time.time() - 100)
            time.sleep(4)

    sim.processes(worker, daemon=True, restart=1)
    sim.at_end(lambda: sim.redis.zcard("busy") == 0)
    assert "the final check failed at first" in words(sim.explore("crash", max_runs=20))


def test_short_runs_come_before_the_look_ahead(sim: Simulation) -> None:
    def count() -> None:
        sim.redis.incr("starts")
        sim.redis.incr("ends")

    queue(sim, 900, poll=4, restart=1)
    sim.processes(count, restart=1)
    sim.at_end(lambda: sim.redis.get("starts") == "1")
    with pytest.raises(Failure, match="stopped after the duration of 10 s"):
        sim.explore("crash")
