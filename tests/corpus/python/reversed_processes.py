"""A plugin with which each test declares its processes in the opposite order."""
from typing import Any

from lockstep_pytest import Simulation


def _declare_first(sim: Simulation, *args: Any, real: Any = Simulation.processes, **options: Any) -> None:
    real(sim, *args, **options)
    sim._functions.insert(0, sim._functions.pop())
    sim._groups.insert(0, sim._groups.pop())


setattr(Simulation, "processes", _declare_first)
