"""The types that a lock file sees."""

from dataclasses import dataclass
from typing import Callable, NamedTuple, Protocol, TypeVar

Handle = TypeVar("Handle")


class Node(NamedTuple):
    host: str
    port: int


@dataclass(frozen=True)
class Client:
    """One simulated process. `ttl` is that of the scenario's lock, in seconds. Only `nodes` can be reached."""

    name: str
    ttl: float
    ttl_ms: int
    nodes: list[Node]


@dataclass(frozen=True)
class Lease:
    """The lock to acquire. A library that renews it by itself reports with `renewed()` and `lost()`."""

    name: str
    renewed: Callable[[], None]
    lost: Callable[[], None]


class Lock(Protocol[Handle]):
    """A client's lock. `Handle` is whatever the library needs to release it.

    Optional methods, each given the handle:
    extend: False and 0 are refusals. An object of the handle's class replaces the handle.
    valid_until: the end of the validity time, as of time.time(), or math.inf.
    fencing_token: a positive integer.
    """

    def acquire(self, lease: Lease, /) -> Handle | None:
        """None, False and 0 are refusals."""

    def release(self, handle: Handle, /) -> object:
        """False and 0 are refusals."""
