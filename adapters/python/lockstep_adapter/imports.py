"""Runs each import outside any client, so that the first client to need a module does not differ from later ones."""

import functools
import sys
from types import ModuleType
from typing import Any

from . import addresses, guards
from .memory import Memory
from .patching import is_standard, replace
from .process import Running, loader


def adjust(name: str, module: ModuleType) -> None:
    if name == "importlib.metadata":
        # redis-py searches the disk for its own version whenever it creates a connection.
        replace(module, version=functools.cache(module.version))
    guards.guard_module(name, module)


def install(memory: Memory) -> None:
    bootstrap: Any = sys.modules["_frozen_importlib"]
    real_import = bootstrap._find_and_load_unlocked
    depth = 0

    def find_and_load(name: str, *arguments: object) -> ModuleType:
        nonlocal depth
        process, modules = Running.process, len(sys.modules)
        if process is not loader:
            memory.switch_to(loader)
            loader.random.seed(f"{loader.seed} {name}")
        depth += 1
        try:
            module: ModuleType = real_import(name, *arguments)
            adjust(name, module)
            return module
        finally:
            depth -= 1
            if depth == 0 and any(not is_standard(new) for new in list(sys.modules)[modules:]):
                addresses.hide_in_new_classes()
            if process is not loader:
                if len(sys.modules) != modules:
                    memory.take_snapshot()
                memory.switch_to(process)

    bootstrap._find_and_load_unlocked = find_and_load
    for name, module in list(sys.modules.items()):
        adjust(name, module)
