"""Two workers of ten commands each. `pytest --durations=0` gives the times in tests/bench/README.md."""
import time

import pytest
from redis import Redis


@pytest.mark.parametrize("module", ["json", "celery.app.task"])
def test_two_workers(sim, module):
    def worker():
        __import__(module)
        redis = Redis.from_url(sim.redis_url)
        redis.incr("started")
        with redis.lock("lock:stock", timeout=10, sleep=0.5):
            stock = int(redis.get("stock"))
            redis.hget("prices", "ticket")
            time.sleep(0.2)
            redis.set("stock", stock - 1)
            redis.rpush("sales", stock)
            redis.hincrby("totals", "ticket")
            redis.sadd("sold", stock)
        redis.incr("ended")

    sim.redis.set("stock", 5)
    sim.processes(worker, count=2)
    sim.at_end(lambda: sim.redis.llen("sales") <= 5 - int(sim.redis.get("stock")))
    assert sim.explore("crash,pause<=5s", budget="5min").complete
