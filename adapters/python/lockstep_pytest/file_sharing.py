"""Notices that a test relies on a file to carry something between processes, although each has its own files.

A fork knows nothing of its run, so this compares the accesses of all runs.
"""

import linecache
import os
import sys
import traceback
from collections import defaultdict
from typing import Iterator, Literal, NamedTuple

from lockstep_adapter import errors
from lockstep_adapter.patching import is_standard

from . import places
from .journal import Journal
from .process import ApplicationProcess

# "creates" is for folders, and "changes" and "lists" are for the names in a folder. A process "rereads" a file
# whose whole content it has written, and "claims" a folder that it creates so that an existing one would raise.
Verb = Literal["writes", "removes", "creates", "claims", "changes", "reads", "rereads", "looks for", "lists", "locks"]

_READS = ("reads", "looks for")
_NOTICED_BY = {"writes": (*_READS, "rereads"), "removes": _READS, "creates": _READS, "changes": ("lists",),
               "locks": ("locks",)}
# What these find out does not reach the application.
_TOOLS = ("logging.", "loguru.", "importlib.metadata.", "importlib_metadata.", "pkgutil.", "linecache.", "pdb.")
_CHECK = "the final check"


class _Access(NamedTuple):
    name: str
    restarts: int
    function: int
    verb: Verb
    path: str


class FileSharing:
    def __init__(self, process: ApplicationProcess, journal: Journal, temporary: str) -> None:
        """`temporary` is the folder of tmp_path, which each repeated setup has for itself."""
        self._process = process
        self._journal = journal
        self._prefixes = [os.path.join(os.path.realpath(folder), "") for folder in (temporary, os.getcwd())]
        self._places: defaultdict[str, dict[_Access, str]] = defaultdict(dict)  # by path
        self._who: tuple[str, int, int] | None = None

    def begin(self, function: int, restarts: int) -> None:
        process = self._process
        self._who = (_CHECK, 0, -1) if process.role == "check" else (process.name, restarts, function)

    def end(self) -> None:
        self._who = None

    def catch_up(self) -> None:
        for *fields, place in self._journal.news():
            access = _Access(*fields)
            self._places[access.path].setdefault(access, place)

    def note(self, verb: Verb, path: str) -> None:
        if not self._who or self._who[0] == _CHECK and verb in ("writes", "removes", "changes"):
            return
        if verb == "creates" and self._who[0] != _CHECK and _is_claim():
            self.note("claims", path)
        path = path.removeprefix(self._prefixes[0]).removeprefix(self._prefixes[1])
        if (access := _Access(*self._who, verb, path)) not in self._places[path] and not _is_exempt(verb):
            self._journal.add([*access, places.own_place(sys._getframe())])
            self.catch_up()
            if problem := self._problem_of(path, is_final=False):
                errors.fail(problem)

    def problem(self) -> str | None:
        """After the search."""
        self.catch_up()
        return next(filter(None, (self._problem_of(path, is_final=True) for path in sorted(self._places))), None)

    def _common(self, verb: Verb) -> Iterator[tuple[str, str, str]]:
        """The paths that several processes use in this way, with two of their names and a place."""
        for path, accesses in sorted(self._places.items()):
            users = {one.name: accesses[one] for one in sorted(accesses) if one.verb == verb and one.name != _CHECK}
            if len(users) > 1:
                yield path, " and ".join(list(users)[:2]), next(iter(users.values()))

    def doubts(self, has_failed: bool) -> Iterator[tuple[str, str]]:
        """After `problem`: places, each with what may go otherwise if the processes share a disk."""
        for path, names, place in self._common("rereads"):
            yield place, (f"{names} each write {path} and read it again. Here each has its own copy, so a race on that "
                          "file is not tested. Name it with tempfile, or add the comment `lockstep: ignore`.")
        yield from self.claims()
        for path, names, place in self._common("creates") if has_failed else ():
            yield place, f"{names} each create the folder {path}, since neither sees the other's. That may matter here."

    def claims(self) -> Iterator[tuple[str, str]]:
        for path, names, place in self._common("claims"):
            yield place, (f"{names} each create the folder {path}. On one disk only the first would, but here each "
                          "has files of its own. If that decides anything, use Redis or PostgreSQL in its place. "
                          "If not, pass exist_ok=True, or add the comment `lockstep: ignore`.")

    def _problem_of(self, path: str, is_final: bool) -> str | None:
        accesses = self._places[path]

        def may_be_own(one: _Access, other: _Access) -> bool:
            """Each may create a folder that it misses, or reread a scratch file. The end shows if one never does."""
            if one.verb != "creates" and other.verb != "rereads":
                return False
            if one.verb == "writes" and one.function == other.function:  # a failure may have come before its turn
                return True
            wanted = (other.name, "creates") if one.verb == "creates" else (one.name, "rereads")
            return not is_final or any((access.name, access.verb) == wanted for access in accesses)

        for one in sorted(accesses):
            for other in sorted(accesses) if one.verb in _NOTICED_BY and one.name != _CHECK else ():
                if other.verb in _NOTICED_BY[one.verb] and other[:2] != one[:2] and not may_be_own(one, other):
                    first, second = (f" at {accesses[access]}" * bool(accesses[access]) for access in (one, other))
                    reader = "after a restart it" if other.name == one.name else other.name
                    return (f"No verdict: {one.name} {one.verb} {path}{first}, and {reader} {other.verb} it{second}. "
                            "But each process has files of its own, which end with it.\nUse Redis, PostgreSQL or "
                            "sim.recorder() in the place of the file. If each may have its own, as of a cache, add the "
                            "comment `lockstep: ignore` to that line or to one that calls it.")
        return None


def _is_claim() -> bool:
    """Whether the user's own code would learn that the folder exists."""
    for frame, _ in traceback.walk_stack(sys._getframe()):
        if not is_standard(frame.f_globals.get("__name__")):
            return places.is_own(frame)
        if frame.f_locals.get("exist_ok") or frame.f_code.co_name == "mkdtemp":
            break
    return False


def _is_exempt(verb: Verb) -> bool:
    """A tool may call the application, as a decorator does, so only the frames within the user's code count for one."""
    may_be_tool = verb not in ("writes", "creates")
    for frame, line in traceback.walk_stack(sys._getframe()):
        if places.is_own(frame):
            may_be_tool = False
            if "lockstep: ignore" in linecache.getline(frame.f_code.co_filename, line):
                return True
        elif may_be_tool and (f"{frame.f_globals.get('__name__')}.".startswith(_TOOLS)
                              or frame.f_code.co_name == "realpath"):
            return True
    return False
