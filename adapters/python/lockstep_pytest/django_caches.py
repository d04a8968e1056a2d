"""Explains a failure that may come from one of Django's caches that processes do not share."""

from functools import wraps
from typing import Any

from .process import ApplicationProcess

_BACKENDS = {"django.core.cache.backends.locmem": ("LocMemCache", "of which each process has its own"),
             "django.core.cache.backends.dummy": ("DummyCache", "which stores nothing")}
_ADVICE = ('If your processes share a cache in production, set CACHES to {"default": {"BACKEND": '
           '"django.core.cache.backends.redis.RedisCache", "LOCATION": sim.redis_url}}.')


def on_import(process: ApplicationProcess, name: str, module: Any) -> None:
    if name not in _BACKENDS:
        return
    backend, nature = _BACKENDS[name]

    def hinting(real: Any) -> Any:
        @wraps(real)
        def method(*args: object, **kwargs: object) -> object:
            if process.role == "process" and backend not in process.storage:
                process.storage[backend] = True
                process.actions.append(
                    {"do": "hint", "text": f"A process writes to Django's {backend}, {nature}. {_ADVICE}"})
            return real(*args, **kwargs)

        return method

    for write in ("add", "set", "incr", "delete"):
        setattr(getattr(module, backend), write, hinting(getattr(getattr(module, backend), write)))
