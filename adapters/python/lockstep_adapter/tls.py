"""TLS to a host of sim.http(): the handshake succeeds at once, and the bytes stay plain."""

import ssl
from typing import Any, Callable

from .api import host_name
from .patching import replace
from .sockets import VirtualSocket


class _Session:
    server_side = False
    server_hostname = ""

    def do_handshake(self, *args: object) -> None:
        """Nothing is negotiated."""

    selected_alpn_protocol = compression = get_channel_binding = shared_ciphers = do_handshake

    def version(self) -> str:
        return "TLSv1.3"

    def cipher(self) -> tuple[str, str, int]:
        return "TLS_AES_256_GCM_SHA384", self.version(), 256

    def getpeercert(self, binary_form: bool = False) -> object:
        return b"" if binary_form else {"subjectAltName": (("DNS", self.server_hostname),)}

    def pending(self) -> int:
        return 0


class _Socket(VirtualSocket, _Session):
    """In the place of ssl.SSLSocket."""


class _Object(_Session):
    """In the place of ssl.SSLObject."""

    def __init__(self, incoming: ssl.MemoryBIO, outgoing: ssl.MemoryBIO, host: str) -> None:
        self._incoming = incoming
        self.write = outgoing.write
        self.server_hostname = host

    def read(self, size: int = 1024, buffer: Any = None) -> bytes | int:
        if not (data := self._incoming.read(size)) and not self._incoming.eof:
            raise ssl.SSLWantReadError(ssl.SSL_ERROR_WANT_READ, "The operation did not complete (read)")
        if buffer is None:
            return data
        buffer[:len(data)] = data
        return len(data)

    unwrap = _Session.do_handshake


def install(is_served: Callable[[str], bool]) -> None:
    refuse: Any = ssl.SSLContext.wrap_socket

    def wrap_socket(context: object, sock: Any, *args: object, server_hostname: Any = "", **kwargs: object) -> Any:
        if not is_served(host := host_name(server_hostname or sock.getpeername()[0])):
            refuse()
        sock.__class__, sock.server_hostname = _Socket, host
        return sock

    def wrap_bio(context: object, incoming: ssl.MemoryBIO, outgoing: ssl.MemoryBIO, server_side: bool = False,
                 server_hostname: Any = "", *args: object, **kwargs: object) -> Any:
        return _Object(incoming, outgoing, host) if is_served(host := host_name(server_hostname or "")) else refuse()

    def ignore(*args: object, **kwargs: object) -> None:
        """To load the trusted certificates would take most of a run's time."""

    replace(ssl.SSLContext, wrap_socket=wrap_socket, wrap_bio=wrap_bio, load_verify_locations=ignore,
            set_default_verify_paths=ignore)
