"""https://github.com/janbjorge/pgqueuer/issues/761"""
import asyncio
from datetime import timedelta
from uuid import uuid4

import asyncpg
from lockstep_pytest import Simulation
from pgqueuer.db import AsyncpgDriver
from pgqueuer.queries import EntrypointExecutionParameter, Queries


def test_two_workers_keep_a_concurrency_limit_of_one(sim: Simulation) -> None:
    picked = sim.recorder()

    async def connect() -> Queries:
        return Queries(AsyncpgDriver(await asyncpg.connect(sim.postgres_url)))

    async def enqueue() -> None:
        queries = await connect()
        await queries.install()
        await queries.enqueue(["job", "job"], [b"1", b"2"], [0, 0])

    async def worker() -> None:
        queries = await connect()
        for job in await queries.dequeue(
                batch_size=1, entrypoints={"job": EntrypointExecutionParameter(concurrency_limit=1)},
                queue_manager_id=uuid4(), global_concurrency_limit=None, heartbeat_timeout=timedelta(seconds=30)):
            await picked.record_async(job.id)

    asyncio.run(enqueue())
    sim.processes(worker, count=2)

    @sim.at_end
    def check() -> None:
        jobs = set(picked.calls)  # No job finishes, and one without a heartbeat may be picked again.
        assert len(jobs) <= 1, f"{len(jobs)} jobs are picked"

    sim.explore()
