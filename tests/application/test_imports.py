"""Imports behave as in Python, and are repeated only where that can matter."""
import ctypes
import os
import sys
import types
import warnings
from pathlib import Path
from typing import Callable

import pytest

from lockstep_pytest import Simulation


class Header(ctypes.Structure):
    _fields_ = [("size", ctypes.c_int)]


class Unhashable(type):
    def __eq__(cls, other: object) -> bool:
        return cls is other

    def __setattr__(cls, name: str, value: object) -> None:
        raise TypeError


def test_tracebacks_and_unusual_classes(sim: Simulation, tmp_path: Path) -> None:
    (tmp_path / "outdated_module.py").write_text("import warnings; warnings.warn('old', stacklevel=2)")
    sys.path.append(str(tmp_path))
    with warnings.catch_warnings(record=True) as warned:
        __import__("outdated_module")
    assert warned[0].filename == __file__
    Header.odd = Unhashable("Odd", (), {})()

    def worker() -> None:
        with pytest.raises(ImportError) as missing:
            __import__("json.overrides.models")
        assert missing.tb.tb_next is None
        sim.redis.set("text", repr([Header(), Header.odd]))

    sim.processes(worker)
    assert sim.explore("", max_runs=2).runs == 2


def test_lazy_imports_of_the_project(another: Callable[[], Simulation], tmp_path: Path) -> None:
    """Each module has the value that an import in its process gives, and only that process sees its effects."""
    sys.path.append(str(tmp_path))
    settings = sys.modules["lazy_settings"] = types.ModuleType("lazy_settings")
    settings.role, settings.handlers = "setup", []
    del settings
    log = os.open(tmp_path / "imports", os.O_WRONLY | os.O_APPEND | os.O_CREAT)
    values = {"plain": "1", "setting": "lazy_settings.role", "clock": "time.time()", "identity": "os.getpid()",
              "handler": "lazy_settings.handlers.append(1)"}
    for name, value in values.items():
        (tmp_path / f"lazy_{name}.py").write_text(
            f"import lazy_settings, os, time\nos.write({log}, b'{name} ')\nVALUE = {value}")

    def importer(looks_first: bool) -> None:
        import time

        import lazy_settings
        lazy_settings.role = "worker"
        sim.redis.set("handlers", len(lazy_settings.handlers) if looks_first else 0)
        assert [__import__(f"lazy_{name}").VALUE for name in values] == [1, "worker", time.time(), os.getpid(), None]

    def bystander() -> None:
        sim.redis.get("handlers")
        assert not __import__("lazy_settings").handlers

    for looks_first in (False, True):
        os.ftruncate(log, 0)
        sim = another()
        sim.processes(importer, looks_first, count=2)
        sim.processes(bystander)
        sim.explore("", max_runs=15)
        count = (tmp_path / "imports").read_text().count
        assert count("clock") > 8 and (count("plain") > 8) == looks_first  # lockstep: ignore
