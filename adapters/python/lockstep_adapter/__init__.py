"""Runs a real Redis lock library in Lockstep's virtual time.

Importing this package takes over the process: its clocks, randomness, sockets and standard streams.
"""

import atexit
import sys
from typing import Any, Awaitable, Callable, NoReturn

from . import hash_seed  # noqa: F401 (first, because it restarts the interpreter)
from . import (addresses, channel, clocks, errors, event_loop, exits, guards, imports, native_state, patching, polling,
               randomness, sockets, threads, waiting)
from .api import Client, Lease, Lock, Node, ScopedLock
from .memory import Memory
from .session import Session

__all__ = ["Client", "Lease", "Lock", "Node", "ScopedLock", "serve"]

_memory = Memory()


def serve(
    setup: Callable[[Client], Lock[Any] | ScopedLock | Awaitable[Lock[Any] | ScopedLock]],
    *,
    key_prefix: str | None = None,
    refusals: type[Exception] | tuple[type[Exception], ...] = (),
) -> NoReturn:
    """Serves `lockstep --lock-command`.

    setup: called whenever a client starts, so create connections there. Usually a class.
    key_prefix: what the library puts before a lock's name to make its Redis key.
    refusals: the exceptions that mean "no".
    """
    if not callable(setup):
        errors.refuse("serve() takes a class or function that makes the lock of one client")
    if channel.is_terminal():
        print(f"Run this file through Lockstep: lockstep run SCENARIO --lock-command 'python3 {sys.argv[0]}'")
        channel.exit_now(2)
    Session(_memory, setup, key_prefix, refusals).run()


def _take_over() -> None:
    channel.reserve_standard_streams()
    sys.excepthook = lambda kind, error, traceback: errors.fail(errors.describe(error))
    atexit.register(errors.fail, "the file ended without calling serve()")
    for module in (clocks, randomness, addresses, native_state, waiting, threads, sockets, polling, event_loop, exits,
                   guards):
        module.install()
    imports.install(_memory)
    patching.rebind_imported_names()


_take_over()
