import time

import pytest

from lockstep_pytest import NoVerdict


def test_each_process_has_its_own_thread_and_identity(sim):
    def worker():
        import eager
        time.sleep(1.5)
        assert eager.redis.sismember("alive", eager.NAME)

    sim.processes(worker, count=2)
    sim.at_end(lambda: sim.redis.scard("alive") == 2)
    assert sim.explore("").complete


def test_module_is_not_shared_with_the_check(sim):
    def worker():
        import fakes
        sim.redis.incr("n")
        fakes.send()

    @sim.at_end
    def check():
        from fakes import sent
        assert sim.redis.exists("n") and len(sent) < 2

    sim.processes(worker, count=2)
    with pytest.raises(NoVerdict, match="fakes.sent"):
        sim.explore()
