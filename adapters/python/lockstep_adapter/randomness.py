"""Derives from the running process's seed whatever a lock may build its owner token from."""

import os
import random
import socket
import uuid
from typing import Any, Callable

from .patching import replace
from .process import Running, loader

_real_seed = random.Random.seed
# Generators that a module has created without a seed.
_unseeded: list[random.Random] = []


def _urandom(size: int, flags: int = 0) -> bytes:
    return Running.process.random.randbytes(size)


def _seed(self: random.Random, a: Any = None, version: int = 2) -> None:
    if Running.process is loader:
        _unseeded[:] = [other for other in _unseeded if other is not self] + ([self] if a is None else [])
    _real_seed(self, _urandom(16) if a is None else a, version)


def seed_generators() -> None:
    """Seeds them as the start of the running process would have."""
    for number, generator in enumerate(_unseeded):
        _real_seed(generator, f"{Running.process.seed} {number}")


def _forward(name: str) -> Callable[..., Any]:
    return lambda *args, **kwargs: getattr(Running.process.random, name)(*args, **kwargs)


def install() -> None:
    functions = [name for name in random.__all__ if hasattr(random.Random, name)]
    replace(random, **{name: _forward(name) for name in functions})
    replace(random.Random, seed=_seed)
    replace(os, urandom=_urandom, getrandom=_urandom, getpid=lambda: Running.process.pid)
    replace(socket, gethostname=lambda: Running.process.name, getfqdn=lambda name="": name or Running.process.name)
    replace(
        uuid,
        uuid1=lambda node=None, clock_seq=None: uuid.UUID(bytes=_urandom(16), version=1),
        getnode=lambda: Running.process.pid,
    )
