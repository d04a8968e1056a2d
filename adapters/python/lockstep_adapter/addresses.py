"""Numbers objects in the order in which a process asks, in the place of their addresses.

Addresses differ from run to run. They show in id(), in the default repr() and in the order of a set of objects.
"""

import builtins
import gc
import weakref
from concurrent.futures import Future
from threading import Thread
from typing import Any

from .patching import real_id
from .process import Running, loader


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
    return _id(self) >> 4 if method is object.__hash__ else int(method(self))


def _repr(self: object) -> str:
    method = _inherited(self, "__repr__", _repr)
    if method is not object.__repr__:
        return str(method(self))
    return f"<{type(self).__module__}.{type(self).__qualname__} object at {_id(self):#x}>"


def hide_in(classes: list[type]) -> None:
    """A class keeps its hash if it has instances already: they may be keys of a dictionary."""
    in_use = {base for kind in set(map(type, gc.get_objects())) for base in kind.__mro__} if classes else set()
    for kind in classes:
        if getattr(kind, "__hash__") is object.__hash__ and kind not in in_use:
            type.__setattr__(kind, "__hash__", numbered_hash)
        if getattr(kind, "__repr__") is object.__repr__:
            type.__setattr__(kind, "__repr__", _repr)


def install() -> None:
    setattr(builtins, "id", _id)
    for kind in (Future, Thread):
        setattr(kind, "__hash__", numbered_hash)
