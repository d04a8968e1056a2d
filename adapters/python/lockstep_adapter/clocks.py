"""Replaces the clocks by those of the running process."""

import datetime
import time
from datetime import datetime as real_datetime
from typing import Any, Callable

from .patching import replace
from .process import Running

# No real monotonic clock reads 0, which libraries take for "not started".
UPTIME_US = 86_400_000_000

_real_strftime = time.strftime


def _wall_ns() -> int:
    return Running.process.wall_us * 1000


def _monotonic_ns() -> int:
    return (UPTIME_US + Running.process.monotonic_us) * 1000


def _wall() -> float:
    return Running.process.wall_us / 1e6


def _monotonic() -> float:
    return (UPTIME_US + Running.process.monotonic_us) / 1e6


def _clock_ns(clock: int) -> int:
    return _wall_ns() if clock == time.CLOCK_REALTIME else _monotonic_ns()


def _by_default_now(convert: Callable[[float], object]) -> Callable[..., object]:
    # A plain function would become a method as a class attribute, such as logging.Formatter.converter.
    return staticmethod(lambda seconds=None: convert(_wall() if seconds is None else seconds))


class _AcceptsRealDatetimes(type):
    def __instancecheck__(cls, instance: object) -> bool:
        return isinstance(instance, real_datetime) if cls is _Datetime else super().__instancecheck__(instance)


class _Datetime(real_datetime, metaclass=_AcceptsRealDatetimes):
    @classmethod
    def now(cls, tz: datetime.tzinfo | None = None) -> Any:
        return cls.fromtimestamp(_wall(), tz)

    @classmethod
    def utcnow(cls) -> Any:
        return cls.now(datetime.timezone.utc).replace(tzinfo=None)


def install() -> None:
    replace(datetime, datetime=_Datetime)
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
        thread_time=lambda: 0.0,
        gmtime=_by_default_now(time.gmtime),
        localtime=_by_default_now(time.localtime),
        ctime=_by_default_now(time.ctime),
        strftime=lambda format, moment=None: _real_strftime(format, moment or time.localtime()),
    )
