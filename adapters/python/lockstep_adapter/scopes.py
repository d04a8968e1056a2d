"""Turns `with` and `async with` into acquire and release: the block lasts until the release."""

import asyncio
from typing import Any, Callable

from .api import Lease
from .runtime import Runtime


class Scope:
    """The block of one lease. That of `async with` is a task of its own, which a library may cancel."""

    def __init__(self, runtime: Runtime, lease: Lease) -> None:
        self._runtime = runtime
        self._lease = lease
        self._handle: object = None
        self._is_cancelled = False
        self._leave: Callable[[], object] = lambda: None

    def enter(self, hold: Callable[[Lease], Any], is_async: bool) -> object:
        """Returns the handle: what `as` would name, or else the context manager. False is a refusal."""
        async def make() -> Any:
            return [hold(self._lease)]

        manager = self._runtime.complete(make())[0] if is_async else hold(self._lease)
        if asyncio.iscoroutine(manager):
            manager = self._runtime.complete(manager)
        if hasattr(manager, "__aenter__") and (is_async or not hasattr(manager, "__enter__")):
            task = self._runtime.start_task(lambda: self._stay(manager))
            self._runtime.wait(lambda: self._handle is not None or task.done())
            if self._handle is None:
                task.result()
        else:
            self._set_handle(type(manager).__enter__(manager), manager)
            self._leave = lambda: type(manager).__exit__(manager, None, None, None)
        if self._handle is False:
            self.leave()
        return self._handle

    def leave(self) -> bool:
        """False if the library has ended the block already."""
        if not self._is_cancelled:
            self._leave()
        return not self._is_cancelled

    def _set_handle(self, value: object, manager: object) -> None:
        self._handle = manager if value is None or value is True else value

    async def _stay(self, manager: Any) -> None:
        loop, task, end = asyncio.get_running_loop(), asyncio.current_task(), asyncio.Event()

        def leave() -> None:
            loop.call_soon_threadsafe(end.set)
            self._runtime.complete(task)

        self._leave = leave
        async with manager as value:
            self._set_handle(value, manager)
            try:
                await end.wait()
            except asyncio.CancelledError:
                self._is_cancelled = True
                self._lease.lost()
                raise
