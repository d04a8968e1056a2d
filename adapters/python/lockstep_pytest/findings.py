"""What ends a process, apart from its function: errors that nobody looks at, and what cannot be simulated."""

import _signal
import asyncio
import gc
import threading
import traceback
from concurrent.futures import Future
from functools import partialmethod
from typing import Any

from _pytest.assertion import rewrite

from lockstep_adapter import channel
from lockstep_adapter.errors import refuse
from lockstep_adapter.patching import replace

from . import places
from .process import ApplicationProcess

_BUSY_SECONDS, _BLOCKED_SECONDS = 10, 5

_unread: dict[object, BaseException] = {}
_last_seen: list[float] = []


def restart_busy_timer() -> None:
    _signal.setitimer(_signal.ITIMER_VIRTUAL, _BUSY_SECONDS)
    _last_seen.clear()


def watch_for_blocking(process: ApplicationProcess) -> None:
    """Notices a wait in native code: no event has ended and no processor time was used since the last look."""
    def look(number: int, frame: Any) -> None:
        left = _signal.getitimer(_signal.ITIMER_VIRTUAL)[0]
        if _last_seen and _last_seen[0] - left < 0.02 and frame.f_globals is not vars(channel):
            refuse(f"{process.name} waits in native code, as for a pipe or a real mutex, which cannot be simulated")
        _last_seen[:] = [] if frame.f_globals is vars(channel) else [left]

    _signal.signal(_signal.SIGALRM, look)
    _signal.setitimer(_signal.ITIMER_REAL, _BLOCKED_SECONDS, _BLOCKED_SECONDS)


def report_unseen_errors(process: ApplicationProcess) -> None:
    for found in gc.get_objects():
        if issubclass(type(found), asyncio.Task) and found._log_traceback:
            process.fail(found.exception())
    for error in _unread.values():
        if places.innermost(traceback.walk_tb(error.__traceback__)):
            process.fail(error)


def _track_pool_errors() -> None:
    def set_exception(future: Any, error: BaseException, real: Any = Future.set_exception) -> None:
        _unread[future] = error
        real(future, error)

    def read(future: Any, real: Any, timeout: float | None = None) -> Any:
        try:
            return real(future, timeout)
        finally:
            _unread.pop(future, None)

    replace(Future, set_exception=set_exception, result=partialmethod(read, Future.result),
            exception=partialmethod(read, Future.exception))


def install(process: ApplicationProcess) -> None:
    def on_thread_error(arguments: Any) -> None:
        if not isinstance(arguments.exc_value, SystemExit):
            process.fail(arguments.exc_value)

    # pytest calls this when one of the test's assertions has failed. It counts even if a job queue catches it.
    def explain(explanation: str, real: Any = getattr(rewrite, "_format_explanation")) -> None:
        process.fail(AssertionError(real(explanation)), places.callers())
        process.halt()

    _track_pool_errors()
    threading.excepthook = on_thread_error
    replace(rewrite, _format_explanation=explain, _check_if_assertion_pass_impl=lambda: False)
    _signal.signal(_signal.SIGVTALRM, lambda *_: refuse(
        f"{process.name} has computed for {_BUSY_SECONDS} s without waiting. Simulated time stands still meanwhile: "
        "let the loop sleep"))
