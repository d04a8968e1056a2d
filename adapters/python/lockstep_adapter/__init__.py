"""Runs a real Redis lock library in Lockstep's virtual time.

Importing this package takes over the process: its clocks, randomness, sockets and standard streams.
"""

import atexit
import os
import sys
from typing import Any, Callable, NoReturn

from . import channel, clocks, errors, guards, patching, randomness, sockets, waiting
from .api import Client, Lease, Lock, Node
from .session import Session

__all__ = ["Client", "Lease", "Lock", "Node", "serve"]


def serve(
    setup: Callable[[Client], Lock[Any]],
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
    Session(setup, key_prefix, refusals).run()


def _take_over() -> None:
    # The order of a set of strings depends on a seed that can only be fixed before the interpreter starts.
    if "PYTHONHASHSEED" not in os.environ and os.path.isfile(sys.argv[0]):
        os.execve(sys.executable, [sys.executable, *sys.orig_argv[1:]], {**os.environ, "PYTHONHASHSEED": "0"})
    channel.reserve_standard_streams()
    sys.excepthook = lambda kind, error, traceback: errors.fail(errors.describe(error))
    atexit.register(errors.fail, "the file ended without calling serve()")
    for module in (clocks, randomness, waiting, sockets, guards):
        module.install()
    patching.rebind_imported_names()


_take_over()
