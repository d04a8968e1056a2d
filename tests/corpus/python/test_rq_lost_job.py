"""https://github.com/rq/rq/pull/1911"""
from lockstep_pytest import Simulation
from redis import Redis
from rq import Queue, SimpleWorker


def test_no_job_is_lost(sim: Simulation) -> None:
    queue = Queue(connection=Redis.from_url(sim.redis_url))
    job = queue.enqueue("math.sqrt", 4, result_ttl=-1)

    def worker() -> None:
        SimpleWorker([queue], connection=queue.connection).work()

    sim.processes(worker, daemon=True, restart=True)

    @sim.at_end
    def check() -> None:
        assert job.get_status() != "queued" or job.id in queue.job_ids, "the job has left the queue without a trace"

    sim.explore()
