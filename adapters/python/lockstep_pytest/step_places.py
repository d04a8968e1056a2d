"""The line that a report names for a step: of the calls under way, the innermost that tells it from other steps."""

import ast
import linecache
import os
import re
import sys
import textwrap
from inspect import CO_VARARGS
from types import CodeType, FrameType, ModuleType
from typing import Iterator

from lockstep_adapter.errors import is_own_file
from lockstep_adapter.patching import is_standard

from .places import place

# They send, or trace, whatever their caller asks for.
_CLIENTS = frozenset("""aiopg aioredis anyio asgiref async_timeout asyncpg coredis databases ddtrace django django_redis
    factory flask_sqlalchemy opentelemetry peewee pg8000 playhouse pony psycopg psycopg2 psycopg_pool redis sentry_sdk
    sqlalchemy sqlmodel tortoise valkey wrapt""".split())
_TAKES_COMMAND = re.compile(r"_*(exec|(fetch_?(row|val|one|all)?|query|raw|scalars?|send_command)$)")
_WRAPPER_LINES_MAX = 60

_kinds: dict[str, str] = {}  # by file
test_files: set[str] = set()
# By function, the lines that only pass a command on. A fork reports the news, so that later ones need not parse it.
wrappers: dict[str, list[int]] = {}
news: dict[str, list[int]] = {}


def _takes_command(call: ast.Call) -> bool:
    return bool(call.args and _TAKES_COMMAND.match(getattr(call.func, "attr", getattr(call.func, "id", ""))))


def _passes_on(call: ast.Call, parameters: set[str]) -> bool:
    """Whether the caller has chosen the command: `execute(sql)`, `function(key)` or `anything(*args)`."""
    def is_given(node: ast.expr) -> bool:
        if isinstance(node, ast.Starred):
            return is_given(node.value)
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.args:
            return node.func.id in ("getattr", "text") and is_given(node.args[-1])
        return isinstance(node, ast.Name) and node.id in parameters

    if not call.args or not is_given(first := call.args[0]):
        return False
    spreads = isinstance(first, ast.Starred) or isinstance(call.func, ast.Name) and isinstance(
        call.args[-1], ast.Starred)
    return spreads or all(map(is_given, [call.func, *call.args])) or _takes_command(call)


def _wrapper_lines(file: str, code: CodeType) -> list[int]:
    """A function with a command of its own has none."""
    parameters = set(code.co_varnames[:code.co_argcount + code.co_kwonlyargcount + bool(code.co_flags & CO_VARARGS)])
    first, last = code.co_firstlineno, max(line or 0 for *_, line in code.co_lines())
    for closing in range(4 if parameters and last - first < _WRAPPER_LINES_MAX else 0):  # lines of brackets
        try:
            tree = ast.parse(textwrap.dedent("".join(linecache.getlines(file)[first - 1:last + closing])))
        except (SyntaxError, ValueError):
            continue
        calls = {node: _passes_on(node, parameters) for node in ast.walk(tree) if isinstance(node, ast.Call)}
        if any(_takes_command(call) and not passes_on for call, passes_on in calls.items()):
            break
        return [first + line for call in calls if calls[call] for line in range(call.lineno - 1, call.end_lineno or 0)]
    return []


def _only_passes_on(frame: FrameType) -> bool:
    code = frame.f_code
    if code.co_name.startswith("<"):  # a lambda or a comprehension
        return False
    if (key := f"{code.co_filename}:{code.co_firstlineno}:{code.co_name}") not in wrappers:
        wrappers[key] = news[key] = _wrapper_lines(code.co_filename, code)
    return frame.f_lineno in wrappers[key]


def _classify(file: str, module: object) -> str:
    is_library = "-packages/" in file and not is_standard(module) and str(module).partition(".")[0] not in _CLIENTS
    _kinds[file] = "own" if is_own_file(file) and not file.startswith("<") else "library" if is_library else "other"
    return _kinds[file]


def classify_modules() -> None:
    """Before the forks, each of which would do it again."""
    for module in list(sys.modules.values()):
        if type(module) is ModuleType and isinstance(file := vars(module).get("__file__"), str) and file not in _kinds:
            _classify(file, vars(module).get("__name__"))


def _is_of_test(frame: FrameType) -> bool:
    return frame.f_code.co_filename in test_files or os.path.basename(frame.f_code.co_filename) == "conftest.py"


def outwards(frame: FrameType | None, end: object) -> Iterator[FrameType]:
    while frame and frame is not end:
        yield frame
        frame = frame.f_back


def step_place(frames: Iterator[FrameType], may_be_library: bool) -> str:
    """If only the test calls an installed package, that package is the code under test. Empty without any of these."""
    own, inner = None, []
    for frame in frames:
        kind = _kinds.get(file := frame.f_code.co_filename) or _classify(file, frame.f_globals.get("__name__"))
        if kind == "library":
            inner.append(frame)
        elif kind == "own" and not _only_passes_on(own := frame):
            break
    if inner and may_be_library and (not own or _is_of_test(own)):
        own = next((frame for frame in inner if not _only_passes_on(frame)), own)
    return place(own.f_code.co_filename, own.f_lineno) if own else ""
