"""Keeps each real file as it was before the test, for when the line that would restore it has no effect.

The test's own backup will not do: it may be in memory, or in a temporary folder that another finalizer removes.
The index is on disk, so that the user's pytest can restore the files if the test's process dies.
"""

import filecmp
import json
import os
import shutil
import stat
from contextlib import suppress
from typing import Iterable, NamedTuple

from .private_tree import PrivateTree

FOLDER = "originals"
_SHARED = "shared"  # later copies, with what others have appended
_NAMES_MAX = 5


class _Original(NamedTuple):
    mode: int = 0  # 0 if there was nothing
    inode: int = 0


def _present(path: str) -> _Original:
    """What a link in the place of its folder leads to is another file."""
    with suppress(OSError):
        if os.path.realpath(folder := os.path.dirname(path)) == folder:
            return _Original(*os.lstat(path)[:2])
    return _Original()


def _copy(path: str, copy: str) -> None:
    try:
        os.makedirs(os.path.dirname(copy), exist_ok=True)
        shutil.copy2(path, copy, follow_symlinks=False)
    except OSError:  # an unreadable file or a full disk. `restore` reports it, and must not find a part
        with suppress(OSError):
            os.remove(copy)


def _listed(paths: list[str]) -> str:
    names = ", ".join(path.removeprefix(os.getcwd() + "/") for path in paths[:_NAMES_MAX])
    return names + (f" and {len(paths) - _NAMES_MAX} more" if len(paths) > _NAMES_MAX else "")


class Originals:
    def __init__(self, test_folder: str) -> None:
        self._folder = os.path.join(test_folder, FOLDER)
        self._index = os.path.join(self._folder, "index")
        self._lasting_folder = f"{test_folder}-{FOLDER}"
        self._appended: dict[str, int] = {}  # the test's own bytes, in the files that it has only appended to
        self.kept: dict[str, _Original] = {}

    def load(self) -> None:
        with suppress(FileNotFoundError, ValueError), open(self._index) as index:  # its last line may be incomplete
            for path, appended, *original in map(json.loads, index):
                self._set(path, appended, _Original(*original))

    def _set(self, path: str, appended: int | None, original: _Original) -> None:
        self.kept[path] = original
        if appended is None:
            self._appended.pop(path, None)
        else:
            self._appended[path] = appended

    def _record(self, path: str, appended: int | None, original: _Original) -> None:
        self._set(path, appended, original)
        with suppress(OSError):  # a full disk is no error of the test's call
            os.makedirs(self._folder, exist_ok=True)
            with open(self._index, "a") as index:
                print(json.dumps([path, appended, *original]), file=index)

    def _copy_of(self, path: str, kind: str = "files") -> str:
        return f"{self._folder}/{kind}{path}"

    def keep(self, path: str, appends: bool = False) -> None:
        """Before any change. Of a folder, it does not keep what is in it."""
        if path not in self.kept:
            parent = self.kept.get(os.path.dirname(path))
            original = _Original() if parent and not stat.S_ISDIR(parent.mode) else _present(path)
            if stat.S_ISREG(original.mode) or stat.S_ISLNK(original.mode):
                _copy(path, self._copy_of(path))
            self._record(path, 0 if appends else None, original)
        elif path in self._appended and not appends:
            if self._has_text_of_others(path):
                _copy(path, self._copy_of(path, _SHARED))
            self._record(path, None, self.kept[path])

    def count_appended(self, path: str, size: int) -> None:
        if path in self._appended:
            self._record(path, self._appended[path] + size, self.kept[path])

    def _growth(self, path: str) -> int | None:
        """In bytes, if the file was only opened to append, and still begins with all that it had."""
        if path in self._appended:
            with suppress(OSError), open(path, "rb") as file, \
                    open(self._copy_of(path) if self.kept[path].mode else os.devnull, "rb") as copy:
                if all(file.read(len(block)) == block for block in iter(lambda: copy.read(1 << 20), b"")):
                    return os.path.getsize(path) - file.tell()
        return None

    def _has_text_of_others(self, path: str) -> bool:
        """As a log that another program has written to, or has rotated."""
        if path not in self._appended:
            return False
        is_replaced = self.kept[path].inode not in (0, _present(path).inode)
        return is_replaced or self._growth(path) not in (None, 0, self._appended[path])

    def destroyed(self) -> set[str]:
        """Those that may have lost content."""
        return {path for path in self.kept if self._growth(path) is None}

    def show_in(self, tree: PrivateTree) -> None:
        """A repeated setup must find the files as the first did, or it would append its line a second time."""
        for path, original in sorted(self.kept.items()):
            folder = self.kept.get(os.path.dirname(path))
            if self.is_intact(path) or folder and not stat.S_ISDIR(folder.mode) or (
                    not os.path.isdir(tree.located(os.path.dirname(path)))):
                continue
            shown = tree.make_private(path)
            if not (os.path.isdir(shown) and not os.path.islink(shown)):
                tree.forget_content(path)
                with suppress(FileNotFoundError):
                    os.remove(shown)
            elif not stat.S_ISDIR(original.mode):
                for inner in tree.below(path):
                    tree.forget_content(inner)
                shutil.rmtree(shown)
            if stat.S_ISDIR(original.mode):
                os.makedirs(shown, exist_ok=True)
                os.chmod(shown, stat.S_IMODE(original.mode) | stat.S_IRWXU)
            elif original.mode:
                _copy(self._copy_of(path), shown)

    def is_intact(self, path: str) -> bool:
        if (mode := self.kept[path].mode) == _present(path).mode:
            with suppress(OSError):
                if stat.S_ISLNK(mode):
                    return os.readlink(path) == os.readlink(self._copy_of(path))
                filecmp.clear_cache()
                return not stat.S_ISREG(mode) or filecmp.cmp(path, self._copy_of(path), shallow=False)
        return False

    def _put_back(self, path: str) -> None:
        original, present = self.kept[path], _present(path)
        if os.path.realpath(folder := os.path.dirname(path)) != folder:
            raise NotADirectoryError(folder)
        if stat.S_ISDIR(original.mode):
            if present.mode and not stat.S_ISDIR(present.mode):
                os.remove(path)
            os.makedirs(path, exist_ok=True)
            return
        os.lstat(self._copy_of(path))  # without a copy, nothing may be removed
        if stat.S_ISDIR(present.mode):
            shutil.rmtree(path)
        elif present.mode and not (present == original and stat.S_ISREG(present.mode) and os.access(path, os.W_OK)):
            os.remove(path)  # else it is rewritten, and stays the file that others have open
        os.makedirs(folder, exist_ok=True)
        shutil.copy2(self._copy_of(path), path, follow_symlinks=False)

    def _remove_new(self) -> list[str]:
        """A folder stays if others have put something there."""
        removed = []
        for path in sorted(self.kept, reverse=True):
            if not self.kept[path].mode and (mode := _present(path).mode) and not self._has_text_of_others(path):
                with suppress(OSError):
                    (os.rmdir if stat.S_ISDIR(mode) else os.remove)(path)
                    removed.append(path)
        return removed[::-1]

    def restore(self, only: Iterable[str] | None = None) -> str:
        """Without `only`, it also removes what is new. It discards the copies, and returns a warning or nothing."""
        differing = [path for path in sorted(self.kept if only is None else only) if not self.is_intact(path)]
        shared = set(filter(self._has_text_of_others, differing))
        changed = [path for path in differing if self.kept[path].mode and path not in shared]
        for path in changed:
            if os.path.isfile(later := self._copy_of(path, _SHARED)):
                os.replace(later, self._copy_of(path))
                shared.add(path)
            with suppress(OSError):
                self._put_back(path)
        for path in reversed(changed):  # at last, since a folder may be read-only
            if stat.S_ISDIR(self.kept[path].mode) and stat.S_ISDIR(_present(path).mode):
                with suppress(OSError):
                    os.chmod(path, stat.S_IMODE(self.kept[path].mode))
        failed = [path for path in changed if not self.is_intact(path)]
        removed = self._remove_new() if only is None and not failed else []  # a new file may be the only backup
        outcomes = {"has restored": sorted({*changed} - {*failed}), "has removed the new": removed,
                    "could not restore": failed,
                    "cannot tell the test's appended text from that of others, and has left both in": sorted(shared)}
        text = "".join(f" Lockstep {verb} {_listed(paths)}." for verb, paths in outcomes.items() if paths)
        if failed and os.path.isdir(self._folder):
            os.rename(self._folder, self._lasting_folder)
            text += f" The copies that it could make are in {self._lasting_folder}."
        elif os.path.exists(self._index):
            os.remove(self._index)  # first, so that nobody restores from a part of the copies
            shutil.rmtree(self._folder, ignore_errors=True)
        self.kept, self._appended = {}, {}
        return text and "In the simulation, the test may not have cleaned up as usual." + text
