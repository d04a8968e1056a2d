"""Derives from the running process's seed whatever a lock may build its owner token from."""

import os
import random
import socket
import sys
import uuid
from inspect import CO_OPTIMIZED
from typing import Any, Callable

from .channel import IS_APPLICATION
from .errors import is_own_file, module_of_caller, place_of_caller
from .patching import replace
from .process import Process, Running, loader

# redis-py labels a connection pool's metrics, Celery's billiard makes a key for its child processes, and OpenTelemetry
# names context variables.
DRAW_NO_IDENTITY = ("redis.connection", "redis.asyncio.connection", "billiard.process", "opentelemetry.context")

_real_seed = random.Random.seed
# Generators that a module has created without a seed.
_unseeded: list[random.Random] = []
# The places at which an import has drawn something that tells real processes apart.
drawn_at_import: list[str] = []
# Each gets every random value.
observers: list[Callable[[object], object]] = []
# Each gets the host name, whenever that is asked for.
host_observers: list[Callable[[str], object]] = []


def _asking() -> Process:
    if Running.process is loader and module_of_caller() not in DRAW_NO_IDENTITY:
        drawn_at_import.append(place_of_caller())
    return Running.process.identity()


def _getpid() -> int:
    # A function that asks during an import, such as a connection pool's constructor, wants to notice a fork.
    process, code = Running.process, sys._getframe(1).f_code
    tells_apart = not code.co_flags & CO_OPTIMIZED or process.imports and is_own_file(code.co_filename)
    return (_asking() if tells_apart else process).pid


def _observed(value: Any) -> Any:
    for observe in observers:
        observe(value)
    return value


def _gethostname() -> str:
    name = _asking().name
    for observe in host_observers:
        observe(name)
    return name


def _urandom(size: int, flags: int = 0) -> bytes:
    return bytes(_observed(_asking().random.randbytes(size)))


def _seed(self: random.Random, a: Any = None, version: int = 2) -> None:
    if Running.process is loader or IS_APPLICATION:
        _unseeded[:] = [other for other in _unseeded if other is not self] + ([self] if a is None else [])
    if a is None:
        process = Running.process
        # An import in a process leaves that process's own numbers as they are.
        a = f"{process.seed} {len(_unseeded) - 1}" if process.imports else process.random.randbytes(16)
    _real_seed(self, a, version)


def seed_generators() -> None:
    """Seeds them as the start of the running process would have."""
    for number, generator in enumerate(_unseeded):
        _real_seed(generator, f"{Running.process.seed} {number}")


def _forward(name: str) -> Callable[..., Any]:
    return lambda *args, **kwargs: _observed(getattr(_asking().random, name)(*args, **kwargs))


def install() -> None:
    functions = [name for name in random.__all__ if hasattr(random.Random, name)]
    replace(random, **{name: _forward(name) for name in functions})
    replace(random.Random, seed=_seed)
    replace(os, urandom=_urandom, getrandom=_urandom, getpid=_getpid)
    replace(socket, gethostname=_gethostname, getfqdn=lambda name="": name or _gethostname())
    replace(
        uuid,
        uuid1=lambda node=None, clock_seq=None: uuid.UUID(bytes=_urandom(16), version=1),
        getnode=lambda: _asking().pid,
    )
