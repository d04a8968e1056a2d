"""Published packages, unmodified. README.md has the results."""
import asyncio
import time

import pytest

each_fault = pytest.mark.parametrize("faults", ["", "crash", "pause"], ids=["races", "crash", "pause"])


@each_fault
def test_arq_runs_a_job_once(sim, faults):
    from arq import Worker, create_pool, func
    from arq.connections import RedisSettings
    settings, mail = RedisSettings.from_dsn(sim.redis_url), sim.recorder("mail", takes="100ms")

    async def enqueue():
        await (await create_pool(settings)).enqueue_job("send", "ada")

    async def send(context, address):
        await mail.record_async(address)

    def worker():
        Worker([func(send, name="send")], redis_settings=settings, burst=True, job_timeout=5).run()

    asyncio.run(enqueue())
    sim.processes(worker, count=2)

    @sim.at_end
    def check():
        assert mail.calls == ["ada"]

    sim.explore(faults)


def rq_job():
    from rq import get_current_job
    get_current_job().connection.incr("runs")


@each_fault
def test_rq_loses_no_job(sim, faults):
    from redis import Redis
    from rq import Queue, SimpleWorker
    redis = Redis.from_url(sim.redis_url)
    queue = Queue(connection=redis)
    job = queue.enqueue(rq_job)
    sim.processes(lambda: SimpleWorker([queue], connection=redis).work(burst=True), count=2)

    @sim.at_end
    def check():
        recoverable = [*queue.job_ids, *queue.intermediate_queue.get_job_ids(),
                       *queue.started_job_registry.get_job_ids(cleanup=False), *queue.failed_job_registry.get_job_ids()]
        assert redis.get("runs") == b"1" or job.id in recoverable

    sim.explore(faults)


@each_fault
def test_celery_once_never_runs_a_task_twice_at_once(sim, faults):
    from celery import Celery
    from celery_once import QueueOnce
    app, work = Celery(), sim.recorder("work")
    app.conf.task_always_eager = True
    app.conf.ONCE = {"backend": "celery_once.backends.Redis", "settings": {"url": sim.redis_url, "default_timeout": 10}}

    @app.task(base=QueueOnce, once={"graceful": True})
    def export():
        begun = work.record("begin")
        time.sleep(1)
        assert work.record("end") == begun + 1, "another export has run meanwhile"

    sim.processes(export.delay, name="producer", count=2)
    sim.explore(faults)


@each_fault
def test_dogpile_rebuilds_once(sim, faults):
    from dogpile.cache import make_region
    database = sim.recorder(takes=1)

    def reader():
        region = make_region().configure("dogpile.cache.redis", expiration_time=3600, arguments={
            "url": sim.redis_url, "distributed_lock": True, "thread_local_lock": False})
        assert region.get_or_create("page", database.record) == 1

    sim.processes(reader, count=2)
    sim.explore(faults, timeout="1min")
