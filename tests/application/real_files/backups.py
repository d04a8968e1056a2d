"""Fixtures that set files aside in seeded ways, and restore them. Each seed is at another step when they stop."""
import os
import random
import shutil
import signal
import subprocess
import tempfile
from contextlib import ExitStack
from itertools import islice
from pathlib import Path
from typing import Any, Callable, Iterator

import pytest

IS_ORDINARY = "ORDINARY" in os.environ

if IS_ORDINARY:
    @pytest.fixture
    def sim() -> None:
        return None


def copy(source: Path, target: Path) -> object:
    return shutil.copytree(source, target, symlinks=True) if source.is_dir() else shutil.copy2(source, target)


def remove(path: Path) -> object:
    return shutil.rmtree(path) if path.is_dir() and not path.is_symlink() else path.unlink()


def steps(top: Path, choose: Callable[..., Any], folders: list[Path]) -> Iterator[object]:
    path, backup = top / choose(["file", "folder"]), choose([top, *folders]) / f"{top.name}.saved"
    if (way := choose(["move", "copy", "memory", "append"])) == "append":
        content = (path := top / "file").read_text()
        for _ in range(3):
            with open(path, "a") as file:
                file.write("for tests")
            yield None
        yield path.write_text(content)
        return
    if way == "memory":
        content = (path := top / "folder/a").read_text()
        with open(path, choose(["w", "r+", "a", "a+"])) as file:
            file.truncate(0)
        yield None
        yield path.unlink()
        yield path.write_text(content)
        return
    yield shutil.move(path, backup) if way == "move" else copy(path, backup)
    yield way == "move" or remove(path)
    yield choose([path.touch, lambda: (path / "a").mkdir(parents=True), lambda: path.symlink_to(backup.absolute())])()
    yield remove(path)
    yield shutil.move(backup, path)


def set_aside(seed: str, folder: Path, stop: Callable[[], object], is_in_setup: bool = False) -> Iterator[None]:
    choose = random.Random(seed).choice
    with ExitStack() as stack:
        places = [None, *filter(os.path.isdir, ["/dev/shm"])] if seed != "killed" else []  # with another device
        folders = [Path(stack.enter_context(tempfile.TemporaryDirectory(dir=place))) for place in places]
        plans = [steps(top, choose, [folder, *folders]) for top in sorted(Path("data").iterdir())]
        for plan in plans:
            list(islice(plan, choose(range(1, 6))))
        if is_in_setup:
            stop()
        yield
        stop()
        for plan in plans:
            list(plan)


STOPS: dict[str, Callable[[], object]] = {
    "teardown": lambda: subprocess.run("true"),
    "rare_setup": lambda: subprocess.run("true"),
    "rare_error": lambda: IS_ORDINARY or os.remove("written by a process"),
    "killed": lambda: IS_ORDINARY or signal.pidfd_send_signal(os.open("/proc/self", os.O_RDONLY), signal.SIGKILL),
}


@pytest.fixture(scope="module", params=STOPS)
def stopped(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    yield from set_aside(request.param, tmp_path_factory.mktemp("saved"), STOPS[request.param],
                         request.param == "rare_setup")


@pytest.fixture
def served(sim: Any, tmp_path: Path) -> Iterator[None]:
    """After a simulated reply, it restores a whole folder, and deletes a file that it has put back."""
    copy(Path("data/0"), tmp_path / "saved")
    os.remove("data/0/file")
    shutil.move("data/1/folder", tmp_path)
    yield
    is_in_use = IS_ORDINARY or sim.redis.exists("in use")
    shutil.rmtree("data/0")
    copy(tmp_path / "saved", Path("data/0"))
    shutil.move(tmp_path / "folder", "data/1")
    if not is_in_use:
        os.remove("data/1/folder/a")


def test_refused_body(sim: Any, served: None, tmp_path: Path) -> None:
    shutil.move("data/2", tmp_path)
    for name in ("shared.log", "removed.log") if sim else ():
        with open(name, "a") as log, sim._child._overlay.bypassed(), open(name, "a") as of_another:
            print("of the test", file=log)
            print("of another program", file=of_another)
    Path("removed.log").unlink()
    subprocess.run("true")
    shutil.move(tmp_path / "2", "data")


@pytest.fixture(scope="class")
def cache(tmp_path_factory: pytest.TempPathFactory) -> Iterator[dict[str, bool]]:
    """It asks no server itself."""
    choose, folder, replies = random.Random(0).choice, tmp_path_factory.mktemp("saved"), dict[str, bool]()
    paths = {top / choose(["file", "folder"]): folder / top.name for top in sorted(Path("data").iterdir())}
    for path, backup in paths.items():
        choose([shutil.move, copy, lambda *_: os.utime(path), lambda *_: None])(path, backup)
    yield replies
    for path, backup in paths.items():
        if not replies["in use"]:
            remove(path if path.exists() else backup)
        elif not path.exists():
            shutil.move(backup, path)


def test_cached_reply(sim: Any, cache: dict[str, bool]) -> None:
    cache["in use"] = IS_ORDINARY or sim.redis.exists("in use")


def test_stopped(sim: Any, stopped: None) -> None:
    """It needs no search."""
