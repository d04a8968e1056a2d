"""The event loop: one event, all that follows from it at that instant, one answer."""

import gc
import os
import sys
import warnings
from gc import collect
from typing import Any, Callable, NoReturn

from . import addresses, channel, randomness
from .api import Client, Node
from .calls import Calls, Refusals
from .channel import Message
from .clocks import UPTIME_US
from .errors import fail
from .event_loop import start_task
from .exits import end_by
from .memory import Memory
from .process import Process, Running
from .runtime import Runtime
from .stacks import TracedProcess


class _Simulated(Runtime):
    monotonic_origin_us = UPTIME_US

    def __init__(self, process: Process) -> None:
        self.state = self._process = process

    def act(self, action: Message) -> None:
        self._process.actions.append(action)

    def wait(self, is_over: Callable[[], object]) -> None:
        Running.process.wait(is_over, None)

    def start_task(self, work: Callable[[], Any]) -> Any:
        return start_task(work)

    def crash(self, error: BaseException) -> NoReturn:
        end_by(error)


class Session:
    def __init__(self, memory: Memory, setup: Callable[[Client], object], declared: Message,
                 refusals: Refusals) -> None:
        """`declared` has the further fields of the answer to `start`."""
        self._memory = memory
        self._modules = 0
        self._setup = setup
        self._declared = declared
        self._refusals = refusals
        self._clients: dict[int, tuple[Process, Calls]] = {}

    def run(self) -> NoReturn:
        # When finalizers run must not depend on other clients, so cycles are collected between runs only.
        gc.disable()
        collect()
        addresses.hide_in_new_classes()
        self._memory.take_snapshot(self._setup, os.environ)
        gc.freeze()
        sys.unraisablehook = _report_unraisable
        for found in self._memory.heap.opaque:
            print(f"lockstep_adapter: all clients share {found!r}, whose state is out of reach")
        channel.send({"protocol": 1} if self._memory.heap.opaque else {"protocol": 1, "isolated": True})
        for event in channel.events():
            channel.send(self._reset() if event["event"] == "reset" else self._answer(event))
        channel.exit_now(0)

    def _reset(self) -> Message:
        if not self._clients:
            return {}
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # about coroutines and connections that the end of the run cut short
            for number in self._clients:
                Running.process = self._clients[number][0]
                Running.process.free()
            Running.process = Process("ended", 0, [])
            Running.process.has_ended = True
            self._clients.clear()
            collect()
            self._memory.discard_changes()
        if len(sys.modules) != self._modules:
            self._modules = len(sys.modules)
            gc.freeze()
        return {}

    def _add_client(self, event: Message) -> None:
        nodes = [Node(node["host"], node["port"]) for node in event["nodes"]]
        client = Client(event["name"], event["ttl_ms"] / 1000, event["ttl_ms"], nodes)
        kind = TracedProcess if event.get("stacks") else Process
        process = kind(client.name, event["seed"], [node.host for node in nodes])
        self._clients[event["client"]] = (process, Calls(_Simulated(process), client, self._setup, self._refusals))

    def _answer(self, event: Message) -> Message:
        kind = event["event"]
        if kind == "start":
            self._add_client(event)
        process, calls = self._clients[event["client"]]
        if process is not Running.process:
            self._memory.switch_to(process)
        process.monotonic_us = event["monotonic_us"]
        process.wall_us = event["wall_us"]
        process.disturbed |= kind in ("timer", "closed")
        answer: Message = {}

        if kind == "start":
            randomness.seed_generators()
            process.spawn(calls.start)
            answer.update(self._declared)
        elif kind in ("acquire", "release", "extend"):
            process.spawn(lambda: calls.run(event))
        elif kind in ("connected", "data", "closed"):
            deliver(process, event)
        elif kind != "timer":
            fail(f"unknown event {kind}: the adapter is older than Lockstep")
        process.resume(timers=kind == "timer")
        calls.watch_for_losses()

        answer["actions"], process.actions = process.actions, []
        if (wake_us := process.wake_us()) is not None:
            answer["wake_us"] = wake_us
        return answer


def _report_unraisable(unraisable: Any) -> None:
    if not Running.process.has_ended:
        sys.__unraisablehook__(unraisable)


def deliver(process: Process, event: Message) -> None:
    socket = process.sockets.get(event["socket"])
    if socket is None:
        return
    if event["event"] == "data":
        process.has_received = True
        socket.on_data(event["bytes"].encode("latin-1"))
    elif event["event"] == "connected":
        socket.on_connected()
    else:
        socket.on_closed()
