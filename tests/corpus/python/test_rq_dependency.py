"""https://github.com/rq/rq/pull/1605"""
from lockstep_pytest import Simulation
from redis import Redis
from rq import Queue, SimpleWorker


def test_a_job_is_queued_when_its_dependency_has_finished(sim: Simulation) -> None:
    ended = sim.recorder()
    queue = Queue(connection=Redis.from_url(sim.redis_url))
    first = queue.enqueue("math.sqrt", 4, result_ttl=-1)

    def worker() -> None:
        SimpleWorker([queue], connection=queue.connection).work(burst=True, max_jobs=1)
        ended.record("worker")

    def producer() -> None:
        queue.enqueue("math.sqrt", 9, depends_on=first.id, job_id="second")

    sim.processes(worker)
    sim.processes(producer)

    @sim.at_end
    def check() -> None:
        second = queue.fetch_job("second")
        # A crash between the first job's status and its dependents is another bug, which 1.11.0 has too.
        if ended.calls and second:
            assert not (first.is_finished and second.is_deferred), "the job waits for one that has finished"

    sim.explore()
