"""Each test passes, and exactly the marked lines get a warning."""
import time
from contextlib import nullcontext
from dataclasses import dataclass

import pytest
from mail_fake import Outbox

LIMIT = 3


@dataclass
class Order:
    name: str


def assert_empty(items):
    assert not items


def check_total(total):
    assert total == 1


@pytest.fixture
def alerts():
    with nullcontext(Outbox()) as outbox:
        yield outbox
        assert outbox.count() == 0  # warns


def test_warnings(sim, alerts):
    bank = sim.recorder()
    sim.processes(lambda: bank.record(sim.redis.incr("n")))

    @sim.at_end
    def check():
        assert alerts.count() == 0  # warns
        assert sim.redis.exists("n") and alerts.count() < LIMIT  # warns
        sent = alerts.sent()
        assert not sent  # warns
        alerts.assert_sent_at_most(0)  # warns
        if alerts.count() > 1:  # warns
            raise RuntimeError("too many")
        for name in sent:  # warns
            assert name == "ada"
        if sim.redis.exists("n"):
            assert alerts.count() == 0  # warns
        expected = []
        expected.append(1)
        assert LIMIT == 3  # lockstep: ignore

        total = int(sim.redis.get("n"))
        assert total == 1
        check_total(total)
        orders, missing, count = {}, [], 0
        for key in sim.redis.keys():
            orders[key] = Order(key)
            count += 1
            if key != "n":
                missing.append(key)
        assert orders == {"n": Order("n")}
        assert count == 1
        assert_empty(missing)
        for key in ["n"]:
            assert sim.redis.exists(key)
        first, = bank.calls
        assert first == 1
        match bank.calls:
            case [only, *others]:
                assert only == 1 and not others
        assert time.time() > 0
        with sim.redis.pipeline() as pipeline:
            value, = pipeline.get("n").execute()
        assert value == "1"

    sim.at_end(lambda: alerts.count() < 2)  # warns
    result = sim.explore("", max_runs=3)
    assert result.runs == 3
    assert alerts.count() == 0  # warns
