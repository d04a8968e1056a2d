"""Tells whether any of thousands of regions has changed, without a loop in Python."""

import ctypes
import gc
import sys
from itertools import chain
from operator import itemgetter
from typing import Any

from .patching import real_id
from .regions import Region

_SEPARATOR = (object(),)
_WORD = ctypes.sizeof(ctypes.c_void_p)
# In CPython's lists and dictionaries, the field after the header and the length.
_FIELD = object.__basicsize__ + _WORD
# Up to Python 3.13 that field of a dictionary is a version, which every change increases (PEP 509).
_HAS_VERSIONS = sys.version_info < (3, 14) and _WORD == 8


def _pointers(items: list[object]) -> bytes:
    """The list's array, to compare by identity at the speed of memcmp."""
    array = ctypes.c_void_p.from_address(real_id(items) + _FIELD).value
    return ctypes.string_at(array or 0, len(items) * _WORD)


def _has_version(region: Region) -> bool:
    return _HAS_VERSIONS and type(region.target) is dict and len(region.probes) == 1


class Watch:
    def __init__(self, regions: list[Region]) -> None:
        self.regions = regions
        self._dictionaries = sorted(real_id(region.target) + _FIELD for region in regions if _has_version(region))
        if self._dictionaries:
            first, last = self._dictionaries[0], self._dictionaries[-1]
            self._words = memoryview((ctypes.c_char * (last - first + 8)).from_address(first)).cast("B").cast("Q")
            self._pick = itemgetter(*[(address - first) // 8 for address in self._dictionaries])
        others = [region for region in regions if not _has_version(region)]
        self._probes = tuple(probe for region in others for probe in (*region.probes, _SEPARATOR))
        self._keys = [region.keys for region in others if region.keys]
        self._kept = self._referents()  # so that no address is reused
        self._expected = (self._versions(), _pointers(self._kept))

    def _versions(self) -> Any:
        return self._pick(self._words) if self._dictionaries else None

    def _referents(self) -> list[object]:
        referents = gc.get_referents(*self._probes)
        referents += chain.from_iterable(self._keys)
        return referents

    def has_changed(self) -> bool:
        return (self._versions(), _pointers(self._referents())) != self._expected

    def touched(self) -> list[Region]:
        """Dictionaries that were written to, even if they have their earlier contents again."""
        if len(self._dictionaries) < 2:
            return []
        versions = zip(self._dictionaries, self._pick(self._words), self._expected[0])
        addresses = {address for address, now, before in versions if now != before}
        return [region for region in self.regions if real_id(region.target) + _FIELD in addresses]
