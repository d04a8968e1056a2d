"""The line that a report names for a step: of the calls under way, the innermost that tells it from other steps."""

import ast
import linecache
import os
import re
from functools import cache
from inspect import CO_VARARGS
from types import FrameType
from typing import Iterator

from lockstep_adapter.patching import is_standard

from .places import is_own, place

# They send, or trace, whatever their caller asks for.
_CLIENTS = frozenset("""aiopg aioredis anyio asgiref async_timeout asyncpg coredis databases ddtrace django django_redis
    factory flask_sqlalchemy opentelemetry peewee pg8000 playhouse pony psycopg psycopg2 psycopg_pool redis sentry_sdk
    sqlalchemy sqlmodel tortoise valkey wrapt""".split())
_TAKES_COMMAND = re.compile(r"_*(exec|fetch|query|raw$|scalar|send_command)")

test_files: set[str] = set()


def _passes_on(call: ast.Call, parameters: set[str]) -> bool:
    """Whether the caller has chosen the command: `execute(sql)`, `function(key)` or `anything(*args)`."""
    def is_given(node: ast.expr) -> bool:
        if isinstance(node, ast.Starred):
            return is_given(node.value)
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.args:
            return node.func.id in ("getattr", "text") and is_given(node.args[-1])
        return isinstance(node, ast.Name) and node.id in parameters

    name = getattr(call.func, "attr", getattr(call.func, "id", ""))
    if not call.args or not is_given(first := call.args[0]):
        return False
    spreads = isinstance(first, ast.Starred) or isinstance(call.func, ast.Name) and isinstance(
        call.args[-1], ast.Starred)
    return spreads or is_given(call.func) or bool(_TAKES_COMMAND.match(name))


@cache
def _is_wrapper(file: str, line: int, parameters: tuple[str, ...]) -> bool:
    """Parses only the statement at that line, since each fork does this again."""
    text = ""
    for more in linecache.getlines(file)[line - 1:line + 8]:
        text = f"{text}\n{more}".strip()
        try:
            tree = ast.parse(text + " pass" * text.endswith(":"))
        except (SyntaxError, ValueError):
            continue
        return any(isinstance(node, ast.Call) and _passes_on(node, set(parameters)) for node in ast.walk(tree))
    return False


def _only_passes_on(frame: FrameType) -> bool:
    code, line = frame.f_code, frame.f_lineno
    parameters = code.co_varnames[:code.co_argcount + code.co_kwonlyargcount + bool(code.co_flags & CO_VARARGS)]
    return bool(parameters and line) and _is_wrapper(code.co_filename, line, parameters)


def _is_of_library(frame: FrameType) -> bool:
    module = str(frame.f_globals.get("__name__"))
    return "-packages/" in frame.f_code.co_filename and not is_standard(module) and (
        module.partition(".")[0] not in _CLIENTS)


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
        if not is_own(frame):
            inner.append(frame)
        elif not _only_passes_on(own := frame):
            break
    if may_be_library and (not own or _is_of_test(own)):
        own = next((frame for frame in inner if _is_of_library(frame) and not _only_passes_on(frame)), own)
    return place(own.f_code.co_filename, own.f_lineno) if own else ""
