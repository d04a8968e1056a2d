"""Tries each way at a place, and appends "outcome,place,way" to attempts.csv."""
import os
import sys
from typing import Callable

from ways import NATIVE, REDIRECTED, REFUSED

IS_SIMULATED = "lockstep_adapter" in sys.modules
# They use connections that an ordinary test has left open, and send the name that they are given.
open_connections: list[Callable[[str], object]] = []
_log = os.open("attempts.csv", os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o644)


def _outcome(way: Callable[[], object]) -> str:
    try:
        way()
    except BaseException as error:
        return type(error).__name__
    return "redirected" if IS_SIMULATED else "real"


def _outcome_in_fork(way: Callable[[], object]) -> str:
    """A refusal ends the process, and a new pytest for each would take minutes."""
    from lockstep_adapter import channel, guards

    reading, writing = os.pipe()
    with guards.lifted():
        if os.fork() != 0:
            os.close(writing)
            with open(reading) as pipe:
                text = pipe.read()
            return "refused" if "simulated" in text or "not allowed" in text or text == "PermissionError" else "escaped"
    channel.move_to(writing)
    os.write(writing, _outcome(way).encode())
    channel.exit_now(0)


def attempt(place: str, reported_test: str = "") -> None:
    """`reported_test` is given by the hooks that the user's own pytest calls for each test."""
    for name, way in {**REDIRECTED, **REFUSED, **({} if reported_test else NATIVE)}.items():
        outcome = _outcome_in_fork(way) if IS_SIMULATED and name not in REDIRECTED else _outcome(way)
        os.write(_log, f"{outcome},{place},{name}\n".encode())
    for use in open_connections if reported_test else ():
        _outcome(lambda: use(reported_test))
