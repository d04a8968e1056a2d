"""Gives each client its own copy of the libraries' module and class state, within one interpreter.

A fork for each client would cost several times as much as a whole run. Instead, when another client's turn comes, what
the last one has changed is put aside and undone. Few regions ever change, so the others are checked all at once.
"""

import ctypes
import gc
from itertools import chain
from typing import Any

from . import addresses
from .heap import Heap
from .patching import real_id
from .process import Process, Running, loader
from .regions import Region

# For each region, a client's contents and the initial ones that they replaced.
_Changes = list[tuple[Region, Any, Any]]

_SEPARATOR = (object(),)
_WORD = ctypes.sizeof(ctypes.c_void_p)


def _pointers(items: list[object]) -> bytes:
    """The list's array, to compare by identity at the speed of memcmp."""
    array = ctypes.c_void_p.from_address(real_id(items) + object.__basicsize__ + _WORD).value
    return ctypes.string_at(array or 0, len(items) * _WORD)


class _Watch:
    """Tells whether any of many regions has changed."""

    def __init__(self, regions: list[Region]) -> None:
        self.regions = regions
        self._empty = [region.target for region in regions if type(region.target) is dict and not region.initial]
        others = [region for region in regions if type(region.target) is not dict or region.initial]
        self._probes = tuple(probe for region in others for probe in (*region.probes, _SEPARATOR))
        self._keys = [region.keys for region in others if region.keys]
        self._referents = self._look()  # kept, so that no address is reused
        self._expected = _pointers(self._referents)

    def _look(self) -> list[object]:
        referents = gc.get_referents(*self._probes)
        referents += chain.from_iterable(self._keys)
        return referents

    def has_changed(self) -> bool:
        return any(self._empty) or _pointers(self._look()) != self._expected


class Memory:
    def __init__(self) -> None:
        self.heap = Heap()
        self._changing: list[Region] = []
        self._still = _Watch([])

    def take_snapshot(self, *roots: object) -> None:
        """Makes the present state the initial one. Called after imports, while no client's changes are in place."""
        pending = list(roots)
        for region in self._changing + (self._still.regions if self._still.has_changed() else []):
            if not region.is_initial(contents := region.read()):
                region.initial = contents
                pending += region.children()
        regions, classes = self.heap.explore(pending)
        addresses.hide_in(classes)
        for region in regions:
            region.initial = region.read()
        self._changing += [region for region in regions if not region.probes]
        self._still = _Watch(self._still.regions + [region for region in regions if region.probes])

    def switch_to(self, process: Process) -> None:
        if Running.process is not loader:
            Running.process.storage[self] = self._undo()
        Running.process = process
        for region, contents, initial in process.storage.pop(self, ()):
            region.write(contents if initial is region.initial else region.update(contents, initial))

    def discard_changes(self) -> None:
        """Dropping a client's objects runs finalizers, which may make further changes."""
        while self._undo():
            pass
        Running.process = loader

    def _undo(self) -> _Changes:
        suspects = self._still.regions if (is_stale := self._still.has_changed()) else []
        changes = [(region, contents, region.initial) for region in self._changing + suspects
                   if not region.is_initial(contents := region.read())]
        for region, _, initial in changes:
            region.write(initial)
        if is_stale:
            # Regions of one object change each other's probes.
            changed = {real_id(probe) for region, _, _ in changes for probe in region.probes}
            still: list[Region] = []
            for region in suspects:
                (still if changed.isdisjoint(map(real_id, region.probes)) else self._changing).append(region)
            self._still = _Watch(still)
        return changes
