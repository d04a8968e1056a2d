"""Has Lockstep start child.py for one test."""

import fcntl
import json
import os
import shlex
import subprocess
import sys
import tempfile
from contextlib import ExitStack, suppress
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple, Sequence

import pytest

from . import originals
from .program import find_program
from .simulation import REDIS_URL
from .warning import warn

# For native_sockets.py. By a descriptor, since LD_PRELOAD cannot hold a path with a space.
_PRELOAD = ('if [ "$LOCKSTEP_SOCKETS" ]; then '
            'exec 9<"$LOCKSTEP_SOCKETS"; export LD_PRELOAD="$LD_PRELOAD /proc/self/fd/9"; fi; ')
_CLEAN_UP_SECONDS = 10


class Launched(NamedTuple):
    answer: list[Any]  # pytest's reports, or without a test the names of the file's tests
    results: list[dict[str, Any]]
    error: str
    warnings: list[dict[str, str]] = []


def saved_test(path: str) -> str:
    try:
        return str(json.loads(Path(path).read_bytes())["test"])
    except (OSError, ValueError, LookupError, TypeError) as error:
        raise pytest.UsageError(f"{path} is no saved failure of Lockstep: {error}") from None


def _temporary_folder(stack: ExitStack) -> tuple[Path, int]:
    """If pytest is killed, a shell removes the folder, once no process has the returned descriptor any more.

    It stays if it has the originals of files that nobody has restored.
    """
    lifeline = stack.enter_context(ExitStack())
    folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="lockstep-"))
    remover = lifeline.enter_context(subprocess.Popen(
        ["/bin/sh", "-c", 'read -r _; [ -d "$0/$1/files" ] || command -p rm -rf -- "$0"', folder, originals.FOLDER],
        stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True))
    lifeline.callback(remover.kill)
    assert remover.stdin
    return Path(folder), remover.stdin.fileno()


@cache
def _session_folder(config: pytest.Config) -> Path:
    config.add_cleanup((stack := ExitStack()).close)
    return _temporary_folder(stack)[0]


def _output_of(program: subprocess.Popen[bytes]) -> bytes:
    """After Ctrl-C or a timeout, the test gets time for its finalizers."""
    with program:
        try:
            return program.communicate()[0]
        except BaseException:
            try:
                program.terminate()
                with suppress(subprocess.TimeoutExpired):
                    program.wait(_CLEAN_UP_SECONDS)
            finally:
                program.kill()
            raise


def launch(config: pytest.Config, file: Path, test: str, replay: str | None, shared_fixtures: Sequence[str] = (),
           is_repeated: bool = False) -> Launched:
    """`shared_fixtures` also run in this pytest. `is_repeated`: the test has run already."""
    try:
        command = [find_program(), "application"]
    except FileNotFoundError as error:
        return Launched([], [], str(error))
    command += [f"--replay={replay}"] if replay else []
    command += ["--confirm"] if config.option.lockstep_confirm else []
    command += [f"--jobs={config.option.lockstep_jobs}"] if config.option.lockstep_jobs else []
    start = f"import sys; sys.path[0] = {str(Path(__file__).parent.parent)!r}; from lockstep_pytest.child import main"
    command.append(_PRELOAD + shlex.join(["exec", sys.executable, "-c", start + "; main()"]))
    here = config.invocation_params.dir
    with ExitStack() as stack:
        folder, lifeline = _temporary_folder(stack)
        terminal = []
        if replay:
            if capture := config.pluginmanager.get_plugin("capturemanager"):
                capture.suspend_global_capture(in_=True)
            print(flush=True)
            terminal = [fcntl.fcntl(descriptor, fcntl.F_DUPFD, 64) for descriptor in (0, 1)]
            for descriptor in terminal:
                stack.callback(os.close, descriptor)
        order = {"arguments": list(map(str, config.invocation_params.args)), "path": list(map(str, sys.path)),
                 "file": os.path.relpath(file, here), "test": test, "folder": str(folder), "terminal": terminal,
                 "replayed": replay and saved_test(replay), "pdb": config.getoption("usepdb", False),
                 "shared_fixtures": shared_fixtures, "is_repeated": is_repeated,
                 "has_coverage": bool(config.getoption("cov_source", None)),
                 "session_folder": str(_session_folder(config)), "reuse_db": config.getoption("reuse_db", False),
                 "create_db": config.getoption("create_db", False)}
        environment = {name: value for name, value in os.environ.items() if not name.startswith("PYTEST_XDIST")}
        environment.update(LOCKSTEP_PYTEST=json.dumps(order), PYTHONHASHSEED="0", REDIS_URL=REDIS_URL)
        # Outside the terminal's session, a debugger in any process may read from it.
        done = subprocess.Popen(command, cwd=here, env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                pass_fds=[lifeline, *terminal], start_new_session=bool(replay))
        try:
            results = [json.loads(line) for line in _output_of(done).splitlines()]
        finally:  # if the test's process has died before it could do so
            (left := originals.Originals(str(folder))).load()
            if restored := left.restore():
                warn(config, f"{order['file']}::{test}", f"{file}:1", restored)
        warnings = [warning for result in results for warning in result.get("warnings", ())]
        if (warned := folder / "0.warnings").exists():
            warnings += map(json.loads, warned.read_text().splitlines())
        if (saved := folder / "0.json").exists():
            return Launched(json.loads(saved.read_text()), results, "", warnings)
    if results and results[-1]["outcome"] == "error":
        return Launched([], results, results[-1]["report"], warnings)
    return Launched([], results, f"{command[0]} application has ended with status {done.returncode}", warnings)
