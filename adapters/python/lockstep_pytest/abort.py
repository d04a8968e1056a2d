"""Ends a test that is refused or stopped by an exception, so that its finalizers restore what its fixtures changed."""

import os
from typing import Callable

from _pytest.outcomes import Failed
from greenlet import getcurrent, greenlet

from lockstep_adapter import errors

_REFUSALS_MAX = 100  # a loop may catch BaseException


class Aborted(Failed):
    """After any other BaseException, pytest 7 leaves out the remaining finalizers."""


class Abort:
    def __init__(self) -> None:
        self.reason = ""  # the first
        self.on_request: Callable[[], object] = lambda: None
        self._test: greenlet | None = None
        self._process_id = ""
        self._is_due = False
        self._refusals = 0
        errors.interceptors.append(self._intercept)

    def arm(self) -> None:
        """To be called by the task that runs the test. It does not hold in a fork, whose files are private."""
        self._test, self._process_id = getcurrent(), os.readlink("/proc/self")

    def is_armed(self) -> bool:
        return self._test is not None and self._process_id == os.readlink("/proc/self")

    def request(self, reason: str) -> None:
        self.reason = self.reason or reason
        self.on_request()
        task: greenlet | None = getcurrent()
        while task is not None and task is not self._test:
            task = task.parent
        self._is_due = task is None

    def _intercept(self, text: str) -> None:
        if self.is_armed() and getcurrent().parent is not None and self._refusals < _REFUSALS_MAX:
            self._refusals += 1
            self.request(text)
            raise Aborted(text, pytrace=False)

    def interrupt_test(self) -> bool:
        """For the scheduler: raises where the test waits, if Lockstep or another thread has asked for that."""
        if not self._is_due or self._test is None:
            return False
        self._is_due = False
        self._test.throw(Aborted(self.reason, pytrace=False))
        return True

    def end(self) -> None:
        """After the finalizers. A refusal counts even if the test has caught it."""
        self._test = None
        if self.reason:
            errors.fail(self.reason)
