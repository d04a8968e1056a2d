"""The sockets of native code, such as libpq, which sim/application/shim/sockets_shim.cpp hands over."""

import ctypes
import errno
import os
import socket
import sys
from select import POLLIN, POLLOUT
from typing import Any

from lockstep_adapter import errors
from lockstep_adapter.process import Process, Running
from lockstep_adapter.sockets import VirtualSocket, is_postgres, lent_descriptors

_STAYS_REAL = 1


def _wait(descriptor: int, events: int, blocks: bool) -> int:
    """As in a real call of native code, no signal handler runs meanwhile."""
    simulated = lent_descriptors[descriptor]
    Process.wait(Running.process, lambda: simulated.readiness() & events, None if blocks else 0)
    return simulated.readiness() & events


def _connect(descriptor: int, data: int, size: int) -> int:
    raw = ctypes.string_at(data, size)
    family, port = int.from_bytes(raw[:2], sys.byteorder), int.from_bytes(raw[2:4], "big")
    if family not in (socket.AF_INET, socket.AF_INET6):
        if b".s.PGSQL." not in raw:
            return _STAYS_REAL
        port = int(raw.rpartition(b".s.PGSQL.")[2].partition(b"\0")[0])
    if not is_postgres(("", port)):
        errors.refuse(f"native code connects to port {port}, but only PostgreSQL's 5432 is simulated for it. "
                      "Use sim.postgres_url, or sim.recorder() in the place of another service")
    if os.readlink("/proc/thread-self").split("/")[2] != os.readlink("/proc/self"):
        errors.refuse("a driver with native threads cannot be simulated: use psycopg or asyncpg")
    simulated = lent_descriptors[descriptor] = VirtualSocket()
    simulated.setblocking(False)
    simulated.connect_ex(("localhost", port))
    return 0 if _wait(descriptor, POLLOUT, os.get_blocking(descriptor)) else -errno.EINPROGRESS


def _send(descriptor: int, data: int, size: int) -> int:
    return lent_descriptors[descriptor].send(ctypes.string_at(data, size))


def _recv(descriptor: int, data: int, size: int) -> int:
    if not _wait(descriptor, POLLIN, os.get_blocking(descriptor)):
        return -errno.EAGAIN
    received = lent_descriptors[descriptor].recv(size)
    ctypes.memmove(data, received, len(received))
    return len(received)


def _poll(descriptor: int, data: int, milliseconds: int) -> int:
    """libpq has a timeout only while it connects, and takes it from the real clock. So it never ends a wait."""
    events = (ctypes.c_short * 2).from_address(data + ctypes.sizeof(ctypes.c_int))
    events[1] = _wait(descriptor, events[0], milliseconds != 0)
    return 1 if events[1] else 0


def _close(descriptor: int, data: int, size: int) -> int:
    lent_descriptors[descriptor].close()
    return 0


_CALLS = {b"connect": _connect, b"send": _send, b"recv": _recv, b"poll": _poll, b"close": _close}


def _handle(call: bytes, descriptor: int, data: int, size: int) -> int:
    try:
        return _CALLS[call](descriptor, data, size)
    except BaseException as error:  # which ctypes would only print
        if not Running.process.has_ended and not isinstance(error, OSError):
            errors.fail(errors.describe(error))
        return -errno.ECONNRESET


_handler: Any = ctypes.PYFUNCTYPE(
    ctypes.c_ssize_t, ctypes.c_char_p, ctypes.c_int, ctypes.c_void_p, ctypes.c_ssize_t)(_handle)


def install() -> bool:
    """Returns whether the shim is loaded."""
    if "LD_PRELOAD" in os.environ:
        os.environ["LD_PRELOAD"] = os.environ["LD_PRELOAD"].removesuffix("/proc/self/fd/9")
    try:
        slot = ctypes.c_void_p.in_dll(ctypes.CDLL(None), "lockstep_socket_handler")
    except ValueError:
        return False
    slot.value = ctypes.cast(_handler, ctypes.c_void_p).value
    return True
