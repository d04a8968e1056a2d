"""Copy-on-write for the files of the user's pytest session.

The child repeats what that session does once: the start-up of plugins, imports, and fixtures of a wider scope than the
function. Such code truncates logs and deletes earlier results. Here it changes a private copy, which the child then
sees under the file's name. New files are real, and so is what is appended to a file. Native code sees the originals.
"""

import builtins
import errno
import glob
import io
import logging.handlers
import math
import os
import pathlib
import shutil
import sys
import tempfile
from contextlib import contextmanager, suppress
from functools import update_wrapper
from typing import Any, Callable, Generator, Iterator, Literal

import pytest

from .random_names import RandomNames

# What a call does to the file: "edit" needs its content, and "replace" does not.
Use = Literal["read", "create", "edit", "replace"]

# The use of each leading argument.
_OS_FUNCTIONS: dict[str, tuple[Use, ...]] = {
    **dict.fromkeys(["stat", "lstat", "access", "listdir", "scandir", "chmod", "utime", "readlink"], ("read",)),
    **dict.fromkeys(["chdir", "chown", "statvfs", "getxattr", "listxattr", "setxattr"], ("read",)),
    **dict.fromkeys(["remove", "unlink", "rmdir"], ("replace",)),
    **dict.fromkeys(["rename", "replace"], ("edit", "replace")),
    **dict.fromkeys(["link", "symlink"], ("read", "create")),
    "mkdir": ("create",), "truncate": ("edit",),
}


def _uses_by_mode(file: object = None, mode: str = "r", *args: object, **kwargs: object) -> tuple[Use, ...]:
    if kwargs.get("opener"):  # which calls os.open, and for a temporary file gets only its folder
        return ("read",)
    return ("replace" if "w" in mode else "create" if "r" not in mode else "edit" if "+" in mode else "read",)


def _uses_by_flags(path: object = None, flags: int = 0, *args: object, **kwargs: object) -> tuple[Use, ...]:
    if flags & os.O_DIRECTORY or not flags & (os.O_WRONLY | os.O_RDWR):
        return ("read",)
    return ("create" if flags & os.O_EXCL else "replace" if flags & os.O_TRUNC
            else "create" if flags & os.O_APPEND else "edit",)


def is_within(path: str, places: set[str]) -> bool:
    while path and path not in places:
        path = path.rpartition("/")[0]
    return bool(path)


class _Redirected:
    """Like the built-in function, it does not become a method in a class."""

    def __init__(self, overlay: "Overlay", real: Any, uses: tuple[Use, ...] | Callable[..., tuple[Use, ...]]) -> None:
        update_wrapper(self, real)
        self._overlay, self._real, self._uses = overlay, real, uses

    def __call__(self, *args: Any, **kwargs: Any) -> Any:
        __tracebackhide__ = True
        if self._overlay.is_bypassed:
            return self._real(*args, **kwargs)
        if self._overlay.in_process and self._real.__name__ != "connect":
            return self._overlay.in_process(self._real, *args, **kwargs)
        uses = self._uses(*args, **kwargs) if callable(self._uses) else self._uses
        paths = [self._overlay.path_for(path, use, kwargs.get("dir_fd", kwargs.get(folder)))
                 for path, use, folder in zip(args, uses, ("src_dir_fd", "dst_dir_fd"))]
        for name in kwargs.keys() & {"file", "path", "database"}:
            kwargs[name] = self._overlay.path_for(kwargs[name], uses[0], kwargs.get("dir_fd"))
        try:
            return self._real(*paths, *args[len(paths):], **kwargs)
        except OSError as error:
            if error.errno != errno.EXDEV or uses != _OS_FUNCTIONS["rename"] or paths == list(args):
                raise
        shutil.move(paths[0], paths[1])  # the copies are on another file system


def _rebind(functions: list[_Redirected]) -> None:
    """Where the standard library has kept one under a name of its own, or as a default argument."""
    def new(value: object) -> Any:
        return next((function for function in functions if function._real is value), value)

    for module in filter(None, map(sys.modules.get, ["bz2", "tarfile", "tokenize"])):
        vars(module).update({name: new(value) for name, value in vars(module).items()})
    for method in vars(getattr(tempfile, "_TemporaryFileCloser")).values():
        if getattr(method, "__defaults__", None):
            method.__defaults__ = tuple(map(new, method.__defaults__))
    for name in ("lstat", "scandir"):  # Python 3.13
        if real := getattr(globber := getattr(glob, "_StringGlobber", None), name, None):
            setattr(globber, name, staticmethod(new(real)))


class Overlay:
    def __init__(self, copies: str, session_start: float) -> None:
        self.copies = os.path.realpath(copies)
        self.in_process: Callable[..., Any] | None = None  # gets all calls of a simulated process
        self.random_names = RandomNames()
        self._session_start = session_start
        self._protects_since = 0.0  # the files that have changed since then
        self._copied: set[str] = set()
        self._own = {os.path.realpath(os.path.dirname(copies)), "/proc"}
        self.is_bypassed = False

    def install(self) -> None:
        functions = {name: _Redirected(self, getattr(os, name), uses) for name, uses in _OS_FUNCTIONS.items()}
        functions["open"] = _Redirected(self, os.open, _uses_by_flags)
        for able in (os.supports_fd, os.supports_dir_fd, os.supports_follow_symlinks, os.supports_effective_ids):
            able.update([function for name, function in functions.items() if getattr(os, name) in able])
        vars(os).update(functions)
        vars(builtins)["open"] = vars(io)["open"] = functions["open"] = _Redirected(self, open, _uses_by_mode)
        if accessor := getattr(pathlib, "_normal_accessor", None):  # Python 3.10
            vars(accessor).update(functions)
        _rebind([*functions.values(), vars(os)["open"]])
        self._protect_logs()

    @contextmanager
    def bypassed(self) -> Iterator[None]:
        before, self.is_bypassed = self.is_bypassed, True
        try:
            yield
        finally:
            self.is_bypassed = before

    def located(self, path: str) -> str:
        return self.copies + path if self._copied and is_within(path, self._copied) else path

    def _protect_logs(self) -> None:
        """Each application test would rotate or truncate the session's file again."""
        real_open = logging.FileHandler._open

        def open_log(handler: logging.FileHandler) -> Any:
            before, self._protects_since = self._protects_since, 0.0
            try:
                return real_open(handler)
            finally:
                self._protects_since = before

        setattr(logging.FileHandler, "_open", open_log)
        setattr(logging.handlers.BaseRotatingHandler, "emit", logging.FileHandler.emit)

    def on_import(self, name: str, module: Any) -> None:
        if name == "sqlite3":
            module.connect = module.dbapi2.connect = _Redirected(self, module.connect, ("create",))

    def path_for(self, given: Any, use: Use, folder: int | None) -> Any:
        if use == "read" and not self._copied or not isinstance(given, (str, bytes, os.PathLike)):
            return given
        with self.bypassed():
            named = os.path.join("" if folder is None else f"/proc/self/fd/{folder}", os.fsdecode(given))
            parent, name = os.path.split(os.path.normpath(named))
            path = os.path.normpath(os.path.join(os.path.realpath(parent), name))
            if use != "read" and not is_within(path, {*self._copied, os.path.dirname(self.copies)}) and (
                    self.random_names.needs_private_folder(path)):
                self._copy(os.path.dirname(path), use)
            if use != "read" and not is_within(path, self._copied) and not is_within(path, self._own):
                self._prepare(path, use)
            return self.copies + path if is_within(path, self._copied) else given

    def _prepare(self, path: str, use: Use) -> None:
        with suppress(FileNotFoundError):  # the session may remove it at any time
            if not os.path.lexists(path):
                self._own.add(path)
            elif use != "create" and (os.stat(path).st_ctime >= self._protects_since
                                      or os.path.isdir(self.copies + path)):  # a folder with a copied file
                self._copy(path, use)

    def _copy(self, path: str, use: Use) -> None:
        if is_within(self.copies, {path}):
            raise PermissionError(errno.EPERM, "Lockstep keeps its own files in this folder", path)
        copy = self.copies + path
        os.makedirs(os.path.dirname(copy), exist_ok=True)
        if os.path.isdir(path) and not os.path.islink(path):
            shutil.copytree(path, copy, symlinks=True, dirs_exist_ok=True, ignore=lambda folder, names: [
                name for name in names if os.path.join(folder, name) in self._copied])
        elif os.path.isfile(path) and os.path.dirname(path) != "/dev":
            shutil.copy(path, copy) if use == "edit" else open(copy, "wb").close()
        else:
            return
        self._copied.add(path)

    def begin_test(self) -> None:
        """What the test itself writes is real."""
        self._protects_since = math.inf

    def _protect_session(self) -> None:
        self._protects_since = self._session_start

    @pytest.hookimpl(hookwrapper=True)
    def pytest_fixture_setup(self, fixturedef: Any) -> Generator[None, Any, None]:
        before = self._protects_since
        if fixturedef.scope != "function":
            self._protect_session()
        yield
        self._protects_since = before
        if fixturedef.scope != "function":
            fixturedef.addfinalizer(self._protect_session)  # runs before the fixture's own
