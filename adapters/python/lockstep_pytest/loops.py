"""The event loop of an async process. A pooled connection to PostgreSQL works only on the loop that has opened it."""

import asyncio
from typing import Any, Coroutine

from lockstep_adapter import errors


def run(main: Coroutine[Any, Any, object], inherited: list[Any]) -> object:
    """As asyncio.run, but on this process's copy of such a loop, without the timers that were pending there."""
    loop = next((loop for loop in inherited if not loop.is_closed()), None)
    if loop is None:
        return asyncio.run(main)
    loop.abandon()
    asyncio.set_event_loop(loop)
    earlier = asyncio.all_tasks(loop)
    result = loop.run_until_complete(main)
    if left := [task for task in asyncio.all_tasks(loop) - earlier if task.cancel()]:
        loop.run_until_complete(asyncio.wait(left))
    return result


def refuse_if_on_other_loop(error: BaseException) -> None:
    if type(error) is RuntimeError and str(error).endswith(
            ("different loop", "different event loop", "Event loop is closed")):
        errors.fail(f"{errors.describe(error).partition(' ')[0]} this connection belongs to an event loop of the test. "
                    "Close its pool before sim.explore(), as with `await engine.dispose()`")
