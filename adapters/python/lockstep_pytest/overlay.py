"""Leads Python's file functions to the files of the setup (setup_files.py) or of a process (private_files.py)."""

import builtins
import io
import os
import re
import sys
import tempfile
from contextlib import contextmanager
from functools import update_wrapper
from typing import Any, Callable, Iterator

LOOK_UPS = ("stat", "lstat", "access", "listdir", "scandir", "readlink", "chdir", "statvfs", "getxattr", "listxattr",
            "pathconf")
EDITS = ("chmod", "fchmod", "chown", "fchown", "lchown", "utime", "setxattr", "removexattr", "truncate")
_OTHERS = ("open", "remove", "unlink", "rmdir", "rename", "replace", "link", "symlink", "mkdir", "mkfifo", "mknod")
HANDLED = (*LOOK_UPS, *EDITS, *_OTHERS)
# These use no file by its name, or start a program, which has a guard of its own.
_UNRELATED = ("fspath", "splice", "copy_file_range", "execv", "execve", "posix_spawn", "posix_spawnp")


def _file_functions() -> set[str]:
    """With those that are not handled, as of a newer Python, so that they can be refused."""
    return {*HANDLED, *(name for name, value in vars(os).items() if name not in _UNRELATED and re.search(
        r"\b(path|src)\b", getattr(value, "__text_signature__", None) or ""))}


class _Redirected:
    """Like the built-in function, it does not become a method in a class."""

    def __init__(self, overlay: "Overlay", real: Any) -> None:
        update_wrapper(self, real)
        self._overlay, self._real = overlay, real

    def __call__(self, *args: Any, **kwargs: Any) -> Any:
        __tracebackhide__ = True
        if self._overlay.is_bypassed or not self._overlay.handler:
            return self._real(*args, **kwargs)
        return self._overlay.handler(self._real, *args, **kwargs)


def _rebind(functions: list[_Redirected]) -> None:
    """Where the standard library has kept one under a name of its own, or as a default argument."""
    def new(value: object) -> Any:
        return next((function for function in functions if function._real is value), value)

    for module in filter(None, map(sys.modules.get, ["bz2", "tarfile", "tokenize"])):
        vars(module).update({name: new(value) for name, value in vars(module).items()})
    for method in vars(getattr(tempfile, "_TemporaryFileCloser")).values():
        if getattr(method, "__defaults__", None):
            method.__defaults__ = tuple(map(new, method.__defaults__))


class Overlay:
    def __init__(self) -> None:
        self.handler: Callable[..., Any] | None = None  # gets the real function and its arguments
        self.is_bypassed = False

    def install(self) -> None:
        functions = {name: _Redirected(self, getattr(os, name)) for name in sorted(_file_functions())}
        for able in (os.supports_fd, os.supports_dir_fd, os.supports_follow_symlinks, os.supports_effective_ids):
            able.update([function for name, function in functions.items() if getattr(os, name) in able])
        vars(os).update(functions)
        vars(builtins)["open"] = vars(io)["open"] = functions["open"] = _Redirected(self, open)
        _rebind([*functions.values(), vars(os)["open"]])

    @contextmanager
    def bypassed(self) -> Iterator[None]:
        before, self.is_bypassed = self.is_bypassed, True
        try:
            yield
        finally:
            self.is_bypassed = before

    def on_import(self, name: str, module: Any) -> None:
        if name == "sqlite3":
            module.connect = module.dbapi2.connect = _Redirected(self, module.connect)
