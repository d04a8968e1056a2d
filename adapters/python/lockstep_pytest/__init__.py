"""Application tests in pytest: the types of the fixture `sim`.

pytest only collects such a test. plugin.py has Lockstep start a second pytest for it, under the adapter (child.py).
There the fixtures and the body run once, as the setup, and each simulated process is a fork of that (forks.py).

PYTEST_DONT_REWRITE
"""

from .http_recorder import HttpRecorder, Request
from .recorder import Effect, Recorder
from .simulation import Failure, NoVerdict, Result, Simulation

__all__ = ["Effect", "Failure", "HttpRecorder", "NoVerdict", "Recorder", "Request", "Result", "Simulation"]
