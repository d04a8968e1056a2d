"""Run with `pytest test_lock.py`. It fails, since a crash leaves the key of setnx_expire.py without an expiry."""
import shlex
import subprocess
import sys
from pathlib import Path

import pytest


def test_no_crash_shows_a_mistake_of_the_lock() -> None:
    search = "explore two-workers.json --faults crash@clients --max-faults 1 --own-only --first --require-complete 1"
    lock = shlex.join([sys.executable, "setnx_expire.py"])
    result = subprocess.run(["lockstep", *search.split(), "--lock-command", lock],
                            cwd=Path(__file__).parent, capture_output=True, text=True)
    if result.returncode != 0:
        pytest.fail(result.stdout + result.stderr, pytrace=False)
