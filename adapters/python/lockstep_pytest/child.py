"""The pytest that Lockstep starts for one test. It runs under the adapter, as the setup, and saves its reports."""

import builtins
import gc
import json
import math
import os
import re
import signal
import socket
import sys
import traceback
import zlib
from contextlib import closing
from functools import partial
from types import FrameType, GeneratorType
from typing import Any, Callable, Generator, NoReturn

import pytest
from _pytest.config import ConftestImportFailure
from _pytest.runner import runtestprotocol

from lockstep_adapter import errors, guards, sockets
from lockstep_adapter.channel import Message
from lockstep_adapter.patching import replace
from lockstep_adapter.process import IMPORT_AS, Running

from . import debugger, django_caches, django_tests, native_sockets, postgres, start_up, step_places
from .assertions import assertions_after
from .common_values import CommonValues
from .databases import Databases
from .file_sharing import FileSharing
from .forks import Forks
from .imports import Imports
from .journal import Journal
from .migrations import Migrations
from .overlay import Overlay
from .phases import Phases
from .places import failure, is_own, own_place
from .process import ApplicationProcess
from .setup_files import SetupFiles
from .sharing import Sharing
from .simulation import NoVerdict
from .teardown import Teardown

# What the user's pytest does for the whole session.
_SWITCHED_OFF = {"numprocesses": 0, "dist": "no", "tx": [], "xmlpath": None, "usepdb": False, "trace": False,
                 "lf": False, "stepwise": False, "collectonly": False, "cacheclear": False, "log_file": os.devnull,
                 "lockstep_replay": None, "block_network": False}

_AFTER_EXPLORE = ("This assertion follows sim.explore(), so no process can change its outcome. "
                  "Move it into a function under @sim.at_end, or add the comment `lockstep: ignore`.")
_BEFORE_TEST = ("This line connects to {} while pytest starts or imports the tests. pytest also runs it outside the "
                "simulation, where it reaches your real server. Move it into a fixture, the test or a process.")


class Child:
    __name__ = "lockstep_child"

    def __init__(self, order: dict[str, Any]) -> None:
        self.process = Running.process = ApplicationProcess()
        self._imports = Imports(self.process)
        self._databases = Databases()
        self._order = order
        self._own = os.path.join(order["folder"], f"{zlib.crc32(IMPORT_AS.encode()):x}")
        self._overlay = Overlay()
        self._phases = Phases(self.process, order)
        self._files = SetupFiles(f"{self._own}-{os.readlink('/proc/self')}.files", self._overlay, self._phases)
        self._common_values = CommonValues(self._phases)
        self._teardown = Teardown(self._has_explored)
        self._start_up = start_up.StartUp(self.process, native_sockets.confine())
        self._imports.listeners += [self._databases.on_import, self._overlay.on_import, postgres.on_import,
                                    start_up.on_import, partial(django_caches.on_import, self.process),
                                    Migrations(self.process, self._overlay, order).on_import]
        for name, module in list(sys.modules.items()):
            self._databases.on_import(name, module)
            self._overlay.on_import(name, module)
        self.process.abort.on_request = self._phases.note_abort
        self.process.on_connect = self._warn_of_connection
        self.process.on_draw_in_setup = self._files.random_names.note_draw
        self._items: dict[str, pytest.Item] = {}
        self._errors: list[str] = []
        self._reports: list[pytest.TestReport] = []
        self._explorations = 0
        self._has_replayed = False
        self._has_only_cleaned_up = False
        self._requests_when_explored: int | None = None

    def run(self) -> None:
        arguments = self._order["arguments"]
        end = arguments.index("--") if "--" in arguments else len(arguments)
        own = ["--capture=sys", *(["--no-cov"] if self._order["has_coverage"] else [])]
        self._files.install()
        try:
            status = pytest.main([*arguments[:end], *own, *arguments[end:]],
                                 plugins=[self, self._phases, self._teardown, self._start_up])
        except (Exception, SystemExit) as error:
            self._fail(error)
        if self._start_up.error:
            self._fail(self._start_up.error)
        errors.fail(f"pytest has ended with status {status} before the test. LOCKSTEP_LOCK_OUTPUT=1 shows why")

    def _fail(self, error: BaseException) -> NoReturn:
        if isinstance(error, ConftestImportFailure):
            error = error.__cause__ or error
        self.process.end(failure(error))
        self.process.halt()

    def _warn(self, place: str, message: str) -> None:
        """At once, since a refusal may end this process."""
        with open(self._own + ".warnings", "a") as file:
            print(json.dumps({"at": place, "message": message}), file=file)

    def _warn_of_connection(self, server: str) -> None:
        """Until the test begins, this pytest repeats what the user's has done on the real network."""
        self._warn(own_place(sys._getframe()) or f"{self._order['file']}:1", _BEFORE_TEST.format(server))

    def _has_explored(self) -> bool:
        return self._requests_when_explored is not None

    def declare(self) -> None:
        if self.process.abort.reason:  # the test has caught it
            errors.fail(self.process.abort.reason)
        if not self.process.is_setup:
            errors.refuse("only the test's body can declare processes, recorders and checks, or explore")
        self._requests_when_explored = None

    def explore(self, declared: Message, functions: list[Callable[[], object]], checks: list[Callable[[], object]],
                handlers: list[object], caller: FrameType) -> Message:
        self.declare()
        self.process.let_pools_connect()
        self._explorations += 1
        order = self._order
        name = f"{order['file']}::{order['test']}" + (f" #{self._explorations}" if self._explorations > 1 else "")
        result = {"outcome": "passed", "report": "Not replayed.", "complete": False, "runs": 0, "digest": ""}
        if order["replayed"] in (None, name):
            prepare: Callable[[], None] = debugger.silence
            if order["replayed"]:
                prepare = partial(debugger.attach, self.process, order["terminal"], order["pdb"])
                self._has_replayed = True
            test_files = {str(self._items[order["test"]].path), caller.f_code.co_filename}
            step_places.test_files.update(test_files)
            for frame in self._frames_that_go_on(caller):
                for line in assertions_after(frame):
                    self._warn(f"{frame.f_code.co_filename}:{line}", _AFTER_EXPLORE)
            stem = re.sub(r"[\W_]+", "_", order["test"].removeprefix("test_"), flags=re.ASCII)[:32].strip("_")
            identity_at = self._imports.identity_at()
            action = {
                "do": "explore", "test": name, "file": f".lockstep/{stem}-{zlib.crc32(name.encode()) >> 12:05x}",
                "replay": "pytest --lockstep-replay={}", "confirm": "lockstep confirm {} --lock-command pytest",
                "check": bool(checks), "draws_identity": bool(identity_at), "identity_at": identity_at,
                "inspects": True, **declared,
            }
            result = self._search(action, partial(
                Forks, self.process, self._imports, self._databases, functions, checks,
                Sharing(caller, functions, [*checks, *handlers]), test_files, bool(order["replayed"]), prepare,
                self._raise_soft_failure, self._overlay, self._files.tree, self._common_values))
        self._requests_when_explored = self.process.requests
        return result

    def _search(self, action: Message, forks: Callable[[FileSharing, Journal | None], Forks]) -> Message:
        """If it breaks off after the user's modules were imported in advance, that may be why, so it begins again."""
        def attempt(number: int, own_imports: Journal | None) -> Message:
            path = f"{self._own}-{os.readlink('/proc/self')}-{self._explorations}-{number}"
            stop = forks(sharing, own_imports).start(path)
            result: Message = self.process.call({**action, "forks": path})["result"]
            stop()
            return result

        common = os.path.join(self._order["folder"], f"search-{self._explorations}")  # also to repeated setups
        with closing(Journal(common + ".accesses")) as accesses, closing(Journal(common + ".own")) as own_imports, \
                closing(Journal(common + ".sent")) as self._common_values.journal:
            sharing = FileSharing(self.process, accesses, self._own)
            result = attempt(1, None if self._order["replayed"] else own_imports)
            if result["outcome"] == "error" and not result["runs"] and own_imports.news() and not sharing.problem():
                result = attempt(2, None)
            return self._with_doubts(result, sharing)

    def _with_doubts(self, result: Message, sharing: FileSharing) -> Message:
        if problem := sharing.problem():
            return {**result, "outcome": "error", "report": problem}
        if result["outcome"] == "failed" and not self._order["replayed"] and (claim := next(sharing.claims(), None)):
            problem = f"No verdict: at {claim[0]}, {claim[1]}\nThat may be why a run failed:\n"
            return {**result, "outcome": "error", "report": problem + result["report"]}
        for place, doubt in [*sharing.doubts(result["outcome"] == "failed"), *self._common_values.doubts()]:
            self._warn(place, doubt)
        return result

    def _frames_that_go_on(self, caller: FrameType) -> list[FrameType]:
        """The user's frames around `explore`, and those of the fixtures that have a teardown."""
        item: Any = self._items[self._order["test"]]
        definitions = item._fixtureinfo.name2fixturedefs.values()  # a fixture may have another name than its function
        names = {*item.fixturenames, *(getattr(one.func, "__name__", "") for some in definitions for one in some)}
        fixtures = [found.gi_frame for found in gc.get_objects()
                    if type(found) is GeneratorType and found.gi_frame and found.__name__ in names]
        return list(filter(is_own, [*(frame for frame, _ in traceback.walk_stack(caller)), *fixtures]))

    def _raise_soft_failure(self) -> None:
        """A plugin such as pytest-check collects failed assertions, and adds them to the report."""
        item = self._items[self._order["test"]]
        report = item.ihook.pytest_runtest_makereport(item=item, call=pytest.CallInfo.from_call(lambda: None, "call"))
        if report.failed and not item.get_closest_marker("xfail"):
            raise AssertionError(report.longreprtext)

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_makereport(self, call: pytest.CallInfo[None]) -> None:
        """A subtest catches what fails in it."""
        if call.excinfo and not self.process.is_setup and not call.excinfo.errisinstance(pytest.skip.Exception):
            self.process.fail(call.excinfo.value)
            self.process.halt()

    def pytest_exception_interact(self, call: pytest.CallInfo[None], report: object) -> None:
        """Nobody reads the reports of a repeated setup. A subtest may fail as it did in the first."""
        if IMPORT_AS and call.excinfo and type(report) is pytest.TestReport:
            self._fail(call.excinfo.value)

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self._reports.append(report)

    @pytest.hookimpl(hookwrapper=True)
    def pytest_cmdline_main(self, config: pytest.Config) -> Generator[None, Any, None]:
        vars(config.option).update(_SWITCHED_OFF, basetemp=self._own)
        config.args = [self._order["file"]]
        yield

    def pytest_itemcollected(self, item: pytest.Item) -> None:
        self._items[item.nodeid.partition("::")[2]] = item

    def pytest_collectreport(self, report: pytest.CollectReport) -> None:
        if report.failed:
            self._errors.append(report.longreprtext)

    def _notice_tear_down(self, case: Any) -> None:
        """To pytest, unittest's tearDown and cleanups are a part of the test. They may use the servers, as fixtures."""
        def tear_down(instance: object, real: Any = case._callTearDown) -> None:
            self._has_only_cleaned_up = self._requests_when_explored == self.process.requests
            self._teardown.watch()
            real(instance)

        case._callTearDown = tear_down

    @pytest.hookimpl(trylast=True)
    def pytest_runtest_call(self, item: pytest.Item) -> None:
        if "sim" not in getattr(item, "fixturenames", ()):
            return
        if failed := sum(report.failed for report in self._reports):
            pytest.fail(f"{failed} of its subtests failed", pytrace=False)
        if self._requests_when_explored is None:
            raise NoVerdict("No verdict: the test must call sim.explore(), after all that it declares.", pytrace=False)
        if self._order["replayed"] and not self._has_replayed:
            raise NoVerdict(f"No verdict: the test no longer makes the search {self._order['replayed']}.", False)
        if place := next(iter(self._teardown.assertions(item)), None):
            raise NoVerdict(f"No verdict: {place}: {_AFTER_EXPLORE}", pytrace=False)
        if self._requests_when_explored != self.process.requests and not self._has_only_cleaned_up:
            raise NoVerdict("No verdict: after sim.explore(), Redis has the initial data again. "
                            "Check the result of each run under @sim.at_end.", pytrace=False)

    def _run_test(self, item: pytest.Item) -> list[pytest.TestReport]:
        self._phases.begin_test(item)
        if not self._phases.is_repeated:
            self._files.begin_test()
            self.process.abort.arm()
        try:
            with self._phases.noting_errors():
                reports = runtestprotocol(item, log=False)
        finally:
            if restored := self._files.restore():
                self._warn("", restored)
            for place, message in self._files.withheld_changes():
                self._warn(place, message)
            self.process.abort.end()
        for place in self._teardown.assertions(item):
            self._warn(place, _AFTER_EXPLORE)
        return reports

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtestloop(self, session: pytest.Session) -> NoReturn:
        test, config = self._order["test"], session.config
        if self._errors or test and test not in self._items:
            errors.fail("\n".join(self._errors) or f"{test} has another name each time that it is collected")
        self.process.on_connect = lambda server: None
        self._start_up.end()
        if test:
            django_tests.let_commit(self._items[test])
            if hasattr(case := getattr(self._items[test], "cls", None), "_callTearDown"):
                self._notice_tear_down(case)
            setup, *others = self._run_test(self._items[test])
            self._reports = [setup, *self._reports, *others]  # with those of subtests
        reports = [config.hook.pytest_report_to_serializable(config=config, report=report) for report in self._reports]
        with open(self._own + ".json", "w") as file:
            json.dump(reports if test else [*self._items], file, default=repr)
        self.process.end({"do": "exit"})
        self.process.halt()


def _has_text(value: object) -> bool:
    return any(map(_has_text, value)) if isinstance(value, (tuple, frozenset)) else isinstance(value, (str, bytes))


def _salted_hash(value: object, /, real: Callable[[object], int] = hash) -> int:
    """Real interpreters disagree on the hash of a text, so it names no common key."""
    caller = sys._getframe(1)
    if caller.f_code.co_name != "__hash__" and is_own(caller) and _has_text(value):
        return real((value, Running.process.identity().seed))
    return real(value)


def main() -> NoReturn:
    order = json.loads(os.environ.pop("LOCKSTEP_PYTEST"))
    sys.path[:] = order["path"]
    if native_sockets.install():
        del guards.NATIVE_CLIENTS["psycopg"], guards.NATIVE_CLIENTS["psycopg2"]
    postgres.set_environment()
    child = Child(order)
    process = child.process
    replace(signal, alarm=lambda seconds: math.ceil(process.set_alarm(seconds)[0]),
            setitimer=lambda which, *times: process.set_alarm(*times) if which == signal.ITIMER_REAL else (0.0, 0.0))
    replace(builtins, hash=_salted_hash)
    replace(socket, socketpair=sockets.socketpair)
    process.spawn(child.run)
    process.serve()
