"""What cannot be simulated, or would pass without testing anything."""
import io
import socket
import sqlite3
import subprocess
import time
from contextlib import nullcontext
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

import fakes
from lockstep_pytest import NoVerdict


@pytest.mark.parametrize("act", [
    lambda sim: socket.create_connection(("127.0.0.1", 9)),
    lambda sim: subprocess.run(["true"]),
    lambda sim: io.FileIO("ledger.txt", "a"),
    lambda sim: sqlite3.connect("ledger.db"),
    lambda sim: sim.redis.pfadd("visitors", 1),
], ids="socket child file sqlite command".split())
def test_refusal_names_the_line_even_if_errors_are_caught(sim, act):
    def worker():
        try:
            act(sim)
        except BaseException:
            sim.redis.incr("errors")

    sim.processes(worker)
    with pytest.raises(NoVerdict, match=rf"test_no_verdict.py:{act.__code__.co_firstlineno}: .*sim.recorder"):
        sim.explore()


def database():
    connection = sqlite3.connect(":memory:")
    connection.execute("create table paid (n)")
    return connection


@pytest.mark.parametrize("make, change, count", [
    (list, lambda fake: fake.append(1), len),
    (lambda: SimpleNamespace(n=0), lambda fake: setattr(fake, "n", 1), lambda fake: fake.n),
    (Mock, lambda fake: fake.charge(), lambda fake: fake.charge.call_count),
    (io.StringIO, lambda fake: fake.write("x"), lambda fake: fake.tell()),
    (database, lambda fake: fake.execute("insert into paid values (1)"), lambda fake: fake.total_changes),
    (fakes.Bank, lambda fake: fake.charge(), len),
    (fakes.counter, lambda fake: fake(1), lambda fake: fake(0)),
    (lambda: None, lambda fake: fakes.send(), lambda fake: fakes.count_sent()),
], ids="list namespace mock stream sqlite instance closure module".split())
def test_shared_memory(sim, make, change, count):
    fake = make()
    sim.processes(lambda: (sim.redis.incr("n"), change(fake)), count=2)
    sim.at_end(lambda: sim.redis.exists("n") and count(fake) < 2)
    with pytest.raises(NoVerdict, match="processes share no memory"):
        sim.explore()


def test_state_of_a_worker_is_its_own(sim):
    service = fakes.Service(sim.redis)
    sim.processes(service.work, count=2)
    sim.at_end(lambda: service.total() == fakes.connection().get("n") == "2")
    assert "The final check read n." in sim.explore("", max_runs=20).report


def test_state_of_a_framework_is_its_own(sim):
    class Task(type("Base", (), {"__module__": "framework"})):
        def run(self):
            self.request = sim.redis.incr("n")

    sim.processes(Task().run, count=2)
    assert sim.explore("", max_runs=5).runs == 5


def test_nothing_exercised(sim):
    sim.processes(lambda: None)
    with pytest.raises(NoVerdict, match="no process sent a command"):
        sim.explore()
    sim.processes(lambda: sim.redis.incr("n"))
    with pytest.raises(NoVerdict, match="max_runs ended the search after 2 runs"):
        sim.explore(max_runs=2)
    sim.at_end(lambda: None)
    with pytest.raises(NoVerdict, match="reads neither Redis nor a recorder"):
        sim.explore()


@pytest.mark.parametrize("caveat, command, max_runs", [("untried_races", "incr", 1), ("no_writes", "get", None)])
def test_caveat_must_be_declared(sim, caveat, command, max_runs):
    sim.processes(getattr(sim.redis, command), "n", count=2)
    with pytest.raises(NoVerdict, match=f'list "{caveat}" in the option caveats'):
        sim.explore("", max_runs=max_runs)
    assert "No failure" in sim.explore("", max_runs=max_runs, caveats=[caveat]).report
    with pytest.raises(NoVerdict, match="caveats: expected any of"):
        sim.explore("", caveats=[caveat[1:]])


@pytest.mark.parametrize("optional", [False, True])
def test_job_that_never_runs(sim, optional):
    mail = sim.recorder(optional=optional)

    def scheduler():
        sim.redis.incr("started")
        time.sleep(60)
        mail.record()

    sim.processes(scheduler, daemon=True)
    with pytest.raises(NoVerdict, match=r"sleeps at \S+ until 60 s, but daemons run for only 10 s"):
        sim.explore("", max_runs=5)
    with nullcontext() if optional else pytest.raises(NoVerdict, match="no process called mail"):
        assert "No process ever called mail" in sim.explore("", max_runs=5, duration=30).report
    assert "daemons beyond the duration of 70 s" in " ".join(sim.explore("", max_runs=5, duration=70).report.split())


def test_real_randomness(sim):
    sim.processes(lambda: sim.redis.set("n", open("/dev/urandom", "rb").read(8).hex()))
    with pytest.raises(NoVerdict, match="worker is not deterministic"):
        sim.explore()


def test_all_problems_at_once(sim):
    sim.processes(print, count=0, restart="soon")
    with pytest.raises(NoVerdict) as found:
        sim.explore("crahs", max_faults=9)
    assert [line.split(": expected")[0] for line in str(found.value).splitlines()] == [
        "faults", "max_faults", "print: restart", "print: count"]


@pytest.mark.xfail(raises=NoVerdict, strict=True)
def test_without_explore(sim):
    sim.processes(print)


@pytest.mark.xfail(raises=NoVerdict, strict=True)
def test_assertion_after_explore(sim):
    sim.processes(lambda: sim.redis.incr("n"))
    sim.explore("")
    assert not sim.redis.exists("n")
