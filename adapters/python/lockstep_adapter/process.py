"""One simulated process: its clocks, random numbers, sockets and tasks."""

import math
from random import Random
from typing import TYPE_CHECKING, Callable, NamedTuple

from .channel import Message
from .errors import fail, refuse

try:
    from greenlet import getcurrent, greenlet
except ImportError:
    fail("lockstep_adapter needs greenlet: apt-get install python3-greenlet, or pip install greenlet")

if TYPE_CHECKING:
    from .sockets import VirtualSocket


class _Wait(NamedTuple):
    is_over: Callable[[], bool]
    deadline_us: float


class Process:
    """Each call of the lock is a task, a greenlet, that runs until it blocks."""

    def __init__(self, name: str, seed: int, hosts: list[str]) -> None:
        self.name = name
        self.pid = 2 + seed % 4194300
        self.hosts = hosts
        self.random = Random(seed)
        self.monotonic_us = 0
        self.wall_us = 0
        self.actions: list[Message] = []
        self.sockets: dict[int, "VirtualSocket"] = {}
        self.sockets_opened = 0
        # Whether a timer has fired or a connection has failed, either of which can explain an exception.
        self.disturbed = False
        self._waits: dict[greenlet, _Wait] = {}

    def spawn(self, task: Callable[[], None]) -> None:
        greenlet(task).switch()

    def wait(self, is_over: Callable[[], bool], seconds: float | None) -> bool:
        """Blocks the current task. Returns False on a timeout."""
        if is_over():
            return True
        if seconds is not None and seconds <= 0:
            return False
        task = getcurrent()
        if task.parent is None:
            refuse("the file waits outside any client: do that in the lock given to serve()")
        deadline_us = math.inf if seconds is None else self.monotonic_us + max(1, seconds * 1e6)
        self._waits[task] = _Wait(is_over, round(deadline_us) if deadline_us < 2**62 else math.inf)
        try:
            task.parent.switch()
        finally:
            self._waits.pop(task, None)
        return is_over()

    def resume(self, *, timers: bool) -> None:
        """Runs tasks until all are blocked."""
        while True:
            for task, wait in self._waits.items():
                if wait.is_over() or (timers and wait.deadline_us <= self.monotonic_us):
                    task.switch()
                    break
            else:
                return

    def wake_us(self) -> int | None:
        earliest = min((wait.deadline_us for wait in self._waits.values()), default=math.inf)
        return None if earliest == math.inf else int(earliest)

    def end(self) -> None:
        """Unwinds the tasks, which would otherwise never be freed. A `finally` block may block again."""
        for _ in range(1000):
            if not self._waits:
                return
            next(iter(self._waits)).throw()
        fail("the lock catches BaseException and goes on, so its client cannot be stopped: catch Exception")


# Stands in while the user's file is loaded.
loader = Process("localhost", 0, [])


class Running:
    """The process whose event is being handled."""

    process = loader
