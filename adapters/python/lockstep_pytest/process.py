"""The one simulated process of this interpreter: the setup, or in a fork one of the test's processes."""

import asyncio
import math
import signal
import sys
import traceback
import zlib
from contextlib import contextmanager
from itertools import chain
from typing import Any, Callable, Iterator, NamedTuple, NoReturn

from greenlet import getcurrent, greenlet

from lockstep_adapter import channel, errors, randomness
from lockstep_adapter.channel import Message
from lockstep_adapter.process import MAIN_THREAD, Process
from lockstep_adapter.session import deliver
from lockstep_adapter.sockets import VirtualSocket, is_postgres

from . import loops, places
from .abort import Abort
from .step_places import outwards, step_place


class Handling(NamedTuple):
    """A call of an HTTP handler."""

    recorder: str
    number: int
    identity: Process


class ApplicationProcess(Process):
    def __init__(self) -> None:
        super().__init__("setup", 0, [])
        self.role = "setup"  # or "process", or "check"
        self.requests = 0
        self.has_used_server = False
        self.abort = Abort()
        self.main: Any = None  # the greenlet or coroutine of its function
        self.main_thread: greenlet | None = None
        self.last_actions: list[Message] = []  # sent just before its end
        self.on_check: Callable[[], object] = lambda: None
        self.after_event: Callable[[], object] = lambda: None
        self.after_run: Callable[[], object] = lambda: None
        self.on_draw_in_setup: Callable[[], object] = lambda: None
        self.on_error: Callable[[BaseException], object] = lambda error: None
        self.on_connect: Callable[[str], object] = lambda server: None  # also if that is then refused
        self.http_servers: dict[tuple[str, int | None], Callable[[VirtualSocket], Callable[[bytes], None]]] = {}
        self.inherited_loops: list[Any] = []  # of its inherited connections to PostgreSQL
        self._handlings: dict[greenlet, Handling] = {}
        self._events = channel.events()
        self._calls: dict[int, Callable[[Message], object]] = {}
        self._alarm_us, self._interval_us = math.inf, 0.0
        self._has_stopped_threads = False
        self._parked_tasks: list[Callable[[], object]] = []
        self._parked_waits: dict[greenlet, Any] = {}

    @property
    def is_setup(self) -> bool:
        return self.role == "setup"

    def serve(self) -> NoReturn:
        channel.send({"protocol": 1, "isolated": True})
        while True:
            event = self._next_event()
            kind = event["event"]
            if kind in ("connected", "data", "closed"):
                deliver(self, event)
            elif kind in ("recorded", "records", "explored"):
                self._calls.pop(event.get("call") or max(self._calls))(event)
            elif kind == "check":
                self._become("check", "check", event["seed"])
                self._has_stopped_threads = True
                self.on_check()
            elif kind == "stuck":
                frames = self._main_frames()
                self.actions.append({"do": "fail", "at": places.innermost(frames),
                                     "traceback": places.stack_text(frames)})
            elif kind == "abort":
                self.has_ended = False
                self.abort.request("the test was stopped")
            if kind != "reset":
                self.resume(timers=kind == "timer")
            while self.abort.interrupt_test():
                self.resume(timers=False)
            self.after_event()
            cleans_up = {"cleans_up": True} if self.is_setup and self.abort.is_armed() else {}
            channel.send({"actions": self.actions, **self._timer(), **cleans_up})
            self.actions = []

    def _next_event(self) -> Message:
        if not (event := next(self._events, None)):
            self.after_run()
            channel.exit_now(0)
        self.monotonic_us, self.wall_us = event.get("monotonic_us", 0), event.get("wall_us", 0)
        return event

    def _timer(self) -> Message:
        if (wake_us := self.wake_us()) is None:
            return {}
        task = next(task for task, (_, deadline_us) in self._waits.items() if deadline_us == wake_us)
        place = places.own_place(task.gr_frame)
        if not place and task is self.main_thread:  # in its event loop
            place = places.innermost(places.awaiting(self.main))
        return {"wake_us": wake_us, "wake_at": place}

    def _main_frames(self) -> list[Any]:
        """Or those of a thread that keeps the process alive."""
        stacks = [list(traceback.walk_stack(task.gr_frame))[::-1]
                  for task in sorted(self._waits, key=lambda task: task is not self.main)]
        return next(filter(places.innermost, [list(places.awaiting(self.main)), *stacks]), stacks[0] if stacks else [])

    def park_threads(self) -> None:
        """Those that the setup has started run on in each process, and not here."""
        self._parked_tasks += self._new
        self._parked_waits |= self._waits
        self._new.clear()
        self._waits.clear()

    def _postgres_sockets(self) -> list[VirtualSocket]:
        return [one for one in self.sockets.values() if is_postgres(one.getpeername())]

    def let_pools_connect(self) -> None:
        """No fork would get a reply that is under way."""
        for _ in range(10):
            if (self._new or self._waits) and self._postgres_sockets():
                requests = self.requests
                self.wait(lambda: False, 0.005)
                if requests == self.requests:
                    return

    def begin_as_fork(self) -> Message:
        """Returns the event `start`."""
        self._events = channel.events()
        event = self._next_event()
        self._become(event["role"], event["name"], event["seed"])
        if event["role"] == "process":
            self._unpark_threads()
        return event

    def _unpark_threads(self) -> None:
        self._new += self._parked_tasks
        self._waits |= self._parked_waits
        self._parked_tasks, self._parked_waits = [], {}

    def _become(self, role: str, name: str, seed: int) -> None:
        """A new process with this memory, and without threads."""
        self.role, self.has_ended, self.actions, self._alarm_us = role, False, [], math.inf
        self.name, self.seed = name, seed
        self.pid = 2 + self.seed % 4194300
        self.random.seed(self.seed)
        randomness.seed_generators()
        self.inherited_loops = [one.loop for one in self._postgres_sockets() if one.loop]
        self.park_threads()

    def call(self, action: Message) -> Message:
        replies: list[Message] = []
        self.request(action, replies.append)
        self.wait(lambda: replies, None)
        return replies[0]

    async def call_async(self, action: Message) -> Message:
        loop = asyncio.get_running_loop()
        reply: asyncio.Future[Message] = loop.create_future()

        def settle(event: Message) -> None:
            if not reply.done():
                reply.set_result(event)

        self.request(action, lambda event: loop.is_closed() or loop.call_soon_threadsafe(settle, event))
        return await reply

    def request(self, action: Message, on_reply: Callable[[Message], object]) -> None:
        self.actions.append({**action, **self.origin(action["do"]), "call": self.requests})
        self._calls[self.requests] = on_reply

    def end(self, action: Message) -> None:
        if not self.has_ended:
            self.actions += [*self.last_actions, action]
            self.has_ended = True

    def fail(self, error: BaseException, frames: places.Frames | None = None) -> None:
        if not self.has_ended:
            errors.refuse_if_unsimulated(error)
            if self.inherited_loops:
                loops.refuse_if_on_other_loop(error)
            self.on_error(error)
            self.end(places.failure(error, frames))

    def halt(self) -> NoReturn:
        """The current task never runs again, not even a `finally` block."""
        self.storage[getcurrent()] = None
        while True:
            getcurrent().parent.switch()

    refuse = staticmethod(errors.refuse)

    def set_alarm(self, seconds: float, interval: float = 0) -> tuple[float, float]:
        before = (max(0, self._alarm_us - self.monotonic_us) if self._alarm_us < math.inf else 0, self._interval_us)
        self._alarm_us = self.monotonic_us + round(seconds * 1e6) if seconds > 0 else math.inf
        self._interval_us = interval * 1e6
        return before[0] / 1e6, before[1] / 1e6

    @contextmanager
    def as_handler(self, recorder: str, number: int) -> Iterator[None]:
        """With random numbers of its own, so that a repeated request gets the same response in any process."""
        identity = Process(recorder, zlib.crc32(f"{recorder} {number}".encode()), [])
        self._handlings[getcurrent()] = Handling(recorder, number, identity)
        yield
        del self._handlings[getcurrent()]

    def handling(self) -> Handling | None:
        return self._handlings.get(getcurrent())

    def _http_server(self, host: object, port: Any) -> Any:
        name = str(host).lower().rstrip(".")
        if str(port) not in ("6379", "5432"):
            return self.http_servers.get((name, port)) or self.http_servers.get((name, None))

    # What the adapter asks of a process

    def wait(self, is_over: Callable[[], object], seconds: float | None) -> bool:
        """SIGALRM interrupts the main thread."""
        end_us = math.inf if seconds is None else self.monotonic_us + seconds * 1e6
        while self.thread == MAIN_THREAD and self._alarm_us < end_us:
            if self._alarm_us > self.monotonic_us:
                super().wait(is_over, (self._alarm_us - self.monotonic_us) / 1e6)
                if self._alarm_us > self.monotonic_us:
                    return True
            self.set_alarm(self._interval_us / 1e6, self._interval_us / 1e6)
            if callable(handler := signal.getsignal(signal.SIGALRM)):
                handler(signal.SIGALRM, sys._getframe())
            else:
                signal.raise_signal(signal.SIGALRM)
            seconds = None if seconds is None else (end_us - self.monotonic_us) / 1e6
        return super().wait(is_over, seconds)

    def check_address(self, host: object, port: object, address: str) -> None:
        self.on_connect("PostgreSQL" if str(port) == "5432" or is_postgres(address) else
                        "Redis" if str(port) == "6379" else address)
        if str(port) not in ("6379", "5432") and not is_postgres(address) and not self._http_server(host, port):
            advice = f'. If it is HTTP, add sim.http("{host}")' if host else ""
            self.refuse(f"a connection to {address} cannot be simulated. {errors.REDIS_ONLY}{advice}")

    def need_other_threads(self) -> None:
        """The setup or the final check may use a pool whose own threads connect."""
        if not (self._new or self._waits or self._has_stopped_threads):
            self._unpark_threads()

    def local_server(self, client: VirtualSocket) -> Callable[[bytes], None] | None:
        accept = self._http_server(*client.getpeername())
        return accept(client) if accept else None

    def identity(self) -> Process:
        if not self.imports and (handling := self.handling()):
            return handling.identity
        if self.is_setup and not self.imports:
            self.on_draw_in_setup()
        drawn: Process = self.imports[-1].identity() if self.imports else self
        return drawn

    def origin(self, action: str = "write") -> Message:
        """A task without code of the user's counts as part of the one that has created it."""
        if action != "read" and (handling := self.handling()):
            self.refuse(f"the handler of {handling.recorder} would crash and pause with its caller, so it can have no "
                        "effects of its own: compute the response from the request and the recorder's `calls`")
        self.requests += 1
        self.has_used_server |= action != "explore"
        task = asyncio.current_task() if asyncio._get_running_loop() else None
        outermost = task and getattr(task.get_coro(), "cr_frame", None)
        frames = outwards(sys._getframe(2), outermost and outermost.f_back)
        if (waiting := getcurrent().parent) and waiting.parent:  # as under SQLAlchemy's asyncio
            frames = chain(frames, outwards(waiting.gr_frame, outermost and outermost.f_back))
        place = step_place(frames, may_be_library=action == "write")
        if not place and hasattr(task, "origin"):
            return dict(getattr(task, "origin"))
        return {"at": place, "thread": zlib.crc32(task.get_name().encode()) if task else self.thread - MAIN_THREAD}

    def report_task_error(self, error: BaseException) -> None:
        self.fail(error)

    def crash(self, reason: str) -> NoReturn:
        if reason.endswith(": os._exit(0)"):
            self.end({"do": "exit"})
        self.fail(SystemExit(reason), places.callers())
        self.halt()
