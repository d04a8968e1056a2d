"""Connections over the simulated network, in the place of socket.socket."""

import errno
import io
import socket
import sys
from asyncio import _get_running_loop
from select import POLLIN, POLLOUT
from typing import Any, Callable, Iterable

from .api import host_name
from .channel import IS_APPLICATION
from .errors import REDIS_ONLY, refuse, refusing
from .patching import replace
from .process import Running, loader

# Beyond any real descriptor, so that native code which is given one fails.
FIRST_DESCRIPTOR = 1 << 30
# The real descriptors that stand for simulated sockets in native code.
lent_descriptors: dict[int, "VirtualSocket"] = {}


def is_postgres(address: tuple[object, ...] | str) -> bool:
    if not isinstance(address, tuple):
        return IS_APPLICATION and str(address).endswith(".s.PGSQL.5432")
    return IS_APPLICATION and str(address[1]) == "5432"


def _check_address(host: object, port: object, address: str) -> None:
    if Running.process.has_ended:  # in a finalizer
        raise SystemExit
    if Running.process is loader:
        refuse("a connection is opened outside any client: create it in the lock given to serve()")
    Running.process.check_address(host, port, address)


class VirtualSocket:
    """The part of a TCP socket that clients use."""

    def __init__(self, family: int = socket.AF_INET, type: int = socket.SOCK_STREAM, proto: int = 0,
                 fileno: int | None = None) -> None:
        if fileno is not None or type != socket.SOCK_STREAM:
            refuse(f"a real socket is not allowed: only TCP connections are simulated. {REDIS_ONLY}")
        self.family, self.type, self.proto = family, type, proto
        self._owner = Running.process
        self._id = self._owner.sockets_opened = self._owner.sockets_opened + 1
        self.loop = _get_running_loop()
        self._peer = ("", 0)
        self._timeout = socket.getdefaulttimeout()
        self._received = b""
        self._is_bound = False
        self._is_connected = False
        self._is_ended = False
        self._is_closed = False
        self._files = 0
        self._error = ""
        self._local_server: Callable[[bytes], None] | None = None

    def on_connected(self) -> None:
        self._is_connected = True

    def on_data(self, data: bytes) -> None:
        self._received += data

    def on_closed(self) -> None:
        self._is_ended = True
        self._owner.sockets.pop(self._id, None)

    def connect(self, address: tuple[str, int] | str) -> None:
        host, port = (host_name(address[0]), address[1]) if isinstance(address, tuple) else (None, None)
        _check_address(host, port, f"{host}:{port}" if host is not None else str(address))
        self._peer = (str(host), 5432 if is_postgres(address) else int(port or 0))
        owner = Running.process
        if self._owner is not owner:  # created at import
            self._owner = owner
            self._id = owner.sockets_opened = owner.sockets_opened + 1
        owner.sockets[self._id] = self
        self._local_server = owner.local_server(self)
        if self._local_server:
            return self.on_connected()
        service = {"service": "postgres"} if is_postgres(address) else {}
        owner.actions.append({"do": "connect", "socket": self._id, "host": host, **service})
        if self._timeout == 0:
            raise BlockingIOError(errno.EINPROGRESS, "Operation now in progress")
        if not owner.wait(lambda: self._is_connected or self._is_ended, self._timeout):
            self.shutdown()
            raise TimeoutError("timed out")
        if not self._is_connected:
            raise ConnectionRefusedError(errno.ECONNREFUSED, "Connection refused")

    def connect_ex(self, address: tuple[str, int] | str) -> int:
        try:
            self.connect(address)
        except OSError as error:
            return error.errno or errno.EAGAIN
        return 0

    def _check_usable(self) -> None:
        if self._owner is not Running.process and not Running.process.has_ended:
            refuse("a connection is shared between clients or runs: create it in the lock given to serve()")
        if not self._is_connected or (self._is_closed and not self._files):
            raise OSError(errno.EBADF, "Bad file descriptor")

    def send(self, data: bytes, flags: int = 0) -> int:
        self._check_usable()
        text = str(data, "latin-1")
        if not self._local_server:
            self._owner.actions.append({"do": "write", "socket": self._id, "bytes": text, **self._owner.origin()})
        elif not self._is_ended:
            self._local_server(bytes(data))
        return len(text)

    def sendall(self, data: bytes, flags: int = 0) -> None:
        self.send(data)

    def sendmsg(self, buffers: Iterable[bytes], *others: object) -> int:
        return self.send(b"".join(buffers))

    def recv(self, size: int, flags: int = 0) -> bytes:
        self._check_usable()
        timeout = 0 if flags and flags & socket.MSG_DONTWAIT else self._timeout
        if not self._owner.wait(lambda: bool(self._received) or self._is_ended, timeout):
            if timeout == 0:
                raise BlockingIOError(errno.EAGAIN, "Resource temporarily unavailable")
            raise TimeoutError("timed out")
        data = self._received[:size]
        if not (flags and flags & socket.MSG_PEEK):
            self._received = self._received[size:]
        return data

    def recv_into(self, buffer: Any, nbytes: int = 0, flags: int = 0) -> int:
        data = self.recv(nbytes or len(buffer), flags)
        buffer[:len(data)] = data
        return len(data)

    def makefile(self, mode: str = "r", *args: Any, **kwargs: Any) -> io.IOBase:
        self._io_refs = self._files = self._files + 1
        file: io.IOBase = _real_makefile(self, mode, *args, **kwargs)
        return file

    def _decref_socketios(self) -> None:
        """Called when a file from makefile() is closed."""
        self._files -= 1
        if self._is_closed:
            self.close()

    def note_error(self) -> None:
        """Remembers the exception that is being handled as the reason to close."""
        if IS_APPLICATION and isinstance(error := sys.exc_info()[1], Exception):
            self._error = type(error).__name__

    def shutdown(self, how: int = socket.SHUT_RDWR) -> None:
        """There is no half-closed state: replies that are still to come are lost."""
        self._is_ended = True
        if self._owner.sockets.pop(self._id, None) and not self._local_server:
            self.note_error()
            reason = {"after": self._error} if self._error else {}
            self._owner.actions.append({"do": "close", "socket": self._id, **reason})

    def close(self) -> None:
        self._is_closed = True
        if not self._files:
            self.shutdown()
            self._owner.closed_sockets.add(self._id)

    def __enter__(self) -> "VirtualSocket":
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def settimeout(self, seconds: float | None) -> None:
        self._timeout = seconds

    def gettimeout(self) -> float | None:
        return self._timeout

    def getblocking(self) -> bool:
        return self._timeout != 0

    def setblocking(self, blocking: bool) -> None:
        self._timeout = None if blocking else 0

    def setsockopt(self, *option: object) -> None:
        """Options have no effect."""

    def getsockopt(self, level: int, option: int, *size: int) -> int:
        is_refused = self._is_ended and not self._is_connected
        return errno.ECONNREFUSED if (level, option) == (socket.SOL_SOCKET, socket.SO_ERROR) and is_refused else 0

    def getpeername(self) -> tuple[str, int]:
        return self._peer

    def getsockname(self) -> tuple[str, int]:
        return (self._owner.name, 32768 + self._id)

    def bind(self, address: object) -> None:
        if Running.process is loader or Running.process.imports:  # urllib3 probes for IPv6 when it is imported
            raise OSError(errno.EADDRNOTAVAIL, "a real socket is not allowed under Lockstep")
        if not Running.process.may_listen:
            refuse(f"a real socket is not allowed (bind). {REDIS_ONLY}")
        self._is_bound = True

    def listen(self, *backlog: int) -> None:
        if not self._is_bound:
            self.bind(None)

    def accept(self) -> None:
        """Nobody ever connects."""
        Running.process.wait(lambda: False, None)

    def fileno(self) -> int:
        return -1 if self._is_closed and not self._files else FIRST_DESCRIPTOR + self._id

    def readiness(self) -> int:
        return (POLLIN if self._received or self._is_ended else 0) | (POLLOUT if self._is_connected else 0)


class _PairedSocket(VirtualSocket):
    """One end of a socketpair, with which a process wakes its own event loop."""

    other: "_PairedSocket"

    def __init__(self) -> None:
        super().__init__(socket.AF_UNIX)
        self._is_connected = True
        self._owner.sockets[self._id] = self

    def send(self, data: bytes, flags: int = 0) -> int:
        self._check_usable()
        if self._is_ended:
            raise BrokenPipeError(errno.EPIPE, "Broken pipe")
        self.other.on_data(sent := bytes(data))
        return len(sent)

    def shutdown(self, how: int = socket.SHUT_RDWR) -> None:
        self._is_ended = self.other._is_ended = True


def socketpair(*args: object, **kwargs: object) -> tuple[VirtualSocket, VirtualSocket]:
    one, other = _PairedSocket(), _PairedSocket()
    one.other, other.other = other, one
    return one, other


_real_makefile: Any = socket.socket.makefile


def _getaddrinfo(host: str | bytes, port: int, *args: object, **kwargs: object) -> list[tuple[object, ...]]:
    name = host_name(host)
    _check_address(name, port, f"{name}:{port}")
    return [(socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP, "", (name, port))]


def install() -> None:
    for name in set(dir(socket.socket)) - set(dir(VirtualSocket)):
        if not name.startswith("_") and callable(getattr(socket.socket, name)):
            setattr(VirtualSocket, name, refusing(f"socket.{name} cannot be simulated. {REDIS_ONLY}"))
    replace(
        socket,
        socket=VirtualSocket,
        getaddrinfo=_getaddrinfo,
        getdefaulttimeout=lambda: Running.process.storage.get("timeout", loader.storage.get("timeout")),
        setdefaulttimeout=lambda seconds: Running.process.storage.update(timeout=seconds),
    )
