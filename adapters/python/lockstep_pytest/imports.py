"""Imports in the setup and in the processes.

An installed module whose import is the same for every process is reported, so that later forks have it already. Such an
import must leave no trace in the process, so it has random numbers and object ids of its own.
"""

import sys
import zlib
from functools import cached_property
from inspect import CO_OPTIMIZED
from typing import Any, Callable

from lockstep_adapter import addresses
from lockstep_adapter.errors import is_own_file
from lockstep_adapter.imports import intercept, part_of_importlib
from lockstep_adapter.patching import is_standard
from lockstep_adapter.process import IMPORT_AS, Process, loader
from lockstep_adapter.randomness import DRAW_NO_IDENTITY

from .process import ApplicationProcess


class _Import:
    def __init__(self, imports: "Imports", name: str) -> None:
        self._imports = imports
        self._name = name

    @cached_property
    def _stand_in(self) -> Process:
        return Process("localhost", zlib.crc32(self._name.encode()), [])

    def identity(self) -> Process:
        frame: Any = sys._getframe()
        while frame.f_back and is_standard(frame.f_globals.get("__name__")) and frame.f_code.co_flags & CO_OPTIMIZED:
            frame = frame.f_back
        if is_standard(drawer := frame.f_globals.get("__name__")) or drawer in DRAW_NO_IDENTITY:
            return self._stand_in
        self._imports.draws += 1
        return loader if self._imports.process.is_setup else self._imports.process


def _is_own(module: object) -> bool:
    file = getattr(module, "__dict__", {}).get("__file__")
    return isinstance(file, str) and is_own_file(file)


class Imports:
    def __init__(self, process: ApplicationProcess) -> None:
        self.process = process
        self.draws = 0
        self.shared: list[str] = []
        self.listeners: list[Callable[[str, object], None]] = []
        self._own = 0
        self._allowed: set[str] | None = None
        intercept(self._import)

    @property
    def draws_identity(self) -> bool:
        return self.draws > 0 and not IMPORT_AS

    def preload(self, names: list[str]) -> None:
        """Imports those that need no other module, in the order in which their imports began."""
        self._allowed = set(names)
        for name in names:
            try:
                __import__(name)
            except (Exception, _NotShared):
                continue
        self._allowed = None

    def _traces(self) -> object:
        return self.draws, self._own, self.process.requests, self.process.storage.get("thread")

    @part_of_importlib
    def _import(self, name: str, load: Callable[[], Any]) -> Any:
        process = self.process
        if self._allowed is not None and name not in self._allowed:
            raise _NotShared
        traces, ids, threads = self._traces(), process.addresses_given, process.storage.get("thread")
        process.addresses_given = zlib.crc32(name.encode()) << 24
        process.imports.append(this := _Import(self, name))
        place = len(self.shared)
        try:
            module = load()
            self._own += _is_own(module)
            for listener in self.listeners:
                listener(name, module)
            return module
        finally:
            process.imports.remove(this)
            process.addresses_given = ids
            if traces == self._traces():
                self.shared.insert(place, name)
            if not process.imports and process.is_setup and threads != process.storage.get("thread"):
                process.park_threads()
            if not process.imports and not process.is_setup and name in sys.modules:
                addresses.hide_in_new_classes()


class _NotShared(BaseException):
    """No `except ImportError` may take it for a missing package."""
