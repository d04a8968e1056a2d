"""Lines on the original standard input and output: JSON in a simulation, words in a worker."""

import json
import os
import sys
from os import _exit
from typing import Any, Iterator, NoReturn

Message = dict[str, Any]

IS_WORKER = bool(os.environ.get("LOCKSTEP_WORKER"))
IS_APPLICATION = "LOCKSTEP_PYTEST" in os.environ

_input = os.dup(0)
_output = os.dup(1)
_folder = os.getcwd()
_encode = json.JSONEncoder(separators=(",", ":"), check_circular=False).encode
_decode = json.JSONDecoder().raw_decode
_unsent = bytearray()


def reserve_standard_streams() -> None:
    """Keeps the lock's own input and output out of the protocol."""
    with open(os.devnull, "rb") as nothing:
        os.dup2(nothing.fileno(), 0)
    os.dup2(2, 1)
    sys.stdout.flush()
    sys.stdout = sys.stderr


def move_to(descriptor: int) -> None:
    """In a fork, which speaks on a connection of its own."""
    os.dup2(descriptor, _input)
    os.dup2(descriptor, _output)
    _unsent.clear()


def is_terminal() -> bool:
    return os.isatty(_input)


def events() -> Iterator[Message]:
    return (_decode(line)[0] for line in lines())


def lines() -> Iterator[str]:
    """Answers to events that arrived together leave together."""
    rest = b""
    while True:
        _flush()
        if not (block := os.read(_input, 65536)):
            return
        *complete, rest = (rest + block).split(b"\n")
        for line in complete:
            yield line.decode()


def send(message: Message) -> None:
    _unsent.extend((_encode(message) + "\n").encode())


def say(text: str) -> None:
    """Writes a worker's line at once, from any thread: a pipe does not interleave short writes."""
    try:
        os.write(_output, " ".join(text.split())[:1000].encode(errors="replace") + b"\n")
    except BrokenPipeError:
        _exit(1)


def _flush() -> None:
    try:
        while _unsent:
            del _unsent[:os.write(_output, _unsent)]
    except BrokenPipeError:
        _exit(1)


def hand_over(command: list[str]) -> NoReturn:
    """Becomes another program, which speaks the protocol instead."""
    os.dup2(_input, 0)
    os.dup2(_output, 1)
    sys.stderr.flush()
    os.chdir(_folder)
    os.execv(command[0], command)


def exit_now(status: int) -> NoReturn:
    """Exits without an exception, which a library could catch."""
    sys.stderr.flush()
    _flush()
    _exit(status)
