"""Keeps each real file as it was before the test, for when the line that would restore it has no effect.

The test's own backup will not do: it may be in memory, or in a temporary folder that another finalizer removes.
The index is on disk, so that the user's pytest can restore the files if the test's process dies.
"""

from __future__ import annotations

import filecmp
import json
import os
import shutil
import stat
from contextlib import suppress
from typing import Iterable, NamedTuple

FOLDER = "originals"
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


def _listed(paths: list[str]) -> str:
    names = ", ".join(path.removeprefix(os.getcwd() + "/") for path in paths[:_NAMES_MAX])
    return names + (f" and {len(paths) - _NAMES_MAX} more" if len(paths) > _NAMES_MAX else "")


class Originals:
    def __init__(self, test_folder: str) -> None:
        self._folder = os.path.join(test_folder, FOLDER)
        self._index = os.path.join(self._folder, "index")
        self._lasting_folder = f"{test_folder}-{FOLDER}"
        self._sizes: dict[str, int | None] = {}  # before the first append; None if that created the file
        self.kept: dict[str, _Original] = {}

    def load(self) -> None:
        with suppress(FileNotFoundError, ValueError), open(self._index) as index:  # its last line may be incomplete
            for path, *original in map(json.loads, index):
                self.kept.setdefault(path, _Original(*original))

    def _copy_of(self, path: str) -> str:
        return f"{self._folder}/files{path}"

    def note_append(self, path: str) -> None:
        """That alone is never undone, since others may write to the same log."""
        self._sizes.setdefault(path, os.path.getsize(path) if os.path.exists(path) else None)

    def keep(self, path: str) -> None:
        """Before any other change. Of a folder, it does not keep what is in it."""
        if path in self.kept:
            return
        parent = self.kept.get(os.path.dirname(path))
        is_new = self._sizes.get(path, 0) is None or parent and not stat.S_ISDIR(parent.mode)
        original = self.kept[path] = _Original() if is_new else _present(path)
        if stat.S_ISREG(original.mode) or stat.S_ISLNK(original.mode):
            self._copy(path)
        with suppress(OSError):  # a full disk is no error of the test's call
            os.makedirs(self._folder, exist_ok=True)
            with open(self._index, "a") as index:
                print(json.dumps([path, *original]), file=index)

    def _copy(self, path: str) -> None:
        copy = self._copy_of(path)
        try:
            os.makedirs(os.path.dirname(copy), exist_ok=True)
            shutil.copy2(path, copy, follow_symlinks=False)
            if (size := self._sizes.get(path)) is not None and size < os.path.getsize(copy):
                os.truncate(copy, size)
        except OSError:  # an unreadable file or a full disk. `restore` reports it, and must not find a part
            with suppress(OSError):
                os.remove(copy)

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
            if not self.kept[path].mode and (mode := _present(path).mode):
                with suppress(OSError):
                    (os.rmdir if stat.S_ISDIR(mode) else os.remove)(path)
                    removed.append(path)
        return removed[::-1]

    def restore(self, only: Iterable[str] | None = None) -> str:
        """Without `only`, it also removes what is new. It discards the copies, and returns a warning or nothing."""
        changed = [path for path in sorted(self.kept if only is None else only)
                   if self.kept[path].mode and not self.is_intact(path)]
        for path in changed:
            with suppress(OSError):
                self._put_back(path)
        for path in reversed(changed):  # at last, since a folder may be read-only
            if stat.S_ISDIR(self.kept[path].mode) and stat.S_ISDIR(_present(path).mode):
                with suppress(OSError):
                    os.chmod(path, stat.S_IMODE(self.kept[path].mode))
        failed = [path for path in changed if not self.is_intact(path)]
        removed = self._remove_new() if only is None and not failed else []  # a new file may be the only backup
        outcomes = {"has restored": sorted({*changed} - {*failed}), "has removed the new": removed,
                    "could not restore": failed}
        text = "".join(f" Lockstep {verb} {_listed(paths)}." for verb, paths in outcomes.items() if paths)
        if failed and os.path.isdir(self._folder):
            os.rename(self._folder, self._lasting_folder)
            text += f" The copies that it could make are in {self._lasting_folder}."
        elif os.path.exists(self._index):
            os.remove(self._index)  # first, so that nobody restores from a part of the copies
            shutil.rmtree(self._folder, ignore_errors=True)
        self.kept = {}
        return text and "In the simulation, the test may not have cleaned up as usual." + text
