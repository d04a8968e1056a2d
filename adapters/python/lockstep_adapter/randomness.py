"""Derives from the running process's seed whatever a lock may build its owner token from."""

import os
import random
import socket
import threading
import uuid
from typing import Any, Callable

from .patching import replace
from .process import Running

_real_seed = random.Random.seed


def _urandom(size: int, flags: int = 0) -> bytes:
    return Running.process.random.randbytes(size)


def _seed(self: random.Random, a: Any = None, version: int = 2) -> None:
    _real_seed(self, _urandom(16) if a is None else a, version)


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
    # A thread's identifier is an address, which differs from one start of the interpreter to the next.
    main_thread = threading.current_thread()
    setattr(main_thread, "_ident", 1)
    getattr(threading, "_active")[1] = main_thread
    replace(threading, get_ident=lambda: 1)
