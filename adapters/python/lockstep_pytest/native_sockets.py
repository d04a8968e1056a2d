"""The sockets of native code, such as libpq, which extras/application/shim/sockets_shim.cpp hands over."""

import ctypes
import errno
import os
import socket
import sys
from contextlib import suppress
from pathlib import Path
from select import POLLIN, POLLOUT
from typing import Any, cast

from lockstep_adapter import errors, guards
from lockstep_adapter.process import Process, Running
from lockstep_adapter.sockets import VirtualSocket, lent_descriptors

from .abort import Aborted
from .process import ApplicationProcess

_STAYS_REAL = 1
# The system's log, and where the C library looks up users and groups.
_SYSTEM_SOCKETS = ("/dev/log", "/run/systemd/journal", "/run/systemd/userdb", "/run/nscd", "/run/nslcd",
                   "/run/samba/winbindd", "/run/authd.sock", "/var/lib/sss/pipes")


def _wait(descriptor: int, events: int, blocks: bool) -> int:
    """As in a real call of native code, no signal handler runs meanwhile."""
    simulated = lent_descriptors[descriptor]
    Process.wait(Running.process, lambda: simulated.readiness() & events, None if blocks else 0)
    return simulated.readiness() & events


def _destination(data: int, size: int) -> str | None:
    """As "port 80", a path, or an abstract name after "@". None is the operating system itself."""
    raw = ctypes.string_at(data, size)
    family = int.from_bytes(raw[:2], sys.byteorder)
    if family in (socket.AF_INET, socket.AF_INET6):
        return f"port {int.from_bytes(raw[2:4], 'big')}"
    if family != socket.AF_UNIX:
        return None if family in (socket.AF_UNSPEC, socket.AF_NETLINK) else f"an address of family {family}"
    if raw[2:3] == b"\0":
        return "@" + raw[3:].rstrip(b"\0").decode(errors="replace")
    path = os.path.normpath(raw[2:].partition(b"\0")[0].decode(errors="replace"))
    if ".s.PGSQL." in os.path.basename(path):
        return f"port {path.rpartition('.')[2]}"
    is_system = any(f"{path}/".startswith((f"{place}/", f"/var{place}/")) for place in _SYSTEM_SOCKETS)
    return None if is_system else path


def _sendto(descriptor: int, data: int, size: int) -> int:
    if destination := _destination(data, size):
        errors.refuse(f"native code sends a datagram to {destination}, which cannot be simulated. {errors.REDIS_ONLY}")
    return _STAYS_REAL


def _spawn(descriptor: int, data: int, size: int) -> int:
    guards.refuse_child(f"{ctypes.string_at(data).decode()} in native code")
    return _STAYS_REAL


def _connect(descriptor: int, data: int, size: int) -> int:
    if not (destination := _destination(data, size)):
        return _STAYS_REAL
    if destination != "port 5432":
        cast(ApplicationProcess, Running.process).on_connect(destination)
        errors.refuse(f"native code connects to {destination}, but only PostgreSQL's 5432 is simulated for it. "
                      "Use sim.postgres_url, or sim.recorder() in the place of another service")
    if os.readlink("/proc/thread-self").split("/")[2] != os.readlink("/proc/self"):
        errors.refuse("a driver with native threads cannot be simulated: use psycopg or asyncpg")
    simulated = lent_descriptors[descriptor] = VirtualSocket()
    simulated.setblocking(False)
    simulated.connect_ex(("localhost", 5432))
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


_CALLS = {b"connect": _connect, b"send": _send, b"recv": _recv, b"poll": _poll, b"close": _close, b"sendto": _sendto,
          b"spawn": _spawn}


def _handle(call: bytes, descriptor: int, data: int, size: int) -> int:
    try:
        return _CALLS[call](descriptor, data, size)
    except BaseException as error:  # which ctypes would only print
        if not Running.process.has_ended and not isinstance(error, (OSError, Aborted)):
            with suppress(Aborted):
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


def confine() -> bool:
    """Returns whether the kernel now refuses all other connections, also those of child processes."""
    if function := getattr(ctypes.CDLL(None), "lockstep_confine", None):  # since version 0.7.0
        function()
    return bool(function) and "Seccomp:\t2" in Path("/proc/self/status").read_text()
