"""Moves state that the interpreter keeps in C to where each client can have its own."""

import atexit
import functools
import gc
import itertools
import os
import threading
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Callable

from .channel import IS_APPLICATION
from .patching import is_standard, replace
from .process import Running

_real_cache: Any = functools._lru_cache_wrapper


class _Count:
    def __init__(self, start: Any = 0, step: Any = 1) -> None:
        self._next = start
        self._step = step

    def __iter__(self) -> "_Count":
        return self

    def __next__(self) -> Any:
        value, self._next = self._next, self._next + self._step
        return value

    def __class_getitem__(cls, item: object) -> type:
        return cls


def next_number(counter: str) -> int:
    """1, 2, 3 and so on, in each process."""
    storage = Running.process.storage
    number: int = storage.get(counter, 0) + 1
    storage[counter] = number
    return number


def _cache(function: Callable[..., Any], *options: object) -> Any:
    if is_standard(getattr(function, "__module__", None)):
        return _real_cache(function, *options)

    def own() -> Any:
        storage = Running.process.storage
        if own not in storage:
            storage[own] = _real_cache(function, *options)
        return storage[own]

    def cached(*args: object, **kwargs: object) -> Any:
        return own()(*args, **kwargs)

    vars(cached).update(cache_info=lambda: own().cache_info(), cache_clear=lambda: own().cache_clear())
    return cached


def install() -> None:
    if not IS_APPLICATION:  # a fork has its own
        replace(itertools, count=_Count)
        setattr(functools, "_lru_cache_wrapper", _cache)
        replace(gc, collect=lambda generation=2: 0)  # it would run the finalizers of other clients
    setattr(threading, "_counter", lambda: next_number("thread name"))
    setattr(ThreadPoolExecutor, "_counter", staticmethod(lambda: next_number("pool name") - 1))
    replace(gc, enable=lambda: None)
    # These never run, and would keep their clients' objects alive.
    replace(atexit, register=lambda function, *args, **kwargs: function)
    replace(os, register_at_fork=lambda **hooks: None)
