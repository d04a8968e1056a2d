"""Numbers objects in the order in which a process asks, in the place of their addresses.

Addresses differ from run to run. They show in id(), in the default repr() and in the order of a set of objects.
"""

import builtins
import gc
import weakref
from concurrent.futures import Future
from contextlib import suppress
from itertools import compress
from threading import Thread
from types import WrapperDescriptorType
from typing import Any, Iterator

from .patching import is_library_class, real_id
from .process import Running, loader

_KNOWN_TO_GC = 1 << 14
_bases = vars(type)["__mro__"].__get__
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


def _set_if_default(kind: type, name: str, method: object) -> bool:
    """Runs no code of a metaclass. A native one, as that of ctypes, may have its own way to set, or none."""
    if type.__getattribute__(kind, name) is vars(object)[name]:
        for setter in (vars(metaclass).get("__setattr__") for metaclass in _bases(type(kind))):
            if isinstance(setter, WrapperDescriptorType):
                with suppress(TypeError, AttributeError):
                    setter(kind, name, method)
                    return True
    return False


def hide_in_new_classes() -> None:
    objects = gc.get_objects()
    types = list(map(type, objects))
    kinds = dict(zip(addresses := list(map(real_id, types)), types))  # a class need not be hashable

    def instances(wanted: set[int]) -> Iterator[Any]:
        return compress(objects, map(wanted.__contains__, addresses))

    rehashed = set()
    for kind in instances({address for address, kind in kinds.items() if issubclass(kind, type)}):
        with suppress(Exception):  # of a metaclass
            # A protocol has no instances, and a further method would be demanded of others.
            if is_library_class(kind) and not vars(kind).get("_is_protocol"):
                _set_if_default(kind, "__repr__", _repr)
                if kind.__flags__ & _KNOWN_TO_GC and _set_if_default(kind, "__hash__", numbered_hash):
                    rehashed.add(real_id(kind))
    if in_use := {address for address, kind in kinds.items() if not rehashed.isdisjoint(map(real_id, _bases(kind)))}:
        _hashed_by_address.update({real_id(found): found for found in instances(in_use)})
    objects.clear()  # it holds its own cell, and would keep everything alive


def install() -> None:
    setattr(builtins, "id", _id)
    for kind in (Future, Thread):
        setattr(kind, "__hash__", numbered_hash)
