"""The ways in which a library ends its own process."""

import _thread
import os
import signal
from typing import Any, NoReturn

from .errors import crash_reason, refuse
from .patching import replace
from .process import Running, loader

_HARMLESS = (0, signal.SIGCHLD, signal.SIGCONT, signal.SIGURG, signal.SIGWINCH)


def end_by(error: BaseException) -> NoReturn:
    Running.process.crash(crash_reason(f"{type(error).__name__}: {error} (an uncaught exception)", error))


def _handler(number: int) -> Any:
    default = signal.default_int_handler if number == signal.SIGINT else signal.SIG_DFL
    return Running.process.storage.get((signal, number), loader.storage.get((signal, number), default))


def _set_handler(number: int, handler: object) -> Any:
    previous = _handler(number)
    Running.process.storage[signal, number] = handler
    return previous


def _raise_signal(number: int = signal.SIGINT) -> None:
    process, handler = Running.process, _handler(number)
    if handler is signal.default_int_handler:
        process.crash(crash_reason("KeyboardInterrupt (the main thread was interrupted)"))
    elif callable(handler):
        def handle() -> None:
            try:
                handler(number, None)
            except BaseException as error:
                end_by(error)

        process.spawn(handle)
    elif handler == signal.SIG_DFL and number not in _HARMLESS:
        process.crash(crash_reason(f"the process sent itself {signal.Signals(number).name}"))


def _kill(pid: int, number: int) -> None:
    if pid != Running.process.pid:
        refuse("a signal to another process is not allowed")
    _raise_signal(number)


def install() -> None:
    replace(
        os,
        _exit=lambda status: Running.process.crash(crash_reason(f"os._exit({status})")),
        abort=lambda: Running.process.crash(crash_reason("os.abort()")),
        kill=_kill,
    )
    replace(signal, signal=_set_handler, getsignal=_handler, raise_signal=_raise_signal)
    replace(_thread, interrupt_main=_raise_signal)
