"""A final check that depends on a worker's memory stops the test, and one that does not is left alone."""
import ast
import asyncio
import itertools
import os
import random
import sqlite3
import threading
import time
import unittest
import uuid
from contextlib import closing
from functools import cache
from pathlib import Path
from unittest.mock import Mock

import pytest
from mail_fake import Outbox
from redis.asyncio import Redis

from lockstep_pytest import Failure, NoVerdict
from lockstep_pytest.probes import Prober


def test_code_of_others_compiles_with_probes():
    files = [*Path(asyncio.__file__).parent.glob("t*.py"), *Path(pytest.__file__).parents[1].glob("_pytest/[osw]*.py")]
    probes = []
    for file in files:
        compile(ast.fix_missing_locations(Prober(str(file), probes).visit(ast.parse(file.read_text()))), file, "exec")
    assert len(files) > 10 and any(probe.is_assertion for probe in probes)


def number(redis):
    return int(redis.get("n"))


def mixed(redis, outbox):
    assert outbox.count() <= number(redis)


def through_a_variable(redis, outbox):
    is_within = outbox.count() <= number(redis)
    assert is_within


def returned(redis, outbox):
    return outbox.count() <= number(redis)


def in_all(redis, outbox):
    assert all(len(outbox.sent()) <= limit for limit in [number(redis)])


def in_a_loop(redis, outbox):
    number(redis)
    for name in outbox.sent():
        assert name == "ada"


def of_unittest(redis, outbox):
    unittest.TestCase().assertLessEqual(outbox.count(), number(redis))


def of_the_fake(redis, outbox):
    outbox.assert_sent_at_most(number(redis) - 1)


def assert_that(value):
    return Mock(spec=["is_at_most"])


def fluent(redis, outbox):
    assert_that(outbox.sent()).is_at_most(number(redis))


def raising(redis, outbox):
    if outbox.count() > number(redis):
        raise RuntimeError("sent too often")


def failing_in_the_clean_copy(redis, outbox):
    assert outbox.count() == number(redis)


def crashing_in_the_clean_copy(redis, outbox):
    first = outbox.sent()[number(redis) - 1]
    assert first == "ada"


async def asynchronous(redis, outbox):
    await asyncio.sleep(1)
    assert outbox.count() <= number(redis)


def test_check_that_depends_on_memory(sim):
    outbox, current = Outbox(), []
    sim.processes(lambda: (sim.redis.incr("n"), outbox.send()), name="mailer")
    sim.at_end(lambda: current[0](sim.redis, outbox))
    for check in (mixed, through_a_variable, returned, in_all, in_a_loop, of_unittest, of_the_fake, fluent,
                  raising, failing_in_the_clean_copy, crashing_in_the_clean_copy, asynchronous):
        current[:] = [check]
        with pytest.raises(NoVerdict, match=r"assertion at \S*test_inspection.py:\d+ depends on memory that mailer"):
            print(check.__name__, sim.explore(""))


@pytest.mark.parametrize("daemon", [False, True])
def test_fake_that_only_a_fault_changes(sim, daemon):
    outbox = Outbox()

    def worker():
        if not sim.redis.set("started", 1, nx=True):
            outbox.send()
        sim.redis.set("n", 1)
        while daemon:
            sim.redis.blpop("jobs", timeout=4)

    sim.processes(worker, restart=1, daemon=daemon)
    sim.at_end(lambda: mixed(sim.redis, outbox))
    with pytest.raises(NoVerdict, match="in the final check: 0, 1\n  in the memory of worker: 1, 1"):
        sim.explore("crash")


def test_innocent_check(sim):
    outbox, bank, tickets = Outbox(), sim.recorder(), itertools.count()
    key = cache(lambda: "n")

    def worker():
        bank.record(random.random() + next(tickets))
        sim.redis.set(key(), 1, ex=60)
        outbox.send()
        threading.Thread(target=sim.redis.blpop, args=["jobs"], daemon=True).start()
        time.sleep(1)

    sim.processes(worker, count=2)

    @sim.at_end
    def check():
        assert sim.redis.get(key()) == "1" and 0 < sim.redis.pttl(key()) < 60_000
        assert time.time() > bank.log[-1].time
        assert sim.redis.info()["connected_clients"] < 9 and "redis_version" in sim.redis.info()
        assert not sim.redis.exists(uuid.uuid4().hex) and random.random() < len(bank.calls)
        with open("/dev/urandom", "rb") as real:
            assert len(bank.calls) != real.read(8)
        assert outbox.count() <= len(bank.calls)  # lockstep: ignore

    assert "memory" not in sim.explore("", max_runs=10).report


def test_check_that_cannot_run_in_a_memory(sim):
    outbox = Outbox()
    sim.processes(lambda: (sim.redis.incr("n"), outbox.send()), name="holder")

    @sim.at_end
    def check():
        while outbox.count():
            threading.Event().wait()
        assert number(sim.redis) == 1

    assert "fakes in the memory of holder" in " ".join(sim.explore("", max_runs=3).report.split())


def test_innocent_concurrent_check(sim):
    client = Redis.from_url(sim.redis_url)

    async def has(key):
        assert await client.exists(key) == (key == "n")

    async def check():
        await asyncio.gather(has("n"), has("other"))

    sim.processes(lambda: sim.redis.incr("n"))
    sim.at_end(check)
    assert sim.explore("", max_runs=3).runs == 3


def test_real_failure_is_still_one(sim):
    sim.processes(lambda: sim.redis.incr("n"), count=2)
    sim.at_end(lambda: number(sim.redis) == 1)
    with pytest.raises(Failure, match="The final check fails without any fault"):
        sim.explore("")


@pytest.mark.parametrize("name", ["chat_memory.db", "file:orders?mode=memory&cache=shared"])
def test_write_to_a_database(sim, tmp_path, name):
    def connect():
        return sqlite3.connect(name if name.startswith("file:") else tmp_path / name, uri=True)

    def read():
        with closing(sqlite3.connect(":memory:")) as own:
            own.execute("create table seen (n)")
            own.execute("insert into seen values (?)", connect().execute("select n from paid").fetchone())
            sim.redis.set("n", own.execute("select n from seen").fetchone()[0])

    with closing(connect()) as first:
        first.executescript("create table paid (n); insert into paid values (7)")
        sim.processes(read)
        sim.at_end(lambda: number(sim.redis) == 7)
        assert sim.explore("", max_runs=3).runs == 3
        sim.processes(lambda: connect().execute("update paid set n = 8"))
        with pytest.raises(NoVerdict, match=r"test_inspection.py:\d+: SQL is not simulated"):
            sim.explore("")


def test_failure_that_does_not_repeat(sim, tmp_path):
    marks = os.open(tmp_path / "marks", os.O_WRONLY | os.O_CREAT | os.O_APPEND)
    began = time.time()

    def worker():
        if sim.redis.incr("n") == 2 and time.time() < began + 5:  # not in the runs that look for a lease
            os.write(marks, b"x")
            assert os.fstat(marks).st_size > 1

    sim.processes(worker, restart=1)
    with pytest.raises(NoVerdict, match="a run failed, but its replay differs"):
        sim.explore("crash", max_runs=3)
