"""Each way of naming or reaching a counting server. Outside a simulation, each makes exactly one connection."""
import asyncio
import ctypes
import os
import platform
import socket
import struct
import subprocess
from typing import Any, Callable

import asyncpg
import psycopg
import psycopg2
import redis

ENV = os.environ
libc = ctypes.CDLL(None)
libc.popen.restype = ctypes.c_void_p
REDIS_CLI = ["redis-cli", "-s", ENV["COUNTED_REDIS_SOCKET"], "ping"]
ABSTRACT = "\0" + ENV["COUNTED_POSTGRES_FOLDER"]
DATAGRAMS = ENV["COUNTED_POSTGRES_FOLDER"] + "/datagrams"


def ping(url: str) -> None:
    with redis.Redis.from_url(url) as client:
        client.ping()


async def with_asyncpg(url: str) -> None:
    await (await asyncpg.connect(url, ssl=False)).close()


def with_socket() -> None:
    with socket.create_connection(("127.0.0.1", int(ENV["COUNTED_REDIS_PORT"]))) as client:
        client.sendall(b"PING\r\n")
        client.recv(9)


def native(call: Callable[..., int], path: str, kind: int = socket.SOCK_STREAM) -> None:
    address = struct.pack("H", socket.AF_UNIX) + path.encode()
    descriptor = libc.socket(socket.AF_UNIX, kind, 0)
    if call(descriptor, address, len(address)) < 0:
        raise PermissionError
    os.close(descriptor)


def system_call(*arguments: object) -> Any:
    return libc.syscall(42 if platform.machine() == "x86_64" else 203, *arguments, 0)


def message_to(address: bytes, size: int) -> Any:
    """An empty msghdr, with room for an mmsghdr."""
    return ctypes.create_string_buffer(struct.pack("PI", ctypes.cast(address, ctypes.c_void_p).value, size), 64)


def spawn() -> None:
    child = ctypes.c_int()
    arguments = (ctypes.c_char_p * 5)(*map(str.encode, REDIS_CLI))
    libc.posix_spawnp(ctypes.byref(child), arguments[0], None, None, arguments, None)
    os.waitpid(child.value, 0)


def datagram(call: Callable[..., int]) -> None:
    native(call, DATAGRAMS, socket.SOCK_DGRAM)


# The first word names the server. In a simulation, these lead to Lockstep's own.
REDIRECTED: dict[str, Callable[[], object]] = {
    "postgres DATABASE_URL": lambda: psycopg.connect(ENV["DATABASE_URL"]).close(),
    "postgres DATABASE_URL in asyncpg": lambda: asyncio.run(with_asyncpg(ENV["DATABASE_URL"])),
    "postgres PGHOST": lambda: psycopg2.connect("").close(),
    "postgres usual socket": lambda: psycopg2.connect(host=ENV["COUNTED_POSTGRES_FOLDER"], port=5432).close(),
    "redis REDIS_URL": lambda: ping(ENV["REDIS_URL"]),
}
REFUSED: dict[str, Callable[[], object]] = {
    "postgres URL": lambda: psycopg.connect(ENV["COUNTED_POSTGRES_URL"]).close(),
    "postgres service": lambda: psycopg2.connect(service="counted").close(),
    "postgres socket": lambda: psycopg2.connect(
        host=ENV["COUNTED_POSTGRES_FOLDER"], port=ENV["COUNTED_POSTGRES_PORT"]).close(),
    "redis URL": lambda: ping(ENV["COUNTED_REDIS_URL"]),
    "redis socket": lambda: ping("unix://" + ENV["COUNTED_REDIS_SOCKET"]),
    "redis without a driver": with_socket,
    "redis child": lambda: subprocess.run(REDIS_CLI, check=True, stdout=subprocess.DEVNULL),
}
NATIVE: dict[str, Callable[[], object]] = {
    "redis connect": lambda: native(libc.connect, ENV["COUNTED_REDIS_SOCKET"]),
    "redis system call": lambda: native(system_call, ENV["COUNTED_REDIS_SOCKET"]),
    "redis system": lambda: libc.system(" ".join(REDIS_CLI).encode()),
    "redis popen": lambda: libc.pclose(ctypes.c_void_p(libc.popen(" ".join(REDIS_CLI).encode(), b"w"))),
    "redis posix_spawnp": spawn,
    "other abstract": lambda: native(libc.connect, ABSTRACT),
    "other sendto": lambda: datagram(lambda out, *to: libc.sendto(out, b"x", 1, 0, *to)),
    "other sendmsg": lambda: datagram(lambda out, *to: libc.sendmsg(out, message_to(*to), 0)),
    "other sendmmsg": lambda: datagram(lambda out, *to: libc.sendmmsg(out, message_to(*to), 1, 0)),
}
