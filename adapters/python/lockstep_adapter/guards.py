"""Refuses what would run outside virtual time. This catches mistakes; it is no sandbox for hostile code."""

import _thread
import multiprocessing.process
import signal
import socket
import ssl
import sys
from typing import Callable, NoReturn

from .errors import refuse
from .patching import replace

_THREAD = "a thread is not allowed: it would run outside virtual time"
_CHILD = "a child process is not allowed: it would run outside virtual time"
_SOCKET = "a real socket is not allowed: connect to the client's nodes"
_DNS = "a DNS query is not allowed: connect to the client's nodes by name"

_AUDIT_EVENTS = {
    **dict.fromkeys(["subprocess.Popen", "os.system", "os.fork", "os.forkpty", "os.exec", "os.posix_spawn"], _CHILD),
    **dict.fromkeys(["socket.__new__", "socket.connect", "socket.bind", "socket.sendto"], _SOCKET),
    **dict.fromkeys(["socket.getaddrinfo", "socket.gethostbyname", "socket.gethostbyaddr", "socket.getnameinfo"], _DNS),
}


def _audit(event: str, arguments: object) -> None:
    if event in _AUDIT_EVENTS:
        refuse(f"{_AUDIT_EVENTS[event]} ({event})")


def _refusing(reason: str) -> Callable[..., NoReturn]:
    return lambda *args, **kwargs: refuse(reason)


def install() -> None:
    sys.addaudithook(_audit)
    replace(_thread, start_new_thread=_refusing(_THREAD), start_joinable_thread=_refusing(_THREAD))
    timer = _refusing("a timer signal is not allowed: it would fire in real time")
    replace(signal, alarm=timer, setitimer=timer)
    replace(socket, socketpair=_refusing("a real socket is not allowed (socketpair), so asyncio is not supported"))
    replace(ssl.SSLContext, wrap_socket=_refusing("TLS is not allowed: the simulated nodes use plain TCP"))
    replace(multiprocessing.process.BaseProcess, start=_refusing(_CHILD))
