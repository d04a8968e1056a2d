"""Seeded changes of the files under data/. As a program, it creates those files."""
import os
import random
import shutil
import sqlite3
from contextlib import closing, contextmanager, suppress
from pathlib import Path
from typing import Callable, Iterator

SEEDS = range(int(os.environ["LOCKSTEP_SEEDS"]))
AREAS = ["start", "session", "test", "process", "served"]
NAMES = ["a", "b", "d", "d/a", "d/b", "f", "f/a", "link", "link/a", "alias"]


def write(path: Path, mode: str) -> None:
    with open(path, mode) as file:
        file.write(mode)


def change_mode(path: Path, change: Callable[[int, int], None]) -> None:
    with open(path) as file:
        change(file.fileno(), os.stat(path).st_mode ^ 0o010)


OPERATIONS: list[Callable[..., object]] = [
    *(lambda one, other, mode=mode: write(one, mode) for mode in ("w", "a", "x", "r+")),
    lambda one, other: one.unlink(),
    lambda one, other: one.mkdir(),
    lambda one, other: one.chmod(one.stat().st_mode ^ 0o001),
    lambda one, other: change_mode(one, os.fchmod),
    lambda one, other: change_mode(one, os.chmod),
    lambda one, other: os.truncate(one, 2),
    lambda one, other: os.replace(one, other),
    lambda one, other: os.symlink(other.name, one),
    lambda one, other: shutil.rmtree(one),
    lambda one, other: shutil.copy(one, other),
]


def change(area: str, moment: str) -> None:
    for seed in SEEDS:
        choose, top = random.Random(f"{seed} {area} {moment}").choice, Path("data", area, str(seed))
        for _ in range(4):
            with suppress(OSError):
                choose(OPERATIONS)(top / choose(NAMES), top / choose(NAMES))


def add_row() -> None:
    with closing(sqlite3.connect("data/rows.db")) as database:
        database.executescript("CREATE TABLE IF NOT EXISTS t (n); INSERT INTO t VALUES (1)")


@contextmanager
def swapped(name: str, set_aside: Callable[[str, str], object] = os.replace) -> Iterator[None]:
    set_aside(path := f"data/{name}.ini", path + ".saved")
    Path(path).write_text("for tests")
    yield
    assert Path(path).read_text() == "for tests"
    os.replace(path + ".saved", path)


if __name__ == "__main__":
    for top in (Path("data", area, str(seed)) for area in AREAS for seed in SEEDS):
        (top / "d").mkdir(parents=True)
        (top / "link").symlink_to("d")
        (top / "alias").symlink_to("a")
        for name in ("a", "d/a"):
            (top / name).write_text(f"first {name}")
    for name in ("session", "function", "moved", "copied", "stopped"):
        Path(f"data/{name}.ini").write_text("mine")
