"""The files that the setup has left open, such as logs. Each process gets a descriptor and a copy of its own."""

import fcntl
import gc
import io
import os
import shutil
import stat
from contextlib import suppress

from lockstep_adapter import errors

from .file_sharing import FileSharing
from .private_tree import PrivateTree


class _OpenFile:
    def __init__(self, descriptor: int, tree: PrivateTree) -> None:
        self._descriptor, self._tree = descriptor, tree
        self._flags = fcntl.fcntl(descriptor, fcntl.F_GETFL) & (os.O_ACCMODE | os.O_APPEND)
        self._position = os.lseek(descriptor, 0, os.SEEK_CUR)
        self.path = tree.resolved(f"/proc/self/fd/{descriptor}", True)
        self.is_readable = not self._flags & os.O_WRONLY
        self.is_writable = bool(self._flags & os.O_ACCMODE)

    def reopen(self) -> None:
        source = f"/proc/self/fd/{self._descriptor}"
        if self.is_writable and os.fstat(self._descriptor).st_nlink == 0:
            source = shutil.copyfile(source, self._tree.make_private(f"/unnamed-{self._descriptor}"))
        elif self.is_writable:
            source = self._tree.make_private(self.path)
            if self._flags != os.O_WRONLY | os.O_APPEND:
                self._tree.fill(self.path)
        self._own = os.open(source, self._flags)  # it outlasts the file's close
        os.lseek(self._own, self._position, os.SEEK_SET)
        os.dup2(self._own, self._descriptor)
        if self.is_writable:  # a write in the same tick of the clock must show
            os.utime(self._own, ns=(0, os.fstat(self._own).st_mtime_ns - 1))
        self._modified = os.fstat(self._own).st_mtime_ns

    def has_changed(self) -> bool:
        return os.fstat(self._own).st_mtime_ns != self._modified


class OpenFiles:
    def __init__(self, tree: PrivateTree, sharing: FileSharing) -> None:
        self._sharing = sharing
        self.files: list[_OpenFile] = []
        self._unchanged: list[_OpenFile] = []
        descriptors = {one.fileno() for one in gc.get_objects() if type(one) is io.FileIO and not one.closed}
        for descriptor in sorted(descriptors - {0, 1, 2}):
            with suppress(OSError):
                if stat.S_ISREG(os.fstat(descriptor).st_mode):
                    self.files.append(_OpenFile(descriptor, tree))

    def reopen(self) -> None:
        for file in self.files:
            file.reopen()
        self._unchanged = [file for file in self.files if file.is_writable]

    def note_writes(self, name: str) -> None:
        for file in [file for file in self._unchanged if file.has_changed()]:
            self._unchanged.remove(file)
            if any(other.is_readable and other.path == file.path for other in self.files):
                errors.fail(f"No verdict: {name} writes {file.path}, which the test has opened for reading too. But "
                            "each process has files of its own. Use sim.recorder(), or open the file in the process.")
            self._sharing.note("writes", file.path)
