from typing import Callable

import pytest

from lockstep_pytest import Simulation


@pytest.fixture
def another(sim: Simulation) -> Callable[[], Simulation]:
    """Gives a `sim` without processes, so that several searches share one start of pytest and initdb."""
    def another() -> Simulation:
        sim._child.declare()
        return Simulation(sim._child)

    return another
