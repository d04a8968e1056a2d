"""arq runs a job again if its worker crashes. Only an idempotency key prevents a second charge."""
import asyncio
import os
from typing import Any

from arq import Worker, create_pool, func
from arq.connections import RedisSettings
from lockstep_pytest import Simulation

SETTINGS = RedisSettings(conn_timeout=None)  # A pause would outlast the default of 1 s, which ends the worker.


def test_an_order_is_charged_exactly_once(sim: Simulation) -> None:
    bank = sim.recorder()

    async def charge(context: dict[str, Any]) -> None:
        key = context["job_id"] if os.environ["VARIANT"] == "idempotent" else None
        await bank.record_async("charge", idempotency_key=key)

    async def enqueue() -> None:
        await (await create_pool()).enqueue_job("charge")

    async def worker() -> None:
        await Worker([func(charge, name="charge")], redis_settings=SETTINGS).main()

    asyncio.run(enqueue())
    sim.processes(worker, daemon=True, restart=True)

    @sim.at_end
    def check() -> None:
        assert len(bank.calls) == 1, f"charged {len(bank.calls)} times"

    sim.explore()
