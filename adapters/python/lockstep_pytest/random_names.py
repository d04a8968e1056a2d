"""Files that an installed library names at random in the setup, such as the segments of a search index.

Simulated random numbers repeat, so the next test would find its names taken. Their folder becomes a private copy.
"""

import os
import re
import sys
import tempfile
from itertools import islice
from pathlib import Path
from types import FrameType

from lockstep_adapter.patching import is_standard

_LOOKS_RANDOM = re.compile(r"(?=[a-z]*[0-9])(?=[0-9]*[a-z])[a-z0-9]{12,}", re.IGNORECASE)
_COPIED_FILES_MAX = 1000
_AVOID_TAKEN_NAMES = ("tempfile", "django")


def _calling_library() -> str | None:
    frame: FrameType | None = sys._getframe()
    while frame and is_standard(module := frame.f_globals.get("__name__")) and module not in _AVOID_TAKEN_NAMES:
        frame = frame.f_back
    return str(module).partition(".")[0] if frame and "-packages/" in frame.f_code.co_filename else None


class RandomNames:
    def __init__(self) -> None:
        self._drawers: set[str | None] = set()

    def note_draw(self) -> None:
        self._drawers.add(_calling_library())

    def needs_private_folder(self, path: str) -> bool:
        folder, name = os.path.split(path)
        if not _LOOKS_RANDOM.search(name) or _calling_library() not in self._drawers - {None, *_AVOID_TAKEN_NAMES}:
            return False
        is_general = any(Path(one).resolve().is_relative_to(folder) for one in (".", tempfile.gettempdir()))
        return not is_general and not any(islice(Path(folder).rglob("*"), _COPIED_FILES_MAX, None))
