"""Installs the pinned packages, once for each set of pins, and says how to run a test with them."""
import hashlib
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

from cases import Search

CORPUS = Path(__file__).resolve().parent
SOURCE = CORPUS.parent.parent
PIP_INSTALL = ["-m", "pip", "install", "--quiet", "--disable-pip-version-check", "--no-deps"]

Command = tuple[list[str], dict[str, str]]  # with its further environment variables


def prepare(search: Search, folder: Path, packages: Path) -> Command:
    """Puts the test into the empty folder in which the command is to run."""
    test = Path(shutil.copy(CORPUS / search.file, folder))
    return (_pytest if test.suffix == ".py" else _node_test)(search, test, packages)


def _installed(folder: Path, install: Callable[[Path], object]) -> Path:
    if not (folder / "installed").exists():
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)
        install(folder)
        (folder / "installed").touch()
    return folder


def _digest(file: Path) -> str:
    return hashlib.sha256(file.read_bytes()).hexdigest()[:12]


def _pytest(search: Search, test: Path, packages: Path) -> Command:
    requirements = CORPUS / "python/requirements.txt"

    def install_requirements(folder: Path) -> None:
        subprocess.check_call([sys.executable, "-m", "venv", folder])
        subprocess.check_call([folder / "bin/python", *PIP_INSTALL, "-r", requirements])

    python = _installed(packages / f"python-{_digest(requirements)}", install_requirements) / "bin/python"
    release = _installed(packages / f"{search.package}-{search.version}/site-packages",
                         lambda folder: subprocess.check_call(
                             [python, *PIP_INSTALL, "--target", folder, f"{search.package}=={search.version}"]))
    (test.parent / "pytest.ini").write_text("[pytest]\n")
    if search.is_reversed:
        shutil.copy(CORPUS / "python/reversed_processes.py", test.parent / "conftest.py")
    return ([str(python), "-m", "pytest", "-p", "lockstep_pytest.plugin", test.name],
            {"PYTHONPATH": f"{release}:{SOURCE / 'adapters/python'}"})


def _node_test(search: Search, test: Path, packages: Path) -> Command:
    def install(folder: Path) -> None:
        for name in ("package.json", "package-lock.json", ".npmrc"):
            shutil.copy(CORPUS / "node" / name, folder)
        subprocess.check_call(["npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error"],
                              cwd=folder)

    project = _installed(packages / f"node-{_digest(CORPUS / 'node/package-lock.json')}", install)
    adapter = project / "node_modules/lockstep-adapter"
    adapter.unlink(missing_ok=True)
    adapter.symlink_to(SOURCE / "adapters/node")
    shutil.copy(project / "package.json", test.parent)
    (test.parent / "node_modules").symlink_to(project / "node_modules")
    return ["node", "--test", test.name], {"RELEASE": f"{search.package}-{search.version}",
                                           "REVERSED": "1" if search.is_reversed else ""}
