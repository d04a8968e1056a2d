"""https://github.com/python-arq/arq/issues/482"""
import asyncio
import time
from typing import Any

from arq import Retry, Worker, create_pool, func
from arq.connections import RedisSettings
from lockstep_pytest import Simulation

SETTINGS = RedisSettings(conn_timeout=None)  # A pause would outlast the default of 1 s, which ends the worker.


def test_a_retry_waits_for_its_delay(sim: Simulation) -> None:
    tries = sim.recorder()

    async def job(context: dict[str, Any]) -> None:
        await tries.record_async(context["job_try"])
        if context["job_try"] == 1:
            raise Retry(defer=2)

    async def enqueue() -> None:
        await (await create_pool()).enqueue_job("job")

    async def worker() -> None:
        await Worker([func(job, name="job")], poll_delay=1, redis_settings=SETTINGS).main()

    asyncio.run(enqueue())
    start = time.time()
    sim.processes(worker, count=2, daemon=True)

    @sim.at_end
    def check() -> None:
        assert all(one.time > start + 1.9 for one in tries.log if one.args[0] > 1), "the retry ran early"

    sim.explore()
