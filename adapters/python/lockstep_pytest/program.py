"""Finds the program `lockstep`."""
import os
import shutil
from pathlib import Path


def find_program() -> str:
    """The absolute path of LOCKSTEP_PROGRAM, else of the wheel's own program, else of the one on PATH."""
    given = os.environ.get("LOCKSTEP_PROGRAM")
    own = Path(__file__).parent.parent / "lockstep_program" / "bin" / "lockstep"
    found = shutil.which(given) if given else shutil.which(str(own)) or shutil.which("lockstep")
    if found:
        return os.path.abspath(found)
    if given:
        raise FileNotFoundError(f"LOCKSTEP_PROGRAM is {given}, which is not a program. Correct or unset it.")
    raise FileNotFoundError(
        "The program lockstep was not found. Put it on PATH, set LOCKSTEP_PROGRAM, or install the package that "
        "includes it: pip install --force-reinstall with Lockstep's manylinux wheel or git+file:///path/to/clone"
    )
