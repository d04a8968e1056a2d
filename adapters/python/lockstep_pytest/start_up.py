"""What plugins, settings and imports may do until the test begins, and the errors that keep it from beginning.

The user's own pytest has run the same code without any guard.
"""

import _socket
import selectors
import socket
import subprocess
from contextlib import ExitStack
from typing import Any, Generator

import pytest

from lockstep_adapter import guards, polling
from lockstep_adapter.patching import replace

from .process import ApplicationProcess


def on_import(name: str, module: Any) -> None:
    """No socket is real here, so a plugin that blocks the network would block only the simulated servers."""
    if name == "pytest_socket":
        replace(module, **dict.fromkeys(["disable_socket", "socket_allow_hosts"], lambda *args, **kwargs: None))


def _answer_lookups() -> None:
    """A name without a port is this machine. A connection is judged when it is made."""
    def getaddrinfo(host: Any, port: Any, *args: Any, real: Any = socket.getaddrinfo, **kwargs: Any) -> Any:
        return real(host, port) if port else [
            (socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP, "", (address_of(host), 0))]

    def address_of(host: Any) -> str:
        try:
            return _socket.inet_ntoa(_socket.inet_aton(host))
        except (OSError, TypeError):
            return "127.0.0.1"

    replace(socket, getaddrinfo=getaddrinfo, gethostbyname=address_of,
            gethostbyname_ex=lambda host: (host, [], [address_of(host)]))


class _RealSelector(selectors.PollSelector):
    _selector_cls = polling.real_poll


class StartUp:
    def __init__(self, process: ApplicationProcess, is_confined: bool) -> None:
        self.error: BaseException | None = None
        self._process = process
        self._allowances = ExitStack()
        _answer_lookups()
        if is_confined:
            self._allow_programs()

    def _allow_programs(self) -> None:
        """Such as `git describe`. The kernel refuses their connections, and simulated time stands still meanwhile."""
        patch = self._allowances.enter_context(pytest.MonkeyPatch.context())
        start, wait = getattr(subprocess.Popen, "_execute_child"), getattr(subprocess.Popen, "_wait")
        patch.setattr(subprocess.Popen, "_execute_child", guards.lifted()(start))
        patch.setattr(subprocess.Popen, "_wait", lambda child, timeout: wait(child, None))
        patch.setattr(subprocess, "_PopenSelector", _RealSelector)

    def end(self) -> None:
        self._allowances.close()

    def _note_error(self) -> Generator[None, Any, None]:
        if raised := (yield).excinfo:
            self.error = self.error or raised[1]

    @pytest.hookimpl(hookwrapper=True)
    def pytest_cmdline_parse(self) -> Generator[None, Any, None]:
        yield from self._note_error()

    @pytest.hookimpl(hookwrapper=True)
    def pytest_cmdline_main(self) -> Generator[None, Any, None]:
        self._process.may_listen = True  # a plugin may start a server for the workers of xdist
        yield from self._note_error()

    def pytest_collection(self) -> None:
        self._process.may_listen = False

    def pytest_internalerror(self, excinfo: pytest.ExceptionInfo[BaseException]) -> None:
        self.error = self.error or excinfo.value

    pytest_keyboard_interrupt = pytest_internalerror
