"""Reads and writes the contents of each kind of mutable object in place, without running the library's code."""

import gc
import marshal
from _random import Random
from collections import OrderedDict, deque
from contextlib import suppress
from functools import cache
from operator import is_
from types import CellType, MemberDescriptorType
from typing import Any, Iterable, Iterator

from .patching import real_id


def _identical(left: Any, right: Any) -> bool:
    return len(left) == len(right) and all(map(is_, left, right))


class Region:
    """The contents of one object. `initial` is what every client starts with.

    When the contents change, so do the referents of `probes` or the items of `keys`. Without probes, only read() tells.
    """

    keys: Iterable[object] = ()

    def __init__(self, target: Any, *probes: object) -> None:
        self.target = target
        self.probes = probes
        self.initial = self.read()

    def read(self) -> Any:
        raise NotImplementedError

    def write(self, contents: Any) -> None:
        raise NotImplementedError

    def is_initial(self, contents: Any) -> bool:
        return _identical(contents, self.initial)

    def children(self) -> Iterable[object]:
        return list(self.initial)

    def update(self, contents: Any, earlier: Any) -> Any:
        """Adds to a client's contents what an import has changed since the initial contents were `earlier`."""
        return contents


class Items(Region):
    def __init__(self, target: Any, kind: Any) -> None:
        self._kind = kind
        super().__init__(target, target)

    def read(self) -> Any:
        return list(self._kind.__iter__(self.target))

    def write(self, contents: Any) -> None:
        self._kind.clear(self.target)
        self._kind.extend(self.target, contents)


class Members(Items):
    def write(self, contents: Any) -> None:
        set.clear(self.target)
        set.update(self.target, contents)

    def is_initial(self, contents: Any) -> bool:
        return set(map(real_id, contents)) == set(map(real_id, self.initial))


class Table(Region):
    """A dictionary, or the attributes of a module or an instance."""

    def __init__(self, target: Any, *owner: object) -> None:
        self._kind: Any = OrderedDict if issubclass(type(target), OrderedDict) else dict
        super().__init__(target, target, *owner)

    def read(self) -> Any:
        return self.target.copy() if type(self.target) is dict else dict(self._kind.items(self.target))

    def write(self, contents: Any) -> None:
        if not _identical(self._kind.keys(self.target), contents):
            self._kind.clear(self.target)
        if self._kind is dict:
            return dict.update(self.target, contents)
        for key, value in contents.items():
            self._kind.__setitem__(self.target, key, value)

    def is_initial(self, contents: Any) -> bool:
        return _identical(contents.values(), self.initial.values()) and _identical(contents, self.initial)

    def children(self) -> Iterable[object]:
        return [*self.initial, *self.initial.values()]

    def update(self, contents: Any, earlier: Any) -> Any:
        return contents | {key: value for key, value in self.initial.items() if earlier.get(key, self) is not value}


class ClassAttributes(Table):
    def __init__(self, owner: type) -> None:
        self._owner = owner
        super().__init__(gc.get_referents(vars(owner))[0])

    def write(self, contents: Any) -> None:
        # Through the class, because the interpreter caches attribute lookups.
        for name in self.target.keys() - contents.keys():
            type.__delattr__(self._owner, name)
        for name, value in contents.items():
            if self.target.get(name, self) is not value:
                type.__setattr__(self._owner, name, value)


class Slots(Region):
    """The `__slots__` of an instance, or a variable of a closure."""

    _UNSET = object()

    def __init__(self, target: object, slots: list[Any]) -> None:
        self._slots = slots
        super().__init__(target, target)

    def read(self) -> Any:
        contents = []
        for slot in self._slots:
            try:
                contents.append(slot.__get__(self.target))
            except (AttributeError, ValueError):
                contents.append(self._UNSET)
        return contents

    def write(self, contents: Any) -> None:
        for slot, value in zip(self._slots, contents):
            if value is not self._UNSET:
                slot.__set__(self.target, value)
            else:
                with suppress(AttributeError):
                    slot.__delete__(self.target)


class Bytes(Region):
    def read(self) -> Any:
        return bytes(self.target)

    def write(self, contents: Any) -> None:
        self.target[:] = contents

    def is_initial(self, contents: Any) -> bool:
        return bool(contents == self.initial)

    def children(self) -> Iterable[object]:
        return ()


class RandomState(Bytes):
    def read(self) -> Any:
        return marshal.dumps(Random.getstate(self.target), 2)

    def write(self, contents: Any) -> None:
        Random.setstate(self.target, marshal.loads(contents))


@cache
def _slots_of(kind: type) -> list[Any]:
    if kind is CellType:
        return [vars(CellType)["cell_contents"]]
    return [slot for base in kind.__mro__ if "__slots__" in vars(base)
            for slot in vars(base).values() if type(slot) is MemberDescriptorType]


def regions_of(target: Any) -> Iterator[Region]:
    kind: Any = type(target)
    if issubclass(kind, type):
        yield ClassAttributes(target)
        return
    if issubclass(kind, dict):
        table = Table(target)
        table.keys = dict.keys(target)  # the garbage collector does not list keys that are strings
        yield table
    elif issubclass(kind, (list, deque)):
        yield Items(target, list if issubclass(kind, list) else deque)
    elif issubclass(kind, set):
        yield Members(target, set)
    elif issubclass(kind, bytearray):
        yield Bytes(target)
    elif issubclass(kind, Random):
        yield RandomState(target)
    if slots := _slots_of(kind):
        yield Slots(target, slots)
    if kind.__dictoffset__:
        with suppress(AttributeError):
            attributes = object.__getattribute__(target, "__dict__")
            if type(attributes) is dict:
                # An instance may hold the values of its dictionary.
                is_inline = kind.__dictoffset__ < 0
                yield Table(attributes, target) if is_inline else Table(attributes)
