"""What a report shows of scripts, long requests and places, and of a process that does not repeat."""
import re
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from lockstep_pytest import Failure, NoVerdict, Simulation


def report_of(sim: Simulation) -> str:
    with pytest.raises(Failure) as found:
        sim.explore("")
    return str(found.value)


def test_steps_can_be_told_apart(sim: Simulation) -> None:
    loaded = sim.redis.script_load("--[[\n  Take the next job\n  Input: none ]] return 1")

    def worker() -> None:
        for folder in "billing", "shipping":
            path = f"a_project_with_a_long_name/{folder}/tasks/__init__.py"
            exec(compile("redis.get('n')", path, "exec"), {"redis": sim.redis})
        sim.redis.evalsha(loaded, 0)
        sim.redis.eval("redis.call('GET', KEYS[1]) redis.pcall(\"del\", KEYS[1])", 1, "lock")
        for name in "ada", "bob":
            sim.redis.rpush("mail", "x" * 300 + name + "y" * 300)
        raise ValueError

    sim.processes(worker)
    report = report_of(sim)
    for text in (" billing/tasks/__init__.py:1 ", " shipping/tasks/__init__.py:1 ", "EVALSHA <Take the next job> -> 1",
                 "EVAL <get, del> lock", "xadayy", "xbobyy"):
        assert text in report  # lockstep: ignore


def test_race_of_threads(sim: Simulation) -> None:
    def add(after: float) -> None:
        time.sleep(after)
        sim.redis.set("n", int(sim.redis.get("n") or 0) + 1)

    sim.processes(lambda: list(ThreadPoolExecutor().map(add, [0, 0.0001])))
    sim.at_end(lambda: sim.redis.get("n") == "2")
    assert re.search(r'Race on n\n.*GET n -> \(nil\)\n.*SET n 1 -> OK\n.*where it got "1"', report_of(sim))


def test_crash_before_the_ttl_is_set(sim: Simulation) -> None:
    def worker() -> None:
        while not sim.redis.setnx("lock", 1):
            time.sleep(2)
        sim.redis.expire("lock", 5)
        sim.redis.delete("lock")

    sim.processes(worker, restart=1)
    with pytest.raises(Failure, match=r"not done .* EXPIRE lock 5\n(.|\n)*lock, which is taken and has no TTL"):
        sim.explore("crash")


def test_race_that_hides_another(sim: Simulation) -> None:
    def migrate() -> None:
        exists, is_done = sim.redis.mget("table", "done")
        assert exists or sim.redis.setnx("table", 1)
        if not is_done:
            sim.redis.incr("price")
            sim.redis.set("done", 1)

    sim.processes(migrate, count=2)
    sim.at_end(lambda: sim.redis.get("price") == "1")
    assert re.search(r"Race on table\n.*MGET.*\n.*SETNX.*\n.*failed in another way", report_of(sim))


def test_failure_without_a_race(sim: Simulation) -> None:
    sim.processes(sim.redis.incr, "uses", count=2)
    sim.at_end(lambda: sim.redis.get("uses") == "1")
    assert "needs no race" in report_of(sim)


def test_what_does_not_repeat_is_shown(sim: Simulation) -> None:
    sim.processes(lambda: sim.redis.hset("n", "x" * 300, "load=" + open("/dev/urandom", "rb").read(8).hex()))
    with pytest.raises(NoVerdict) as found:
        sim.explore()
    assert len(set(re.findall(r"write HSET n .*load=(\w{16})", str(found.value)))) == 2


def test_empty_idempotency_key_is_none(sim: Simulation) -> None:
    bank = sim.recorder()
    sim.processes(lambda: [bank.record(5, idempotency_key="") for _ in range(2)])
    sim.at_end(lambda: bank.calls == [5, 5])
    sim.explore("", max_runs=1)
