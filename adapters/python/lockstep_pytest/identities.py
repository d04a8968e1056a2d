"""Whether a value that an import has drawn can matter. If so, the setup must be repeated for each process."""

import ast
import gc
import linecache
import os
import re
import sys
import uuid
from contextlib import suppress
from types import CellType
from typing import Any, Iterator, NamedTuple

from lockstep_adapter.errors import is_own_file
from lockstep_adapter.patching import is_standard

# What an expression may call, if it is to have no other effect than its value.
_PURE = re.compile(r"uuid[14]|token_\w+|urandom|getpid|gethostname|getfqdn|rand\w+|getrandbits|choices?|uniform|"
                   r"str|int|hex|format|join|lower|upper|encode|decode")
# No real process imports these.
_TEST_TOOLS = re.compile(r"pytest_\w+|execnet|xdist|coverage|faker|factory|hypothesis|freezegun|testcontainers|moto")


class Draw(NamedTuple):
    """The innermost line outside the standard library."""

    module: str
    file: str
    line: int


def _constant(draw: Draw) -> str | None:
    """The name in a statement such as `BOOT_ID = uuid4().hex`, if nothing else holds its value."""
    try:
        [statement] = ast.parse(linecache.getline(draw.file, draw.line)).body  # which is not indented
    except (SyntaxError, ValueError):
        return None
    targets: Any = getattr(statement, "targets", [getattr(statement, "target", None)])
    called = [getattr(node.func, "attr", getattr(node.func, "id", "")) for node in ast.walk(statement)
              if isinstance(node, ast.Call)]
    if len(targets) != 1 or not isinstance(targets[0], ast.Name) or not all(map(_PURE.fullmatch, called)):
        return None
    names: dict[str, Any] = getattr(sys.modules.get(draw.module), "__dict__", {})
    name, alone = targets[0].id, {"": object()}
    if type(names.get(name)) not in (str, bytes, int, float, uuid.UUID):
        return None
    cells = sum(type(one) is CellType for one in gc.get_referrers(names[name]))  # left by pytest's search for fixtures
    return name if sys.getrefcount(names[name]) - cells == sys.getrefcount(alone[""]) else None


def _sources(draw: Draw) -> Iterator[str]:
    """What is imported, and what a process may still import: the project, and the package of the draw."""
    yield draw.file
    for name, module in reversed(list(sys.modules.items())):
        if not is_standard(name) and (file := str(getattr(module, "__dict__", {}).get("__file__"))).endswith(".py"):
            yield file
    for top in [os.getcwd(), *getattr(sys.modules.get(draw.module.partition(".")[0]), "__path__", ())]:
        for folder, folders, files in os.walk(top):
            folders[:] = [name for name in folders if name[0] != "." and name not in ("site-packages", "node_modules")]
            yield from (os.path.join(folder, name) for name in files if name.endswith(".py"))


def is_unused(draw: Draw) -> bool:
    if _TEST_TOOLS.fullmatch(draw.module.partition(".")[0]) and not is_own_file(draw.file):
        return True
    if not (name := _constant(draw)):
        return False
    mentions, seen = 0, set[str]()
    for source in _sources(draw):
        if (path := os.path.abspath(source)) not in seen:
            seen.add(path)
            with suppress(OSError), open(path, "rb") as file:
                if name.encode() in (text := file.read()):
                    mentions += len(re.findall(rf"\b{name}\b".encode(), text))
        if mentions > 1:
            return False
    return True
