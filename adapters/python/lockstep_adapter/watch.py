"""Tells whether any of thousands of regions has changed, without a loop in Python."""

import ctypes
import gc
from itertools import chain

from .patching import real_id
from .regions import Region

_SEPARATOR = (object(),)
_WORD = ctypes.sizeof(ctypes.c_void_p)
# In CPython's lists, the field after the header and the length.
_FIELD = object.__basicsize__ + _WORD


def _pointers(items: list[object]) -> bytes:
    """The list's array, to compare by identity at the speed of memcmp."""
    array = ctypes.c_void_p.from_address(real_id(items) + _FIELD).value
    return ctypes.string_at(array or 0, len(items) * _WORD)


class Watch:
    def __init__(self, regions: list[Region]) -> None:
        self.regions = regions
        self._probes = tuple(probe for region in regions for probe in (*region.probes, _SEPARATOR))
        self._keys = [region.keys for region in regions if region.keys]
        self._kept = self._referents()  # so that no address is reused
        self._expected = _pointers(self._kept)

    def _referents(self) -> list[object]:
        referents = gc.get_referents(*self._probes)
        referents += chain.from_iterable(self._keys)
        return referents

    def has_changed(self) -> bool:
        return _pointers(self._referents()) != self._expected
