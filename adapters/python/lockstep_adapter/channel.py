"""Lines of JSON on the original standard input and output."""

import json
import os
import sys
from os import _exit
from typing import Any, Iterator, NoReturn

Message = dict[str, Any]

_input = os.dup(0)
_output = os.dup(1)
_encode = json.JSONEncoder(separators=(",", ":")).encode


def reserve_standard_streams() -> None:
    """Keeps the lock's own input and output out of the protocol."""
    with open(os.devnull, "rb") as nothing:
        os.dup2(nothing.fileno(), 0)
    os.dup2(2, 1)
    sys.stdout.flush()
    sys.stdout = sys.stderr


def is_terminal() -> bool:
    return os.isatty(_input)


def events() -> Iterator[Message]:
    with open(_input, encoding="utf-8") as lines:
        for line in lines:
            yield json.loads(line)


def send(message: Message) -> None:
    line = (_encode(message) + "\n").encode()
    try:
        while line:
            line = line[os.write(_output, line):]
    except BrokenPipeError:
        exit_now(1)


def exit_now(status: int) -> NoReturn:
    """Exits without an exception, which a library could catch."""
    sys.stderr.flush()
    _exit(status)
