"""https://github.com/tobymao/saq/pull/245"""
import asyncio
import time

from lockstep_pytest import Simulation
from saq import Queue, Worker


async def job(context: object) -> None:
    await asyncio.sleep(0.1)


def test_a_job_is_swept_only_after_its_timeout(sim: Simulation) -> None:
    sweeps = sim.recorder()

    async def connect() -> Queue:
        # Without job_lock_sweep=False, the job of a crashed worker would rightly be swept at once.
        queue = Queue.from_url(sim.postgres_url, min_size=2, job_lock_sweep=False)
        await queue.connect()
        return queue

    async def enqueue() -> None:
        queue = await connect()
        await queue.enqueue("job", timeout=10)
        await queue.disconnect()

    async def worker() -> None:
        queue = await connect()
        await Worker(queue, [job], dequeue_timeout=1).process()
        await queue.disconnect()

    async def sweeper() -> None:
        queue = await connect()
        await sweeps.record_async(await queue.sweep(abort=1))
        await queue.disconnect()

    start = time.time()
    asyncio.run(enqueue())
    sim.processes(worker)
    sim.processes(sweeper)

    @sim.at_end
    def check() -> None:
        assert all(one.time > start + 10 for one in sweeps.log if one.args[0]), "the job was swept before its timeout"

    sim.explore()
