"""select, poll, epoll and the selectors, for simulated sockets."""

import errno
import select
import selectors
from select import POLLIN, POLLOUT
from typing import Any, Iterable

from .errors import REDIS_ONLY, refuse
from .patching import replace
from .process import Running
from .sockets import FIRST_DESCRIPTOR, lent_descriptors

real_poll = select.poll


def _descriptor(file: Any) -> int:
    descriptor: int = file if isinstance(file, int) else file.fileno()
    if descriptor < 0:
        raise ValueError("file descriptor cannot be a negative integer")
    if descriptor < FIRST_DESCRIPTOR and descriptor not in lent_descriptors:
        refuse(f"waiting for a real file descriptor is not allowed. {REDIS_ONLY}")
    return descriptor


def _readiness(descriptor: int) -> int:
    socket = lent_descriptors.get(descriptor) or Running.process.sockets.get(descriptor - FIRST_DESCRIPTOR)
    return socket.readiness() if socket else POLLIN | POLLOUT


class Poll:
    def __init__(self) -> None:
        self.is_interrupted = False
        self._wanted: dict[int, int] = {}

    def register(self, file: object, events: int = POLLIN | POLLOUT) -> None:
        self._wanted[_descriptor(file)] = events

    def modify(self, file: object, events: int) -> None:
        self.register(file, events)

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


class _Epoll(Poll):
    def __init__(self, *args: object, **kwargs: object) -> None:
        super().__init__()
        self.closed = False

    def register(self, fd: object, eventmask: int = POLLIN | POLLOUT) -> None:
        if _descriptor(fd) in self._wanted:
            raise FileExistsError(errno.EEXIST, "File exists")
        self.modify(fd, eventmask)

    def modify(self, fd: object, eventmask: int = POLLIN | POLLOUT) -> None:
        if eventmask & (select.EPOLLET | select.EPOLLONESHOT):
            refuse("only level-triggered epoll can be simulated")
        super().register(fd, eventmask)

    def unregister(self, fd: object) -> None:
        if self._wanted.pop(_descriptor(fd), None) is None:
            raise FileNotFoundError(errno.ENOENT, "No such file or directory")

    def _ready(self) -> list[tuple[int, int]]:
        """Unlike poll, it forgets a socket that was closed."""
        closed = Running.process.closed_sockets
        return [entry for entry in super()._ready() if entry[0] - FIRST_DESCRIPTOR not in closed]

    def poll(self, timeout: float | None = None, maxevents: int = -1) -> list[tuple[int, int]]:
        return super().poll(timeout and timeout * 1000)[:maxevents if maxevents > 0 else None]

    def close(self) -> None:
        self.closed = True

    def __enter__(self) -> "_Epoll":
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()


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
    replace(select, select=_select, poll=Poll, epoll=_Epoll)
    replace(selectors, DefaultSelector=Selector, EpollSelector=Selector, PollSelector=Selector, SelectSelector=Selector)
