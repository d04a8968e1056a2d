"""Runs a real Redis lock library in Lockstep's virtual time.

Importing this package takes over the process: its clocks, randomness, sockets and standard streams.
"""

import atexit
import os
import sys
from typing import Any, Awaitable, Callable, NoReturn

from . import hash_seed  # noqa: F401 (first, because it restarts the interpreter)
from . import (addresses, channel, clocks, errors, event_loop, exits, guards, imports, logs, native_state, patching,
               polling, randomness, sockets, threads, waiting)
from .api import Client, Lease, Lock, Node, ScopedLock
from .memory import Memory
from .process import IMPORT_AS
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
    if randomness.drawn_at_import and not IMPORT_AS:
        print(f"lockstep_adapter: {randomness.drawn_at_import[0]}an import draws an identity, so each client gets an "
              "interpreter of its own, which is slower")
        guards.lift()
        relay = os.path.join(os.path.dirname(__file__), "relay.py")
        channel.hand_over([sys.executable, "-I", relay, sys.executable, *sys.orig_argv[1:]])
    Session(_memory, setup, key_prefix, refusals).run()


def _take_over() -> None:
    channel.reserve_standard_streams()
    sys.excepthook = lambda kind, error, traceback: errors.fail(errors.describe(error))
    atexit.register(errors.fail, "the file ended without calling serve()")
    for module in (clocks, randomness, addresses, native_state, waiting, threads, sockets, polling, event_loop, exits,
                   logs, guards):
        module.install()
    imports.install(_memory)
    patching.rebind_imported_names()


_take_over()
