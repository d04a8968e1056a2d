"""Numbers objects in the order in which a process asks, in the place of their addresses.

Addresses differ from run to run. They show in id(), in the default repr() and in the order of a set of objects.
"""

import builtins
import gc
import weakref
from concurrent.futures import Future
from threading import Thread
from typing import Any

from .patching import is_library_class, real_id
from .process import Running, loader

_KNOWN_TO_GC = 1 << 14
# Instances from the import that defined their class. They may be keys of a dictionary already.
_hashed_by_address: dict[int, object] = {}


def _id(target: object, /) -> int:
    address = real_id(target)
    process = Running.process
    entry = process.addresses.get(address)
    if entry is None or entry[0]() is not target:
        entry = loader.addresses.get(address)
        if entry is None or entry[0]() is not target:
            process.addresses_given += 1
            reference: Any = weakref.ref(target) if type(target).__weakrefoffset__ else lambda: target
            entry = process.addresses[address] = (reference, (process.pid << 32) + 16 * process.addresses_given)
    return entry[1]


def _inherited(target: object, name: str, own: object) -> Any:
    """The method that the object would have without ours, which may stand in a mixin."""
    for base in type(target).__mro__:
        if (method := base.__dict__.get(name, own)) is not own:
            return method


def numbered_hash(self: object) -> int:
    method = _inherited(self, "__hash__", numbered_hash)
    if method is object.__hash__ and real_id(self) not in _hashed_by_address:
        return _id(self) >> 4
    return int(method(self))


def _repr(self: object) -> str:
    method = _inherited(self, "__repr__", _repr)
    if method is not object.__repr__:
        return str(method(self))
    return f"<{type(self).__module__}.{type(self).__qualname__} object at {_id(self):#x}>"


def hide_in_new_classes() -> None:
    objects = gc.get_objects()
    kinds = set(map(type, objects))
    metaclasses = {kind for kind in kinds if issubclass(kind, type)}
    rehashed = set()
    for kind in [found for found in objects if type(found) in metaclasses and is_library_class(found)]:
        if vars(kind).get("_is_protocol"):  # it has no instances, and a further method would be demanded of others
            continue
        if kind.__repr__ is object.__repr__:
            type.__setattr__(kind, "__repr__", _repr)
        if kind.__hash__ is object.__hash__ and kind.__flags__ & _KNOWN_TO_GC:
            rehashed.add(kind)
    for kind in rehashed:
        type.__setattr__(kind, "__hash__", numbered_hash)
    if in_use := {kind for kind in kinds if not rehashed.isdisjoint(kind.__mro__)}:
        _hashed_by_address.update({real_id(found): found for found in objects if type(found) in in_use})


def install() -> None:
    setattr(builtins, "id", _id)
    for kind in (Future, Thread):
        setattr(kind, "__hash__", numbered_hash)
