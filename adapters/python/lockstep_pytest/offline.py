"""Calls a function in the user's own pytest, and stops it before it uses a socket, a driver or a child process.

A profile function sees the calls of drivers, so this also covers native ones, and connections that are open already.
Those stay intact for the ordinary tests.
"""

import gc
import socket
import sys
import threading
from functools import cache
from types import FrameType
from typing import Any, Callable, NoReturn

_DRIVERS = {"psycopg", "psycopg2", "asyncpg", "pg8000", "redis", "valkey", "MySQLdb", "_mysql_connector", "grpc"}
_AUDIT_EVENTS = {
    **dict.fromkeys(["socket.connect", "socket.sendto", "socket.sendmsg"], "a socket"),
    **dict.fromkeys(["subprocess.Popen", "os.system", "os.fork", "os.forkpty", "os.posix_spawn"], "a child process"),
}

_attempts: dict[int, list[str]] = {}  # of each thread that is offline


class Stopped(BaseException):
    """No `except Exception` may take it for a reason to retry."""


def _stop(attempt: str) -> NoReturn:
    _attempts[threading.get_ident()].append(attempt)
    raise Stopped


def _audit(event: str, arguments: object) -> None:
    if _attempts and threading.get_ident() in _attempts:
        if event in _AUDIT_EVENTS:
            _stop(_AUDIT_EVENTS[event])
        # Python would remove the profile function once that has raised, and so let a `finally` block through.
        if event == "sys.setprofile" and _attempts[threading.get_ident()]:
            raise Stopped


def _profile(frame: FrameType, event: str, callee: Any) -> None:
    modules, name, owner = [], "", None
    if event == "call":
        modules, name = [frame.f_globals.get("__name__")], frame.f_code.co_name
        owner = frame.f_locals.get("self") if modules == ["ssl"] else None
    elif event == "c_call":
        name, owner = callee.__name__, callee.__self__
        modules = [callee.__module__, *(kind.__module__ for kind in type(owner).__mro__)]
    if isinstance(owner, socket.SocketType) and name.startswith(("send", "write")):
        _stop("a socket")
    for driver in _DRIVERS.intersection(str(module).partition(".")[0] for module in modules):
        _stop(driver)


@cache
def _install() -> None:
    sys.addaudithook(_audit)


def call_offline(function: Callable[[], object], attempts: list[str]) -> object:
    """Appends what the function has tried to use. Raises Stopped, unless the function catches that."""
    if threading.get_ident() in _attempts:
        return function()
    _install()
    profiler: Any = sys.getprofile()
    collects = gc.isenabled()
    gc.disable()  # the finalizer of another test's connection is not this function's doing
    _attempts[threading.get_ident()] = attempts
    sys.setprofile(_profile)
    try:
        return function()
    finally:
        del _attempts[threading.get_ident()]
        if sys.getprofile() is _profile:  # or else the function has started or stopped a profiler
            sys.setprofile(profiler if callable(profiler) else None)
        if collects:
            gc.enable()
