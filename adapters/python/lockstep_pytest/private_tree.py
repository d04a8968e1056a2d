"""Copy-on-write: the files of the setup over the real ones, and those of a simulated process over the setup's.

The changed ones stand under their full paths in a folder of their own.
"""

import errno
import fcntl
import os
import shutil
import stat
from contextlib import suppress

from .overlay import Overlay

_LINKS_MAX = 40
_DESCRIPTOR = 250  # high enough to be free, and so the same in each repeated setup


def error(number: int, path: object) -> OSError:
    return OSError(number, os.strerror(number), path)


def is_within(path: str, places: set[str]) -> bool:
    while path and path not in places:
        path = path.rpartition("/")[0]
    return bool(path)


class PrivateTree:
    def __init__(self, folder: str, base: "PrivateTree | None" = None) -> None:
        self.root = self._folder = folder
        self._base = base
        self.private: set[str] = set()  # with all below them. One that is missing was removed
        self._unfilled: dict[str, tuple[str, int]] = {}  # the original and its size

    def is_private(self, path: str) -> bool:
        return is_within(path, self.private)

    def located(self, path: str) -> str:
        return self.root + path if self.is_private(path) else self._base.located(path) if self._base else path

    def resolved(self, named: str, follows: bool) -> str:
        """The absolute path as the process sees it, without links. `follows` is for its last part."""
        path, links = "", 0
        named = named if os.path.isabs(named) else os.path.join(os.getcwd(), named)
        parts = named.removeprefix(self.root + "/").rstrip("/").split("/")[::-1]
        while parts:
            if (part := parts.pop()) in ("", ".", ".."):
                path = path.rpartition("/")[0] if part == ".." else path
            elif (inner := f"{path}/{part}") in (self._folder, self._base and self._base.root):
                path = ""
            elif (parts or follows) and os.path.islink(link := self.located(inner)):
                if (links := links + 1) > _LINKS_MAX:
                    raise error(errno.ELOOP, named)
                parts += os.readlink(link).split("/")[::-1]
                path = path if parts[-1] else ""
            else:
                path = inner
        return path or "/"

    def _changed_names(self, folder: str) -> list[str]:
        return [*(self._base._changed_names(folder) if self._base else ()),
                *(os.path.basename(path) for path in self.private if os.path.dirname(path) == folder)]

    def names_in(self, folder: str) -> list[str]:
        names = {*os.listdir(self.located(folder)), *self._changed_names(folder)}
        return sorted(name for name in names if os.path.lexists(self.located(os.path.join(folder, name))))

    def has_changes_in(self, folder: str) -> bool:
        return self.located(folder) != folder or bool(self._changed_names(folder))

    def below(self, path: str) -> list[str]:
        """With itself, and each folder before what it holds."""
        is_folder = os.path.isdir(found := self.located(path)) and not os.path.islink(found)
        return [path, *(one for name in (self.names_in(path) if is_folder else ())
                        for one in self.below(os.path.join(path, name)))]

    def make_private(self, path: str) -> str:
        """Returns where it is now. A file has its size, but gets its content from `fill`, since a log may be large."""
        if not self.is_private(path):
            if not stat.S_ISDIR(os.stat(self.located(parent := os.path.dirname(path))).st_mode):
                raise error(errno.ENOTDIR, path)
            self._make_folder()
            os.makedirs(self.root + parent, exist_ok=True)
            for one in self.below(path):
                if not self.is_private(one):
                    self._copy(one)
            self.private.add(path)
        return self.root + path

    def _make_folder(self) -> None:
        os.makedirs(self._folder, exist_ok=True)

    def _copy(self, path: str) -> None:
        original, copy = self.located(path), self.root + path
        if os.path.islink(original):
            os.symlink(os.readlink(original), copy)
        elif os.path.isdir(original):
            os.makedirs(copy, exist_ok=True)
        elif os.path.isfile(original):
            self._unfilled[path] = original, os.path.getsize(original)
            with open(copy, "wb") as file:
                file.truncate(self._unfilled[path][1])
            shutil.copystat(original, copy)
        elif os.path.lexists(original):  # a pipe or socket, which can only be removed or renamed
            os.mkfifo(copy)

    def fill(self, path: str) -> None:
        if path in self._unfilled:
            original, size = self._unfilled.pop(path)
            status = os.stat(copy := self.root + path)
            os.chmod(copy, 0o600)
            with suppress(FileNotFoundError), open(original, "rb") as source, open(copy, "r+b") as file:
                file.write(source.read(min(size, status.st_size)))
            os.chmod(copy, status.st_mode)
            os.utime(copy, ns=(status.st_atime_ns, status.st_mtime_ns))

    def forget_content(self, path: str) -> None:
        self._unfilled.pop(path, None)

    def fill_all(self) -> None:
        for path in list(self._unfilled):
            self.fill(path)


class ProcessTree(PrivateTree):
    """A descriptor gives its folder the same name in every run, and one that native code can use too."""

    def __init__(self, folders: str, base: PrivateTree, overlay: Overlay) -> None:
        super().__init__("", base)
        self._folders = os.path.realpath(folders)
        self._overlay = overlay
        self._descriptor = fcntl.fcntl(0, fcntl.F_DUPFD, _DESCRIPTOR)
        self.root = f"/proc/self/fd/{self._descriptor}"

    def begin(self) -> None:
        """In a new fork, which must not share what an import has written in its server."""
        self._folder, self.private, self._unfilled = "", set(), {}

    def discard(self) -> None:
        if self._folder:
            with self._overlay.bypassed():
                shutil.rmtree(self._folder, ignore_errors=True)

    def _make_folder(self) -> None:
        if not self._folder:
            self._folder = os.path.join(self._folders, os.readlink("/proc/self"))
            self.discard()  # of an earlier fork with this process id
            os.makedirs(self._folder)
            os.dup2(opened := os.open(self._folder, os.O_PATH), self._descriptor)
            os.close(opened)
