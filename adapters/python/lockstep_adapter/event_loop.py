"""asyncio's own event loop and transports, on simulated sockets."""

import asyncio
import signal
import socket
import warnings
from asyncio.selector_events import BaseSelectorEventLoop
from typing import Any, Callable

from .addresses import numbered_hash
from .errors import REDIS_ONLY, refusing
from .exits import end_by
from .guards import refuse_child
from .native_state import next_number
from .patching import replace
from .polling import Selector
from .process import MAIN_THREAD, Running
from .sockets import FIRST_DESCRIPTOR


class _Future(asyncio.Future[Any]):
    __hash__ = numbered_hash


class _Task(asyncio.Task[Any]):
    origin: dict[str, Any]
    __hash__ = numbered_hash


class Loop(BaseSelectorEventLoop):
    def __init__(self, selector: object = None) -> None:
        self._waiter = Selector()
        super().__init__(self._waiter)
        self._clock_resolution = 1e-6

    def _make_self_pipe(self) -> None:
        """Other threads interrupt the selector instead."""

    _close_self_pipe = _make_self_pipe
    create_unix_connection = vars(asyncio.SelectorEventLoop)["create_unix_connection"]
    create_unix_server = refusing(f"a real socket is not allowed (bind). {REDIS_ONLY}")

    async def _make_subprocess_transport(self, *args: object, **kwargs: object) -> None:
        refuse_child("asyncio")

    _make_read_pipe_transport = _make_write_pipe_transport = refusing(
        f"waiting for a real file descriptor is not allowed. {REDIS_ONLY}")

    def _write_to_self(self) -> None:
        self._waiter.interrupt()

    def add_signal_handler[*Ts](self, sig: int, callback: Callable[[*Ts], object], *args: *Ts) -> None:
        signal.signal(sig, lambda *_: self.call_soon_threadsafe(callback, *args))

    def remove_signal_handler(self, sig: int) -> bool:
        return callable(signal.signal(sig, signal.SIG_DFL))

    def _remove_reader(self, descriptor: int) -> Any:
        """A transport closes its socket later, when the exception that made it do so is gone."""
        if closing := Running.process.sockets.get(descriptor - FIRST_DESCRIPTOR):
            closing.note_error()
        return getattr(super(), "_remove_reader")(descriptor)

    def abandon(self: Any) -> None:
        """Makes it ready to run again, although the thread that runs it will never go on."""
        asyncio._set_running_loop(self)
        if task := asyncio.current_task(self):
            getattr(asyncio, "_leave_task")(self, task)
        asyncio._set_running_loop(None)
        self._thread_id = None
        self._ready.clear()
        self._scheduled.clear()

    def create_future(self) -> _Future:
        return _Future(loop=self)

    def create_task(self, coro: Any, *, name: Any = None, **options: Any) -> Any:
        name = name or f"Task-{next_number('task name')}"
        if self.get_task_factory() or self.is_closed():
            return super().create_task(coro, name=name, **options)
        task = _Task(coro, loop=self, name=name, **options)
        task.origin = Running.process.origin()
        return task

    async def getaddrinfo(self, host: Any, port: Any, **options: Any) -> Any:
        return socket.getaddrinfo(host, port)

    def default_exception_handler(self, context: dict[str, Any]) -> None:
        if "exception" in context and not Running.process.has_ended:
            Running.process.report_task_error(context["exception"])

    def __del__(self) -> None:
        """There is nothing real to close."""


with warnings.catch_warnings():
    warnings.simplefilter("ignore", DeprecationWarning)  # asyncio has no other hook
    _DefaultPolicy: Any = asyncio.DefaultEventLoopPolicy


class _Policy(_DefaultPolicy):  # type: ignore[misc]
    def new_event_loop(self) -> Loop:
        return Loop()

    def set_event_loop(self, loop: asyncio.AbstractEventLoop | None) -> None:
        Running.process.storage[Loop, Running.process.thread] = loop

    def get_event_loop(self) -> asyncio.AbstractEventLoop:
        process = Running.process
        loop: asyncio.AbstractEventLoop | None = process.storage.get((Loop, process.thread))
        if loop is None:
            if process.thread != MAIN_THREAD:
                raise RuntimeError("There is no current event loop in this thread.")
            self.set_event_loop(loop := Loop())
        return loop


_policy = _Policy()


def _run(loop: asyncio.AbstractEventLoop) -> None:
    try:
        loop.run_forever()
    except (SystemExit, KeyboardInterrupt) as error:
        end_by(error)


def start_task(work: Callable[[], Any]) -> "asyncio.Task[Any]":
    """Runs the work on the client's event loop, which starts with its first task and runs on between calls."""
    process = Running.process
    if _run not in process.storage:
        process.storage[_run] = _policy.get_event_loop()
        process.spawn(lambda: _run(process.storage[_run]))

    async def run() -> Any:
        return await work()

    loop: Loop = process.storage[_run]
    loop._write_to_self()
    task: asyncio.Task[Any] = loop.create_task(run())
    return task


def install() -> None:
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", DeprecationWarning)
        asyncio.set_event_loop_policy(_policy)
    setattr(getattr(asyncio.tasks, "_GatheringFuture"), "__hash__", numbered_hash)
    replace(asyncio, SelectorEventLoop=Loop)
