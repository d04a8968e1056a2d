"""Runs acquire, release and extend of one client, and turns their results and exceptions into outcomes."""

import inspect
import math
from asyncio import CancelledError
from dataclasses import dataclass
from typing import Any, Callable

from .api import Client, Lease
from .channel import Message
from .errors import describe, fail, is_bug, is_from_lock_file
from .runtime import Runtime
from .scopes import Scope

Refusals = type[Exception] | tuple[type[Exception], ...]


@dataclass
class _Grant:
    number: int
    handle: object = None
    scope: Scope | None = None
    held: bool = False


def _is_refused(result: object) -> bool:
    return isinstance(result, int) and not result


def _is_async(owner: object) -> bool:
    methods = [getattr(owner, name, None) for name in ("acquire", "release", "extend", "hold")]
    return any(inspect.iscoroutinefunction(method) or inspect.isasyncgenfunction(getattr(method, "__wrapped__", None))
               for method in methods if method)


class Calls:
    _has_warned = False

    def __init__(self, runtime: Runtime, client: Client, setup: Callable[[Client], object], refusals: Refusals) -> None:
        self._runtime = runtime
        self._complete = runtime.complete
        self._process = runtime.state
        self._client = client
        self._setup = setup
        self._refusals = refusals
        self._lock: Any = None
        self._is_starting = False
        self._grants: dict[int, _Grant] = {}

    def start(self) -> None:
        """A setup that fails because a node is down is repeated by the next call."""
        async def on_event_loop() -> object:
            return self._setup(self._client)

        self._is_starting = True
        try:
            lock = self._complete(on_event_loop() if _is_async(self._setup) else self._setup(self._client))
        except BaseException as error:
            self._examine(error)
            if not self._process.disturbed:
                fail(describe(error))
        else:
            if not any(all(callable(getattr(lock, name, None)) for name in names)
                       for names in (["acquire", "release"], ["hold"])):
                fail("the lock given to serve() must have the methods acquire and release, or hold")
            self._lock = lock
        self._is_starting = False

    def run(self, call: Message) -> None:
        self._runtime.wait(lambda: not self._is_starting)
        if self._lock is None:
            self.start()
        try:
            result = self._dispatch(call)
        except self._refusals:
            result = {"outcome": "no"}
        except BaseException as error:
            self._examine(error)
            if not self._process.disturbed and not Calls._has_warned:
                Calls._has_warned = True
                print(f'lockstep_adapter: {call["event"]} raised, which counts as "unknown" (see refusals):',
                      describe(error))
            result = {"outcome": "unknown", **self._runtime.details(error)}
        self._runtime.act({"do": "return", "call": call["call"], **result})

    def watch_for_losses(self) -> None:
        if hasattr(self._lock, "is_lost") and not self._process.has_ended:
            for grant in self._grants.values():
                if grant.held and self._ask("is_lost", grant):
                    self._report_loss(grant)

    def _examine(self, error: BaseException) -> None:
        """Returns if the exception is one that a program would catch, as the failure of a request."""
        if self._process.has_ended:
            raise error
        if isinstance(error, CancelledError) or not is_bug(error):
            return
        # Before the first reply, or if Redis rejects a command, the lock file has misused the library.
        is_misuse = not self._process.has_received or type(error).__name__ in ("ResponseError", "DataError")
        is_slip = isinstance(error, Exception) and not isinstance(error, AssertionError) and is_from_lock_file(error)
        if is_slip or is_misuse:
            fail(describe(error))
        self._runtime.crash(error)

    def _dispatch(self, call: Message) -> Message:
        if self._lock is None:
            return {"outcome": "unknown"}
        if call["event"] == "acquire":
            return self._acquire(call["lock"], call.get("shared", False), _Grant(call["call"]))
        if call["event"] == "release":
            return self._release(self._grants.pop(call["lease"]))
        return self._extend(self._grants[call["lease"]])

    def _report_renewal(self, grant: _Grant) -> None:
        if grant.held:
            self._runtime.act({"do": "renewed", "lease": grant.number, **self._validity(grant)})

    def _report_loss(self, grant: _Grant) -> None:
        if grant.held:
            self._runtime.act({"do": "lost", "lease": grant.number})
        grant.held = False

    def _acquire(self, name: str, shared: bool, grant: _Grant) -> Message:
        lease = Lease(name, lambda *_: self._report_renewal(grant), lambda *_: self._report_loss(grant), shared)
        if hasattr(self._lock, "acquire"):
            grant.handle = self._complete(self._lock.acquire(lease))
        else:
            grant.scope = Scope(self._runtime, lease)
            grant.handle = grant.scope.enter(self._lock.hold, _is_async(self._lock))
        if grant.handle is None or _is_refused(grant.handle):
            return {"outcome": "no"}
        result = {"outcome": "yes", **self._validity(grant), **self._fencing_token(grant)}
        grant.held = True
        self._grants[grant.number] = grant
        return result

    def _release(self, grant: _Grant) -> Message:
        grant.held = False
        try:
            if grant.scope:
                return {"outcome": "yes" if grant.scope.leave() else "no"}
            return {"outcome": "no" if _is_refused(self._complete(self._lock.release(grant.handle))) else "yes"}
        finally:
            grant.handle = grant.scope = None

    def _extend(self, grant: _Grant) -> Message:
        if not hasattr(self._lock, "extend"):
            fail("the scenario renews the lock, but the lock has no method extend")
        handle = grant.handle
        result = self._complete(self._lock.extend(handle))
        if _is_refused(result):
            return {"outcome": "no"}
        if isinstance(result, type(handle)) and not isinstance(result, (int, str, bytes)):
            handle = result
        grant.handle = handle
        return {"outcome": "yes", **self._validity(grant)}

    def _ask(self, method: str, grant: _Grant) -> Any:
        return self._complete(getattr(self._lock, method)(grant.handle))

    def _validity(self, grant: _Grant) -> Message:
        for method, origin_us in (("valid_until_monotonic", self._runtime.monotonic_origin_us), ("valid_until", 0)):
            if hasattr(self._lock, method):
                seconds = self._ask(method, grant)
                if seconds == math.inf:
                    return {"valid_until_us": "forever"}
                if not isinstance(seconds, (int, float)) or not math.isfinite(seconds):
                    fail(f"{method} must return a time in seconds or math.inf, not {seconds!r}")
                return {f"{method}_us": round(seconds * 1e6) - origin_us}
        return {}

    def _fencing_token(self, grant: _Grant) -> Message:
        if not hasattr(self._lock, "fencing_token"):
            return {}
        token = self._ask("fencing_token", grant)
        if type(token) is not int or token < 1:
            fail(f"fencing_token must return a positive integer, not {token!r}")
        return {"fencing_token": token}
