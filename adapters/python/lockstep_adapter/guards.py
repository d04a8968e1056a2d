"""Refuses what would run outside virtual time. This catches mistakes; it is no sandbox for hostile code."""

import multiprocessing.process
import signal
import socket
import ssl
import sys
from contextlib import contextmanager
from typing import Any, Iterator

from .channel import IS_APPLICATION
from .errors import REDIS_ONLY, fail, place_of_caller, refuse, refusing
from .patching import replace

_NODES = "sim.redis_url" if IS_APPLICATION else "the client's nodes"
_CHILD = "a child process is not allowed: " + ("use sim.processes(), or sim.recorder() in its place" if IS_APPLICATION
                                               else "it would run outside virtual time")
_SOCKET = f"a real socket is not allowed: connect to {_NODES}. {REDIS_ONLY}"
_DNS = f"a DNS query is not allowed: connect to {_NODES} by name. {REDIS_ONLY}"
_GEVENT = "gevent cannot be simulated: its event loop runs in real time"

# These open their sockets in native code, out of sight of the other guards.
NATIVE_CLIENTS = {
    "grpc": ["insecure_channel", "secure_channel"],
    "grpc.aio": ["insecure_channel", "secure_channel"],
    "psycopg": ["connect"],
    "psycopg2": ["connect"],
    "MySQLdb": ["connect"],
}

_AUDIT_EVENTS = {
    **dict.fromkeys(["subprocess.Popen", "os.system", "os.fork", "os.forkpty", "os.exec", "os.posix_spawn"], _CHILD),
    **dict.fromkeys(["os.kill", "os.killpg", "signal.pthread_kill"], "a real signal is not allowed"),
    **dict.fromkeys(["socket.__new__", "socket.connect", "socket.bind", "socket.sendto"], _SOCKET),
    **dict.fromkeys(["socket.getaddrinfo", "socket.gethostbyname", "socket.gethostbyaddr", "socket.getnameinfo"], _DNS),
}


def _audit(event: str, arguments: object) -> None:
    if event in _AUDIT_EVENTS:
        refuse(f"{_AUDIT_EVENTS[event]} ({event})")


def refuse_child(call: str) -> None:
    if _AUDIT_EVENTS:
        refuse(f"{_CHILD} ({call})")


@contextmanager
def lifted() -> Iterator[None]:
    events = _AUDIT_EVENTS.copy()
    _AUDIT_EVENTS.clear()
    try:
        yield
    finally:
        _AUDIT_EVENTS.update(events)


def guard_module(name: str, module: Any) -> None:
    if name == "gevent.hub":  # it runs when a greenlet first waits
        replace(module.Hub, run=lambda hub: fail(place_of_caller(hub.parent.gr_frame) + _GEVENT))
        if not IS_APPLICATION:  # all clients would share one
            replace(module.Hub, __init__=refusing(_GEVENT))
    if name == "gevent.monkey":
        replace(module, patch_all=refusing(_GEVENT))
    if name == "ctypes.util":  # it asks ldconfig, which has the same answer for all
        replace(module, find_library=lifted()(module.find_library))
    if name == "psycopg" and name in NATIVE_CLIENTS:
        for kind in (module.Connection, module.AsyncConnection):
            replace(kind, connect=refusing(f"{name} is the client of another service. {REDIS_ONLY}"))
    for function in NATIVE_CLIENTS.get(name, []):
        replace(module, **{function: refusing(f"{name} is the client of another service. {REDIS_ONLY}")})


def install() -> None:
    sys.addaudithook(_audit)
    timer = refusing("a timer signal is not allowed: it would fire in real time")
    replace(signal, alarm=timer, setitimer=timer)
    replace(socket, socketpair=refusing(f"a real socket is not allowed (socketpair). {REDIS_ONLY}"))
    tls = refusing("TLS is not allowed: the simulated nodes use plain TCP")
    replace(ssl.SSLContext, wrap_socket=tls, wrap_bio=tls)
    replace(multiprocessing.process.BaseProcess, start=refusing(_CHILD))
