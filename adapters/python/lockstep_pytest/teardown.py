"""Finds the assertions in what runs after the test's body. They see the initial data, and none of the runs."""

import inspect
import os
import sys
from types import CodeType
from typing import Any, Callable, Generator

import pytest

from lockstep_adapter.errors import is_own_file

from . import places
from .assertions import assertions_of


class Teardown:
    def __init__(self, has_explored: Callable[[], bool]) -> None:
        self._has_explored = has_explored
        self._called: set[CodeType] = set()

    def watch(self) -> None:
        if self._has_explored():
            sys.setprofile(lambda frame, event, _: self._called.add(frame.f_code) if event == "call" else None)

    @pytest.hookimpl(hookwrapper=True)
    def pytest_runtest_teardown(self) -> Generator[None, Any, None]:
        self.watch()
        yield
        sys.setprofile(None)

    def assertions(self, item: pytest.Item) -> list[str]:
        """Their places, since the last call. Those of a fixture with `yield` are found at `explore`."""
        sys.setprofile(None)
        called, self._called = self._called, set()
        files = {str(item.path), *map(places.file_of, getattr(getattr(item, "cls", None), "__mro__", ()))}
        return sorted(
            places.place(code.co_filename, line) for code in called
            if (code.co_filename in files or os.path.basename(code.co_filename) == "conftest.py")
            and is_own_file(code.co_filename)
            and not code.co_flags & (inspect.CO_GENERATOR | inspect.CO_ASYNC_GENERATOR)
            for line in assertions_of(code))
