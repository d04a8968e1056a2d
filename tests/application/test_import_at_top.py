import time

import eager


def test_each_process_has_its_own_thread_and_identity(sim):
    sim.processes(time.sleep, 1.5, count=2)
    sim.at_end(lambda: eager.redis.scard("alive") == 2)
    assert sim.explore("").complete
