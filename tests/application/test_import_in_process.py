import time


def test_each_process_has_its_own_thread_and_identity(sim):
    def worker():
        import eager
        time.sleep(1.5)
        assert eager.redis.sismember("alive", eager.NAME)

    sim.processes(worker, count=2)
    sim.at_end(lambda: sim.redis.scard("alive") == 2)
    assert sim.explore("").complete
