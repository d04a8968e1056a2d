"""The file functions of a simulated process. What it writes is private (private_tree.py), and gone at its end."""

import errno
import os
import sys
import tempfile
from typing import Any

from lockstep_adapter.errors import refuse
from lockstep_adapter.patching import is_standard

from . import places
from .file_calls import Change, FileCalls
from .file_sharing import FileSharing, Verb
from .overlay import Overlay
from .private_tree import PrivateTree, error, is_within


def _is_setting_of_library(path: str) -> bool:
    """Such as a telemetry id, which all processes look for. A library does without it in a read-only container."""
    return path.startswith(os.path.expanduser("~/.config")) and not any(map(places.is_own, [
        frame for frame, _ in places.callers() if not is_standard(frame.f_globals.get("__name__"))][-1:]))


class PrivateFiles(FileCalls):
    def __init__(self, tree: PrivateTree, sharing: FileSharing, overlay: Overlay) -> None:
        super().__init__(tree, overlay)
        self.writes = 0
        self._sharing = sharing

    def install(self) -> None:
        real = getattr(tempfile, "_sanitize_params")

        def in_private_folder(prefix: Any, suffix: Any, folder: Any) -> tuple[Any, ...]:
            """Native code can open a temporary file by this name."""
            prefix, suffix, usual, kind = real(prefix, suffix, folder)
            if folder is None:
                usual = self.tree.root + os.path.realpath(os.fsdecode(usual))
            return prefix, suffix, os.fsencode(usual) if kind is bytes else usual, kind

        tempfile.gettempdir()
        setattr(tempfile, "_sanitize_params", in_private_folder)
        self._overlay.handler = self._call
        sys.addaudithook(self._audit)

    def _audit(self, event: str, arguments: tuple[Any, ...]) -> None:
        if event in ("fcntl.flock", "fcntl.lockf"):
            with self._overlay.bypassed():
                self._sharing.note("locks", self.tree.resolved(f"/proc/self/fd/{arguments[0]}", True))
        elif self._evades(event, arguments):
            refuse(f"this way of writing to the file {arguments[0]} cannot be simulated, since all runs would "
                   "share it: use open(), or sim.recorder() in its place")
        elif event == "open" and not self._overlay.is_bypassed and not isinstance(arguments[0], int) and (
                places.is_own(sys._getframe(1))):  # as by io.FileIO
            with self._overlay.bypassed():
                if path := self._path("open", arguments[0], None):
                    self._note_read("reads", path)

    def _note_pipe(self, path: str) -> None:
        refuse(f"the pipe {path} cannot be simulated: use Redis or sim.recorder() in its place")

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

    def _is_protected(self, path: str) -> bool:
        return True

    def _prepare(self, path: str, change: Change = "other") -> str:
        if _is_setting_of_library(path):
            raise error(errno.EROFS, path)
        self.writes += 1
        return self.tree.make_private(path)
