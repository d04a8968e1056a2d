"""Decides which of the setup's changes reach the real files. The others go to copies, which it sees in their place.

Code that Lockstep repeats changes no real file: a second rename would overwrite the backup that the first has made.
A test that has used a simulated server destroys none: any of its code may delete the uploads that no row names.
"""

import fcntl
import filecmp
import io
import logging.handlers
import os
import sys
import weakref
from contextlib import suppress
from typing import Any, Iterator

from lockstep_adapter.errors import refuse
from lockstep_adapter.process import IMPORT_AS

from .file_calls import Call, Change, FileCalls
from .originals import Originals
from .overlay import LOOK_UPS, Overlay
from .phases import Phases
from .places import own_place
from .private_tree import PrivateTree, is_within
from .random_names import RandomNames

_SQLITE_LOGS = ("-wal", "-journal")


def _open_descriptors() -> dict[int, str]:
    paths = {}
    for name in os.listdir("/proc/self/fd"):
        with suppress(FileNotFoundError):
            paths[int(name)] = os.readlink(f"/proc/self/fd/{name}")
    return paths


class SetupFiles(FileCalls):
    def __init__(self, copies: str, overlay: Overlay, phases: Phases) -> None:
        super().__init__(PrivateTree(os.path.realpath(copies)), overlay)
        self.random_names = RandomNames()
        self._phases = phases
        self._folder = os.path.dirname(self.tree.root)  # with tmp_path, in the system's temporary folder
        self._temporary = {self._folder, os.path.realpath(sys.pycache_prefix or self._folder)}
        self._originals = Originals(self._folder)
        self._changed_by_body: set[str] = set()
        self._databases: set[str] = set()
        self._changed: set[str] = set()  # real files, which the test must be able to restore
        self._created: set[str] = set()  # those of them that hold nothing older than the test
        self._rewritten: set[str] = set()  # copies, by more than an append or an attribute
        self._withheld: dict[str, str] = {}  # with the place that would have changed each

    def install(self) -> None:
        if IMPORT_AS:
            (of_first_setup := Originals(self._folder)).load()
            of_first_setup.show_in(self.tree)
        self._overlay.install()
        self._overlay.handler = self._call
        self._protect_logs()
        sys.addaudithook(self._audit)

    def _audit(self, event: str, arguments: tuple[Any, ...]) -> None:
        if self._overlay.handler != self._call or not self._evades(event, arguments):
            return
        with self._overlay.bypassed():
            for named in arguments[:2 if event == "os.rename" else 1]:
                path = self.tree.resolved(os.fsdecode(named), event not in ("os.remove", "os.rename"))
                if IMPORT_AS and not is_within(path, self._temporary):
                    refuse(f"this way of writing to the file {named} would change the real one again: use open()")
                for one in self.tree.below(path) if event == "os.rename" else [path]:
                    self._keep(one, appends=event == "open" and bool(arguments[2] & os.O_APPEND))

    def _protect_logs(self) -> None:
        """Each application test would rotate or truncate the session's file again."""
        def open_log(handler: logging.FileHandler, real: Any = logging.FileHandler._open) -> Any:
            with self._overlay.bypassed():
                path = self.tree.resolved(handler.baseFilename, True)
                if self._overlay.handler == self._call and "w" in handler.mode and os.path.isfile(path) and (
                        not is_within(path, self._temporary | self._created)):
                    self.tree.make_private(path)
            return real(handler)

        setattr(logging.FileHandler, "_open", open_log)
        setattr(logging.handlers.BaseRotatingHandler, "emit", logging.FileHandler.emit)

    def _call(self, real: Call, /, *args: Any, **kwargs: Any) -> Any:
        __tracebackhide__ = True
        if real.__name__ in LOOK_UPS and not self.tree.private:
            return real(*args, **kwargs)
        result = super()._call(real, *args, **kwargs)
        if isinstance(result, io.IOBase):
            buffer = getattr(result, "buffer", result)  # it keeps the raw file open during a write
            if isinstance(raw := getattr(buffer, "raw", None), io.FileIO) and "a" in raw.mode:
                self._count_writes(raw)
        return result

    def _count_writes(self, file: io.FileIO) -> None:
        """An append can be undone only if nobody else has written to the file."""
        with self._overlay.bypassed():
            path = os.readlink(f"/proc/self/fd/{(descriptor := file.fileno())}")
        reference = weakref.ref(file)  # a cycle would delay its closing

        def write(data: Any) -> int:
            alive = reference()  # the garbage collector clears it before the last flush
            size = io.FileIO.write(alive, data) if alive else os.write(descriptor, data)
            if self._overlay.handler == self._call:
                with self._overlay.bypassed():
                    self._originals.count_appended(path, size)
            return size

        if path in self._originals.kept:
            setattr(file, "write", write)

    def _database(self, path: str) -> str:
        if self._prepare(path) != path:
            if os.path.exists(path + "-wal"):
                self._copy(path + "-wal", "other")
                self.tree.fill(path + "-wal")
        else:  # the database alone may lack its last transactions
            for suffix in _SQLITE_LOGS:
                self._keep(path + suffix)
            self._databases.add(path)
        return super()._database(path)

    def _keep(self, path: str, appends: bool = False) -> None:
        if is_within(path, self._temporary):
            return
        if path not in self._originals.kept and self._phases.is_in_body:
            self._changed_by_body.add(path)
        self._originals.keep(path, appends)

    def _is_protected(self, path: str) -> bool:
        if is_within(path, self._temporary):
            return False
        return self._phases.is_repeated or (
            self._phases.has_simulated_replies and os.path.lexists(path) and not is_within(path, self._changed))

    def _needs_copy(self, path: str, change: Change) -> bool:
        if self.tree.is_private(path) or os.path.isdir(path) and any(
                one.startswith(path + "/") for one in self.tree.private):
            return True
        if os.path.dirname(path) == os.path.dirname(self._folder) and not os.path.lexists(path):
            self._temporary.add(path)  # native code may need it
        return self._is_protected(path) and (self._phases.is_repeated or change != "append")

    def _copy(self, path: str, change: Change) -> str:
        if not self._phases.is_repeated and not self.tree.is_private(path) and self._is_protected(path):
            self._withheld[path] = own_place(sys._getframe())
        if change == "other":
            self._rewritten.add(path)
        return self.tree.make_private(path)

    def _prepare(self, path: str, change: Change = "other") -> str:
        if not (self.tree.is_private(path) or is_within(path, {self._folder})) and (
                self.random_names.needs_private_folder(path)):
            self.tree.make_private(os.path.dirname(path))
        if self._needs_copy(path, change):
            return self._copy(path, change)
        self._keep(path, appends=change == "append")
        if not os.path.lexists(path):
            self._created.add(path)
        self._changed.add(path)
        return path

    def _prepare_move(self, source: str, target: str) -> tuple[str, str]:
        """Both are real or neither is, since a real file that moved among the copies would be lost."""
        if not os.path.lexists(self.tree.located(source)):  # the call fails
            return self.tree.located(source), self.tree.located(target)
        if self._needs_copy(source, "other") or self._needs_copy(target, "other"):
            return self._copy(source, "other"), self._copy(target, "other")
        if not (is_within(source, self._temporary) and is_within(target, self._temporary)):
            for path in self.tree.below(source):
                self._keep(path)
                self._keep(target + path.removeprefix(source))
        self._changed |= {source, target}
        self._created = {path for path in self._created if not is_within(path, {target})}
        return source, target

    def _move(self, call: Call, source: str, target: str, is_link: bool) -> None:
        super()._move(call, source, target, is_link)
        is_left_behind = source in self._created and os.path.isfile(source) and not self._is_protected(source)
        if is_left_behind and not os.path.lexists(self.tree.located(source)):
            os.remove(source)

    def _is_like_real(self, path: str) -> bool:
        copy = self.tree.located(path)
        if not os.path.lexists(path) or not os.path.lexists(copy):
            return os.path.lexists(path) == os.path.lexists(copy)
        if os.lstat(path).st_mode != os.lstat(copy).st_mode:
            return False
        if os.path.islink(path):
            return os.readlink(path) == os.readlink(copy)
        if os.path.isdir(path):
            return all(self._is_like_real(os.path.join(path, name)) for name in {*os.listdir(path), *os.listdir(copy)})
        self.tree.fill(path)
        return filecmp.cmp(path, copy, shallow=False)

    def begin_test(self) -> None:
        """The user's pytest has made the start-up's changes. Where the real file will do, the test gets it back."""
        with self._overlay.bypassed():
            descriptors = _open_descriptors()
            for path in sorted(self.tree.private):
                copy = self.tree.located(path)
                if self.tree.is_private(os.path.dirname(path)) or os.path.isdir(copy):
                    continue
                opened = [number for number, name in descriptors.items() if name == copy]
                with suppress(FileNotFoundError):  # the session may remove it at any time
                    if (not opened and self._is_like_real(path)) if path in self._rewritten else os.path.isfile(path):
                        self._give_back(path, opened)

    def _give_back(self, path: str, descriptors: list[int]) -> None:
        for number in descriptors:
            if (flags := fcntl.fcntl(number, fcntl.F_GETFL)) & os.O_APPEND:
                os.dup2(real := os.open(path, flags), number, inheritable=False)
                os.close(real)
        self.tree.private.remove(path)
        self.tree.forget_content(path)
        os.remove(self.tree.root + path)

    def restore(self) -> str:
        """After the test. Returns a warning or nothing."""
        if IMPORT_AS:  # the copies are those of the first setup
            return ""
        with self._overlay.bypassed():
            if self._phases.has_broken_fixture:
                return self._originals.restore()
            # The line that restores one of these has changed only the copy.
            diverged = {path for path in self._originals.kept
                        if self.tree.is_private(path) and not self._is_like_real(path)}
            unfinished = self._changed_by_body if self._phases.has_broken_body else set()
            # A database must match its log, which only the restoration of all files would remove.
            in_use = {path + suffix for path in self._databases if os.path.exists(path + "-wal")
                      for suffix in ("", *_SQLITE_LOGS)}
            # Also the changes before the first reply: it may have decided what becomes of their backups.
            destroyed = self._originals.destroyed() if self._phases.has_simulated_replies else set()
            paths = diverged | unfinished | destroyed
            logs = {path + suffix for path in paths & self._databases for suffix in _SQLITE_LOGS}
            return self._originals.restore((paths | logs).intersection(self._originals.kept) - in_use)

    def withheld_changes(self) -> Iterator[tuple[str, str]]:
        """After the test: places and warnings."""
        with self._overlay.bypassed():
            files = {place: path for path, place in sorted(self._withheld.items()) if not self._is_like_real(path)}
        for place, path in files.items():
            yield place, (f"This line has changed only a private copy of {path}. This test has used "
                          "simulated servers, whose data says nothing about your real files.")
