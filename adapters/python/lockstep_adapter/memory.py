"""Gives each client its own copy of the libraries' module and class state, within one interpreter.

A fork for each client would cost several times as much as a whole run. Instead, when another client's turn comes, what
the last one has changed is put aside and undone. Few regions ever change, so the others are checked all at once.
"""

from typing import Any

from .errors import fail
from .heap import Heap
from .patching import real_id
from .process import Process, Running, loader
from .regions import Region
from .watch import Watch

# For each region, a client's contents and the initial ones that they replaced.
_Changes = list[tuple[Region, Any, Any]]


class Memory:
    def __init__(self) -> None:
        self.heap = Heap()
        self._changing: list[Region] = []
        self._still = Watch([])

    def take_snapshot(self, *roots: object) -> None:
        """Makes the present state the initial one. Called after imports, while no client's changes are in place."""
        pending = list(roots)
        for region in self._changing + (self._still.regions if self._still.has_changed() else []):
            if not region.is_initial(contents := region.read()):
                region.initial = contents
                pending += region.children()
        regions = self.heap.explore(pending)
        self._changing += [region for region in regions if not region.probes]
        self._still = Watch(self._still.regions + [region for region in regions if region.probes])

    def switch_to(self, process: Process) -> None:
        if Running.process is not loader:
            Running.process.storage[self] = self._undo()
        Running.process = process
        for region, contents, initial in process.storage.pop(self, ()):
            region.write(contents if initial is region.initial else region.update(contents, initial))

    def discard_changes(self) -> None:
        """Dropping a client's objects runs finalizers, which may make further changes."""
        for _ in range(100):
            if not self._undo():
                break
        else:
            fail("the finalizers of a client keep changing module state after its end")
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
            self._still = Watch(still)
        return changes
