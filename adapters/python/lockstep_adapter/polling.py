"""select, poll and the selectors, for simulated sockets."""

import select
import selectors
from select import POLLIN, POLLOUT
from typing import Any, Iterable

from .errors import REDIS_ONLY, refuse
from .patching import replace
from .process import Running
from .sockets import FIRST_DESCRIPTOR


def _descriptor(file: Any) -> int:
    descriptor: int = file if isinstance(file, int) else file.fileno()
    if descriptor < 0:
        raise ValueError("file descriptor cannot be a negative integer")
    if descriptor < FIRST_DESCRIPTOR:
        refuse(f"waiting for a real file descriptor is not allowed. {REDIS_ONLY}")
    return descriptor


def _readiness(descriptor: int) -> int:
    socket = Running.process.sockets.get(descriptor - FIRST_DESCRIPTOR)
    return socket.readiness() if socket else POLLIN | POLLOUT


class Poll:
    def __init__(self) -> None:
        self.is_interrupted = False
        self._wanted: dict[int, int] = {}

    def register(self, file: object, events: int = POLLIN | POLLOUT) -> None:
        self._wanted[_descriptor(file)] = events

    modify = register

    def unregister(self, file: object) -> None:
        del self._wanted[_descriptor(file)]

    def _ready(self) -> list[tuple[int, int]]:
        return [(number, events) for number, wanted in self._wanted.items() if (events := _readiness(number) & wanted)]

    def poll(self, milliseconds: float | None = None) -> list[tuple[int, int]]:
        if milliseconds != 0:
            seconds = None if milliseconds is None or milliseconds < 0 else milliseconds / 1000
            Running.process.wait(lambda: self.is_interrupted or self._ready(), seconds)
        self.is_interrupted = False
        return self._ready()


class Selector(selectors.PollSelector):
    _selector_cls = Poll
    _selector: Poll

    def interrupt(self) -> None:
        self._selector.is_interrupted = True


def _select(readers: Iterable[Any], writers: Iterable[Any], others: Iterable[Any], timeout: float | None = None) -> Any:
    wanted = [[(file, _descriptor(file), event) for file in files]
              for files, event in ((readers, POLLIN), (writers, POLLOUT), (others, 0))]

    def ready() -> tuple[list[object], ...]:
        return tuple([file for file, number, event in files if _readiness(number) & event] for files in wanted)

    Running.process.wait(lambda: any(ready()), timeout)
    return ready()


def install() -> None:
    replace(select, select=_select, poll=Poll)
    replace(selectors, DefaultSelector=Selector, PollSelector=Selector, SelectSelector=Selector)
