"""A connection to Redis without retries or hidden commands, so that a client does only what its model does."""
import socket
from typing import Any

PORT = 6379


class ErrorReply(Exception):
    """The server answered with an error."""


class Connection:
    """Connects at the first command, and again after a timeout or a closed connection, which raise OSError."""

    def __init__(self, address: str, timeout: float) -> None:
        self.address, self.timeout = address, timeout
        self.socket: socket.socket | None = None

    def connect(self) -> socket.socket:
        if self.socket is None:
            self.socket = socket.create_connection((self.address, PORT), self.timeout)
            self.replies = self.socket.makefile("rb")
        return self.socket

    def call(self, *words: object) -> Any:
        command = f"*{len(words)}\r\n" + "".join(f"${len(str(word))}\r\n{word}\r\n" for word in words)
        try:
            self.connect().sendall(command.encode())
            return self.read()
        except OSError:
            if self.socket is not None:
                self.replies.close()
                self.socket.close()
            self.socket = None
            raise

    def read(self) -> Any:
        line = self.replies.readline().decode()
        if not line:
            raise ConnectionResetError()
        kind, rest = line[0], line[1:-2]
        if kind == "-":
            raise ErrorReply(rest)
        if kind in "+:":
            return rest
        if rest == "-1":
            return None
        if kind == "$":
            return self.replies.read(int(rest) + 2)[:-2].decode()
        return [self.read() for _ in range(int(rest))]
