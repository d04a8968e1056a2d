"""Runs acquire, release and extend of one client, and turns their results and exceptions into outcomes."""

import inspect
import math
from dataclasses import dataclass
from typing import Any, Callable

from .api import Lease
from .channel import Message
from .errors import describe, fail, is_bug
from .process import Process

Refusals = type[Exception] | tuple[type[Exception], ...]


@dataclass
class _Grant:
    handle: object = None
    held: bool = False


def _is_refused(result: object) -> bool:
    if inspect.iscoroutine(result):
        fail(f"{result.__qualname__} is a coroutine, and asyncio is not supported")
    return isinstance(result, int) and not result


class Calls:
    _has_warned = False

    def __init__(self, process: Process, setup: Callable[[], object], refusals: Refusals) -> None:
        self._process = process
        self._setup = setup
        self._refusals = refusals
        self._lock: Any = None
        self._is_starting = False
        self._grants: dict[int, _Grant] = {}

    def start(self) -> None:
        """A setup that fails because a node is down is repeated by the next call."""
        self._is_starting = True
        try:
            lock = self._setup()
        except (Exception, SystemExit) as error:
            if is_bug(error) or not self._process.disturbed:
                fail(describe(error))
        else:
            if not all(callable(getattr(lock, name, None)) for name in ("acquire", "release")):
                fail("the lock given to serve() must have the methods acquire and release")
            self._lock = lock
        self._is_starting = False

    def run(self, call: Message) -> None:
        self._process.wait(lambda: not self._is_starting, None)
        if self._lock is None:
            self.start()
        try:
            result = self._dispatch(call)
        except self._refusals:
            result = {"outcome": "no"}
        except (Exception, SystemExit) as error:
            if is_bug(error):
                fail(describe(error))
            if not self._process.disturbed and not Calls._has_warned:
                Calls._has_warned = True
                print(f'lockstep_adapter: {call["event"]} raised, which counts as "unknown" (see refusals):',
                      describe(error))
            result = {"outcome": "unknown"}
        self._process.actions.append({"do": "return", "call": call["call"], **result})

    def _dispatch(self, call: Message) -> Message:
        if self._lock is None:
            return {"outcome": "unknown"}
        if call["event"] == "acquire":
            return self._acquire(call["lock"], call["call"])
        grant = self._grants[call["lease"]]
        return self._release(grant) if call["event"] == "release" else self._extend(grant)

    def _acquire(self, name: str, number: int) -> Message:
        grant = _Grant()

        def renewed() -> None:
            if grant.held:
                self._process.actions.append({"do": "renewed", "lease": number, **self._validity(grant)})

        def lost() -> None:
            if grant.held:
                self._process.actions.append({"do": "lost", "lease": number})
            grant.held = False

        grant.handle = self._lock.acquire(Lease(name, renewed, lost))
        if grant.handle is None or _is_refused(grant.handle):
            return {"outcome": "no"}
        grant.held = True
        self._grants[number] = grant
        return {"outcome": "yes", **self._validity(grant), **self._fencing_token(grant)}

    def _release(self, grant: _Grant) -> Message:
        grant.held = False
        return {"outcome": "no" if _is_refused(self._lock.release(grant.handle)) else "yes"}

    def _extend(self, grant: _Grant) -> Message:
        if not hasattr(self._lock, "extend"):
            fail("the scenario renews the lock, but the lock has no method extend")
        result = self._lock.extend(grant.handle)
        if _is_refused(result):
            return {"outcome": "no"}
        if isinstance(result, type(grant.handle)) and not isinstance(result, (int, str, bytes)):
            grant.handle = result
        return {"outcome": "yes", **self._validity(grant)}

    def _validity(self, grant: _Grant) -> Message:
        if not hasattr(self._lock, "valid_until"):
            return {}
        seconds = self._lock.valid_until(grant.handle)
        if seconds == math.inf:
            return {"valid_until_us": "forever"}
        if not isinstance(seconds, (int, float)) or not math.isfinite(seconds):
            fail(f"valid_until must return seconds since 1970 or math.inf, not {seconds!r}")
        return {"valid_until_us": round(seconds * 1e6)}

    def _fencing_token(self, grant: _Grant) -> Message:
        if not hasattr(self._lock, "fencing_token"):
            return {}
        token = self._lock.fencing_token(grant.handle)
        if type(token) is not int or token < 1:
            fail(f"fencing_token must return a positive integer, not {token!r}")
        return {"fencing_token": token}
