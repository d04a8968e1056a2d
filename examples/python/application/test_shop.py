"""`pytest` fails for each broken worker, and passes for each fixed one."""
import time

import pytest

from shop import billing, events, leader, sale, wallet


@pytest.mark.parametrize("bill_all", [billing.broken, billing.fixed])
def test_billed_once(sim, bill_all):
    sim.redis.rpush("orders", "a", "b")
    bank = sim.recorder()
    sim.processes(lambda: bill_all(sim.redis_url, bank.record), count=2, restart=True)

    @sim.at_end
    def check():
        assert sorted(bank.calls) == ["a", "b"]

    sim.explore(faults="crash,pause<=5s")


@pytest.mark.parametrize("buy", [sale.broken, sale.fixed])
def test_never_oversold(sim, buy):
    sim.redis.set("stock", 1)
    warehouse = sim.recorder(takes="100ms")
    sim.processes(buy, sim.redis_url, warehouse.record_async, name="buyer", count=2)

    @sim.at_end
    def check():
        assert len(warehouse.calls) <= 1

    sim.explore(faults="crash,pause<=4s")  # in asyncio, a longer pause trips redis-py's socket timeout


@pytest.mark.parametrize("deposit", [wallet.broken, wallet.fixed])
def test_no_lost_update(sim, deposit):
    sim.processes(deposit, sim.redis_url, 10, name="teller", count=2)

    @sim.at_end
    def check():
        assert int(sim.redis.get("balance")) == 10 * sim.redis.llen("receipts")

    sim.explore(faults="crash,pause<=5s")


@pytest.mark.parametrize("version", ["broken", "fixed"])
def test_rebuilt_once(sim, version):
    database = sim.recorder(takes=("200ms", "4s"))

    def reader():
        from shop import cache
        getattr(cache, version)(database.record)

    sim.processes(reader, count=2)

    @sim.at_end
    def check():
        assert len(database.calls) == 1

    sim.explore(faults="pause<=5s")


@pytest.mark.parametrize("lead", [leader.broken, leader.fixed])
def test_one_leader(sim, lead):
    reports = sim.recorder()
    sim.processes(lead, sim.redis_url, reports.record, name="node", count=2, daemon=True)

    @sim.at_end
    def check():
        leaders = {report.process for report in reports.log if report.time > time.time() - 1.5}
        assert len(leaders) == 1

    sim.explore(faults="crash,pause<=5s", duration="6s", max_runs=600)


@pytest.mark.parametrize("consume", [events.broken, events.fixed])
def test_no_lost_event(sim, consume):
    sim.redis.xgroup_create("events", "shipping", mkstream=True)
    for order in ("a", "b"):
        sim.redis.xadd("events", {"order": order})
    warehouse = sim.recorder()
    sim.processes(consume, sim.redis_url, warehouse.record, name="shipper", count=1, restart=True)

    @sim.at_end
    def check():
        assert sorted(warehouse.calls) == ["a", "b"]

    sim.explore(faults="crash")
