"""In the wheel, the program is installed in this folder."""
import os
import signal
import sys


def main() -> None:
    for ignored_by_python in signal.SIGPIPE, signal.SIGXFSZ:
        signal.signal(ignored_by_python, signal.SIG_DFL)
    program = os.path.join(os.path.dirname(__file__), "bin", "lockstep")
    os.execv(program, [program, *sys.argv[1:]])
