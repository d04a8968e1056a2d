"""Runs a real Redis lock library in Lockstep's virtual time, or in real time as a worker of `lockstep confirm`.

Importing this package takes over the process: its sockets and standard streams, and in a simulation also its clocks,
randomness and threads.

PYTEST_DONT_REWRITE
"""

import atexit
import sys
from typing import Any, Awaitable, Callable, NoReturn

from . import hash_seed  # noqa: F401 (first, because it restarts the interpreter)
from . import channel, errors
from .api import Client, Lease, Lock, Node, ScopedLock, Terms

__all__ = ["Client", "Lease", "Lock", "Node", "ScopedLock", "Terms", "serve"]


def serve(
    setup: Callable[[Client], Lock[Any] | ScopedLock | Awaitable[Lock[Any] | ScopedLock]],
    *,
    key_prefix: str | None = None,
    refusals: type[Exception] | tuple[type[Exception], ...] = (),
    terms: Terms | None = None,
) -> NoReturn:
    """Serves `lockstep --lock-command`.

    setup: called whenever a client starts, so create connections there. Usually a class.
    key_prefix: what the library puts before a lock's name to make its Redis key.
    refusals: the exceptions that mean "no".
    terms: what the lock promises, such as {"permits": 2}.
    """
    if not callable(setup):
        errors.refuse("serve() takes a class or function that makes the lock of one client")
    if not isinstance(terms, dict | None):
        errors.refuse('terms is a dict, such as {"permits": 2}')
    if channel.is_terminal():
        print(f"Run this file through Lockstep: lockstep run SCENARIO --lock-command 'python3 {sys.argv[0]}'")
        channel.exit_now(2)
    declared = {"key_prefix": key_prefix, "terms": terms}
    _serve(setup, {name: value for name, value in declared.items() if value is not None}, refusals)


def _take_over() -> Callable[..., NoReturn]:
    channel.reserve_standard_streams()
    sys.excepthook = lambda kind, error, traceback: errors.fail(errors.describe(error))
    atexit.register(errors.fail, "the file ended without calling serve()")
    if channel.IS_WORKER:
        from .worker import Worker
        worker = Worker()
        worker.install()
        return worker.serve
    from . import simulation
    simulation.install()
    return simulation.serve


_serve = _take_over()
