"""Finds the objects that the lock file and its libraries have created at import."""

import functools
import gc
import io
import logging
import sys
from dataclasses import Field
from importlib.machinery import ModuleSpec, SourceFileLoader
from types import BuiltinFunctionType, CodeType, FrameType, FunctionType, ModuleType, WrapperDescriptorType
from typing import Any, Iterable

from .patching import is_library_class, is_standard, real_id
from .regions import Region, Table, regions_of

_ATOMS = {str, bytes, int, float, bool, type(None), CodeType, FrameType}
_SHARED = (Field, io.IOBase, logging.Filterer, logging.Manager, ModuleSpec, SourceFileLoader)
_NATIVE_CACHE = functools._lru_cache_wrapper


@functools.cache
def _is_shared(kind: type) -> bool:
    return any(base in kind.__mro__ for base in _SHARED) or kind.__module__ in ("typing", "_abc", "_io", "re")


class Heap:
    """Walks from the libraries' modules to whatever they refer to, up to the standard library's modules and classes."""

    def __init__(self) -> None:
        # Objects whose state can be neither read nor set, such as a generator.
        self.opaque: list[object] = []
        self._seen: dict[int, object] = {}

    def explore(self, roots: Iterable[object]) -> list[Region]:
        """Returns the regions that no earlier call has."""
        regions: list[Region] = []
        pending: list[Any] = list(roots)
        for name, module in list(sys.modules.items()):
            if issubclass(type(module), ModuleType):
                names = object.__getattribute__(module, "__dict__")
                if real_id(names) not in self._seen:
                    self._seen[real_id(names)] = names
                    if not is_standard(name):
                        regions.append(Table(names))
                        pending += names.values()
        while pending:
            found = pending.pop()
            kind: Any = type(found)
            if kind in _ATOMS or real_id(found) in self._seen:
                continue
            self._seen[real_id(found)] = found
            if issubclass(kind, ModuleType) or _is_shared(kind):
                continue
            if issubclass(kind, type):
                if not is_library_class(found):
                    continue
                pending += found.__bases__
            elif kind is _NATIVE_CACHE:
                if not is_standard(found.__module__):
                    self.opaque.append(found)
                continue
            elif type(getattr(kind, "__next__", None)) is WrapperDescriptorType:
                self.opaque.append(found)
                continue
            own = list(regions_of(found))
            regions += own
            for region in own:
                self._seen[real_id(region.target)] = region.target
                pending += region.children()
            if kind is FunctionType:
                pending += (found.__closure__, found.__defaults__, found.__kwdefaults__)
            elif kind is BuiltinFunctionType:
                pending.append(found.__self__)
            elif issubclass(kind, type):
                pending.append(kind)
            else:
                pending += gc.get_referents(found)
        return regions
