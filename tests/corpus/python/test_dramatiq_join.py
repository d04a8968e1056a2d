"""https://github.com/Bogdanp/dramatiq/issues/480"""
import threading
import time
from contextlib import suppress

import dramatiq
from dramatiq.brokers.redis import RedisBroker
from lockstep_pytest import Simulation


def test_join_waits_for_a_delayed_message(sim: Simulation) -> None:
    events = sim.recorder()
    broker = RedisBroker(url=sim.redis_url, middleware=[])

    @dramatiq.actor(broker=broker)
    def job() -> None:
        time.sleep(0.5)
        events.record("job")

    def worker() -> None:
        dramatiq.Worker(broker, worker_threads=1).start()
        threading.Event().wait()

    def client() -> None:
        job.send_with_options(delay=100)
        with suppress(dramatiq.QueueJoinTimeout):  # The worker may have crashed.
            broker.join(job.queue_name, timeout=3000)
            events.record("joined")

    sim.processes(worker, daemon=True)
    sim.processes(client)

    @sim.at_end
    def check() -> None:
        assert events.calls[:1] != ["joined"], "join returned before the job ran"

    sim.explore()
