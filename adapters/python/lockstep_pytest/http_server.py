"""The server's end of an HTTP connection, inside the client's process. Only the recorded request leaves that."""

import http.client
import inspect
import json
import re
from functools import partial
from typing import Any

import h11
import pytest

from lockstep_adapter import errors
from lockstep_adapter.channel import Message
from lockstep_adapter.sockets import VirtualSocket

from .http_recorder import HttpRecorder, request_of
from .process import ApplicationProcess
from .recorder import decoded

# As Stripe answers.
_KEY_IN_USE = (400, {"error": {
    "type": "idempotency_error",
    "message": "Keys for idempotent requests can only be used with the same parameters they were first used with."}})


def _parameters(request: tuple[Any, ...]) -> object:
    """What must be the same under one idempotency key. A client draws a new boundary for each multipart body."""
    method, target, headers, body = request
    boundary = re.match(r'multipart/.*\bboundary="?([^";]+)', headers.get("content-type", ""), re.IGNORECASE)
    return method, target, body.replace(boundary[1].encode("latin-1"), b"") if boundary else body


def _response(result: Any) -> tuple[int, bytes, dict[str, str]]:
    if isinstance(result, int) and not isinstance(result, bool):
        result = (result, {})
    parts: tuple[Any, ...] = (*result, {}) if isinstance(result, tuple) else (200, result, {})
    status, body, given = parts[:3]
    if not isinstance(status, int) or not 200 <= status <= 599:
        raise ValueError(f"{status!r} is no status")
    if isinstance(body, (str, bytes)):
        kind = "text/plain; charset=utf-8" if isinstance(body, str) else "application/octet-stream"
    else:
        body, kind = json.dumps({} if body is None else body), "application/json"
    data = b"" if status in (204, 304) else body.encode() if isinstance(body, str) else body
    headers = {"content-type": kind, **{name.lower(): str(value) for name, value in given.items()}}
    return int(status), data, {**headers, "content-length": str(len(data))}


class HttpConnection:
    def __init__(self, process: ApplicationProcess, service: HttpRecorder, client: VirtualSocket) -> None:
        self._process = process
        self._service = service
        self._client = client
        self._parser: Any = h11.Connection(h11.SERVER)
        self._head: Any = None
        self._body = bytearray()

    def __call__(self, data: bytes) -> None:
        if data:
            self._parser.receive_data(data)
        try:
            while (event := self._parser.next_event()) not in (h11.NEED_DATA, h11.PAUSED):
                if isinstance(event, h11.Request):
                    self._head, self._body = event, bytearray()
                elif isinstance(event, h11.Data):
                    self._body += event.data
                else:
                    self._record()
        except h11.RemoteProtocolError as error:
            self._process.refuse(f"{self._service} speaks only HTTP/1.1: {error}")
        if self._parser.they_are_waiting_for_100_continue:
            self._send(h11.InformationalResponse(status_code=100, headers=list[tuple[str, str]]()))

    def _record(self) -> None:
        method, target = self._head.method.decode(), self._head.target.decode("latin-1")
        headers = {name.decode(): value.decode("latin-1") for name, value in self._head.headers}
        if "upgrade" in headers or method == "PRI":
            self._process.refuse(f"{self._service} speaks only HTTP/1.1, without WebSockets")
        parts = (method, target, headers, bytes(self._body))
        action = self._service.recorder.action(parts, {})
        key = headers.get("idempotency-key") or None
        shown_key = f" key={key}" if key else ""
        action.update(text=f"{method} {target}{shown_key} {self._body[:200].decode(errors='replace')}".strip(),
                      key=key if self._service.idempotent else None, first=True)
        self._process.request(action, lambda reply: self._process.spawn(partial(self._answer, parts, reply)))

    def _answer(self, parts: tuple[Any, ...], reply: Message) -> None:
        if reply.get("failed") and not self._service.failure_status:
            return self._client.on_closed()
        first = decoded(reply["value"])[0] if "value" in reply else parts  # with this idempotency key
        try:
            result = (self._service.failure_status if reply.get("failed") else
                      _KEY_IN_USE if _parameters(first) != _parameters(parts) else self._handle(first, reply["number"]))
        except (AssertionError, pytest.fail.Exception) as error:
            return self._process.fail(error)
        except BaseException as error:
            errors.fail(f"{errors.describe(error)}, in the handler of {self._service}")
        try:
            status, body, headers = _response(result)
            self._send(h11.Response(status_code=status, headers=list(headers.items()),
                                    reason=http.client.responses.get(status, "").encode()))
        except (AttributeError, TypeError, ValueError, h11.LocalProtocolError) as error:
            self._process.refuse(f"the handler of {self._service} must return a JSON value, a text, a status or "
                                 f"(status, body, headers): {error}")
        if "value" in reply and status in (429, 503):
            errors.fail(f"the handler of {self._service} has answered {status}, so each retry with that idempotency "
                        f"key would get it again: use the option fails={status} instead")
        text = f"{status} {body[:100].decode(errors='replace')}".removesuffix(" {}")
        self._process.actions.append({"do": "response", "call": reply["call"], "text": text,
                                      "details": f"{headers}\n{body[:20_000].decode(errors='replace')}"})
        self._send(h11.Data(data=b"" if parts[0] == "HEAD" else body), h11.EndOfMessage())
        if self._parser.our_state is not h11.DONE:
            return self._client.on_closed()
        self._parser.start_next_cycle()
        self(b"")

    def _handle(self, parts: tuple[Any, ...], number: int) -> object:
        with self._process.as_handler(self._service.recorder.name, number):
            result: Any = self._service.handler(request_of(number, *parts))
            if not inspect.iscoroutine(result):
                return result
            try:
                result.send(None)
            except StopIteration as done:
                return done.value
            self._process.refuse(f"the handler of {self._service} must not wait: give it the option `takes`")

    def _send(self, *events: object) -> None:
        self._client.on_data(b"".join(map(self._parser.send, events)))
