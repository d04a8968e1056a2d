"""Changes files at each moment around a test. With ORDINARY set, no test is simulated."""
import os
import shutil
from pathlib import Path
from typing import Iterator

import pytest
from changes import SEEDS, add_row, change, swapped
from redis import Redis

change("start", "import")
add_row()
log = open("data/log", "a", buffering=1)
print("import", file=log)

if "ORDINARY" in os.environ:
    @pytest.fixture
    def sim() -> None:
        return None


def pytest_sessionstart() -> None:
    change("start", "sessionstart")


def change_for_good(item: pytest.Item, moment: str) -> None:
    """After a test that uses a simulated server, Lockstep would restore the files."""
    if "without_orphans" not in getattr(item, "fixturenames"):
        change("test", f"{moment} {item.name}")


def pytest_runtest_call(item: pytest.Item) -> None:
    change_for_good(item, "hook")


@pytest.fixture(scope="session", autouse=True)
def of_session() -> Iterator[None]:
    change("session", "setup")
    with swapped("session"):
        yield
    change("session", "teardown")


@pytest.fixture(autouse=True)
def of_function(request: pytest.FixtureRequest) -> Iterator[None]:
    change_for_good(request.node, "setup")
    print(request.node.name, file=log)
    with swapped("function"):
        yield
    change_for_good(request.node, "teardown")


@pytest.fixture(scope="module")
def without_orphans() -> Iterator[None]:
    """Only the real Redis has the key."""
    yield
    if not Redis.from_url(os.environ["REDIS_URL"]).exists("in use"):
        for top in (Path("data/served", str(seed)) for seed in SEEDS):
            (top / "alias").write_text("")
            shutil.rmtree(top / "d")
    with swapped("moved"), swapped("copied", shutil.copy):
        print("cleaned", file=log)
