"""Threads and thread-local data. A thread runs until it blocks, and all calls of the lock count as the main thread."""

import _thread
import threading
from threading import Thread
from typing import Any, Callable

from .errors import refuse, report_thread_error
from .native_state import next_number
from .patching import replace
from .process import MAIN_THREAD, Running, loader

_main = threading.main_thread()


def _alive() -> dict[int, Thread]:
    threads: dict[int, Thread] = Running.process.storage.setdefault(_alive, {MAIN_THREAD: _main})
    return threads


def _start(self: Any) -> None:
    process, alive = Running.process, _alive()
    if process is loader:
        refuse("a thread is started outside any client: start it in the lock given to serve()")
    if self._started.is_set():
        raise RuntimeError("threads can only be started once")
    self._ident = self._native_id = MAIN_THREAD + next_number("thread")
    self._started.set()
    alive[self._ident] = self

    def run() -> None:
        process.thread = self._ident
        try:
            context = self._context  # Thread(context=...)
            self.run() if context is None else context.run(self.run)
        except BaseException as error:
            if not process.has_ended:
                threading.excepthook(threading.ExceptHookArgs((type(error), error, error.__traceback__, self)))
        for data in process.storage.pop((_Local, self._ident), []):
            data.pop(self._ident, None)
        del alive[self._ident]

    process.spawn(run)


def _is_alive(self: Thread) -> bool:
    return _alive().get(self.ident or 0) is self


def _join(self: Thread, timeout: float | None = None) -> None:
    if self.ident is None:
        raise RuntimeError("cannot join thread before it is started")
    if self.ident == Running.process.thread:
        raise RuntimeError("cannot join current thread")
    Running.process.wait(lambda: not _is_alive(self), timeout)


def _start_function(function: Callable[..., object], args: tuple[object, ...], kwargs: Any = None) -> int | None:
    thread = Thread(target=function, args=args, kwargs=kwargs, daemon=True)
    thread.start()
    return thread.ident


class _Local:
    """Takes on the current thread's dictionary at each access."""

    __slots__ = ("_local_data", "_local_arguments", "__dict__", "__weakref__")

    def __new__(cls, /, *args: object, **kwargs: object) -> "_Local":
        self = object.__new__(cls)
        object.__setattr__(self, "_local_data", {Running.process.thread: {}})
        object.__setattr__(self, "_local_arguments", (args, kwargs))
        return self

    def __getattribute__(self, name: str) -> Any:
        return object.__getattribute__(_enter(self), name)

    def __setattr__(self, name: str, value: object) -> None:
        object.__setattr__(_enter(self), name, value)

    def __delattr__(self, name: str) -> None:
        object.__delattr__(_enter(self), name)


def _enter(local: _Local) -> _Local:
    data = object.__getattribute__(local, "_local_data")
    thread = Running.process.thread
    is_new = thread not in data
    object.__setattr__(local, "__dict__", data.setdefault(thread, {}))
    if is_new:
        Running.process.storage.setdefault((_Local, thread), []).append(data)
        args, kwargs = object.__getattribute__(local, "_local_arguments")
        type(local).__init__(local, *args, **kwargs)
    return local


def install() -> None:
    vars(_main).update(_ident=MAIN_THREAD, _native_id=MAIN_THREAD)
    getattr(threading, "_active")[MAIN_THREAD] = _main  # or a fork would get another
    replace(Thread, start=_start, join=_join, is_alive=_is_alive)
    replace(_thread, start_new_thread=_start_function)
    replace(
        threading,
        get_ident=lambda: Running.process.thread,
        get_native_id=lambda: Running.process.thread,
        current_thread=lambda: _alive().get(Running.process.thread, _main),
        enumerate=lambda: list(_alive().values()),
        active_count=lambda: len(_alive()),
        excepthook=report_thread_error,
        local=_Local,
    )
