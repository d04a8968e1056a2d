"""Runs each import outside any client, so that the first client to need a module does not differ from later ones."""

import functools
import sys
from types import ModuleType
from typing import Any, Callable, TypeVar

from . import addresses, event_loop, guards
from .memory import Memory
from .patching import is_standard, replace
from .process import Running, loader

Function = TypeVar("Function", bound=Callable[..., Any])


def part_of_importlib(function: Function) -> Function:
    """Python leaves the frames of this file name out of an import's traceback, and of a warning's `stacklevel`."""
    function.__code__ = function.__code__.replace(co_filename="<frozen importlib._bootstrap>")
    return function


def adjust(name: str, module: ModuleType) -> None:
    if name == "importlib.metadata":
        # redis-py searches the disk for its own version whenever it creates a connection.
        replace(module, version=functools.cache(module.version))
    if name == "uvloop":  # which would use real sockets and clocks
        replace(module, Loop=event_loop.Loop)
    guards.guard_module(name, module)


def intercept(around: Callable[[str, Callable[[], Any]], Any]) -> None:
    """Calls `around` with the name of each new module and a function that imports it.

    No public hook surrounds every import: pytest's finder goes first in sys.meta_path, and importlib.import_module
    bypasses __import__.
    """
    bootstrap: Any = sys.modules["_frozen_importlib"]
    real = bootstrap._find_and_load_unlocked

    @part_of_importlib
    def load(name: str, *args: object, **kwargs: object) -> Any:
        if (module := real(name, *args, **kwargs)) is not None:
            adjust(name, module)
        return module

    bootstrap._find_and_load_unlocked = part_of_importlib(lambda name, *args, **kwargs: around(
        name, functools.partial(load, name, *args, **kwargs)))
    for name, module in list(sys.modules.items()):
        adjust(name, module)


def install(memory: Memory) -> None:
    depth = 0

    @part_of_importlib
    def as_loader(name: str, load: Callable[[], Any]) -> Any:
        nonlocal depth
        process, modules = Running.process, len(sys.modules)
        if process is not loader:
            memory.switch_to(loader)
            loader.random.seed(f"{loader.seed} {name}")
        depth += 1
        try:
            return load()
        finally:
            depth -= 1
            if depth == 0 and any(not is_standard(new) for new in list(sys.modules)[modules:]):
                addresses.hide_in_new_classes()
            if process is not loader:
                if len(sys.modules) != modules:
                    memory.take_snapshot()
                memory.switch_to(process)

    intercept(as_loader)
