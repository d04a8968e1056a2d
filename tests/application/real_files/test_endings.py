"""Each way in which an application test can end."""
import os
import subprocess
import threading
import uuid
from pathlib import Path

from changes import change

from lockstep_pytest import Simulation

WORKER = uuid.uuid4().hex


def described() -> dict[Path, object]:
    paths = [Path(top, name) for top, folders, files in os.walk("data/test") for name in folders + files]
    return {path: path.readlink() if path.is_symlink() else path.is_dir() or path.read_text() for path in paths}


def described_for_real(sim: Simulation) -> dict[Path, object]:
    with sim._child._overlay.bypassed():
        return described()


def test_repeated_setup(sim: Simulation) -> None:
    change("test", "body")
    if sim:
        seen, real = described(), described_for_real(sim)

        def work() -> None:
            change("process", "work")
            sim.redis.set("worker", WORKER)
            assert seen == real, "the repeated setup has come to other files than the first"

        sim.processes(work)
        sim.explore("", max_runs=1)


def test_refused_by_the_adapter(sim: Simulation) -> None:
    subprocess.run("true")


def test_rare_refusal_in_a_thread(sim: Simulation) -> None:
    done = threading.Event()
    threading.Thread(target=lambda: (os.system("true"), done.set())).start()
    done.wait()


def test_rare_endless_wait(sim: Simulation) -> None:
    if sim:
        threading.Event().wait()


def test_refused_by_the_program(sim: Simulation, without_orphans: None) -> None:
    """The last, since an application test ends its module's fixture at once, which shows in the order of the log."""
    if sim:
        sim.redis.execute_command("JSON.GET", "a")
