"""Replaces the clocks by those of the running process."""

import ctypes
import gc
import time
from datetime import date, datetime, timezone, tzinfo
from typing import Callable

from .patching import replace
from .process import Process, Running

# No real monotonic clock reads 0, which libraries take for "not started".
UPTIME_US = 86_400_000_000

_real_strftime = time.strftime


def _reader() -> Process:
    if (process := Running.process).imports:
        process.imports[-1].reads_clock = True
    return process


def _wall_ns() -> int:
    return _reader().wall_us * 1000


def _monotonic_ns() -> int:
    return (UPTIME_US + _reader().monotonic_us) * 1000


def _wall() -> float:
    return _reader().wall_us / 1e6


def _monotonic() -> float:
    return (UPTIME_US + _reader().monotonic_us) / 1e6


def _clock_ns(clock: int) -> int:
    return _wall_ns() if clock == time.CLOCK_REALTIME else _monotonic_ns()


def _by_default_now(convert: Callable[[float], object]) -> Callable[..., object]:
    # A plain function would become a method as a class attribute, such as logging.Formatter.converter.
    return staticmethod(lambda seconds=None: convert(_wall() if seconds is None else seconds))


def _now(kind: type[datetime], tz: tzinfo | None = None) -> datetime:
    return kind.fromtimestamp(_wall(), tz)


def _set_class_methods(kind: type, **methods: Callable[..., object]) -> None:
    """In the class itself: a subclass would break exact type checks, and libraries that derive their own."""
    gc.get_referents(vars(kind))[0].update({name: classmethod(method) for name, method in methods.items()})
    ctypes.pythonapi.PyType_Modified(ctypes.py_object(kind))


def install() -> None:
    _set_class_methods(datetime, now=_now, utcnow=lambda kind: _now(kind, timezone.utc).replace(tzinfo=None))
    _set_class_methods(date, today=lambda kind: kind.fromtimestamp(_wall()))
    replace(
        time,
        time=_wall,
        time_ns=_wall_ns,
        monotonic=_monotonic,
        monotonic_ns=_monotonic_ns,
        perf_counter=_monotonic,
        perf_counter_ns=_monotonic_ns,
        clock_gettime=lambda clock: _clock_ns(clock) / 1e9,
        clock_gettime_ns=_clock_ns,
        process_time=lambda: 0.0,
        process_time_ns=lambda: 0,
        thread_time=lambda: 0.0,
        thread_time_ns=lambda: 0,
        gmtime=_by_default_now(time.gmtime),
        localtime=_by_default_now(time.localtime),
        ctime=_by_default_now(time.ctime),
        strftime=lambda format, moment=None: _real_strftime(format, moment or time.localtime()),
    )
