"""A file through which the forks of a search tell each other, and the setup, what they have done."""

import json
import os
from typing import Any


class Journal:
    def __init__(self, path: str) -> None:
        self._file = os.open(path, os.O_RDWR | os.O_CREAT | os.O_APPEND, 0o600)
        self._offset = 0

    def add(self, entry: object) -> None:
        os.write(self._file, json.dumps(entry).encode() + b"\n")

    def news(self) -> list[Any]:
        """The entries since the last call, also one's own."""
        if not (size := os.lseek(self._file, 0, os.SEEK_END) - self._offset):
            return []
        data = os.pread(self._file, size, self._offset)
        self._offset += data.rfind(b"\n") + 1
        return [json.loads(line) for line in data.split(b"\n")[:-1]]

    def close(self) -> None:
        os.close(self._file)
