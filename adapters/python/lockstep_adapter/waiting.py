"""Sleeping and blocking in virtual time. Events, conditions, semaphores and queues build on threading.Lock."""

import queue
import threading
import time

from .patching import replace
from .process import Running


def _sleep(seconds: float) -> None:
    if seconds < 0:
        raise ValueError("sleep length must be non-negative")
    Running.process.wait(lambda: False, max(seconds, 1e-6))


class _Lock:
    def __init__(self) -> None:
        self._locked = False

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if self._locked:
            if blocking and timeout != 0:
                Running.process.need_other_threads()
            if not blocking or not Running.process.wait(lambda: not self._locked, None if timeout < 0 else timeout):
                return False
        self._locked = True
        return True

    def release(self) -> None:
        if not self._locked:
            raise RuntimeError("release unlocked lock")
        self._locked = False

    def locked(self) -> bool:
        return self._locked

    __enter__ = acquire
    _at_fork_reinit = __init__

    def __exit__(self, *exception: object) -> None:
        self.release()


def install() -> None:
    replace(time, sleep=_sleep)
    replace(threading, Lock=_Lock, _allocate_lock=_Lock)
    setattr(threading, "_CRLock", None)
    replace(queue, SimpleQueue=getattr(queue, "_PySimpleQueue"))
