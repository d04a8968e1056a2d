"""Failures with a key that is not UTF-8, and with a TTL of over a century."""


def test_key_that_is_not_utf8(sim):
    def careless():
        if sim.redis.set(b"lock:\xff\xfe", 1, nx=True, ex=5):
            sim.redis.delete(b"lock:\xff\xfe")

    sim.processes(careless, count=2)
    sim.explore("pause", budget="10min")


def test_very_long_ttl(sim):
    def worker():
        if sim.redis.set("lock", 1, nx=True, ex=5_000_000_000):
            sim.redis.delete("lock")
            sim.redis.incr("n")

    sim.processes(worker, count=2)
    sim.at_end(lambda: sim.redis.get("n") == "2")
    sim.explore("")
