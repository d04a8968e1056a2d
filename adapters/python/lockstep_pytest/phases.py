"""Which part of the setup is running, and whether it would also run at this point without Lockstep."""

import hashlib
import os
from contextlib import contextmanager
from typing import Any, Generator, Iterator

import pytest

from lockstep_adapter.process import IMPORT_AS

from .process import ApplicationProcess

_real_mkdir = os.mkdir


class Phases:
    def __init__(self, process: ApplicationProcess, order: dict[str, Any]) -> None:
        self._process, self._order = process, order
        self._repeats = [True]  # of the start-up or the test, and of the fixtures that are running
        self.has_broken_fixture = False  # by the simulation, perhaps
        self._has_begun = False
        self._is_in_body = False
        self._requests_of_body = 0

    @property
    def is_repeated(self) -> bool:
        """Whether the user's pytest or another setup runs this code too."""
        return self._repeats[0] or self._repeats[-1]

    @property
    def is_in_fixture(self) -> bool:
        """Or in a hook, setUp or tearDown: code that is written for ordinary tests too."""
        return self._has_begun and not self._is_in_body and not self._process.imports

    @property
    def has_simulated_replies(self) -> bool:
        """Whether such code may take the simulated servers' data for that of the real ones."""
        return not self._is_in_body and self._process.requests > self._requests_of_body

    def begin_test(self, item: pytest.Item) -> None:
        self._has_begun = True
        self._repeats = [bool(IMPORT_AS) or self._order["is_repeated"]]
        case: Any = getattr(item, "cls", None)
        if hasattr(case, "_callTestMethod"):  # of unittest
            case._callTestMethod = self._body()(case._callTestMethod)

    @contextmanager
    def _body(self) -> Iterator[None]:
        self._is_in_body, before = True, self._process.requests
        try:
            yield
        finally:
            self._is_in_body = False
            self._requests_of_body += self._process.requests - before

    @pytest.hookimpl(hookwrapper=True)
    def pytest_pyfunc_call(self) -> Generator[None, Any, None]:
        with self._body():
            yield

    def note_abort(self) -> None:
        self.has_broken_fixture |= not self._is_in_body

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_makereport(self, call: pytest.CallInfo[None]) -> None:
        if call.when != "call" and call.excinfo and not call.excinfo.errisinstance(pytest.skip.Exception):
            self.has_broken_fixture |= self.has_simulated_replies

    def _runs_elsewhere(self, fixture: Any, request: Any) -> bool:
        """Of the application tests that share a fixture, the first runs it for the real files."""
        if fixture.scope == "function":
            return False
        if self._repeats[0] or fixture.argname in self._order["shared_fixtures"]:
            return True
        key = repr((fixture.baseid, fixture.argname, request.node.nodeid, request.param_index))
        try:
            _real_mkdir(os.path.join(self._order["session_folder"], hashlib.sha256(key.encode()).hexdigest()))
        except FileExistsError:
            return True
        return False

    @pytest.hookimpl(hookwrapper=True)
    def pytest_fixture_setup(self, fixturedef: Any, request: Any) -> Generator[None, Any, None]:
        """Finalizers run in reverse order, so these two surround the fixture's own."""
        self._repeats.append(is_repeated := self._runs_elsewhere(fixturedef, request))
        fixturedef.addfinalizer(self._repeats.pop)
        yield
        self._repeats.pop()
        fixturedef.addfinalizer(lambda: self._repeats.append(is_repeated))
