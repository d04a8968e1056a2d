"""Forks the setup for each connection of Lockstep, and runs a process of the test or its final check in the fork."""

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

from lockstep_adapter import addresses, channel, errors, guards
from lockstep_adapter.patching import replace

from . import findings, loops
from .assertions import Observer
from .databases import Databases
from .imports import Imports
from .places import is_own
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

    def start(self, path: str) -> Callable[[], None]:
        """Returns what stops it."""
        addresses.hide_in_new_classes()
        with guards.lifted():
            listener = _socket.socket(_socket.AF_UNIX)
            folder = os.open(os.path.dirname(path), os.O_PATH)  # an address has room for only about 100 bytes
            listener.bind(f"/proc/self/fd/{folder}/{os.path.basename(path)}")
            os.close(folder)
            listener.listen(1024)
            server = os.fork()
        if server == 0:
            try:
                self._serve(listener, os.open(path + ".imports", os.O_RDWR | os.O_CREAT | os.O_APPEND))
            except BaseException as error:
                errors.fail(errors.describe(error))

        def stop() -> None:
            listener.shutdown(_socket.SHUT_RDWR)
            listener.close()
            os.waitpid(server, 0)

        return stop

    def _serve(self, listener: Any, imported: int) -> NoReturn:
        _signal.signal(_signal.SIGCHLD, _signal.SIG_IGN)
        asyncio._set_running_loop(None)
        asyncio.set_event_loop(None)
        self.prepare()
        findings.install(self.process)
        self.databases.start_guarding()
        self.imports.listeners.append(self.sharing.add_module)
        gc.disable()
        gc.freeze()
        offset, known = 0, set[str]()
        while True:
            try:
                connection = listener._accept()[0]
            except OSError:
                channel.exit_now(0)
            news = os.pread(imported, os.fstat(imported).st_size - offset, offset).rpartition(b"\n")[0]
            offset += len(news)
            if not known.issuperset(names := news.decode().split()):
                known.update(names)
                self.imports.preload(names)
                addresses.hide_in_new_classes()
                gc.freeze()
            self.imports.shared.clear()
            with guards.lifted():
                is_fork = os.fork() == 0
            if is_fork:
                channel.move_to(connection)
                self._begin(imported)
            os.close(connection)

    def _begin(self, imported: int) -> NoReturn:
        process = self.process
        event = process.begin_as_fork()
        context = contextvars.copy_context()
        is_check = False

        def start_check(is_inspected: bool = True) -> None:
            nonlocal is_check
            is_check = self.databases.allows_memory = True
            process.spawn(lambda: context.copy().run(self._run, partial(self._check, is_inspected)))

        def after_event() -> None:
            findings.restart_busy_timer()
            if self.imports.shared and not process.imports:
                os.write(imported, f"{' '.join(self.imports.shared)}\n".encode())
                self.imports.shared.clear()
            is_due = process.has_ended or self.sharing.size < _WATCHED_AT_EACH_EVENT
            if not is_check and is_due and (name := self.sharing.changed()):
                errors.fail(f"{process.name} has changed `{name}`, but processes share no memory, so nobody would see "
                            "it. Use sim.recorder() or Redis. If it is that process's own state, create it there.")

        process.after_event, process.on_check = after_event, start_check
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
