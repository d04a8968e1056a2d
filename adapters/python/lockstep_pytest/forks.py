"""Runs a process of the test, or its final check, in each fork of the setup."""

import _signal
import _socket
import asyncio
import atexit
import contextvars
import gc
import inspect
import os
import sys
import threading
from concurrent.futures import thread as pool
from dataclasses import dataclass
from functools import partial
from typing import Any, Callable, NoReturn

from greenlet import getcurrent

from lockstep_adapter import addresses, errors, guards
from lockstep_adapter.patching import replace

from . import findings, loops
from .assertions import Observer
from .common_values import CommonValues
from .databases import Databases
from .file_sharing import FileSharing
from .fork_server import ForkServer
from .imports import Imports
from .journal import Journal
from .open_files import OpenFiles
from .overlay import Overlay
from .places import is_own
from .private_files import PrivateFiles
from .private_tree import PrivateTree, ProcessTree
from .process import ApplicationProcess
from .sharing import Sharing

_WATCHED_AT_EACH_EVENT = 2000


@dataclass
class Forks:
    process: ApplicationProcess
    imports: Imports
    databases: Databases
    functions: list[Callable[[], object]]
    checks: list[Callable[[], object]]
    sharing: Sharing
    test_files: set[str]
    is_replay: bool
    prepare: Callable[[], object]
    before_exit: Callable[[], object]
    overlay: Overlay
    setup_tree: PrivateTree
    common_values: CommonValues
    file_sharing: FileSharing
    own_imports: Journal | None  # gets an entry once a server has imported any of the user's modules; None forbids that

    def start(self, path: str) -> Callable[[], None]:
        """Returns what stops it."""
        addresses.hide_in_new_classes()
        with self.overlay.bypassed():
            self.setup_tree.fill_all()
        with guards.lifted():
            listener = _socket.socket(_socket.AF_UNIX)
            folder = os.open(os.path.dirname(path), os.O_PATH)  # an address has room for only about 100 bytes
            listener.bind(f"/proc/self/fd/{folder}/{os.path.basename(path)}")
            os.close(folder)
            listener.listen(1024)
            server = os.fork()
        if server == 0:
            try:
                self._serve(listener, path)
            except BaseException as error:
                errors.fail(errors.describe(error))

        def stop() -> None:
            listener.shutdown(_socket.SHUT_RDWR)
            listener.close()
            os.waitpid(server, 0)

        return stop

    def _serve(self, listener: Any, path: str) -> NoReturn:
        _signal.signal(_signal.SIGCHLD, _signal.SIG_IGN)
        asyncio._set_running_loop(None)
        asyncio.set_event_loop(None)
        self._server = ForkServer(self.imports, Journal(path + ".imports"), self.own_imports,
                                  self.file_sharing.catch_up, self._begin)
        with self.overlay.bypassed():
            self._tree = ProcessTree(path + ".private", self.setup_tree, self.overlay)
            self._open_files = OpenFiles(self._tree, self.file_sharing)
        self.prepare()
        findings.install(self.process)
        (files := PrivateFiles(self._tree, self.file_sharing, self.overlay)).install()
        self.imports.file_writes = lambda: files.writes
        self.databases.start_guarding()
        self.imports.listeners.append(self.sharing.add_module)
        gc.disable()
        gc.freeze()
        self._server.serve(lambda: int(listener._accept()[0]))

    def _begin(self) -> NoReturn:
        process = self.process
        event = process.begin_as_fork()
        context = contextvars.copy_context()
        self.file_sharing.begin(event["group"], event.get("restarts", 0))
        self._tree.begin()
        if self._open_files.files:
            with self.overlay.bypassed():
                self._open_files.reopen()

        def start_check(is_inspected: bool = True) -> None:
            self.databases.allows_memory = True
            if is_inspected:
                self.file_sharing.end()
            process.spawn(lambda: context.copy().run(self._run, partial(self._check, is_inspected)))

        def after_event() -> None:
            findings.restart_busy_timer()
            if not process.imports and process.role == event["role"]:
                self._server.report(event)
            if process.role == "check":
                return
            self.common_values.note_sent(process.name, process.actions)
            self._open_files.note_writes(process.name)
            if (process.has_ended or self.sharing.size < _WATCHED_AT_EACH_EVENT) and (name := self.sharing.changed()):
                errors.fail(f"{process.name} has changed `{name}`, but processes share no memory, so nobody would see "
                            "it. Use sim.recorder() or Redis. If it is that process's own state, create it there.")

        process.after_event, process.on_check, process.after_run = after_event, start_check, self._tree.discard
        findings.restart_busy_timer()
        if not self.is_replay:  # which may stand in a debugger
            findings.watch_for_blocking(process)
        if event["role"] == "check":
            start_check(event.get("inspect", False))
        else:
            process.spawn(lambda: context.copy().run(self._run, partial(self._work, event["group"])))
        process.halt()

    def _run(self, main: Callable[[], object]) -> None:
        try:
            main()
            self.before_exit()
        except BaseException as error:
            return self.process.fail(error)
        findings.report_unseen_errors(self.process)
        self.process.end({"do": "exit"})

    def _work(self, group: int) -> None:
        """Ends as the interpreter does, but with only its own exit handlers: the others may be pytest's."""
        handlers: list[partial[object]] = []

        def register(function: Any, /, *args: object, **kwargs: object) -> Any:
            if is_own(sys._getframe(1)):
                handlers.append(partial(function, *args, **kwargs))
            return function

        def unregister(function: object) -> None:
            handlers[:] = [handler for handler in handlers if handler.func != function]

        replace(atexit, register=register, unregister=unregister)
        self._complete(self.functions[group])
        getattr(pool, "_python_exit")()
        self._join_threads([threading.main_thread()])
        while handlers:
            handlers.pop()()

    def _check(self, is_inspected: bool) -> None:
        inherited = threading.enumerate()
        observer = Observer(self.process, self.test_files) if is_inspected else None
        for check in self.checks:
            result = self._complete(observer.callee(check, True) if observer else check)
            if observer:
                observer.checked(result)
            if result is False:
                raise AssertionError("the final check returned False")
        self._join_threads(inherited)

    def _join_threads(self, inherited: list[threading.Thread]) -> None:
        self.process.wait(lambda: all(thread.daemon or thread in inherited for thread in threading.enumerate()), None)

    def _complete(self, function: Callable[[], object]) -> object:
        try:
            return self._result_of(function)
        except SystemExit as request:
            if request.code not in (0, None):
                raise
            return None

    def _result_of(self, function: Callable[[], object]) -> object:
        self.process.main = self.process.main_thread = getcurrent()
        result: Any = function()
        if inspect.isgenerator(result) or inspect.isasyncgen(result):
            errors.fail(f"{result.__name__} is a generator, so its code has not run: iterate over it")
        if not inspect.isawaitable(result):
            return result

        async def wait() -> object:
            return await result

        self.process.main = wait()
        return loops.run(self.process.main, self.process.inherited_loops)
