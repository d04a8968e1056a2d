"""At each moment that comes once in a session, and in each way, begins a file of results. Ordinary tests add to all."""
import logging
import os
import shutil
import sqlite3
from contextlib import closing
from pathlib import Path
from typing import Callable, Iterator

import pytest

WAYS: dict[str, Callable[[Path], object]] = {
    "open": lambda file: open(file, "w").close(),
    "handler": lambda file: logging.FileHandler(file, "w").close(),
    "pathlib": lambda file: file.write_bytes(b""),
    "descriptor": lambda file: os.close(os.open(file, os.O_WRONLY | os.O_TRUNC)),
    "truncate": lambda file: os.truncate(file, 0),
    "unlink": lambda file: (file.unlink(), file.touch(exist_ok=False)),
    "rotate": lambda file: (file.rename(file.with_suffix(".1")), file.touch()),
    "replace": lambda file: (file.with_suffix(".new").touch(), os.replace(file.with_suffix(".new"), file)),
    "rmtree": lambda file: (shutil.rmtree(file.parent), file.parent.mkdir(), file.touch()),
}


def begin(moment: str) -> None:
    for name, way in WAYS.items():
        file = Path("results", moment, name, "tests.txt")
        file.parent.mkdir(parents=True, exist_ok=True)
        file.touch()
        way(file)
        assert file.read_text() == "" and file.stat().st_size == 0
    Path(f"{moment}.db").unlink(missing_ok=True)
    with closing(sqlite3.connect(f"{moment}.db")) as database:
        database.execute("CREATE TABLE t (n)")


begin("import")


def pytest_sessionstart() -> None:
    begin("sessionstart")


def pytest_collection_finish() -> None:
    begin("collection")


@pytest.fixture(scope="session", autouse=True)
def shared() -> Iterator[None]:
    begin("fixture")
    os.makedirs("scratch", exist_ok=True)
    yield
    shutil.rmtree("scratch")
