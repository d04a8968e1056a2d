"""Which part of the setup is running, and whether it would also run at this point without Lockstep."""

import hashlib
import os
from contextlib import contextmanager
from typing import Any, Generator, Iterator
from unittest import SkipTest

import pytest

from lockstep_adapter.process import IMPORT_AS

from .process import ApplicationProcess

_real_mkdir = os.mkdir


class Phases:
    def __init__(self, process: ApplicationProcess, order: dict[str, Any]) -> None:
        self._process, self._order = process, order
        self._repeats = [True]  # of the start-up or the test, and of the fixtures that are running
        self.has_broken_fixture = False  # by the simulation, perhaps
        self.has_broken_body = False
        self._has_begun = False
        self.is_in_body = False

    @property
    def is_repeated(self) -> bool:
        """Whether the user's pytest or another setup runs this code too."""
        return self._repeats[0] or self._repeats[-1]

    @property
    def is_in_fixture(self) -> bool:
        """Or in a hook, setUp or tearDown: code that is written for ordinary tests too."""
        return self._has_begun and not self.is_in_body and not self._process.imports

    @property
    def has_simulated_replies(self) -> bool:
        """Any later code may take one for a real server's, through a variable or a cache."""
        return self._process.has_used_server

    def begin_test(self, item: pytest.Item) -> None:
        self._has_begun = True
        self._repeats = [bool(IMPORT_AS) or self._order["is_repeated"]]
        case: Any = getattr(item, "cls", None)
        if hasattr(case, "_callTestMethod"):  # of unittest
            case._callTestMethod = self._body()(case._callTestMethod)
            for name in ("_callSetUp", "_callTearDown", "_callCleanup"):
                setattr(case, name, self.noting_errors()(getattr(case, name)))

    def _note_error(self, error: BaseException) -> None:
        """Any may be due to the simulation, as when a teardown misses the file that a process has written."""
        if self.has_simulated_replies or not isinstance(error, (pytest.skip.Exception, SkipTest)):
            self.note_abort()

    @contextmanager
    def noting_errors(self) -> Iterator[None]:
        try:
            yield
        except BaseException as error:
            self._note_error(error)
            raise

    @contextmanager
    def _body(self) -> Iterator[None]:
        self.is_in_body = True
        try:
            with self.noting_errors():
                yield
        finally:
            self.is_in_body = False

    @pytest.hookimpl(hookwrapper=True)
    def pytest_pyfunc_call(self) -> Generator[None, Any, None]:
        with self._body():
            if raised := (yield).excinfo:
                self._note_error(raised[1])

    def note_abort(self) -> None:
        self.has_broken_fixture |= not self.is_in_body
        self.has_broken_body |= self.is_in_body

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_makereport(self, call: pytest.CallInfo[None]) -> None:
        if call.when != "call" and call.excinfo:
            self._note_error(call.excinfo.value)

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
