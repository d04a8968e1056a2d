"""The file functions of a simulated process. What it writes is private (private_tree.py), and gone at its end."""

import errno
import os
import stat
import sys
import tempfile
from functools import partial
from typing import Any, Callable, Iterator

from lockstep_adapter.errors import refuse
from lockstep_adapter.patching import is_standard

from . import places
from .file_sharing import FileSharing, Verb
from .overlay import Overlay, is_within
from .private_tree import PrivateTree, error

_WRITES = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC
_DEVICES = ("/dev/", "/proc/", "/sys/")
_FOLLOW_NO_LINK = ("lstat", "readlink", "remove", "unlink", "rmdir", "mkdir", "rename", "replace", "symlink")
_EDITS = ("chmod", "chown", "utime", "setxattr", "truncate")
_WRITE_BYTECODE = ("importlib._bootstrap_external", "_pytest.assertion.rewrite")

Call = Callable[..., Any]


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


def _is_setting_of_library(path: str) -> bool:
    """Such as a telemetry id, which all processes look for. A library does without it in a read-only container."""
    return path.startswith(os.path.expanduser("~/.config")) and not any(map(places.is_own, [
        frame for frame, _ in places.callers() if not is_standard(frame.f_globals.get("__name__"))][-1:]))


class PrivateFiles:
    def __init__(self, tree: PrivateTree, sharing: FileSharing, overlay: Overlay) -> None:
        self.writes = 0
        self._tree, self._sharing, self._overlay = tree, sharing, overlay
        self._written: set[str] = set()
        self._replaced: set[str] = set()  # with all their content

    def install(self) -> None:
        real = getattr(tempfile, "_sanitize_params")

        def in_private_folder(prefix: Any, suffix: Any, folder: Any) -> tuple[Any, ...]:
            """Native code can open a temporary file by this name."""
            prefix, suffix, usual, kind = real(prefix, suffix, folder)
            if folder is None:
                usual = self._tree.root + os.path.realpath(os.fsdecode(usual))
            return prefix, suffix, os.fsencode(usual) if kind is bytes else usual, kind

        tempfile.gettempdir()
        setattr(tempfile, "_sanitize_params", in_private_folder)
        self._overlay.in_process = self._call
        sys.addaudithook(self._audit)

    def _audit(self, event: str, arguments: tuple[Any, ...]) -> None:
        """Refuses the changes that have not come through here, as those of io.FileIO."""
        if event in ("fcntl.flock", "fcntl.lockf"):
            with self._overlay.bypassed():
                self._sharing.note("locks", self._tree.resolved(f"/proc/self/fd/{arguments[0]}", True))
        elif event in ("os.remove", "os.rename") or event == "open" and arguments[2] & _WRITES:
            if not (self._overlay.is_bypassed or isinstance(arguments[0], int)
                    or sys._getframe(1).f_globals.get("__name__") in (__name__, *_WRITE_BYTECODE)
                    or os.fsdecode(arguments[0]).startswith(_DEVICES)):
                refuse(f"this way of writing to the file {arguments[0]} cannot be simulated, since all runs would "
                       "share it: use open(), or sim.recorder() in its place")

    def _call(self, real: Call, /, *args: Any, **kwargs: Any) -> Any:
        if real.__name__ == "open" and real.__module__ != "posix":  # the file keeps its name
            if len(args) < 8 and not kwargs.get("opener"):
                kwargs["opener"] = partial(os.open, mode=0o666)
            return real(*args, **kwargs)
        args += tuple(kwargs.pop(key) for key in ("path", "src", "dst") if key in kwargs)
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

    def _path(self, name: str, given: Any, folder: int | None, follows: bool = True) -> str | None:
        """None if the call stays as it is."""
        if isinstance(given, int) and name in ("listdir", "scandir"):
            given, folder = ".", given
        if not isinstance(given, (str, bytes, os.PathLike)) or not (named := os.fsdecode(given)):
            return None
        if "/__pycache__" in named or named.startswith(_DEVICES) and not named.startswith(
                ("/dev/shm/", self._tree.root + "/")):
            return None
        return self._tree.resolved(os.path.join("" if folder is None else f"/proc/self/fd/{folder}", named),
                                   follows and name not in _FOLLOW_NO_LINK)

    def _dispatch(self, real: Call, args: tuple[Any, ...], kwargs: dict[str, Any]) -> Any:
        name, tree = real.__name__, self._tree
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
            return self._list(name, args[0], path) if tree.has_changes_in(path) or tree.located(path) != path else (
                real(*args, **kwargs))
        if name in ("remove", "unlink", "rmdir"):
            return self._remove(call, path, name == "rmdir")
        if name == "mkdir":
            return self._create(call, path, "creates")
        if name == "symlink":
            return self._create(partial(call, args[0]), path, "writes")
        if index:
            source = self._path(name, args[0], kwargs.get("src_dir_fd"), follows)
            return self._move(call, source, path, name == "link") if source else real(*args, **kwargs)
        if path not in self._written:
            self._note_read("looks for", path)
        if name not in _EDITS or not os.path.lexists(tree.located(path)):
            return call(tree.located(path))
        if os.path.isdir(tree.located(path)) and not tree.is_private(path) and name != "truncate":
            return None  # a folder's attributes are not worth a copy of all in it
        self._prepare(path)
        tree.fill(path)
        if name in ("truncate", "utime"):
            self._note_write("writes", path, False)
        return call(tree.located(path))

    def _note_read(self, verb: Verb, path: str) -> None:
        if not is_within(path, self._replaced):
            self._sharing.note(verb, path)
        elif verb == "reads":
            self._sharing.note("rereads", path)

    def _note_write(self, verb: Verb, path: str, changes_folder: bool) -> None:
        self._written.add(path)
        self._sharing.note(verb, path)
        if changes_folder:
            self._sharing.note("changes", os.path.dirname(path))

    def _prepare(self, path: str) -> str:
        if _is_setting_of_library(path):
            raise error(errno.EROFS, path)
        self.writes += 1
        return self._tree.make_private(path)

    def _open(self, call: Call, path: str, flags: int) -> Any:
        tree = self._tree
        exists = os.path.lexists(found := tree.located(path))
        if not flags & (os.O_WRONLY | os.O_TRUNC):
            self._note_read("reads", path)
        elif flags & os.O_EXCL or not flags & os.O_CREAT:
            self._note_read("looks for", path)
        if flags & _WRITES and exists and stat.S_ISFIFO(os.lstat(found).st_mode):
            refuse(f"the pipe {path} cannot be simulated: use Redis or sim.recorder() in its place")
        if not flags & _WRITES or exists and not os.path.isfile(found):
            tree.fill(path)
            return call(found)
        descriptor = call(self._prepare(path))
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
                   for one in self._tree.names_in(path)]
        return _Scan(entries) if name == "scandir" else [entry.name for entry in entries]

    def _create(self, call: Call, path: str, verb: Verb) -> None:
        self._note_read("looks for", path)
        if os.path.lexists(self._tree.located(path)):
            raise error(errno.EEXIST, path)
        call(self._prepare(path))
        self._note_write(verb, path, True)

    def _remove(self, call: Call, path: str, is_folder: bool) -> None:
        self._note_read("looks for", path)
        if stat.S_ISDIR(os.lstat(self._tree.located(path)).st_mode) and self._tree.names_in(path):
            raise error(errno.ENOTEMPTY if is_folder else errno.EISDIR, path)
        call(self._prepare(path))
        self._tree.forget_content(path)
        self._note_write("removes", path, True)

    def _move(self, call: Call, source: str, target: str, is_link: bool) -> None:
        self._note_read("reads", source)
        if is_link:
            self._note_read("looks for", target)
        paths = self._prepare(source), self._prepare(target)
        for one in (moved := self._tree.below(source)):
            self._tree.fill(one)
        call(*paths)
        self._tree.forget_content(target)
        self._replaced.add(target)
        for one in moved:
            self._note_write("writes", target + one.removeprefix(source), True)
            if not is_link:
                self._note_write("removes", one, True)
