"""The event loop: one event, all that follows from it at that instant, one answer."""

import gc
from typing import Callable, NoReturn

from . import channel
from .api import Client, Node
from .calls import Calls, Refusals
from .channel import Message
from .errors import fail
from .process import Process, Running, loader


class Session:
    def __init__(self, setup: Callable[[Client], object], key_prefix: str | None, refusals: Refusals) -> None:
        self._setup = setup
        self._key_prefix = key_prefix
        self._refusals = refusals
        self._clients: dict[int, tuple[Process, Calls]] = {}

    def run(self) -> NoReturn:
        # Finalizers close sockets, so cycles are collected between runs only.
        gc.collect()
        gc.freeze()
        gc.disable()
        channel.send({"protocol": 1})
        for event in channel.events():
            channel.send(self._reset() if event["event"] == "reset" else self._answer(event))
        channel.exit_now(0)

    def _reset(self) -> Message:
        while self._clients:
            Running.process = self._clients.popitem()[1][0]
            Running.process.end()
        Running.process = loader
        gc.collect()
        return {}

    def _add_client(self, event: Message) -> None:
        nodes = [Node(node["host"], node["port"]) for node in event["nodes"]]
        client = Client(event["name"], event["ttl_ms"] / 1000, event["ttl_ms"], nodes)
        process = Process(client.name, event["seed"], [node.host for node in nodes])
        self._clients[event["client"]] = (process, Calls(process, lambda: self._setup(client), self._refusals))

    def _answer(self, event: Message) -> Message:
        kind = event["event"]
        if kind == "start":
            self._add_client(event)
        process, calls = self._clients[event["client"]]
        Running.process = process
        process.monotonic_us = event["monotonic_us"]
        process.wall_us = event["wall_us"]
        process.disturbed |= kind in ("timer", "closed")
        answer: Message = {}

        if kind == "start":
            process.spawn(calls.start)
            if self._key_prefix is not None:
                answer["key_prefix"] = self._key_prefix
        elif kind in ("acquire", "release", "extend"):
            process.spawn(lambda: calls.run(event))
        elif kind in ("connected", "data", "closed"):
            _deliver(process, event)
        elif kind != "timer":
            fail(f"unknown event {kind}: the adapter is older than Lockstep")
        process.resume(timers=kind == "timer")

        answer["actions"], process.actions = process.actions, []
        if (wake_us := process.wake_us()) is not None:
            answer["wake_us"] = wake_us
        return answer


def _deliver(process: Process, event: Message) -> None:
    socket = process.sockets.get(event["socket"])
    if socket is None:
        return
    if event["event"] == "data":
        socket.on_data(event["bytes"].encode("latin-1"))
    elif event["event"] == "connected":
        socket.on_connected()
    else:
        socket.on_closed()
