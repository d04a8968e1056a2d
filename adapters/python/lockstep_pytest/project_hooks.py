"""Keeps the project's own hooks from real servers while the user's pytest calls them for an application test.

Fixtures and the hooks of setup, call and teardown run in the simulation. Those that surround or report a test, such as
pytest_runtest_logreport, must run here, where the session's results are. Installed plugins are left alone.
"""

import inspect
from functools import partial, wraps
from pathlib import Path
from typing import Any, Callable, Generator

import pytest

from .offline import Stopped, call_offline
from .warning import warn


class ProjectHooks:
    def __init__(self, config: pytest.Config) -> None:
        self.application_tests: set[str] = set()
        self._config = config
        self._subjects: list[str] = []  # the test of each hook call that is under way
        self._seen: set[object] = set()
        self._warned: set[object] = set()
        config.pluginmanager.add_hookcall_monitoring(self._before, self._after)

    def _before(self, name: str, implementations: Any, arguments: Any) -> None:
        subject = getattr(arguments.get("item", arguments.get("report")), "nodeid", arguments.get("nodeid"))
        self._subjects.append(str(subject))
        for one in implementations if str(subject) in self.application_tests else ():
            if one not in self._seen and self._is_own(one.plugin):
                one.function = self._guarded(one.function, one.hookwrapper or getattr(one, "wrapper", False))
            self._seen.add(one)

    def _after(self, *call: object) -> None:
        self._subjects.pop()

    def _is_own(self, plugin: object) -> bool:
        module = inspect.getmodule(plugin)
        file, root = Path(getattr(module, "__file__", None) or "/"), self._config.rootpath
        if file.is_relative_to(root) and file.parent != Path(__file__).parent and file.name != "conftest.py":
            return not any(part.startswith(".") or part.endswith("-packages") for part in file.relative_to(root).parts)
        return file.name == "conftest.py"

    def _guarded(self, hook: Any, is_wrapper: bool) -> Callable[..., object]:
        @wraps(hook)
        def guarded(*arguments: object) -> object:
            if self._subjects[-1] not in self.application_tests:
                return hook(*arguments)
            if is_wrapper:
                return self._wrap(hook, hook(*arguments))
            try:
                return self._call(hook, partial(hook, *arguments))
            except Stopped:
                return None

        return guarded

    def _wrap(self, hook: Any, wrapper: Generator[None, object, object]) -> Generator[None, object, object]:
        """A wrapper that is stopped passes on the result or the exception."""
        try:
            self._call(hook, partial(next, wrapper))
        except Stopped:
            wrapper = _passing_on()
            next(wrapper)
        outcome: object
        try:
            method, outcome = "send", (yield)
        except BaseException as error:
            method, outcome = "throw", error
        try:
            self._call(hook, partial(getattr(wrapper, method), outcome))
        except StopIteration as end:
            return end.value
        except Stopped:
            if isinstance(outcome, BaseException):
                raise outcome from None
        return outcome

    def _call(self, hook: Any, part: Callable[[], object]) -> object:
        attempts: list[str] = []
        try:
            return call_offline(part, attempts)
        finally:
            if attempts and hook not in self._warned:
                self._warned.add(hook)
                code = inspect.unwrap(hook).__code__
                warn(self._config, self._subjects[-1], f"{code.co_filename}:{code.co_firstlineno}",
                     f"For application tests, {code.co_name} is stopped where it uses {attempts[0]}, since it runs "
                     "outside the simulation and could reach a real server. Prepare and clean up in a fixture, and "
                     "send results in pytest_sessionfinish.")


def _passing_on() -> Generator[None, object, object]:
    return (yield)
