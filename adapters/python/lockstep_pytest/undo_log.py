"""Takes back the setup's changes of real files, for when a fixture is stopped before the line that would do so."""

import os
import shutil
from contextlib import suppress
from functools import partial
from typing import Callable


def _remove(path: str) -> None:
    """Never with what is in it, which native code may have put there."""
    (os.rmdir if os.path.isdir(path) and not os.path.islink(path) else os.remove)(path)


def _restore(backup: str, path: str) -> None:
    if os.path.islink(path):
        os.remove(path)
    shutil.copy2(backup, path, follow_symlinks=False)


def _move_back(source: str, target: str) -> None:
    if not os.path.lexists(source):  # else it was a link, or has failed
        os.rename(target, source)


class UndoLog:
    def __init__(self, backups: str) -> None:
        self._backups = backups
        self._steps: list[Callable[[], object]] = []

    def before_change(self, path: str) -> None:
        if not os.path.lexists(path):
            self._steps.append(partial(_remove, path))
        elif os.path.isfile(path) or os.path.islink(path):
            os.makedirs(self._backups, exist_ok=True)
            with suppress(OSError):  # such as a file that this user may remove, but not read
                backup = shutil.copy2(path, os.path.join(self._backups, str(len(self._steps))), follow_symlinks=False)
                self._steps.append(partial(_restore, backup, path))
        elif os.path.isdir(path):
            self._steps.append(partial(os.makedirs, path, exist_ok=True))

    def before_move(self, source: str, target: str) -> None:
        if os.path.lexists(target):
            self.before_change(target)
        self._steps.append(partial(_move_back, source, target))

    def undo(self) -> bool:
        """Returns whether there was anything to undo."""
        for step in reversed(self._steps):
            with suppress(OSError):
                step()
        return bool(self._steps)
