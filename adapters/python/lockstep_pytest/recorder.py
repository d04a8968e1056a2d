"""A service outside Redis. The simulator keeps its effects, so they survive a crash."""

import base64
import io
import pickle
import re
from typing import TYPE_CHECKING, Any, NamedTuple

if TYPE_CHECKING:
    from .process import ApplicationProcess


class Effect(NamedTuple):
    args: tuple[Any, ...]
    kwargs: dict[str, Any]
    process: str
    time: float  # as of time.time()


def without_addresses(text: str) -> str:
    return re.sub(r" at 0x[0-9a-f]+", "", text)


def decoded(value: str) -> Any:
    return pickle.loads(base64.b64decode(value))


class Recorder:
    def __init__(self, process: "ApplicationProcess", name: str, error: type[BaseException] | BaseException) -> None:
        self._process = process
        self._error = error
        self.name = name

    def __repr__(self) -> str:
        return self.name

    def record(self, /, *args: object, **kwargs: object) -> int:
        """Returns the effect's number, from 1. Calls with the same `idempotency_key` count once."""
        return self._number(self._process.call(self.action(args, kwargs)))

    async def record_async(self, /, *args: object, **kwargs: object) -> int:
        return self._number(await self._process.call_async(self.action(args, kwargs)))

    @property
    def calls(self) -> list[Any]:
        """Each effect's only argument, or a tuple of its arguments, without the idempotency key."""
        calls = [(*args, *(value for name, value in kwargs.items() if name != "idempotency_key"))
                 for args, kwargs in map(decoded, self._read(log=False)["values"])]
        return [call[0] if len(call) == 1 else call for call in calls]

    @property
    def log(self) -> list[Effect]:
        reply = self._read(log=True)
        return [Effect(args, kwargs, process, time_us / 1e6) for (args, kwargs), process, time_us
                in zip(map(decoded, reply["values"]), reply["processes"], reply["times_us"])]

    def _read(self, log: bool) -> dict[str, Any]:
        if self._process.is_setup:
            self._process.refuse(f"each run has its own {self.name}: read it in a process, or under @sim.at_end")
        if (handling := self._process.handling()) and handling.recorder == self.name:
            reply = self._process.call({"do": "read", "recorder": self.name, "log": log, "earlier": True})
            return {**reply, "values": reply["values"][:handling.number - 1]}
        return self._process.call({"do": "read", "recorder": self.name, "log": log})

    def action(self, args: tuple[object, ...], kwargs: dict[str, object]) -> dict[str, Any]:
        pickler = pickle.Pickler(value := io.BytesIO())
        pickler.fast = True  # equal values get equal bytes, whichever objects they share
        try:
            pickler.dump((args, kwargs))
        except Exception as error:
            self._process.refuse(f"{self.name} records only what can be pickled, such as ids and numbers: {error}")
        text = ", ".join([*map(repr, args), *(f"{name}={value!r}" for name, value in kwargs.items())])
        key = kwargs.get("idempotency_key")
        return {"do": "record", "recorder": self.name, "value": base64.b64encode(value.getvalue()).decode(),
                "text": without_addresses(text)[:200], "details": without_addresses(text)[:20_000],
                "key": None if key in (None, "", b"") else repr(key)}

    def _number(self, reply: dict[str, Any]) -> int:
        if reply.get("failed"):
            raise self._error(f"{self.name} has failed") if isinstance(self._error, type) else self._error
        return int(reply["number"])
