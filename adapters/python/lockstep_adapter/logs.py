"""Keeps logging from slowing a search or reporting what happens after a client's end."""

import logging
import os

from .patching import replace
from .process import Running

_real_handle = logging.Logger.handle


def _handle(self: logging.Logger, record: logging.LogRecord) -> None:
    if not Running.process.has_ended:
        _real_handle(self, record)


def install() -> None:
    replace(logging.Logger, handle=_handle)
    if "LOCKSTEP_LOCK_OUTPUT" not in os.environ:
        # Libraries log a traceback for each failed request, and formatting one takes as long as a run.
        setattr(logging, "lastResort", logging.NullHandler())
