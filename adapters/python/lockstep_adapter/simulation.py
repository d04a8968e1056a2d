"""Takes over the process for a simulation: its clocks, randomness, threads and sockets."""

import os
import sys
from typing import Callable, NoReturn

from . import (addresses, channel, clocks, event_loop, exits, guards, imports, logs, machine, native_state, patching,
               polling, randomness, sockets, threads, waiting)
from .api import Client
from .calls import Refusals
from .memory import Memory
from .process import IMPORT_AS
from .session import Session

_memory = Memory()


def install() -> None:
    for module in (clocks, randomness, addresses, native_state, waiting, threads, sockets, polling, event_loop, exits,
                   logs, machine, guards):
        module.install()
    if not channel.IS_APPLICATION:  # whose processes are forks
        imports.install(_memory)
    patching.rebind_imported_names()


def serve(setup: Callable[[Client], object], declared: channel.Message, refusals: Refusals) -> NoReturn:
    if randomness.drawn_at_import and not IMPORT_AS:
        print(f"lockstep_adapter: {randomness.drawn_at_import[0]}an import draws an identity, so each client gets an "
              "interpreter of its own, which is slower")
        relay = os.path.join(os.path.dirname(__file__), "relay.py")
        with guards.lifted():
            channel.hand_over([sys.executable, "-I", relay, sys.executable, *sys.orig_argv[1:]])
    Session(_memory, setup, declared, refusals).run()
