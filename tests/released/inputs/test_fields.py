"""Failures that replay only with their saved `lease`, their saved `duration`, or the true key of a masked lock."""
import os
import time

CLAIM = """if tonumber(redis.call('get', 'due') or 1e18) > tonumber(ARGV[1]) then return 0 end
           redis.call('set', 'due', ARGV[2]) return 1"""


def test_lease(sim):
    mail = sim.recorder()

    def worker():
        while True:
            if sim.redis.eval(CLAIM, 0, int(time.time()), int(time.time()) + 90):
                mail.record()
                sim.redis.delete("due")
            time.sleep(2)

    sim.redis.set("due", 0)
    sim.processes(worker, daemon=True, restart=1)
    sim.at_end(lambda: len(mail.calls) <= 1)
    sim.explore("crash", budget="10min")


def test_duration(sim):
    def worker():
        while True:
            if (due := sim.redis.get("due")) and int(due) <= time.time():
                sim.redis.pipeline().delete("due").incr("sent").execute()
            time.sleep(2)

    sim.redis.mset({"due": int(time.time()) + 60, "sent": 0})
    sim.processes(worker, daemon=True, count=2)
    sim.at_end(lambda: int(sim.redis.get("sent")) <= 1)
    sim.explore("", budget="10min")


def test_masked_lock(sim):
    def careless():
        if sim.redis.set("lock:api_key=not-a-real-key", os.getpid(), nx=True, ex=5):
            sim.redis.delete("lock:api_key=not-a-real-key")

    sim.processes(careless, count=2)
    sim.explore("pause", budget="10min")
