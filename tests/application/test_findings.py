"""Each kind of finding and of fault, with a worker that has it."""
import asyncio
import os
import signal
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from uuid import uuid4

import pytest

from lockstep_pytest import Failure


def finds(sim, *patterns, **options):
    with pytest.raises(Failure) as found:
        sim.explore(**options)
    for pattern in patterns:
        found.match(pattern)


def wrong():
    assert 1 + 1 == 3


def caught():
    try:
        wrong()
    except Exception:
        pass


async def in_task():
    async def divide():
        1 / 0
    task = asyncio.create_task(divide())
    await asyncio.wait([task])


def alarmed():
    signal.signal(signal.SIGALRM, lambda *_: 1 / 0)
    signal.alarm(2)
    time.sleep(5)


@pytest.mark.parametrize("worker, pattern", [
    (wrong, r"test_findings.py:\d+ in wrong\n +assert 1 \+ 1 == 3"),
    (caught, "AssertionError"),
    (in_task, "ZeroDivisionError"),
    (alarmed, "ZeroDivisionError"),
    (lambda: threading.Timer(1, lambda: 1 / 0).start(), "ZeroDivisionError"),
    (lambda: ThreadPoolExecutor().submit(lambda: 1 / 0), "ZeroDivisionError"),
    (lambda: sys.exit(3), "SystemExit: 3"),
    (lambda: os._exit(1), r"os._exit\(1\)"),
    (lambda: threading.Event().wait(), r"does not end within the timeout of 10 min[\s\S]*Event\(\).wait"),
], ids="assert caught task alarm thread pool exit _exit stuck".split())
def test_error(sim, worker, pattern):
    sim.processes(worker)
    finds(sim, "without any fault", pattern)


def test_race_between_threads(sim):
    def add(after):
        time.sleep(after)
        sim.redis.set("n", int(sim.redis.get("n") or 0) + 1)

    sim.processes(lambda: list(ThreadPoolExecutor().map(add, [0.01, 0.03])))
    sim.at_end(lambda: sim.redis.get("n") == "2")
    finds(sim, "without any fault", "late", faults="")


def test_crash_in_any_turn_of_a_loop(sim):
    def worker():
        for _ in range(30):
            sim.redis.incr("n")

    sim.processes(worker)
    sim.at_end(lambda: sim.redis.get("n") != "17")
    finds(sim, "worker crashes before INCRBY n 1, and stays down", faults="crash")


def test_crash_runs_no_finally_and_frees_a_blocked_pop(sim):
    def consumer():
        try:
            threading.Thread(target=sim.redis.blpop, args=["jobs"], daemon=True).start()
            time.sleep(1)
            sim.redis.set("done", 1)
        except BaseException:
            sim.redis.set("unwound", 1)

    sim.processes(consumer, start=0)
    sim.processes(lambda: sim.redis.pipeline().rpush("jobs", 1).set("sent", 1).execute(), start=2)
    sim.at_end(lambda: sim.redis.llen("jobs") == sim.redis.exists("sent") and not sim.redis.exists("unwound"))
    assert sim.explore("crash").complete


def test_lease_in_a_value_and_shortest_pause(sim):
    def worker():
        with sim.redis.pipeline() as transaction:
            transaction.zremrangebyscore("owners", 0, time.time() - 7).zadd("owners", {uuid4().hex: time.time()})
            if transaction.zcard("owners").execute()[-1] == 1:
                assert sim.redis.incr("inside") == 1
                sim.redis.decr("inside")

    sim.processes(worker, count=2)
    assert sim.explore("pause<=6s").complete
    finds(sim, r"pauses for 7(\.\d)? s", faults="pause")


def test_hash_of_a_text_differs_between_processes(sim):
    sim.processes(lambda: sim.redis.sadd("names", hash("order")), count=2)
    sim.at_end(lambda: sim.redis.scard("names") == 1)
    finds(sim, "without any fault")


def test_wait_for_a_long_ttl(sim):
    def worker():
        with sim.redis.lock("job", timeout=900, sleep=200):
            pass

    sim.processes(worker, count=2)
    assert "There is no final check" in sim.explore("crash").report
    finds(sim, "does not end within the timeout of 10 min, after a crash", faults="crash", timeout="10min")


def test_two_faults(sim):
    def worker():
        assert sim.redis.incr("attempts") < 3

    sim.processes(worker, restart=1)
    assert "two faults in a run" in sim.explore("crash").report
    finds(sim, "after a crash and a crash", faults="crash", max_faults=2)


def test_lost_reply_and_lost_data(sim):
    def worker():
        try:
            sim.redis.incr("n")
        except Exception:
            sim.redis.incr("n")

    sim.redis.set("n", 5)
    sim.processes(worker)
    sim.at_end(lambda: sim.redis.get("n") == "6")
    finds(sim, "loses its connection after INCRBY n 1", faults="disconnect")
    finds(sim, "Redis restarts without its data", faults="data_loss")


@pytest.mark.parametrize("key", [None, "order"])
def test_effect_that_fails(sim, key):
    bank = sim.recorder(fails=TimeoutError)

    def worker():
        try:
            bank.record(5, idempotency_key=key)
        except TimeoutError:
            bank.record(5, idempotency_key=key)

    sim.processes(worker)
    sim.at_end(lambda: bank.calls == [5])
    if key:
        assert "failed effect" in sim.explore("").report
    else:
        finds(sim, "takes effect, but reports a failure", faults="")


def test_effect_that_is_slow(sim):
    mail = sim.recorder(takes=(1, 9))

    def worker():
        with sim.redis.lock("job", timeout=4):
            mail.record()

    sim.processes(worker)
    finds(sim, "after a slow effect: LockNotOwnedError", r"mail\(\) takes effect 3(\.1)? s later", faults="")


def plain_delete(redis):
    if redis.set("job", uuid4().hex, nx=True, ex=5):
        redis.delete("job")


def late_ttl(redis):
    if redis.setnx("job", 1):
        redis.expire("job", 5)
        redis.delete("job")


def early_return(redis):
    if (lock := redis.lock("job", timeout=5)).acquire(blocking=False) and redis.incr("done") == 1:
        lock.release()


@pytest.mark.parametrize("worker, faults, obligation",
                         [(plain_delete, "pause", "ownership"), (late_ttl, "crash", "expiry"),
                          (early_return, "", "release")])
def test_obligation(sim, worker, faults, obligation):
    sim.processes(worker, sim.redis, count=2)
    finds(sim, f"The lock job breaks the obligation `{obligation}`", faults=faults)
    assert "Not judged as a lock: job" in sim.explore(faults, ignore_locks=["j*"]).report


def test_daemon_that_was_stopped_too_early(sim):
    sim.processes(lambda: (sim.redis.blpop("jobs", 2), time.sleep(20), sim.redis.set("done", 1)), daemon=True)
    sim.at_end(lambda: sim.redis.exists("done") == 1)
    with pytest.raises(Failure, match=r"(?s)With a duration of 70 s, this schedule passes.*BLPOP jobs 2 waits until 2"):
        sim.explore("")


def test_daemons_outlast_the_idle_time_of_a_claim(sim):
    redis, mail = sim.redis, sim.recorder()

    def consume():
        while True:
            redis.xreadgroup("group", "me", {"events": ">"})
            for entry, _ in redis.xautoclaim("events", "group", "me", 60_000 if mail.calls else 0)[1]:
                mail.record()
                redis.xack("events", "group", entry)
            time.sleep(5)

    redis.xgroup_create("events", "group", mkstream=True)
    redis.xadd("events", {"to": "ada"})
    sim.processes(consume, daemon=True, restart=1)
    sim.at_end(lambda: len(mail.calls) == 1)
    with pytest.raises(Failure, match="crashes before XACK"):
        sim.explore("crash")
