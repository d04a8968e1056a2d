"""Python's file functions on a PrivateTree. A subclass decides which changes are private, and watches the uses."""

import errno
import os
import stat
import sys
from abc import ABC, abstractmethod
from contextlib import suppress
from functools import partial
from typing import Any, Callable, Iterator, Literal
from urllib.parse import quote, unquote, urlsplit

from lockstep_adapter.errors import refuse

from .file_sharing import Verb
from .overlay import EDITS, HANDLED, Overlay
from .private_tree import PrivateTree, error

WRITES = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC
_DEVICES = ("/dev/", "/proc/", "/sys/")
_FOLLOW_NO_LINK = ("lstat", "readlink", "remove", "unlink", "rmdir", "mkdir", "rename", "replace", "symlink", "lchown",
                   "mkfifo", "mknod")
_CHANGE_EVENTS = {"os.remove", "os.rename", "os.rmdir", "os.truncate", "os.chmod", "os.chown", "os.utime"}
_WRITE_BYTECODE = ("importlib._bootstrap_external", "_pytest.assertion.rewrite")

Call = Callable[..., Any]
Change = Literal["append", "attributes", "other"]


class _Entry:
    """As os.DirEntry, of which Python cannot make an instance."""

    def __init__(self, folder: Any, name: Any, full: str) -> None:
        self.name, self._full = name, full
        self.path = name if isinstance(folder, int) else os.path.join(folder, name)

    def __fspath__(self) -> Any:
        return self.path

    def stat(self, *, follow_symlinks: bool = True) -> os.stat_result:
        return os.stat(self._full, follow_symlinks=follow_symlinks)

    def inode(self) -> int:
        return os.lstat(self._full).st_ino

    def is_symlink(self) -> bool:
        return os.path.islink(self._full)

    def is_junction(self) -> bool:
        return False

    def is_dir(self, *, follow_symlinks: bool = True) -> bool:
        return os.path.isdir(self._full) and (follow_symlinks or not self.is_symlink())

    def is_file(self, *, follow_symlinks: bool = True) -> bool:
        return os.path.isfile(self._full) and (follow_symlinks or not self.is_symlink())


class _Scan(Iterator[_Entry]):
    def __init__(self, entries: list[_Entry]) -> None:
        self._entries = iter(entries)

    def __next__(self) -> _Entry:
        return next(self._entries)

    def __enter__(self) -> "_Scan":
        return self

    def close(self, *exception: object) -> None:
        self._entries = iter(())

    __exit__ = close


class FileCalls(ABC):
    def __init__(self, tree: PrivateTree, overlay: Overlay) -> None:
        self.tree, self._overlay = tree, overlay
        self._written: set[str] = set()
        self._replaced: set[str] = set()  # with all their content

    @abstractmethod
    def _prepare(self, path: str, change: Change = "other") -> str:
        """Returns where the change is to be made."""

    @abstractmethod
    def _is_protected(self, path: str) -> bool:
        """Whether the real file or folder must stay as it is."""

    def _prepare_move(self, source: str, target: str) -> tuple[str, str]:
        return self._prepare(source), self._prepare(target)

    def _note_read(self, verb: Verb, path: str) -> None:
        """Before the call."""

    def _note_write(self, verb: Verb, path: str, changes_folder: bool) -> None:
        """After the call."""

    def _note_pipe(self, path: str) -> None:
        """Before it is created, or opened for writing."""

    def _evades(self, event: str, arguments: tuple[Any, ...]) -> bool:
        """For an audit hook: whether this is a change that has not come through here, as those of io.FileIO."""
        return bool(event in _CHANGE_EVENTS or event == "open" and arguments[2] & WRITES) and not (
            self._overlay.is_bypassed or isinstance(arguments[0], int)
            or sys._getframe(2).f_globals.get("__name__") in (__name__, *_WRITE_BYTECODE)
            or os.fsdecode(arguments[0]).startswith(_DEVICES))

    def _call(self, real: Call, /, *args: Any, **kwargs: Any) -> Any:
        __tracebackhide__ = True
        if real.__name__ == "connect":
            return self._connect(real, *args, **kwargs)
        if real.__name__ not in HANDLED:
            refuse(f"os.{real.__name__}() is not simulated, and would use the real files")
        if real.__name__ == "open" and real.__module__ != "posix":  # the file keeps its name
            if len(args) < 8 and not kwargs.get("opener"):
                kwargs["opener"] = partial(os.open, mode=0o666)
            return real(*args, **kwargs)
        args += tuple(kwargs.pop(key) for key in ("path", "fd", "src", "dst") if key in kwargs)
        if real.__name__ in ("listdir", "scandir") and args in ((), (None,)):
            args = (".",)
        with self._overlay.bypassed():
            try:
                return self._dispatch(real, args, kwargs)
            except OSError as failure:
                failure.filename = os.fspath(args[0]) if isinstance(args[0], os.PathLike) else args[0]
                if failure.filename2:
                    failure.filename2 = os.fspath(args[1])
                raise

    def _database(self, path: str) -> str:
        """Where SQLite is to open it."""
        self.tree.fill(path)
        return self.tree.located(path)

    def _connect(self, real: Call, /, database: Any, *args: Any, **kwargs: Any) -> Any:
        name, query = os.fsdecode(database), None
        if name.startswith("file:"):
            name, query = unquote(urlsplit(name).path), urlsplit(name).query
        if name not in ("", ":memory:") and "mode=memory" not in (query or ""):
            with self._overlay.bypassed(), suppress(FileNotFoundError):  # SQLite has its own error for that
                if (found := self._database(path := self.tree.resolved(name, True))) != path:
                    database = found if query is None else f"file:{quote(found)}?{query}"
        return real(database, *args, **kwargs)

    def _path(self, name: str, given: Any, folder: int | None, follows: bool = True) -> str | None:
        """None if the call stays as it is."""
        if isinstance(given, int) and name in ("listdir", "scandir"):
            given, folder = ".", given
        if not isinstance(given, (str, bytes, os.PathLike)) or not (named := os.fsdecode(given)):
            return None
        if "/__pycache__" in named or named.startswith(_DEVICES) and not named.startswith(
                ("/dev/shm/", self.tree.root + "/")):
            return None
        path = self.tree.resolved(os.path.join("" if folder is None else f"/proc/self/fd/{folder}", named),
                                  follows and name not in _FOLLOW_NO_LINK)
        is_device = path.startswith(_DEVICES) and not path.startswith("/dev/shm/")  # by a link, as to /dev/stdout
        return None if is_device and os.path.lexists(named) else path

    def _dispatch(self, real: Call, args: tuple[Any, ...], kwargs: dict[str, Any]) -> Any:
        if real.__name__ in EDITS and real.__name__ != "truncate" and args and isinstance(args[0], int):
            # A file that is open only for reading is the real one, and its attributes can be changed all the same.
            if os.fstat(args[0]).st_nlink and os.path.isabs(opened := os.readlink(f"/proc/self/fd/{args[0]}")):
                real, args = getattr(os, real.__name__.removeprefix("f")), (opened, *args[1:])
        name, tree = real.__name__, self.tree
        index = int(name in ("rename", "replace", "link", "symlink"))
        flags = kwargs.get("flags", args[1] if args[1:] else 0) if name == "open" else 0
        follows = kwargs.get("follow_symlinks", name != "link") and not flags & (os.O_NOFOLLOW | os.O_EXCL)
        if len(args) <= index or not (
                path := self._path(name, args[index], kwargs.get("dir_fd", kwargs.get("dst_dir_fd")), follows)):
            return real(*args, **kwargs)

        def call(*paths: Any) -> Any:
            typed = [os.fsencode(one) if isinstance(args[0], bytes) else one for one in paths]
            return real(*typed, *args[len(paths):], **kwargs)

        if name == "open":
            return self._open(call, path, flags)
        if name in ("listdir", "scandir"):
            self._note_read("lists", path)
            return self._list(name, args[0], path) if tree.has_changes_in(path) else real(*args, **kwargs)
        if name in ("remove", "unlink", "rmdir"):
            return self._remove(call, path, name == "rmdir")
        if name == "mkdir":
            return self._create(call, path, "creates")
        if name in ("mkfifo", "mknod"):
            self._note_pipe(path)
            return self._create(call, path, "writes")
        if name == "symlink":
            return self._create(partial(call, args[0]), path, "writes")
        if index:
            source = self._path(name, args[0], kwargs.get("src_dir_fd"), follows)
            return self._move(call, source, path, name == "link") if source else real(*args, **kwargs)
        if path not in self._written:
            self._note_read("looks for", path)
        if name not in EDITS or not os.path.lexists(tree.located(path)):
            return call(tree.located(path))
        if os.path.isdir(tree.located(path)) and not tree.is_private(path) and name != "truncate":
            return None if self._is_protected(path) else call(path)  # not worth a copy of all in the folder
        self._prepare(path, "other" if name == "truncate" else "attributes")
        tree.fill(path)
        if name in ("truncate", "utime"):
            self._note_write("writes", path, False)
        return call(tree.located(path))

    def _open(self, call: Call, path: str, flags: int) -> Any:
        tree = self.tree
        exists = os.path.lexists(found := tree.located(path))
        if not flags & (os.O_WRONLY | os.O_TRUNC):
            self._note_read("reads", path)
        elif flags & os.O_EXCL or not flags & os.O_CREAT:
            self._note_read("looks for", path)
        if flags & WRITES and exists and stat.S_ISFIFO(os.lstat(found).st_mode):
            self._note_pipe(path)
        if not flags & WRITES or exists and (flags & os.O_EXCL and flags & os.O_CREAT or not os.path.isfile(found)):
            tree.fill(path)
            return call(found)
        if not exists and not flags & os.O_CREAT:
            return call(found)
        descriptor = call(self._prepare(path, "append" if flags & os.O_APPEND and not flags & os.O_TRUNC else "other"))
        if flags & os.O_TRUNC:
            self._replaced.add(path)
            tree.forget_content(path)
        elif not (flags & os.O_APPEND and flags & os.O_WRONLY):
            tree.fill(path)
        self._note_write("writes", path, not exists)
        return descriptor

    def _list(self, name: str, given: Any, path: str) -> object:
        is_bytes = not isinstance(given, int) and isinstance(os.fspath(given), bytes)
        entries = [_Entry(given, os.fsencode(one) if is_bytes else one, os.path.join(path, one))
                   for one in self.tree.names_in(path)]
        return _Scan(entries) if name == "scandir" else [entry.name for entry in entries]

    def _create(self, call: Call, path: str, verb: Verb) -> None:
        self._note_read("looks for", path)
        if os.path.lexists(self.tree.located(path)):
            raise error(errno.EEXIST, path)
        call(self._prepare(path))
        self._note_write(verb, path, True)

    def _remove(self, call: Call, path: str, is_folder: bool) -> None:
        self._note_read("looks for", path)
        if stat.S_ISDIR(os.lstat(self.tree.located(path)).st_mode) and self.tree.names_in(path):
            raise error(errno.ENOTEMPTY if is_folder else errno.EISDIR, path)
        call(self._prepare(path))
        self.tree.forget_content(path)
        self._note_write("removes", path, True)

    def _move(self, call: Call, source: str, target: str, is_link: bool) -> None:
        self._note_read("reads", source)
        if is_link:
            self._note_read("looks for", target)
        paths = self._prepare_move(source, target)
        for one in (moved := self.tree.below(source)):
            self.tree.fill(one)
        call(*paths)
        self.tree.forget_content(target)
        self._replaced.add(target)
        for one in moved:
            self._note_write("writes", target + one.removeprefix(source), True)
            if not is_link:
                self._note_write("removes", one, True)
