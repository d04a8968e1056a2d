"""Forks the setup for each connection of Lockstep. It imports what earlier forks had to, so that later ones have it.

All processes get the installed modules. The project's own may register handlers or patch others, so only the processes
that run the same function get those, from a server of their own, and only from their second run on. Lockstep compares
that run with the first.
"""

import _socket
import gc
import json
import os
import socket
from typing import Any, Callable, NoReturn

from lockstep_adapter import addresses, channel, guards
from lockstep_adapter.channel import Message

from . import step_places
from .imports import Imports
from .journal import Journal

_ATTEMPTS_MAX = 3


def _function_of(start: Message) -> int:
    return -1 if start["role"] == "check" else int(start["group"])


def _fork() -> bool:
    with guards.lifted():
        return os.fork() == 0


class ForkServer:
    def __init__(self, imports: Imports, journal: Journal, own_imports: Journal | None,
                 before_fork: Callable[[], object], begin: Callable[[], NoReturn]) -> None:
        self._imports, self._journal, self._own_imports = imports, journal, own_imports
        self._before_fork, self._begin = before_fork, begin
        self._installed: set[str] = set()
        self._own: dict[int, dict[str, int | None]] = {}  # by function, the modules' fingerprints if all agree
        self._seeds: set[int] = set()  # of the processes that have imported those
        self._servers: dict[int, Any] = {}  # by function

    def report(self, start: Message) -> None:
        """In a fork."""
        if self._imports.repeatable or step_places.news:
            self._journal.add([_function_of(start), start["seed"], self._imports.repeatable, step_places.news])
            step_places.news.clear()
            self._imports.repeatable.clear()

    def serve(self, accept: Callable[[], int]) -> NoReturn:
        step_places.classify_modules()
        while True:
            try:
                connection = accept()
            except (OSError, IndexError):
                channel.exit_now(0)
            self._catch_up()
            if server := self._own_imports and self._own and self._server_for(connection):
                with guards.lifted():
                    socket.send_fds(server, [b" "], [connection])
            else:
                self._imports.repeatable.clear()
                step_places.news.clear()
                self._before_fork()
                if _fork():
                    channel.move_to(connection)
                    self._begin()
            os.close(connection)

    def _catch_up(self) -> None:
        names = []
        for function, seed, modules, wrappers in self._journal.news():
            step_places.wrappers.update(wrappers)
            for name, fingerprint in modules:
                if fingerprint is None:
                    names.append(name)
                else:
                    self._seeds.add(seed)
                    if self._own.setdefault(function, {}).setdefault(name, fingerprint) != fingerprint:
                        self._own[function][name] = None
        if not self._installed.issuperset(names):
            self._installed.update(names)
            self._preload(names)

    def _preload(self, names: list[str]) -> None:
        self._imports.repeatable.clear()
        self._imports.preload(names, self._installed)
        addresses.hide_in_new_classes()
        step_places.classify_modules()
        gc.freeze()

    def _server_for(self, connection: int) -> Any:
        with guards.lifted():
            peer = _socket.socket(fileno=connection)
        try:
            start = json.loads(peer.recv(65536, _socket.MSG_PEEK).partition(b"\n")[0])
        except (OSError, ValueError):
            return None
        finally:
            peer.detach()
        if (function := _function_of(start)) not in self._servers and function in self._own and (
                start["seed"] in self._seeds):
            self._servers[function] = self._start_server(self._own[function], connection)
        return self._servers.get(function)

    def _start_server(self, fingerprints: dict[str, int | None], connection: int) -> Any:
        """An import cannot be undone. If a module comes out differently, a new server tries without it."""
        names = [name for name, fingerprint in fingerprints.items() if fingerprint is not None]
        for _ in range(_ATTEMPTS_MAX):
            if not names:
                break
            with guards.lifted():
                ours, theirs = _socket.socketpair(_socket.AF_UNIX, _socket.SOCK_SEQPACKET)
            if _fork():
                for end in [ours, *(server for server in self._servers.values() if server)]:
                    end.close()
                os.close(connection)
                self._serve_function(theirs, {name: fingerprints[name] for name in names})
            theirs.close()
            agree = ours.recv(len(names))
            if agree and all(agree) and self._own_imports:
                self._own_imports.add(names)
                return ours
            ours.close()
            names = [name for name, agrees in zip(names, agree) if agrees]
        return None

    def _serve_function(self, parent: Any, fingerprints: dict[str, int | None]) -> NoReturn:
        self._own_imports = None
        channel.move_to(os.open(os.devnull, os.O_RDWR))  # a refusal ends only this server
        setattr(self._imports.process, "wait", lambda *args: channel.exit_now(0))
        self._preload(list(fingerprints))
        delattr(self._imports.process, "wait")
        found = dict(self._imports.repeatable)
        parent.send(bytes(found.get(name) == wanted for name, wanted in fingerprints.items()))
        self.serve(lambda: socket.recv_fds(parent, 1, 1)[1][0])
