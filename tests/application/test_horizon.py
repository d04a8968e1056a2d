"""Queues whose lease no command names, with default options."""
import contextlib
import itertools
import os
import random
import time

import pytest
import redis
from lockstep_pytest import Failure, NoVerdict

LEASES = [random.Random(seed).randrange(40, 200 * 8 ** (seed % 3))
          for seed in range(6 if "LOCKSTEP_COSTLY" in os.environ else 1)]
CLAIM = """if tonumber(redis.call('get', 'due') or 1e18) > tonumber(ARGV[1]) then return 0 end
           redis.call('set', 'due', ARGV[2]) return 1"""
costly = pytest.mark.skipif("LOCKSTEP_COSTLY" not in os.environ, reason="in the exhaustive test application_horizon")


def words(result):
    return " ".join(result.report.split())


def queue(sim, lease, key=None, poll=None, **options):
    mail = sim.recorder("mail")

    def worker():
        while True:
            if sim.redis.eval(CLAIM, 0, int(time.time()), int(time.time()) + lease):
                mail.record(idempotency_key=key)
                sim.redis.delete("due")
            if not poll:
                return
            time.sleep(poll)

    sim.redis.set("due", 0)
    sim.processes(worker, daemon=bool(poll), **options)
    return mail


@pytest.mark.parametrize("lease", LEASES)
def test_job_runs_twice_after_its_lease(sim, lease):
    mail = queue(sim, lease, poll=2, restart=1)
    sim.at_end(lambda: len(mail.calls) <= 1)
    with pytest.raises(Failure, match="after a crash"):
        sim.explore()


@pytest.mark.parametrize("lease", LEASES)
def test_job_is_recovered_after_its_lease(sim, lease):
    mail = queue(sim, lease, key="job", poll=2, restart=1)
    sim.at_end(lambda: len(mail.calls) == 1)
    assert "recovery takes up to" in words(sim.explore(max_runs=40))


@costly
@pytest.mark.parametrize("lease, poll", [(70, 2), (400, None)])
def test_pause_outlasts_the_lease(sim, lease, poll):
    mail = queue(sim, lease, poll=poll, count=2)
    sim.at_end(lambda: len(mail.calls) <= 1)
    with pytest.raises(Failure, match="after a pause"):
        sim.explore("pause")


@costly
@pytest.mark.parametrize("key", [None, "job"])
@pytest.mark.parametrize("reaps", [lambda poll: poll % 150 == 0, lambda _: time.gmtime().tm_min == 40],
                         ids=["counted", "hourly"])
def test_recovery_that_a_skip_would_miss(sim, reaps, key):
    mail = sim.recorder()

    def worker():
        for poll in itertools.count(1):
            if reaps(poll):
                sim.redis.rpoplpush("active", "jobs")
            if sim.redis.rpoplpush("jobs", "active"):
                mail.record(idempotency_key=key)
                sim.redis.delete("active")
            time.sleep(5)

    sim.redis.rpush("jobs", 1)
    sim.processes(worker, daemon=True, restart=1)
    sim.at_end(lambda: len(mail.calls) == 1 if key else len(mail.calls) <= 1)
    with contextlib.nullcontext() if key else pytest.raises(Failure, match="after a crash"):
        assert "Recovery needs each poll" in words(sim.explore("crash", max_runs=12))


@costly
@pytest.mark.parametrize("key", [None, "job"])
@pytest.mark.parametrize("delay, lease", [(60, 200), (250, 45)])
def test_delayed_job(sim, delay, lease, key):
    mail = queue(sim, lease, key, poll=2, restart=1)
    sim.redis.set("due", int(time.time()) + delay)
    sim.at_end(lambda: len(mail.calls) <= 1)
    with contextlib.nullcontext() if key else pytest.raises(Failure, match="(?s)after a crash.*delayed work"):
        assert "recovery takes up to" in words(sim.explore("crash", max_runs=20))


@costly
def test_lock_that_only_delayed_work_takes(sim):
    def worker():
        while not sim.redis.eval(CLAIM, 0, int(time.time()), 10 ** 12):
            time.sleep(2)
        with sim.redis.lock("report", timeout=5):
            sim.redis.incr("done")

    sim.redis.set("due", int(time.time()) + 60)
    sim.processes(worker, daemon=True)
    sim.at_end(lambda: int(sim.redis.get("done") or 0) <= 1)
    assert "the expiry of report (TTL 5 s)" in words(sim.explore("crash", max_runs=20))


def wait_for_job(sim, timeout=0):
    """By default, redis-py gives up on a reply after 5 s."""
    redis.Redis.from_url(sim.redis_url, socket_timeout=None).blpop("jobs", timeout)


@costly
def test_daemon_that_fails_later_ends_the_look_ahead(sim):
    def worker():
        sim.redis.incr("started")
        wait_for_job(sim, 40)
        raise KeyError("no job")

    sim.processes(worker, daemon=True, restart=1)
    assert "at 1 write, not complete" in words(sim.explore("crash", max_runs=8, caveats=["late_recovery"]))


@costly
def test_job_that_is_never_recovered(sim):
    mail = queue(sim, 10 ** 6, poll=2, restart=1)
    sim.at_end(lambda: len(mail.calls) == 1)
    with pytest.raises(Failure, match="after a crash"):
        sim.explore()


@costly
def test_skip_is_no_fault(sim):
    def watchdog():
        while True:
            before = time.time()
            time.sleep(1)
            assert time.time() - before < 2

    mail = queue(sim, 100, key="job", poll=2, restart=1)
    sim.processes(watchdog, daemon=True, start=0)
    sim.at_end(lambda: len(mail.calls) == 1)
    assert "Idle time was skipped" in words(sim.explore("crash", max_runs=20))


@costly
def test_period_of_a_job_is_no_lease(sim):
    mail = sim.recorder()
    sim.processes(lambda: sim.redis.set("sent", 1, nx=True, ex=300) and mail.record(), count=2, restart=True)
    sim.at_end(lambda: len(mail.calls) <= 1)
    assert "no late recovery" in words(sim.explore(max_runs=60))


def test_check_that_more_time_fails(sim):
    def ticker():
        while True:
            sim.redis.incr("ticks")
            time.sleep(4)

    sim.processes(ticker, daemon=True)
    sim.at_end(lambda: int(sim.redis.get("ticks")) <= 4)
    with pytest.raises(NoVerdict, match="with a duration of 20 s the test fails"):
        sim.explore("", max_runs=2)
    assert "No failure" in words(sim.explore("", max_runs=2, duration=10))


@costly
def test_expiry_of_the_evidence_is_no_recovery(sim):
    def worker():
        if not sim.redis.exists("done"):
            sim.redis.pipeline().incr("sent").expire("sent", 600).execute()
            sim.redis.set("done", 1)
        wait_for_job(sim)

    sim.processes(worker, daemon=True, restart=1)
    sim.at_end(lambda: int(sim.redis.get("sent") or 0) <= 1)
    with pytest.raises(Failure, match="after a crash"):
        sim.explore("crash")


@costly
def test_run_does_not_outlast_the_evidence(sim):
    queue(sim, 900, poll=2, restart=1)
    sim.redis.set("count", 0, ex=600)
    sim.at_end(lambda: int(sim.redis.get("count") or 0) == 0)
    assert "cannot wait for that" in words(sim.explore("crash", max_runs=15, caveats=["late_recovery"]))


def test_race_between_ids_from_the_clock(sim):
    def bill():
        name = int(time.time() * 1000)
        if not sim.redis.scard("invoices"):
            sim.redis.sadd("invoices", name)

    sim.processes(bill, count=2)
    sim.at_end(lambda: sim.redis.scard("invoices") == 1)
    with pytest.raises(Failure, match="without any fault"):
        sim.explore("", max_runs=12)


def test_one_late_request_comes_before_anything_deeper(sim):
    def early():
        sim.redis.set("seen", sim.redis.get("n") or 0)
        sim.redis.incrby("n", 0)

    def late():
        time.sleep(0.01)
        for _ in range(6):
            sim.redis.incr("n")

    sim.processes(early, start=0)
    sim.processes(late, start=0)
    sim.at_end(lambda: sim.redis.get("seen") != "4")
    with pytest.raises(Failure, match="without any fault"):
        sim.explore("", max_runs=11)


def test_races_do_not_starve_faults(sim):
    sim.processes(lambda: [sim.redis.incr("n") for _ in range(6)], count=3)
    sim.at_end(lambda: sim.redis.get("n") == "18")
    with pytest.raises(Failure, match="after a crash"):
        sim.explore("crash", max_runs=12)
