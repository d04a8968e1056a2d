"""Replaces functions of the standard library, also where a module has already imported them by name."""

import sys

real_id = id

_HEAP_TYPE, _IMMUTABLE_TYPE = 1 << 9, 1 << 8
# Importing distutils may bring in all of setuptools, which is larger than any client library.
_TOOLS = ("lockstep_adapter", "lockstep_pytest", "_pytest", "pluggy", "greenlet", "setuptools", "pkg_resources")
_replaced: dict[int, tuple[object, object]] = {}


def is_standard(module: object) -> bool:
    """Whether the module of this name belongs to the interpreter or its tools, and so to no client."""
    package = str(module).partition(".")[0]
    return package in sys.stdlib_module_names or package in _TOOLS


def is_library_class(kind: type) -> bool:
    return kind.__flags__ & (_HEAP_TYPE | _IMMUTABLE_TYPE) == _HEAP_TYPE and not is_standard(kind.__module__)


def replace(owner: object, **replacements: object) -> None:
    for name, replacement in replacements.items():
        if hasattr(owner, name):
            original = getattr(owner, name)
            _replaced[real_id(original)] = (original, replacement)
            setattr(owner, name, replacement)


def rebind_imported_names() -> None:
    for name, module in list(sys.modules.items()):
        if name.startswith(("lockstep_adapter", "importlib", "_")) and name != "__main__":
            continue
        names = getattr(module, "__dict__", {})
        for key, value in list(names.items()):
            if real_id(value) in _replaced:
                names[key] = _replaced[real_id(value)][1]
