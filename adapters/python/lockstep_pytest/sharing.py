"""Processes share no memory. A test that counts in a list or a mock would pass and see nothing, so it is stopped.

Watched are the variables of the test's own file, and whatever the final check names in the application.
"""

import dis
import gc
import os
import sys
from collections import deque
from functools import partial
from operator import is_
from types import BuiltinMethodType, CodeType, FrameType, FunctionType, MethodType, ModuleType
from typing import Any, Callable, Iterable

from lockstep_adapter.errors import is_own_file
from lockstep_adapter.patching import real_id

_CONTAINERS = (list, dict, set, deque, tuple)
_SHARED_STATE = ("types", "queue", "threading", "asyncio.locks", "asyncio.queues", "lockstep_adapter.native_state",
                 "lockstep_adapter.waiting")


def _names_in(code: CodeType) -> set[str]:
    return set(code.co_names).union(*(_names_in(inner) for inner in code.co_consts if isinstance(inner, CodeType)))


def _items(container: Any) -> list[object]:
    return [*container, *container.values()] if isinstance(container, dict) else list(container)


class Sharing:
    def __init__(self, test: FrameType, functions: Iterable[object], checks: Iterable[object]) -> None:
        self._file = test.f_code.co_filename
        self._watched: list[tuple[str, Callable[[], list[object]], list[object]]] = []
        self._seen: set[tuple[int, frozenset[str]]] = set()
        # A mock that only stands in for a service is harmless, unless the test looks at it afterwards.
        self._later = [step.argval for step in dis.get_instructions(test.f_code) if step.offset > test.f_lasti]
        for check in checks:
            self._follow("", check, frozenset(["__check__"]))
        for name, value in [*test.f_locals.items(), *(("an argument", function) for function in functions)]:
            self._follow(name, value, frozenset())
        self.size = sum(1 + len(initial) for _, _, initial in self._watched)

    def changed(self) -> str | None:
        for name, read, initial in self._watched:
            if len(now := read()) != len(initial) or not all(map(is_, now, initial)):
                return name
        return None

    def _is_of_test(self, function: object) -> bool:
        file = function.__code__.co_filename if type(function) is FunctionType else ""
        return file == self._file or os.path.basename(file) == "conftest.py"

    def _watch(self, name: str, read: Callable[[], list[object]], named: frozenset[str]) -> None:
        self._watched.append((name, read, read()))
        for value in read():
            self._follow(name, value, named)

    def _watch_entry(self, name: str, table: Any, key: str, named: frozenset[str]) -> None:
        self._watch(name, lambda: [table.get(key)], named)

    def _follow(self, name: str, value: Any, named: frozenset[str]) -> None:
        """`named`: the attributes that the final check mentions, if it can reach the value."""
        kind: Any = type(value)
        if kind in (str, bytes, int, float) or (real_id(value), named) in self._seen:
            return
        self._seen.add((real_id(value), named))
        if issubclass(kind, _CONTAINERS):
            self._watch(name, partial(_items, value), named)
        elif kind in (partial, MethodType, BuiltinMethodType):
            for part in ("func", "args", "keywords", "__func__", "__self__"):
                self._follow(name, getattr(value, part, None), named)
        elif kind is FunctionType:
            if self._is_of_test(value) or not name:
                self._follow_function(value, named and named | _names_in(value.__code__))
        elif kind.__module__ == "unittest.mock":
            if named or name in self._later:
                self._watch(name, lambda: list(getattr(value, "mock_calls", ())), frozenset())
        else:
            self._follow_attributes(name, value, named)

    def _follow_function(self, function: FunctionType, named: frozenset[str]) -> None:
        for name, cell in zip(function.__code__.co_freevars, function.__closure__ or ()):
            self._watch(name, partial(gc.get_referents, cell), named)
        for name in sorted(_names_in(function.__code__) & function.__globals__.keys()):
            if named or function.__globals__[name] is not None:  # or else a connection that is made on first use
                self._watch_entry(name, function.__globals__, name, named)
        self._follow("a default argument", function.__defaults__, named)

    def _follow_attributes(self, name: str, value: Any, named: frozenset[str]) -> None:
        kind = value if issubclass(type(value), type) else type(value)
        module = value if kind is ModuleType else sys.modules.get(kind.__module__)
        file = getattr(module, "__dict__", {}).get("__file__") or "<frozen>"
        is_whole = kind.__module__ in _SHARED_STATE or file == self._file or os.path.basename(file) == "conftest.py"
        if not is_whole and not is_own_file(file):
            return
        methods = [getattr(member, "fget", member) for key, member in vars(kind).items() if key in named]
        named = named.union(*(_names_in(method.__code__) for method in methods if type(method) is FunctionType))
        for table in (getattr(value, "__dict__", {}), vars(kind)):
            for key in list(table):
                if (is_whole or key in named) and not key.startswith("__"):
                    self._watch_entry(f"{name}.{key}", table, key, named)
