"""The processes' output and breakpoints. Both work in a replay, and are ignored in a search."""

import io
import logging
import os
import pdb
import sys

from .process import ApplicationProcess


def silence() -> None:
    sys.stdout = sys.stderr = open(os.devnull, "w")
    for descriptor in (1, 2):
        os.dup2(sys.stdout.fileno(), descriptor)
    sys.breakpointhook = pdb.set_trace = lambda *args, **kwargs: None


def attach(process: ApplicationProcess, terminal: list[int], stops_at_failure: bool) -> None:
    sys.stdin = io.TextIOWrapper(open(terminal[0], "rb", buffering=0, closefd=False))
    setattr(sys.stdin, "_CHUNK_SIZE", 1)  # the next line may be for another process
    sys.stdout = sys.stderr = open(terminal[1], "w", buffering=1, closefd=False)
    logging.getLogger().addHandler(logging.StreamHandler())

    def debugger() -> pdb.Pdb:
        made = pdb.Pdb(stdin=sys.stdin, stdout=sys.stdout, nosigint=True)
        made.prompt = f"(Pdb {process.name}) "
        return made

    def stop_at(error: BaseException) -> None:
        frame = sys._getframe()
        while frame.f_back and str(frame.f_globals.get("__name__")).startswith("lockstep_"):
            frame = frame.f_back
        print(f"{type(error).__name__}: {error}")
        (post_mortem := debugger()).reset()
        post_mortem.interaction(None if error.__traceback__ else frame, error.__traceback__)

    sys.breakpointhook = pdb.set_trace = lambda *args, **kwargs: debugger().set_trace(sys._getframe(1))
    if stops_at_failure:
        process.on_error = stop_at
