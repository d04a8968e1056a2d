"""The fixture `sim`: docs/extras/application-tests.md."""

import linecache
import math
import os
import re
import sys
from datetime import timedelta
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any, Callable, NamedTuple, Sequence, TypeVar
from urllib.parse import urlsplit

from _pytest.outcomes import Failed

from .http_recorder import HttpRecorder, Request
from .postgres import POSTGRES_URL
from .recorder import Recorder

if TYPE_CHECKING:
    from .child import Child

REDIS_URL = "redis://lockstep:6379/0"

Length = float | str | timedelta
Check = TypeVar("Check", bound=Callable[[], object])


class Failure(Failed):
    """A run has failed."""

    __module__ = "builtins"  # for a short summary line, as pytest's own


class NoVerdict(Failed):
    """The test is wrong, cannot be simulated, or was stopped too early."""

    __module__ = "builtins"


class Result(NamedTuple):
    report: str
    complete: bool
    runs: int
    digest: str


def _plain(value: object) -> Any:
    """As JSON can hold it. Lockstep says what is wrong with it."""
    if isinstance(value, dict):
        return {name: _plain(item) for name, item in value.items()}
    if isinstance(value, (tuple, list, set)):
        return [_plain(item) for item in value]
    if isinstance(value, timedelta):
        return value.total_seconds()
    is_number = isinstance(value, float) and math.isfinite(value)
    return value if is_number or isinstance(value, (str, int, type(None))) else repr(value)


def _check_call(function: object) -> None:
    __tracebackhide__ = True
    if not callable(function):
        raise TypeError(f"expected a function, found {function!r}: pass it without calling it")


class Simulation:
    redis_url = REDIS_URL
    postgres_url = POSTGRES_URL

    def __init__(self, child: "Child") -> None:
        self._child = child
        self._functions: list[Callable[[], object]] = []
        self._checks: list[Callable[[], object]] = []
        self._handlers: list[object] = []
        self._groups: list[dict[str, object]] = []
        self._recorders: dict[str, dict[str, object]] = {}

    @cached_property
    def redis(self) -> Any:
        """A redis-py client that returns strings."""
        return __import__("redis").Redis.from_url(self.redis_url, decode_responses=True)

    def processes(self, function: Callable[..., object], /, *args: object, count: int = 1, name: str | None = None,
                  restart: bool | Length = False, start: Length | None = None, daemon: bool = False) -> None:
        """Runs `function(*args)`, which may be async, in each of `count` processes."""
        __tracebackhide__ = True
        _check_call(function)
        self._child.declare()
        name = name or getattr(getattr(function, "func", function), "__name__", "worker").replace("<lambda>", "worker")
        self._functions.append(partial(function, *args))
        self._groups.append({"name": str(name), "count": count, "restart": restart, "start": start, "daemon": daemon})

    def recorder(self, name: str | None = None, *, takes: Length | tuple[Length, Length] = 0,
                 fails: bool | type[BaseException] | BaseException = False, optional: bool = False) -> Recorder:
        """By default it is named after its variable."""
        self._child.declare()
        if name is None:
            caller = sys._getframe(1)
            variable = re.match(r"\s*(\w+) =", linecache.getline(caller.f_code.co_filename, caller.f_lineno))
            is_usable = variable and variable[1] not in self._recorders
            name = variable[1] if variable and is_usable else f"effect{len(self._recorders) + 1}"
        if not isinstance(name, str) or name in self._recorders:
            raise ValueError(f"each recorder needs a name of its own, not {name!r}")
        error: Any = fails
        is_error = issubclass(error if isinstance(error, type) else type(error), BaseException)
        self._recorders[name] = {"name": name, "takes": takes, "fails": is_error or fails, "optional": optional}
        return Recorder(self._child.process, name, error if is_error else ConnectionError)

    def http(self, host: str, handler: Callable[[Request], object] = lambda request: None, *, name: str | None = None,
             takes: Length | tuple[Length, Length] = 0, fails: bool | int = False, optional: bool = False,
             idempotent: bool = False) -> HttpRecorder:
        """Records the requests to this host, and answers them with what the handler returns."""
        __tracebackhide__ = True
        from lockstep_adapter import tls  # only the simulated interpreter may import the adapter

        from . import http_server

        _check_call(handler)
        process, url = self._child.process, urlsplit(host if "://" in host else f"//{host}")
        if not url.hostname or url.path.strip("/") or (url.hostname, url.port) in process.http_servers:
            raise ValueError(f"sim.http() takes each host once, as in \"api.example.com\", and no path: not {host!r}")
        if fails not in (False, True, *range(400, 600)):
            raise ValueError(f"fails is True, or a status such as 503, and not {fails!r}")
        recorder = self.recorder(name or url.netloc, takes=takes, fails=bool(fails), optional=optional)
        self._recorders[recorder.name]["connects"] = True
        service = HttpRecorder(recorder, handler, None if isinstance(fails, bool) else fails, idempotent)
        if not process.http_servers:
            tls.install(lambda asked: any(asked.lower() == served for served, _ in process.http_servers))
            os.environ["no_proxy"] = "*"
        process.http_servers[url.hostname, url.port] = partial(http_server.HttpConnection, process, service)
        self._handlers.append(handler)
        return service

    def at_end(self, check: Check) -> Check:
        """Runs it after each run, in a process of its own."""
        __tracebackhide__ = True
        _check_call(check)
        self._child.declare()
        self._checks.append(check)
        return check

    def explore(self, faults: str | None = None, *, max_faults: int | None = None, duration: Length | None = None,
                timeout: Length | None = None, budget: Length | None = None, max_runs: int | None = None,
                ignore_locks: Sequence[str] = (), seed: int | None = None, caveats: Sequence[str] = ()) -> Result:
        """Raises Failure or NoVerdict."""
        __tracebackhide__ = True
        options = {"faults": faults, "max_faults": max_faults, "duration": duration, "timeout": timeout,
                   "budget": budget, "max_runs": max_runs, "ignore_locks": ignore_locks, "seed": seed,
                   "caveats": caveats or None}
        declared = {"groups": self._groups, "recorders": list(self._recorders.values()), "options": options}
        result = self._child.explore(_plain(declared), self._functions, self._checks, self._handlers, sys._getframe(1))
        if result["outcome"] != "passed":
            raise (Failure if result["outcome"] == "failed" else NoVerdict)(result["report"].rstrip(), pytrace=False)
        return Result(*(result[field] for field in Result._fields))
