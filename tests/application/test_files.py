"""Each process has files of its own."""
import bz2
import ctypes
import fcntl
import io
import logging.handlers
import os
import posix
import random
import shutil
import tempfile
from contextlib import suppress
from pathlib import Path
from typing import Callable

import pytest

from lockstep_pytest import NoVerdict, Simulation

Another = Callable[[], Simulation]
NAMES = ["a", "b", "d", "d/a", "d/e", "d/e/a", "f", "f/a", "link", "link/a"]


def write(path: Path, mode: str) -> object:
    with open(path, mode) as file:
        return file.write(mode), file.tell(), file.name == str(path)


OPERATIONS: list[Callable[[Path, Path], object]] = [
    *(lambda one, other, mode=mode: write(one, mode) for mode in ("w", "a", "x", "r+", "a+")),
    lambda one, other: one.read_text(),
    lambda one, other: (one.exists(), one.is_dir(), one.is_symlink(), one.is_file() and one.stat().st_size),
    lambda one, other: one.touch(),
    lambda one, other: one.unlink(),
    lambda one, other: one.mkdir(),
    lambda one, other: one.rmdir(),
    lambda one, other: os.makedirs(one, exist_ok=True),
    lambda one, other: os.truncate(one, 2),
    lambda one, other: sorted(os.listdir(bytes(one))),
    lambda one, other: sorted(path.name for path in one.glob("*")),
    lambda one, other: os.replace(one, other),
    lambda one, other: os.symlink(other, one),
    lambda one, other: shutil.rmtree(one),
    lambda one, other: bool(shutil.copy2(one, other)),
]


def content(top: Path) -> object:
    paths = sorted(Path(folder, name) for folder, folders, files in os.walk(top) for name in folders + files)
    return [(str(path.relative_to(top)), path.is_file() and path.read_text()) for path in paths]


def planted(top: Path) -> Path:
    (top / "d/e").mkdir(parents=True)
    (top / "link").symlink_to(top / "d")
    for name in ("a", "d/a", "d/e/a"):
        (top / name).write_text(f"first {name}")
    return top


def outcomes(top: Path, seed: int) -> list[object]:
    choose, results = random.Random(seed).choice, []
    for _ in range(25):
        operation, one, other = choose(OPERATIONS), choose(NAMES), choose(NAMES)
        try:
            result = operation(top / one, top / other)
        except OSError as error:
            result = type(error)
        results.append((operation.__code__.co_firstlineno, one, other, result))
    return [*results, content(top)]


def test_random_operations_equal_those_on_real_files(sim: Simulation, tmp_path: Path) -> None:
    seeds = range(10 * int(os.environ.get("LOCKSTEP_SEEDS", 10)))
    with sim._child._overlay.bypassed():
        real = [outcomes(planted(tmp_path / f"real{seed}"), seed) for seed in seeds]
    tops = [planted(tmp_path / str(seed)) for seed in seeds]
    assert real == [outcomes(planted(tmp_path / f"setup{seed}"), seed) for seed in seeds]
    before = content(tmp_path)

    def worker() -> None:
        for seed in seeds:
            for found, expected in zip(outcomes(tops[seed], seed), real[seed]):
                assert found == expected, f"seed {seed}: {found} {expected}"
            sim.redis.incr("n")

    sim.processes(worker)
    sim.explore("", max_runs=1)
    assert content(tmp_path) == before  # lockstep: ignore


def test_logs_and_temporary_files(sim: Simulation, tmp_path: Path) -> None:
    log = logging.getLogger("worker")
    log.addHandler(logging.handlers.WatchedFileHandler(tmp_path / "open.log"))
    log.error("setup")
    inherited = open(tmp_path / "open.log")

    def worker() -> None:
        assert inherited.read() == "setup\n"
        os.makedirs(tmp_path / "logs", exist_ok=True)
        log.addHandler(logging.handlers.RotatingFileHandler(tmp_path / "logs/new.log", maxBytes=9))
        write(tmp_path / "logs/plain.log", "a")
        (tmp_path / "scratch").write_text(str(os.getpid()))
        bz2.open(tmp_path / "packed", "w").close()
        with tempfile.TemporaryDirectory() as folder, tempfile.NamedTemporaryFile() as file, \
                tempfile.NamedTemporaryFile(dir=tmp_path), tempfile.TemporaryFile():
            Path(folder, "part").touch()
            assert ctypes.CDLL(None).access(file.name.encode(), os.R_OK) == 0
            log.error(sim.redis.sadd("names", file.name))
        assert (tmp_path / "scratch").read_text() == str(os.getpid()) and not os.path.exists(folder)
        (tmp_path / "cache").exists() or (tmp_path / "cache").touch()  # lockstep: ignore

    sim.processes(worker, count=2)
    with pytest.raises(NoVerdict, match="open.log, which the test has opened for reading too"):
        sim.explore("")
    inherited.close()
    inherited = open(shutil.copy(tmp_path / "open.log", tmp_path / "input"))
    sim.explore("", max_runs=5)
    assert content(tmp_path) == [("input", "setup\n"), ("open.log", "setup\n")]  # lockstep: ignore


def test_file_between_processes(another: Another, tmp_path: Path) -> None:
    def lock(path: Path) -> None:
        with open(path, "w") as file:
            fcntl.flock(file, fcntl.LOCK_EX)

    ledger = open(tmp_path / "ledger", "a", buffering=1)
    for send, receive in [
        (Path.touch, Path.exists),
        (Path.mkdir, Path.exists),
        (Path.touch, lambda path: list(path.parent.iterdir())),
        (lambda path: write(path, "x"), lambda path: write(path, "x")),
        (lambda path: os.rename(tempfile.mkstemp()[1], path), Path.read_text),
        (lambda path: print(file=ledger), lambda path: Path(ledger.name).read_text()),
        (lambda path: os.remove(ledger.name), lambda path: os.remove(ledger.name)),
        (lambda path: write(path, "a"), lambda path: (write(path, "w"), path.read_text())),
        (lock, lock),
    ]:
        for reader in ("receiver", "the final check"):
            sim = another()
            sim.processes(lambda: (sim.redis.incr("n"), send(tmp_path / "file")), name="sender")
            declare = sim.at_end if reader != "receiver" else lambda act: sim.processes(act, name="receiver")
            declare(lambda: (sim.redis.get("n"), receive(tmp_path / "file")))
            with pytest.raises(NoVerdict, match=rf"sender \w+ .*, and {reader} [a-z ]+ it at \S*test_files.py:\d+|"
                                                r"receiver locks"):
                sim.explore("", max_runs=2)

    sim = another()
    sim.processes(lambda: ((tmp_path / "done").exists(), (tmp_path / "done").touch(), sim.redis.incr("n"),
                           sim.redis.incr("n")), restart=True)
    with pytest.raises(NoVerdict, match="after a restart it looks for it"):
        sim.explore("crash")


def test_folder_as_a_claim(sim: Simulation, tmp_path: Path) -> None:
    def report() -> None:
        with suppress(FileExistsError):
            os.mkdir(tmp_path / "report")
            sim.redis.incr("sent")

    sim.processes(report, count=2)
    sim.at_end(lambda: sim.redis.get("sent") == "1")
    with pytest.raises(NoVerdict, match=r"each create the folder \S*report"):
        sim.explore("")


def test_only_reader_of_a_file(sim: Simulation, tmp_path: Path) -> None:
    (upload := tmp_path / "upload").write_text("a")
    sim.processes(lambda: (sim.redis.rpush("rows", upload.read_text()), upload.unlink()), restart=True)
    assert sim.explore("pause", max_runs=12).runs == 12


def test_new_pipe(sim: Simulation, tmp_path: Path) -> None:
    sim.processes(lambda: (sim.redis.incr("n"), os.mkfifo(tmp_path / "pipe")))
    with pytest.raises(NoVerdict, match="the pipe .* cannot be simulated"):
        sim.explore("", max_runs=1)
    assert not os.listdir(tmp_path)  # lockstep: ignore


def test_each_function_of_os_is_handled_or_refused(sim: Simulation, another: Another, tmp_path: Path) -> None:
    """By their documentation, while the adapter goes by their signatures."""
    untouched = {name for name, value in vars(posix).items() if type(value) is type(len)
                 and getattr(os, name, None) is value and "path" in (value.__doc__ or "")}
    assert untouched <= {"fspath", "fpathconf", "execv", "execve", "posix_spawn", "posix_spawnp"}
    sim.processes(os.chroot, tmp_path / "missing")
    with pytest.raises(NoVerdict, match="not simulated"):
        sim.explore("", max_runs=1)

    (path := tmp_path / "mail").touch()
    (second := another()).processes(lambda: (second.redis.incr("n"), path.write_text("sent")))
    second.at_end(lambda: io.FileIO(path).close())
    with pytest.raises(NoVerdict, match="reads"):
        second.explore("", max_runs=1)
