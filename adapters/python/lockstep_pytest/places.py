"""Lines of the user's own code."""

import linecache
import os
import re
import sys
import traceback
from types import FrameType
from typing import Any, Iterable, Iterator

from lockstep_adapter.errors import is_own_file
from lockstep_adapter.patching import is_standard

from .recorder import without_addresses

Frames = Iterable[tuple[FrameType, int]]

_folder = os.path.join(os.getcwd(), "")
_is_own: dict[str, bool] = {}


def is_own(frame: FrameType) -> bool:
    if (file := frame.f_code.co_filename) not in _is_own:
        _is_own[file] = is_own_file(file) and not file.startswith("<")
    return _is_own[file]


def file_of(kind: type) -> str:
    return str(getattr(sys.modules.get(kind.__module__), "__file__", "<frozen>"))


def place(file: str, line: int) -> str:
    return f"{file.removeprefix(_folder).rpartition('-packages/')[2]}:{line}"


def _place(frame: FrameType, line: int) -> str:
    return place(frame.f_code.co_filename, line)


def own_place(frame: FrameType | None, end: object = None) -> str:
    """The innermost from this frame outwards; empty if there is none."""
    while frame and frame is not end:
        if is_own(frame):
            return _place(frame, frame.f_lineno)
        frame = frame.f_back
    return ""


def callers() -> Frames:
    return list(traceback.walk_stack(sys._getframe(1)))[::-1]


def awaiting(coroutine: Any) -> Iterator[tuple[FrameType, int]]:
    while frame := getattr(coroutine, "cr_frame", None):
        yield frame, frame.f_lineno
        coroutine = coroutine.cr_await


def innermost(frames: Frames) -> str:
    return ["", *(_place(frame, line) for frame, line in frames if is_own(frame))][-1]


def stack_text(frames: Frames) -> str:
    """The last few of the user's frames, and the innermost of a library."""
    outside = [(frame, line) for frame, line in frames
               if is_own(frame) or not is_standard(frame.f_globals.get("__name__"))]
    shown = [entry for entry in outside[:-1] if is_own(entry[0])][-4:] + outside[-1:]
    return "".join(f"{_place(frame, line)} in {frame.f_code.co_name}\n"
                   f"  {linecache.getline(frame.f_code.co_filename, line).strip()}\n" for frame, line in shown)


def failure(error: BaseException, frames: Frames | None = None) -> dict[str, Any]:
    frames = list(frames or traceback.walk_tb(error.__traceback__))
    # pytest also explains each client and method in an assertion.
    lines = [line[:200] for line in without_addresses(str(error)).splitlines()
             if line.strip() and not re.match(r" \+ +(where|and) +(\w+ = )?<", line)][:6] or [""]
    lines[0] = f"{type(error).__name__}: {lines[0]}".removesuffix(": ")
    if cause := error.__cause__ or not error.__suppress_context__ and error.__context__:
        if line := innermost(traceback.walk_tb(cause.__traceback__)):
            lines.append(f"It follows {without_addresses(repr(cause))[:200]} at {line}")
    text = (stack_text(frames) + "\n".join(lines)).encode(errors="replace").decode()
    return {"do": "fail", "message": lines[0].encode(errors="replace").decode(), "at": innermost(frames),
            "traceback": text}
