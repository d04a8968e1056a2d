"""Forks the setup for each connection of Lockstep, and runs a process of the test or its final check in the fork."""

import _signal
import _socket
import asyncio
import contextvars
import gc
import inspect
import os
import threading
from concurrent.futures import thread as pool
from dataclasses import dataclass
from typing import Any, Callable, NoReturn

from greenlet import getcurrent

from lockstep_adapter import addresses, channel, errors, guards

from . import findings
from .imports import Imports
from .process import ApplicationProcess
from .sharing import Sharing

_WATCHED_AT_EACH_EVENT = 2000


@dataclass
class Forks:
    process: ApplicationProcess
    imports: Imports
    functions: list[Callable[[], object]]
    checks: list[Callable[[], object]]
    sharing: Sharing
    prepare: Callable[[], object]

    def start(self, path: str) -> Callable[[], None]:
        """Returns what stops it."""
        addresses.hide_in_new_classes()
        with guards.lifted():
            listener = _socket.socket(_socket.AF_UNIX)
            listener.bind(path)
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
        self.imports.on_import = self.sharing.add_module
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
        is_check = event["role"] == "check"

        def after_event() -> None:
            findings.restart_busy_timer()
            if self.imports.shared and not process.imports:
                os.write(imported, f"{' '.join(self.imports.shared)}\n".encode())
                self.imports.shared.clear()
            is_due = process.has_ended or self.sharing.size < _WATCHED_AT_EACH_EVENT
            if not is_check and is_due and (name := self.sharing.changed()):
                errors.fail(f"{process.name} has changed `{name}`, but processes share no memory, so nobody would see "
                            "it. Use sim.recorder() or Redis. If it is that process's own state, create it there.")

        process.after_event = after_event
        findings.restart_busy_timer()
        context = contextvars.copy_context()
        process.spawn(lambda: context.run(self._run, self.checks if is_check else [self.functions[event["group"]]],
                                          is_check))
        process.halt()

    def _run(self, functions: list[Callable[[], object]], is_check: bool) -> None:
        process = self.process
        inherited = threading.enumerate() if is_check else [threading.main_thread()]
        try:
            for function in functions:
                if self._complete(function) is False and is_check:
                    raise AssertionError("the final check returned False")
        except SystemExit as request:
            if request.code not in (0, None):
                return process.fail(request)
        except BaseException as error:
            return process.fail(error)
        # As the interpreter does: it lets thread pools finish, and waits for the other threads.
        if not is_check:
            getattr(pool, "_python_exit")()
        process.wait(lambda: all(thread.daemon or thread in inherited for thread in threading.enumerate()), None)
        findings.report_unseen_errors(process)
        process.end({"do": "exit"})

    def _complete(self, function: Callable[[], object]) -> object:
        self.process.main = getcurrent()
        result: Any = function()
        if inspect.isgenerator(result) or inspect.isasyncgen(result):
            errors.fail(f"{result.__name__} is a generator, so its code has not run: iterate over it")
        if not inspect.isawaitable(result):
            return result

        async def wait() -> object:
            return await result

        self.process.main = wait()
        return asyncio.run(self.process.main)
