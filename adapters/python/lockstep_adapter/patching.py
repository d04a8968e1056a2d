"""Replaces functions of the standard library, also where a module has already imported them by name."""

import sys

_replaced: dict[int, tuple[object, object]] = {}


def replace(owner: object, **replacements: object) -> None:
    for name, replacement in replacements.items():
        if hasattr(owner, name):
            original = getattr(owner, name)
            _replaced[id(original)] = (original, replacement)
            setattr(owner, name, replacement)


def rebind_imported_names() -> None:
    for name, module in list(sys.modules.items()):
        if name.startswith(("lockstep_adapter", "importlib", "_")) and name != "__main__":
            continue
        names = getattr(module, "__dict__", {})
        for key, value in list(names.items()):
            if id(value) in _replaced:
                names[key] = _replaced[id(value)][1]
