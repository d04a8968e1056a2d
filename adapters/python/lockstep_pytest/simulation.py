"""The fixture `sim`: docs/reference/application-tests.md."""

import linecache
import math
import re
import sys
from datetime import timedelta
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any, Callable, NamedTuple, Sequence, TypeVar

from _pytest.outcomes import Failed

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

    def __init__(self, child: "Child") -> None:
        self._child = child
        self._functions: list[Callable[[], object]] = []
        self._checks: list[Callable[[], object]] = []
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

    def at_end(self, check: Check) -> Check:
        """Runs it after each run, in a process of its own."""
        __tracebackhide__ = True
        _check_call(check)
        self._child.declare()
        self._checks.append(check)
        return check

    def explore(self, faults: str | None = None, *, max_faults: int | None = None, duration: Length | None = None,
                timeout: Length | None = None, budget: Length | None = None, max_runs: int | None = None,
                ignore_locks: Sequence[str] = (), seed: int | None = None) -> Result:
        """Raises Failure or NoVerdict."""
        __tracebackhide__ = True
        options = {"faults": faults, "max_faults": max_faults, "duration": duration, "timeout": timeout,
                   "budget": budget, "max_runs": max_runs, "ignore_locks": ignore_locks, "seed": seed}
        declared = {"groups": self._groups, "recorders": list(self._recorders.values()), "options": options}
        result = self._child.explore(_plain(declared), self._functions, self._checks, sys._getframe(1))
        if result["outcome"] != "passed":
            raise (Failure if result["outcome"] == "failed" else NoVerdict)(result["report"].rstrip(), pytrace=False)
        return Result(*(result[field] for field in Result._fields))
