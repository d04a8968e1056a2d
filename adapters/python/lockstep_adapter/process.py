"""One simulated process: its clocks, random numbers and sockets, and the scheduler of its threads."""

import math
import os
import sys
import zlib
from asyncio import _get_running_loop, _set_running_loop
from collections import deque
from functools import cached_property
from random import Random
from typing import TYPE_CHECKING, Any, Callable, NoReturn

from .channel import Message
from .errors import REDIS_ONLY, fail, refuse, report_background_error

try:
    from greenlet import GreenletExit, getcurrent, greenlet
except ImportError:
    fail("lockstep_adapter needs greenlet: pip install greenlet")

if TYPE_CHECKING:
    from .sockets import VirtualSocket

MAIN_THREAD = 1

_scheduler = getcurrent()
# Tasks that catch BaseException in a loop. Freeing one would run it again.
_unstoppable: list[greenlet] = []


class Process:
    """Each call of the lock and each thread is a task, a greenlet, that runs until it blocks."""

    def __init__(self, name: str, seed: int, hosts: list[str]) -> None:
        self.name = name
        self.seed = seed
        self.pid = 2 + seed % 4194300
        self.hosts = hosts
        self.monotonic_us = 0
        self.wall_us = 0
        self.actions: list[Message] = []
        self.sockets: dict[int, "VirtualSocket"] = {}
        self.sockets_opened = 0
        self.closed_sockets: set[int] = set()
        self.may_listen = False
        self.thread = MAIN_THREAD
        # What the replacements of the standard library keep for this process, each under a key of its own.
        self.storage: dict[object, Any] = {}
        self.addresses: dict[int, tuple[Callable[[], object], int]] = {}
        self.addresses_given = 0
        # Whether a timer has fired or a connection has failed, either of which can explain an exception.
        self.disturbed = False
        self.has_received = False
        self.has_ended = False
        self.imports: list[Any] = []  # under way, in a process that does its own
        self._new: deque[Callable[[], object]] = deque()
        self._waits: dict[greenlet, tuple[Callable[[], object], float]] = {}

    @cached_property
    def random(self) -> Random:
        return Random(self.seed)

    def check_address(self, host: object, port: object, address: str) -> None:
        if host not in self.hosts:
            refuse(f"a real socket to {address} is not allowed: connect to the client's nodes "
                   f"({', '.join(self.hosts)}). {REDIS_ONLY}")

    def local_server(self, client: "VirtualSocket") -> Callable[[bytes], None] | None:
        """What gets the bytes of a new connection, if that ends in this process."""
        return None

    def need_other_threads(self) -> None:
        """The current one is about to wait for what only another can do."""

    def identity(self) -> "Process":
        """Whose name, process id and random numbers the caller gets."""
        return self

    def origin(self) -> Message:
        """Further fields of a request that the caller makes."""
        return {}

    def report_task_error(self, error: BaseException) -> None:
        report_background_error(error)

    def spawn(self, task: Callable[[], object]) -> None:
        """The task starts, as the main thread, when the current one blocks."""
        self._new.append(task)

    def wait(self, is_over: Callable[[], object], seconds: float | None) -> bool:
        """Blocks the current task. Returns False on a timeout."""
        if is_over():
            return True
        if seconds is not None and seconds <= 0:
            return False
        task = getcurrent()
        if self is loader:
            refuse("the file waits outside any client: do that in the lock given to serve()")
        if task is _scheduler:
            if self.has_ended:  # in a finalizer
                raise GreenletExit
            refuse("is_lost must not wait: it may only read what the library already knows")
        deadline_us = math.inf if seconds is None else self.monotonic_us + max(1, seconds * 1e6)
        self._waits[task] = (is_over, round(deadline_us) if deadline_us < 2**62 else math.inf)
        # The interpreter keeps these for each real thread.
        thread, loop, hooks = self.thread, _get_running_loop(), sys.get_asyncgen_hooks()
        if loop:
            _set_running_loop(None)
            sys.set_asyncgen_hooks(None, None)
        try:
            _scheduler.switch()
        finally:
            self._waits.pop(task, None)
            self.thread = thread
            if loop:
                _set_running_loop(loop)
                sys.set_asyncgen_hooks(*hooks)
        return bool(is_over())

    def resume(self, *, timers: bool) -> None:
        """Runs tasks until all are blocked: new ones first, then the one that has waited longest."""
        while not self.has_ended:
            task = greenlet(self._begin) if self._new else self._ready(self.monotonic_us if timers else -math.inf)
            if task is None:
                return
            task.switch()

    def _begin(self) -> None:
        self.thread = MAIN_THREAD
        try:
            self._new.popleft()()
        except BaseException:
            if not self.has_ended:
                raise

    def _ready(self, now_us: float) -> greenlet | None:
        for task, (is_over, deadline_us) in self._waits.items():
            if deadline_us <= now_us or is_over():
                return task
        return None

    def wake_us(self) -> int | None:
        earliest = math.inf
        for _, deadline_us in self._waits.values():
            if deadline_us < earliest:
                earliest = deadline_us
        return None if earliest == math.inf or self.has_ended else int(earliest)

    def crash(self, reason: str) -> NoReturn:
        """Ends the process at once: no `finally` block reaches the network."""
        if self is loader or getcurrent() is _scheduler and not self.has_ended:
            fail(reason)
        if not self.has_ended:
            self.actions.append({"do": "crash", "reason": reason})
            self.has_ended = True
            self.wait(lambda: False, None)
        raise GreenletExit

    def free(self) -> None:
        """Unwinds the tasks, which would otherwise never be freed. A `finally` block may block again."""
        self.has_ended = True
        for task in list(self._waits):
            for _ in range(20):
                if not task.dead:
                    task.throw()
            if not task.dead:
                _unstoppable.append(task)
            _set_running_loop(None)
        self._new.clear()


# Stands in while modules are imported.
IMPORT_AS = os.environ.get("LOCKSTEP_IMPORT_AS", "")  # set by relay.py
loader = Process(IMPORT_AS.rpartition(" ")[0] or "localhost", zlib.crc32(IMPORT_AS.encode()), [])


class Running:
    """The process whose event is being handled."""

    process = loader
