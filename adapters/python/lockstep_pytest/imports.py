"""Imports in the setup and in the processes.

A module whose import is the same for every process is reported, so that later forks have it already (fork_server.py).
Such an import must leave no trace in the process, so it has random numbers and object ids of its own.
"""

import os
import sys
import zlib
from contextlib import suppress
from functools import cached_property
from inspect import CO_OPTIMIZED
from types import FunctionType, ModuleType
from typing import Any, Callable

from lockstep_adapter import addresses
from lockstep_adapter.errors import is_own_file
from lockstep_adapter.imports import intercept, part_of_importlib
from lockstep_adapter.patching import is_standard
from lockstep_adapter.process import IMPORT_AS, Process, loader
from lockstep_adapter.randomness import DRAW_NO_IDENTITY

from .identities import Draw, is_unused
from .places import place
from .process import ApplicationProcess


class _Import:
    def __init__(self, imports: "Imports", name: str) -> None:
        self._imports = imports
        self._name = name
        self.reads_clock = False

    @cached_property
    def _stand_in(self) -> Process:
        return Process("localhost", zlib.crc32(self._name.encode()), [])

    def identity(self) -> Process:
        frame: Any = sys._getframe()
        while frame.f_back and is_standard(frame.f_globals.get("__name__")) and frame.f_code.co_flags & CO_OPTIMIZED:
            frame = frame.f_back
        if is_standard(drawer := frame.f_globals.get("__name__")) or drawer in DRAW_NO_IDENTITY:
            return self._stand_in
        self._imports.draws.append(Draw(drawer, frame.f_code.co_filename, frame.f_lineno))
        return loader if self._imports.process.is_setup else self._imports.process


def _is_own(module: object) -> bool:
    file = getattr(module, "__dict__", {}).get("__file__")
    return isinstance(file, str) and is_own_file(file)


def _outline(value: Any, depth: int) -> object:
    """Its data, as far as that can be read without running code."""
    kind = type(value)
    if kind in (str, bytes, int, float, bool):
        return value
    if kind is FunctionType:
        return value.__code__.co_name, value.__code__.co_firstlineno, _outline(value.__defaults__, min(depth, 1))
    if depth == 0 or issubclass(kind, ModuleType):
        return kind.__name__
    if kind in (list, tuple):
        return [_outline(item, depth - 1) for item in value]
    members = value if kind is dict else {}
    if kind is not dict and _is_own(sys.modules.get((value if issubclass(kind, type) else kind).__module__)):
        with suppress(AttributeError, TypeError):
            members = vars(value) if issubclass(kind, type) else object.__getattribute__(value, "__dict__")
    return kind.__name__, [(name, _outline(member, depth - 1)) for name, member in members.items()
                           if type(name) is str and not name.startswith("__") and type(member) is not ModuleType]


def _fingerprint(module: object) -> int:
    """Tells whether an import has depended on what the process did before, such as to change a setting."""
    environment = sorted(getattr(os.environ, "_data", os.environ).items())
    return zlib.crc32(ascii([_outline(getattr(module, "__dict__", None), 2), environment]).encode())


class Imports:
    def __init__(self, process: ApplicationProcess) -> None:
        self.process = process
        self.draws: list[Draw] = []
        # In the order in which they began. Those that run any of the user's own code have a fingerprint.
        self.repeatable: list[tuple[str, int | None]] = []
        self.file_writes: Callable[[], int] | None = None  # once the search has begun
        self.listeners: list[Callable[[str, object], None]] = []
        self._own = 0
        self._timed = 0
        self._allowed: set[str] | None = None
        intercept(self._import)

    def identity_at(self) -> str:
        """The first line at which an import has drawn what must differ between processes; empty if there is none."""
        draws = () if IMPORT_AS else dict.fromkeys(self.draws)
        return next((place(draw.file, draw.line) for draw in draws if not is_unused(draw)), "")

    def preload(self, names: list[str], others: set[str]) -> None:
        """Imports those that need no module beyond these and the others, in the order in which their imports began."""
        self._allowed = others.union(names)
        for name in names:
            try:
                __import__(name)
            except (Exception, _NotShared):
                continue
        self._allowed = None

    def _traces(self) -> object:
        process = self.process
        return (len(self.draws), self._timed, process.requests, process.storage.get("thread"), process.monotonic_us,
                len(process.sockets), self.file_writes and self.file_writes())

    @part_of_importlib
    def _import(self, name: str, load: Callable[[], Any]) -> Any:
        process = self.process
        if self._allowed is not None and name not in self._allowed:
            raise _NotShared
        traces, ids, threads = self._traces(), process.addresses_given, process.storage.get("thread")
        process.addresses_given = zlib.crc32(name.encode()) << 24
        process.imports.append(this := _Import(self, name))
        position, own, module = len(self.repeatable), self._own, None
        try:
            module = load()
            self._own += _is_own(module)
            self._timed += _is_own(module) and this.reads_clock
            for listener in self.listeners:
                listener(name, module)
            return module
        except _NotShared:
            traces = None
            raise
        finally:
            process.imports.remove(this)
            process.addresses_given = ids
            if self.file_writes and traces == self._traces():
                self.repeatable.insert(position, (name, None if own == self._own else _fingerprint(module)))
            if not process.imports and process.is_setup and threads != process.storage.get("thread"):
                process.park_threads()
            if not process.imports and not process.is_setup and name in sys.modules:
                addresses.hide_in_new_classes()


class _NotShared(BaseException):
    """No `except ImportError` may take it for a missing package."""
