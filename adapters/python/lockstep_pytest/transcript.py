"""Runs a function of the setup in a fork, and records its requests, so that other setups need only send those again.

Either way the servers get the same bytes at the same simulated times, and the setup's memory stays as it was. So a test
is the same whether it has made the recording or has found it.
"""

import json
import os
import traceback
from typing import Any, Callable, NoReturn, TypedDict

import pytest

from lockstep_adapter import channel, errors, guards, randomness
from lockstep_adapter.channel import Message
from lockstep_adapter.sockets import VirtualSocket

from .process import ApplicationProcess

_ERROR = b"\0VERROR\0"  # in an ErrorResponse of PostgreSQL
_HANDED_BACK = ("actions", "monotonic_us", "wall_us", "sockets_opened")


class Transcript(TypedDict):
    actions: list[tuple[int, Message]]  # with their times
    end_us: int
    errors: int


def record(process: ApplicationProcess, function: Callable[[], object]) -> Transcript | None:
    """None if it cannot be sent again: the function has used a recorder, or a connection that it has not opened."""
    reading, writing = os.pipe()
    with guards.lifted():
        fork = os.fork()
    if fork == 0:
        _record_in_fork(process, function, writing)
    os.close(writing)
    with open(reading) as pipe:
        text = pipe.read()
    os.waitpid(fork, 0)
    if not text:  # it has died, or has reported an error itself
        channel.exit_now(1)
    outcome = json.loads(text)
    vars(process).update(outcome["process"])
    for number, received in outcome["unread"]:
        process.sockets[number]._received = received.encode("latin-1")
    for number in process.sockets.keys() - dict(outcome["unread"]).keys():
        process.sockets[number].on_closed()
    if outcome["refusal"]:
        errors.fail(outcome["refusal"])
    if outcome["error"]:
        pytest.fail(outcome["error"], pytrace=False)
    transcript: Transcript | None = outcome["transcript"]
    return transcript


def _record_in_fork(process: ApplicationProcess, function: Callable[[], object], pipe: int) -> NoReturn:
    """It speaks with Lockstep in the setup's place, and leaves the answer to its last event to the setup."""
    transcript = Transcript(actions=[], end_us=0, errors=0)
    inherited, earlier_actions, error = process.sockets_opened, list(process.actions), ""

    def note_actions() -> None:
        transcript["actions"] += [(process.monotonic_us, action) for action in process.actions[len(earlier_actions):]]
        earlier_actions.clear()

    def on_data(socket: VirtualSocket, data: bytes, real: Any = VirtualSocket.on_data) -> None:
        transcript["errors"] += data.count(_ERROR)
        real(socket, data)

    setattr(VirtualSocket, "on_data", on_data)
    process.after_event = note_actions
    process.park_threads()
    process.abort.arm()
    process.seed = ~process.seed & 0xFFFFFFFF  # or the setup would draw the same UUIDs again
    process.random.seed(process.seed)
    randomness.seed_generators()
    try:
        function()
    except BaseException:
        error = traceback.format_exc()
    for number, socket in list(process.sockets.items()):
        if number > inherited:
            socket.shutdown()
    note_actions()
    transcript["end_us"] = process.monotonic_us
    is_repeatable = all(action.get("socket", 0) > inherited for _, action in transcript["actions"])
    with open(pipe, "w") as file:
        json.dump({"transcript": transcript if is_repeatable else None, "error": error, "refusal": process.abort.reason,
                   "process": {name: getattr(process, name) for name in _HANDED_BACK},
                   "unread": [(number, one._received.decode("latin-1")) for number, one in process.sockets.items()]},
                  file)
    channel.exit_now(0)


def send_again(process: ApplicationProcess, transcript: Transcript) -> bool:
    """Returns whether PostgreSQL has accepted it as it did before. Needs: it was recorded at this simulated time."""
    def wait_until(time_us: int) -> None:
        process.wait(lambda: process.monotonic_us >= time_us, (time_us - process.monotonic_us) / 1e6)

    sockets: dict[int, VirtualSocket] = {}
    for time_us, action in transcript["actions"]:
        wait_until(time_us)
        if action["do"] == "connect":
            socket = sockets[action["socket"]] = VirtualSocket()
            process.sockets[socket._id] = socket
        process.actions.append({**action, "socket": sockets[action["socket"]]._id})
        if action["do"] == "close":
            process.sockets.pop(sockets[action["socket"]]._id, None)
    wait_until(transcript["end_us"])
    return sum(socket._received.count(_ERROR) for socket in sockets.values()) == transcript["errors"]
