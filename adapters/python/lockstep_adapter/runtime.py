"""What the calls of a lock need from their process, be it simulated or real."""

from abc import ABC, abstractmethod
from asyncio import Task
from typing import Any, Callable, NoReturn, Protocol

from .channel import Message


class State(Protocol):
    disturbed: bool  # whether a fault can explain an exception
    has_received: bool
    has_ended: bool


class Runtime(ABC):
    state: State
    monotonic_origin_us = 0

    @abstractmethod
    def act(self, action: Message) -> None:
        """Reports an action of adapters/lock-protocol.md."""

    @abstractmethod
    def wait(self, is_over: Callable[[], object]) -> None:
        """Blocks the current call. Other calls and the event loop go on."""

    @abstractmethod
    def start_task(self, work: Callable[[], Any]) -> "Task[Any]":
        """Runs the work on the client's event loop."""

    @abstractmethod
    def crash(self, error: BaseException) -> NoReturn:
        """Ends the process, as an uncaught exception does."""

    def details(self, error: BaseException) -> Message:
        """Further fields for the outcome "unknown"."""
        return {}

    def complete(self, result: Any) -> Any:
        """Blocks until the result of an `async def` is there. Any other result is complete."""
        if not hasattr(type(result), "__await__"):
            return result
        task = self.start_task(lambda: result)
        self.wait(task.done)
        return task.result()
