"""Tells bugs from failed requests, and reports bugs with their place."""

import errno
import os
import re
import sys
import sysconfig
import traceback
from types import FrameType
from typing import Any, Callable, NoReturn

from . import channel
from .patching import is_standard

REDIS_ONLY = ("Only Redis on port 6379, PostgreSQL on 5432 and the hosts of sim.http() are simulated: "
              "use sim.recorder() in the place of anything else"
              if channel.IS_APPLICATION else "--lock-command simulates Redis only")

_ADAPTER = (os.path.dirname(__file__) + os.sep, "<frozen",
            os.path.join(os.path.dirname(os.path.dirname(__file__)), "lockstep_pytest", ""))
_STANDARD_LIBRARY = sysconfig.get_path("stdlib") + os.sep

# Each gets the text of an error before that ends the program, and may raise instead.
interceptors: list[Callable[[str], object]] = []


def fail(text: str) -> NoReturn:
    for intercept in interceptors:
        intercept(text)
    if channel.IS_WORKER:
        channel.say(f"error {text}")
    else:
        channel.send({"error": text})
    channel.exit_now(1)


def is_own_file(path: str) -> bool:
    """Whether it is the user's code, and no installed package."""
    return "-packages/" not in path and not path.startswith((*_ADAPTER, _STANDARD_LIBRARY))


def _place(stack: traceback.StackSummary) -> str:
    """The innermost frame in the user's own code, or else in a library, as "file:line: "."""
    frames = [frame for frame in stack if not frame.filename.startswith(_ADAPTER)]
    own = [frame for frame in frames if is_own_file(frame.filename)]
    installed = [frame for frame in frames if "-packages/" in frame.filename and "/_pytest/" not in frame.filename]
    if not frames:
        return ""
    frame = (own or installed or frames)[-1]
    return f"{frame.filename.removeprefix(os.getcwd() + os.sep)}:{frame.lineno}: "


def describe(error: BaseException) -> str:
    return f"{_place(traceback.extract_tb(error.__traceback__))}{type(error).__name__}: {error}"


def place_of_caller(frame: FrameType | None = None) -> str:
    return _place(traceback.extract_stack(frame))


def refuse(text: str) -> NoReturn:
    """Fails at the place that called into the adapter."""
    fail(place_of_caller() + text)


def refuse_if_unsimulated(error: BaseException) -> None:
    """An exception is no failure of the application if it only shows where a replacement differs from Python."""
    owner = getattr(error, "obj", None) if isinstance(error, AttributeError) else None
    module = getattr(owner if isinstance(owner, type) or callable(owner) else type(owner), "__module__", None)
    files = [frame.f_code.co_filename for frame, _ in traceback.walk_tb(error.__traceback__)]
    is_ours = bool(files) and files[-1].startswith(_ADAPTER[0])
    if str(module).startswith("lockstep_adapter") or is_ours and isinstance(error, AttributeError):
        fail(f"{describe(error)}. Lockstep replaces this part of Python, and cannot simulate that")
    if isinstance(error, OSError) and error.errno == errno.EROFS and files and files[-1].startswith(_ADAPTER):
        fail(f"{describe(error)}. Writing to a file cannot be simulated, since all runs would share it")
    if isinstance(error, OSError) and error.errno == errno.EBADF and not is_ours:
        fail(f"{describe(error)}. A simulated socket has no real file descriptor, so this cannot be simulated")


def refusing(reason: str) -> Callable[..., NoReturn]:
    return lambda *args, **kwargs: refuse(reason)


def _origin(error: BaseException | None) -> tuple[dict[str, object], int]:
    """The globals and the line of the innermost frame outside the standard library."""
    frames = traceback.walk_tb(error.__traceback__) if error else reversed(list(traceback.walk_stack(sys._getframe())))
    places = [(frame.f_globals, line) for frame, line in frames if not is_standard(frame.f_globals.get("__name__"))]
    return places[-1] if places else (vars(sys.modules["__main__"]), 0)


def module_of_caller() -> object:
    return _origin(None)[0].get("__name__")


def is_from_lock_file(error: BaseException) -> bool:
    return _origin(error)[0].get("__name__") == "__main__"


def crash_reason(text: str, error: BaseException | None = None) -> str:
    """One line, with neither an address nor a folder of this machine. Without an error, the place is the caller's."""
    names, line = _origin(error)
    depth = str(names.get("__package__") or "").count(".") + (2 if names.get("__package__") else 1)
    file = "/".join(str(names.get("__file__")).split(os.sep)[-depth:])
    return f"{file}:{line}: " + re.sub(r" at 0x[0-9a-f]+", "", " ".join(text.split()))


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


def report_background_error(error: BaseException) -> None:
    """An exception ends only its thread or asyncio task, not the process."""
    if isinstance(error, Exception) and is_bug(error) and is_from_lock_file(error):
        fail(describe(error))
    print("lockstep_adapter: a thread or task ended with", crash_reason(f"{type(error).__name__}: {error}", error))


def report_thread_error(arguments: Any) -> None:
    if not isinstance(arguments.exc_value, SystemExit):
        report_background_error(arguments.exc_value)
