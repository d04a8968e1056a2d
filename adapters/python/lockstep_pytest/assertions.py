"""Reports the assertions of the final check in an inspection: their values, and whether they read anything simulated.

Only the fork of an inspection has probes (probes.py). A function gets them when the check is about to call it.
"""

import ast
import builtins
import linecache
import os
import zlib
from dataclasses import is_dataclass
from functools import cache, partial
from types import CodeType, FrameType, FunctionType, MethodType
from typing import Any, Iterator, NamedTuple

from lockstep_adapter import clocks
from lockstep_adapter.channel import Message
from lockstep_adapter.errors import is_own_file
from lockstep_adapter.patching import is_standard

from . import places
from .probes import OBSERVER, Probe, Prober, Variable, is_assertion, names_in, raises
from .process import ApplicationProcess

_VALUES = (str, bytes, int, float, type(None))
_VALUE_MODULES = ("datetime", "decimal", "fractions", "uuid")
_TEXT_MAX = 200


def _text(value: Any, depth: int = 6) -> str:
    """Data by its value. Any other object by its type, so that no cache or pool in it counts, and no code runs."""
    kind = type(value)
    if base := next((base for base in (bool, *_VALUES) if issubclass(kind, base)), None):
        return str(getattr(base, "__repr__")(value))
    if kind.__module__ in _VALUE_MODULES:
        return repr(value)
    if depth and is_dataclass(kind) and "__eq__" in vars(kind) and is_own_file(places.file_of(kind)):
        return kind.__name__ + _text(getattr(value, "__dict__", {}), depth - 1)
    if depth and issubclass(kind, dict):
        items = sorted(f"{_text(key, depth - 1)}: {_text(item, depth - 1)}" for key, item in dict.items(value))
        return "{" + ", ".join(items) + "}"
    if depth and issubclass(kind, (set, frozenset)):
        return "{" + ", ".join(sorted(_text(item, depth - 1) for item in value)) + "}"
    is_sequence = issubclass(kind, (list, tuple)) or kind.__name__ in ("deque", "dict_keys", "dict_values") and (
        is_standard(kind.__module__))
    if depth and is_sequence:
        return "[" + ", ".join(_text(item, depth - 1) for item in value) + "]"
    return f"<{kind.__name__}>"


def _codes_in(code: CodeType) -> Iterator[CodeType]:
    for inner in code.co_consts:
        if isinstance(inner, CodeType):
            yield inner
            yield from _codes_in(inner)


def _parse(file: str) -> ast.Module:
    return ast.parse("".join(linecache.getlines(file)), file)


class _Origin(NamedTuple):
    reads: bool = False
    values: tuple[str, ...] = ()  # those that were compared to get a boolean


class _Evaluation(NamedTuple):
    probe: Probe
    reads: int
    values: int
    outer: "_Evaluation | None"
    action: Message


class Observer:
    def __init__(self, process: ApplicationProcess, test_files: set[str]) -> None:
        self._process = process
        self._test_files = test_files
        self._probes: list[Probe] = []
        self._origins: dict[Variable, _Origin] = {}
        self._values: list[str] = []
        self._other_reads = 0
        self._current: _Evaluation | None = None
        self._result: tuple[Probe, _Origin] | None = None
        self._loops: list[Probe] = []  # over something that is not simulated
        self._asserted: set[tuple[str, int]] = set()
        self._compiled = cache(self._compile)
        setattr(builtins, OBSERVER, self)

    def _compile(self, file: str) -> list[CodeType]:
        tree = ast.fix_missing_locations(Prober(file, self._probes).visit(_parse(file)))
        return list(_codes_in(compile(tree, file, "exec", dont_inherit=True)))

    def _add_probes(self, function: FunctionType) -> None:
        old = function.__code__
        if OBSERVER in old.co_names:
            return
        same = [new for new in self._compiled(old.co_filename)
                if (new.co_name, new.co_firstlineno, new.co_freevars, new.co_argcount)
                == (old.co_name, old.co_firstlineno, old.co_freevars, old.co_argcount)]
        if len(same) > 1:  # lambdas in one line
            same = [new for new in same if set(new.co_names).issuperset(old.co_names)]
        if len(same) == 1:
            function.__code__ = same[0]

    def _reads(self) -> int:
        return self._process.requests + self._other_reads

    def _origin(self, evaluation: _Evaluation) -> _Origin:
        used = [self._origins[variable] for variable in evaluation.probe.uses if variable in self._origins]
        return _Origin(self._reads() != evaluation.reads or any(origin.reads for origin in used),
                       (*(value for origin in used for value in origin.values), *self._values[evaluation.values:]))

    def _report(self, probe: Probe, origin: _Origin, action: Message | None = None) -> Message:
        if action is None:
            self._process.last_actions.append(action := {"do": "assertion", "at": places.place(probe.file, probe.line)})
            self._asserted.add((probe.file, probe.line))
        if len(text := ", ".join(origin.values)) > _TEXT_MAX:
            text = f"{text[:_TEXT_MAX]}... {zlib.crc32(text.encode()):x}"
        action.update(values=text, reads=origin.reads)
        return action

    def checked(self, result: object) -> None:
        """A check has returned. A loop that has asserted nothing may be one over an empty fake."""
        if isinstance(result, bool) and self._result and self._result[0].uses:
            self._report(*self._result)
        for loop in self._loops:
            if self._asserted.isdisjoint((loop.file, line) for line in range(loop.line, loop.asserts_until + 1)):
                self._report(loop, _Origin())
        self._result = None

    # What the probes call

    def callee(self, function: Any, is_statement: bool) -> Any:
        """Assertions of the application are not the test's, unless it calls a function for nothing else."""
        inner = function
        for _ in range(10):
            if type(inner) is FunctionType:
                file = inner.__code__.co_filename
                self._other_reads += file == clocks.__file__
                is_of_test = file in self._test_files or os.path.basename(file) == "conftest.py"
                if is_of_test or is_statement and is_own_file(file):
                    self._add_probes(inner)
                inner = vars(inner).get("__wrapped__")
            elif type(inner) in (partial, MethodType):
                inner = inner.func if type(inner) is partial else inner.__func__
            elif type(inner := getattr(type(inner), "__call__", None)) is not FunctionType:
                break
        return function

    def enter(self, number: int) -> None:
        origin = _Origin(self._current is not None and self._origin(self._current).reads)
        self._origins.update(dict.fromkeys(self._probes[number].assigns, origin))

    def begin(self, number: int) -> _Evaluation:
        probe = self._probes[number]
        action = self._report(probe, _Origin(True, ("it raises",))) if probe.is_assertion else {}
        self._current = _Evaluation(probe, self._reads(), len(self._values), self._current, action)
        return self._current

    def value(self, value: object) -> object:
        self._values.append(_text(value))
        return value

    def end(self, evaluation: _Evaluation, value: object) -> object:
        probe, origin = evaluation.probe, self._origin(evaluation)
        self._current = evaluation.outer
        del self._values[evaluation.values:]
        if probe.is_assertion:
            self._report(probe, origin, evaluation.action)
        if probe.asserts_until and not origin.reads:
            self._loops.append(probe)
        if not isinstance(value, bool):
            origin = _Origin(origin.reads)
        if probe.is_result:
            self._result = (probe, origin)
            self._other_reads += origin.reads
            self._values += origin.values
        for variable in probe.assigns:
            self._origins[variable] = origin if variable[1] else _Origin(origin.reads)
        if origin.reads:
            self._origins.update({one: _Origin(True, self._origins.get(one, origin).values) for one in probe.changes})
        return value


def _statements(block: list[ast.stmt], line: int) -> Iterator[ast.stmt]:
    """From the one in that line on. A `with`, `if` or `try` around it is opened."""
    for node in block:
        if isinstance(node, (ast.With, ast.AsyncWith)) and node.body[0].lineno <= line <= (node.end_lineno or 0):
            yield from (ast.copy_location(ast.Expr(item.optional_vars), node) for item in node.items
                        if item.optional_vars and "raises" in ast.dump(item.context_expr))
            yield from _statements(node.body, line)
        elif isinstance(node, ast.If) and node.body[0].lineno <= line <= (node.end_lineno or 0):
            yield from _statements(node.body if line <= (node.body[-1].end_lineno or 0) else node.orelse, line)
        elif isinstance(node, ast.Try) and node.lineno <= line <= (node.body[-1].end_lineno or 0):
            yield from [node] if node.handlers else _statements(node.body, line)  # a handler may expect a failure
            yield from node.finalbody
        elif (node.end_lineno or 0) >= line and not isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef)):
            yield node


def assertions_after(frame: FrameType) -> Iterator[int]:
    """The lines of those that follow the frame's present statement, and use nothing of what it gives."""
    line, file = frame.f_lineno, frame.f_code.co_filename
    functions = [node for node in ast.walk(_parse(file)) if isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef))
                 and node.lineno <= line <= (node.end_lineno or 0) and node.name == frame.f_code.co_name]
    given: set[str] = set()
    for node in _statements(functions[-1].body, line) if functions else ():
        searches = any(isinstance(one, ast.Attribute) and one.attr == "explore" for one in ast.walk(node))
        if node.lineno <= line or searches or not given.isdisjoint(names_in(node)):
            given.update(names_in(node, ast.Store))
        else:
            yield from _assertions_in(node, file)


def _assertions_in(node: ast.AST, file: str) -> Iterator[int]:
    return (one.lineno for one in ast.walk(node) if isinstance(one, ast.stmt) and (is_assertion(one) or raises(one))
            and "lockstep: ignore" not in linecache.getline(file, one.lineno))


def assertions_of(code: CodeType) -> Iterator[int]:
    """The lines of those in a function."""
    for node in ast.walk(_parse(code.co_filename)):
        if isinstance(node, ast.Lambda) and (code.co_name, code.co_firstlineno) == ("<lambda>", node.lineno):
            yield from _assertions_in(ast.copy_location(ast.Expr(node.body), node.body), code.co_filename)
        elif isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef)) and node.name == code.co_name and (
                code.co_firstlineno == min([node.lineno, *(one.lineno for one in node.decorator_list)])):
            yield from _assertions_in(node, code.co_filename)
