"""Serves `lockstep confirm` as one real client: adapters/worker-protocol.md.

All calls run on the main thread, since libraries keep their tokens in thread-local data. Each is a greenlet, so that
others can go on while it waits for the event loop.
"""

import asyncio
import os
import selectors
import sys
import threading
import time
import traceback
from collections import deque
from functools import partial
from typing import Any, Callable, NoReturn

from greenlet import getcurrent, greenlet

from . import channel, guards, patching
from .api import Client
from .calls import Calls, Refusals
from .channel import Message
from .errors import describe, fail, report_background_error, report_thread_error
from .real_sockets import Network
from .runtime import Runtime

_FOREVER_MS = 100 * 365 * 24 * 3600 * 1000  # as in a simulation
_LONGEST_TURN = 0.005  # another thread may set the flag that is_lost reads


def _line(action: Message) -> str:
    is_answer = action["do"] == "return"
    words = [action["call"], action["outcome"]] if is_answer else [action["do"], action["lease"]]
    for field, clock, now in (("valid_until_us", "wall", time.time),
                              ("valid_until_monotonic_us", "monotonic", time.monotonic)):
        if action.get(field) == "forever":
            words.append("valid=forever")
        elif field in action:
            words.append(f"valid={max(0, int(action[field] / 1000 - now() * 1000))} clock={clock}")
    if "fencing_token" in action:
        words.append(f"token={action['fencing_token']}")
    if "reason" in action:
        words.append(action["reason"])
    return " ".join(map(str, words))


def _call(line: str) -> Message:
    match line.split(" ", 3):
        case ["acquire", number, _, name]:
            return {"event": "acquire", "call": number, "lock": name}
        case ["release" | "extend" as kind, number, lease]:
            return {"event": kind, "call": number, "lease": lease}
        case ["close", number]:
            return {"event": "close", "call": number}
    fail(f'unknown call "{line}": the adapter is older than Lockstep')


class _OneTurn(selectors.DefaultSelector):
    """Makes run_forever return after one turn."""

    def __init__(self) -> None:
        super().__init__()
        self.loop = asyncio.SelectorEventLoop(self)
        self.is_on = False

    def select(self, timeout: float | None = None) -> Any:
        if self.is_on:
            self.loop.stop()
            timeout = _LONGEST_TURN if timeout is None else min(timeout, _LONGEST_TURN)
        return super().select(timeout)

    def run(self) -> None:
        self.is_on = True
        self.loop.run_forever()
        self.is_on = False


class Worker(Runtime):
    def __init__(self) -> None:
        self.state = self._network = Network()
        self._turn = _OneTurn()
        self._loop = self._turn.loop
        self._scheduler = getcurrent()
        self._new: deque[Callable[[], object]] = deque()
        self._waits: dict[greenlet, Callable[[], object]] = {}
        # For each unanswered call, what other threads have reported about its lease already.
        self._early: dict[str, list[Message]] = {}
        self._reporting = threading.Lock()

    def install(self) -> None:
        self._network.install()
        asyncio.set_event_loop(self._loop)
        self._loop.set_exception_handler(
            lambda _, context: report_background_error(context["exception"]) if "exception" in context else None)
        threading.excepthook = report_thread_error

    def serve(self, setup: Callable[[Client], object], declared: Message, refusals: Refusals) -> NoReturn:
        for name, module in list(sys.modules.items()):
            guards.guard_module(name, module)
        patching.rebind_imported_names()
        ttl = os.environ["LOCKSTEP_TTL_MS"]
        ttl_ms = _FOREVER_MS if ttl == "forever" else int(float(ttl))
        client = Client(os.environ["LOCKSTEP_CLIENT"], ttl_ms / 1000, ttl_ms, self._network.nodes)
        calls = Calls(self, client, setup, refusals)

        def start() -> None:
            calls.start()
            channel.say("ready")

        self._new.append(start)
        threading.Thread(target=self._read, args=(calls,), daemon=True).start()
        try:
            while True:
                self._step(calls)
        except (SystemExit, KeyboardInterrupt) as error:
            self.crash(error)

    def _read(self, calls: Calls) -> None:
        for call in map(_call, channel.lines()):
            if call["event"] == "close":
                channel.say(f"{call['call']} yes")
            else:
                self._early[call["call"]] = []
                self._new.append(partial(calls.run, call))
                self._loop.call_soon_threadsafe(lambda: None)
        channel.exit_now(0)

    def _step(self, calls: Calls) -> None:
        calls.watch_for_losses()
        task = next((task for task, is_over in self._waits.items() if is_over()), None)
        if task is not None:
            del self._waits[task]
            task.switch()
        elif self._new:
            greenlet(self._new.popleft()).switch()
        else:
            self._turn.run()

    def act(self, action: Message) -> None:
        with self._reporting:
            if action.get("lease") in self._early:
                self._early[action["lease"]].append(action)
            else:
                for due in [action, *self._early.pop(action.get("call", ""), [])]:
                    channel.say(_line(due))

    def wait(self, is_over: Callable[[], object]) -> None:
        if not is_over():
            if getcurrent().parent is not self._scheduler:
                fail("is_lost must not wait, nor may valid_until when lease.renewed() asks for it")
            self._waits[getcurrent()] = is_over
            self._scheduler.switch()

    def start_task(self, work: Callable[[], Any]) -> "asyncio.Task[Any]":
        async def run() -> Any:
            return await work()

        return self._loop.create_task(run())

    def crash(self, error: BaseException) -> NoReturn:
        traceback.print_exception(error)
        channel.exit_now(1)

    def details(self, error: BaseException) -> Message:
        return {"reason": describe(error)}
