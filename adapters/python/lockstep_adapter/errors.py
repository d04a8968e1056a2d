"""Tells bugs from failed requests, and reports bugs with their place."""

import os
import sysconfig
import traceback
from typing import NoReturn

from . import channel

_ADAPTER = (os.path.dirname(__file__) + os.sep, "<frozen")
_STANDARD_LIBRARY = sysconfig.get_path("stdlib") + os.sep


def fail(text: str) -> NoReturn:
    channel.send({"error": text})
    channel.exit_now(1)


def _place(stack: traceback.StackSummary) -> str:
    """The innermost frame in the user's own code, or else in a library, as "file:line: "."""
    frames = [frame for frame in stack if not frame.filename.startswith(_ADAPTER)]
    own = [f for f in frames if "-packages/" not in f.filename and not f.filename.startswith(_STANDARD_LIBRARY)]
    if not frames:
        return ""
    frame = (own or frames)[-1]
    return f"{frame.filename.removeprefix(os.getcwd() + os.sep)}:{frame.lineno}: "


def describe(error: BaseException) -> str:
    return f"{_place(traceback.extract_tb(error.__traceback__))}{type(error).__name__}: {error}"


def refuse(text: str) -> NoReturn:
    """Fails at the place that called into the adapter."""
    fail(_place(traceback.extract_stack()) + text)


def is_bug(error: BaseException) -> bool:
    """Whether no fault of the network or a server explains the exception."""
    kind = type(error)
    if kind.__module__ == "builtins":
        return not isinstance(error, (ConnectionError, TimeoutError)) and kind is not OSError
    if kind.__name__ == "ResponseError":
        # redis-py strips the code ERR and leaves those of a server in trouble, such as OOM and BUSY.
        text = str(error).rpartition("caused error: ")[2]
        return not text.startswith(("OOM", "BUSY", "MISCONF", "NOREPLICAS", "MASTERDOWN", "UNBLOCKED"))
    return kind.__name__ == "DataError" or isinstance(error, (TypeError, AttributeError, LookupError))
