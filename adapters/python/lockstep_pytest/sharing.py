"""Processes share no memory. A test that counts in a list or a fake would pass and see nothing, so it is stopped.

No process may change what the final check can reach, nor the test's own variables. Of a module, and of an object that
has a client of Redis or PostgreSQL, the check reaches only the attributes that its code names.
"""

import dis
import gc
import io
import logging
import os
import sys
from array import array
from collections import deque
from contextlib import suppress
from functools import partial
from types import BuiltinMethodType, CodeType, FrameType, FunctionType, MethodType, ModuleType
from typing import Any, Callable, Iterable

from lockstep_adapter.errors import is_own_file
from lockstep_adapter.patching import is_standard, real_id

Names = frozenset[str]

_VALUES = (str, bytes, int, float, bool, type(None))
_CONTAINERS = (list, dict, set, deque, tuple, bytearray, array)
_PLAIN_STATE = ("types", "queue", "threading", "asyncio", "collections", "lockstep_adapter")
_CLIENTS = ("redis", "valkey", "aioredis", "coredis", "psycopg", "psycopg2", "psycopg_pool", "asyncpg", "pg8000",
            "lockstep_pytest")


def _names_in(code: CodeType) -> Names:
    own = frozenset(part for name in code.co_names for part in name.split("."))
    return own.union(*(_names_in(inner) for inner in code.co_consts if isinstance(inner, CodeType)))


def _package(kind: type) -> str:
    return str(kind.__module__).partition(".")[0]


def _file_of(module: object) -> str:
    return str(getattr(module, "__dict__", {}).get("__file__") or "<frozen>")


def _items(container: Any) -> list[object]:
    return [*container, *container.values()] if isinstance(container, dict) else list(container)


def _attributes(value: object) -> dict[str, object]:
    found: dict[str, object] = {}
    with suppress(AttributeError):
        found.update(vars(value) if issubclass(type(value), type) else object.__getattribute__(value, "__dict__"))
    for slot in (slot for base in type(value).__mro__ for slot in vars(base).get("__slots__", ())):
        with suppress(AttributeError):
            found[slot] = object.__getattribute__(value, slot)
    return {name: member for name, member in found.items() if not name.startswith("__")}


def _has_client(value: object, depth: int = 3) -> bool:
    kind = type(value)
    if any(_package(base) in _CLIENTS for base in kind.__mro__):
        return True
    return depth > 0 and not issubclass(kind, (*_VALUES, type, ModuleType)) and any(
        _has_client(member, depth - 1) for member in _attributes(value).values())


def _is_path(kind: type) -> bool:
    return any("__fspath__" in vars(base) for base in kind.__mro__)


def _is_same(one: object, other: object) -> bool:
    return one is other or type(one) in _VALUES and type(other) in _VALUES and one == other


class Sharing:
    def __init__(self, test: FrameType, functions: Iterable[object], checks: Iterable[object]) -> None:
        self.size = 0
        self._file = test.f_code.co_filename
        self._watched: list[tuple[str, Callable[[], list[object]], list[object]]] = []
        self._seen: dict[tuple[int, Names], object] = {}
        self._imported_by_check: dict[str, Names] = {}
        for check in checks:
            self._follow("the final check", check, frozenset(["__call__"]))
        # What the test looks at after the search is a final check too.
        later = frozenset(step.argval for step in dis.get_instructions(test.f_code)
                          if step.offset > test.f_lasti and isinstance(step.argval, str))
        for name, value in [*test.f_locals.items(), *(("an argument", function) for function in functions)]:
            self._follow(name, value, later if name in later and type(value) is not FunctionType else frozenset())
        for name, module in list(sys.modules.items()):
            self.add_module(name, module)

    def add_module(self, name: str, module: object) -> None:
        if named := self._imported_by_check.get(name.rpartition(".")[2]):
            self._follow(name, module, named)

    def changed(self) -> str | None:
        """A process may connect on first use."""
        for name, read, initial in self._watched:
            if len(now := read()) != len(initial) or not all(map(_is_same, now, initial)):
                if not any(_has_client(new) for new in now if not any(new is old for old in initial)):
                    return name
        return None

    def _is_of_test(self, file: str) -> bool:
        return file == self._file or os.path.basename(file) == "conftest.py"

    def _watch(self, name: str, read: Callable[[], list[object]], named: Names = frozenset()) -> None:
        self._watched.append((name, read, initial := read()))
        self.size += 1 + len(initial)
        for value in initial:
            self._follow(name, value, named)

    def _watch_entry(self, name: str, table: Callable[[], Any], key: str, named: Names) -> None:
        self._watch(name, lambda: [table().get(key)], named)

    def _follow(self, name: str, value: Any, named: Names) -> None:
        """`named`: the attributes that the final check mentions; empty if it cannot reach the value."""
        kind: Any = type(value)
        if kind in _VALUES or (real_id(value), named) in self._seen:
            return
        self._seen[real_id(value), named] = value
        if issubclass(kind, _CONTAINERS):
            self._watch(name, partial(_items, value), named)
        elif kind in (partial, MethodType, BuiltinMethodType, property, staticmethod, classmethod):
            for part in ("func", "args", "keywords", "fget", "__func__", "__self__"):
                self._follow(name, getattr(value, part, None), named)
        elif kind is FunctionType:
            if is_own_file(file := value.__code__.co_filename) and named or self._is_of_test(file):
                self._follow_function(value, named and named | _names_in(value.__code__))
        elif kind.__module__ == "unittest.mock":
            if named:
                self._watch(name, lambda: [len(getattr(value, "mock_calls", ()))])
        elif kind in (io.StringIO, io.BytesIO):
            if named:
                self._watch(name, lambda: [value.closed or value.getvalue()])
        elif not _has_client(value, depth=0) and not issubclass(kind, logging.Logger) and not _is_path(kind):
            self._follow_object(name, value, named)

    def _follow_function(self, function: FunctionType, named: Names) -> None:
        for name, cell in zip(function.__code__.co_freevars, function.__closure__ or ()):
            self._watch(name, partial(gc.get_referents, cell), named)
        for name in sorted(_names_in(function.__code__) & function.__globals__.keys()):
            self._watch_entry(name, lambda: function.__globals__, name, named)
        self._follow("a default argument", function.__defaults__, named)
        self._watch(function.__name__, partial(_items, vars(function)), named)
        for step in dis.get_instructions(function) if named else ():
            if step.opname.startswith("IMPORT_"):
                self._imported_by_check[step.argval.rpartition(".")[2]] = named

    def _follow_object(self, name: str, value: Any, named: Names) -> None:
        kind = value if issubclass(type(value), type) else type(value)
        file = _file_of(value if kind is ModuleType else sys.modules.get(kind.__module__))
        classes = [base for base in kind.__mro__ if is_own_file(_file_of(sys.modules.get(base.__module__)))]
        for _ in range(3 if named else 0):
            members = [vars(base)[key] for base in classes for key in vars(base) if key in named]
            methods = [getattr(member, "fget", None) or getattr(member, "__func__", member) for member in members]
            named = named.union(*(_names_in(method.__code__) for method in methods if type(method) is FunctionType))
        # A framework keeps its own state in the objects of derived classes, such as a Celery task.
        is_own = all(base in classes or is_standard(base.__module__) for base in kind.__mro__)
        is_fake = _package(kind) in _PLAIN_STATE or is_own and (self._is_of_test(file) or named and is_own_file(file))
        is_whole = is_fake and kind is not ModuleType and not _has_client(value)
        for owner in [value, *classes]:
            table = partial(getattr, owner, "__dict__") if kind is ModuleType else partial(_attributes, owner)
            if is_whole and owner is value:
                self._watch(name, lambda: _items(_attributes(value)), named)
            elif is_own_file(file) or not issubclass(type(owner), type) and not (
                    kind is ModuleType and is_standard(value.__name__)):
                for key in sorted(key for key in table() if is_whole or key in named):
                    self._watch_entry(f"{name}.{key}", table, key, named)
