"""An HTTP service as a recorder of its requests."""

import json
from dataclasses import dataclass, field
from typing import Any, Callable
from urllib.parse import parse_qsl

from .recorder import Effect, Recorder


class _Headers(dict[str, str]):
    def __getitem__(self, name: str) -> str:
        return super().__getitem__(name.lower())

    def __contains__(self, name: object) -> bool:
        return super().__contains__(str(name).lower())

    def get(self, name: str, default: Any = None) -> Any:
        return super().get(name.lower(), default)


@dataclass(frozen=True)
class Request:
    method: str
    path: str
    query: dict[str, str] = field(repr=False)
    headers: dict[str, str] = field(repr=False)
    body: bytes
    number: int = field(repr=False, compare=False)  # from 1

    @property
    def json(self) -> Any:
        return json.loads(self.body) if self.body else None

    @property
    def form(self) -> dict[str, str]:
        return dict(parse_qsl(self.body.decode(), keep_blank_values=True))


def request_of(number: int, method: str, target: str, headers: dict[str, str], body: bytes) -> Request:
    path, _, query = target.partition("?")
    return Request(method, path, dict(parse_qsl(query, keep_blank_values=True)), _Headers(headers), body, number)


class HttpRecorder:
    def __init__(self, recorder: Recorder, handler: Callable[[Request], object],
                 failure_status: int | None, idempotent: bool) -> None:
        self.recorder = recorder
        self.handler = handler
        self.failure_status = failure_status
        self.idempotent = idempotent

    def __repr__(self) -> str:
        return self.recorder.name

    @property
    def calls(self) -> list[Request]:
        """In its handler, only the earlier ones."""
        return [request_of(number, *call) for number, call in enumerate(self.recorder.calls, 1)]

    @property
    def log(self) -> list[Effect]:
        return [effect._replace(args=(request_of(number, *effect.args),))
                for number, effect in enumerate(self.recorder.log, 1)]
