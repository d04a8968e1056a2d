import asyncio
import json
import time
import urllib.request
import uuid

import aiohttp
import httpx
import pytest
import requests

from lockstep_pytest import Failure, NoVerdict

URL = "https://api.example/charges"


async def with_async_httpx(url):
    async with httpx.AsyncClient() as client:
        return [(await client.post(url, json=[1])).json() for _ in range(2)][-1]


async def with_aiohttp(url):
    async with aiohttp.ClientSession() as session, session.post(url, json=[1]) as response:
        return await response.json()


CLIENTS = [
    lambda url: requests.post(url, data=iter([b"[", b"1]"])).json(),
    lambda url: httpx.post(url, json=[1]).json(),
    lambda url: json.load(urllib.request.urlopen(url, b"[1]")),
    lambda url: asyncio.run(with_async_httpx(url)),
    lambda url: asyncio.run(with_aiohttp(url)),
]


def test_clients(sim):
    api = sim.http("api.example", lambda request: [request.method, request.path, request.query, request.json])

    def worker():
        for post in CLIENTS:
            for url in URL, "http://api.example:8080/charges":
                assert post(url + "?a=b") == ["POST", "/charges", {"a": "b"}, [1]]

    sim.processes(worker)
    sim.at_end(lambda: len(api.calls) == 12)
    assert sim.explore("", max_runs=2).runs == 2


def test_handler_and_idempotency(sim):
    def handle(request):
        body = {"id": str(uuid.uuid4()), "earlier": len(api.calls), "sent": request.json}
        return 201, body, {"X-Key": request.headers["Idempotency-Key"]}

    api, careless = sim.http("api.example", handle, idempotent=True, takes=2), sim.http("careless.example")

    def worker():
        start = time.time()
        one, two, again = (requests.post(URL, json=key, headers={"Idempotency-Key": key}) for key in "aba")
        assert (two.status_code, two.headers["x-key"], two.json()["earlier"]) == (201, "b", 1)
        assert one.json() == again.json() and one.json()["id"] != two.json()["id"]
        with pytest.raises(requests.Timeout):
            requests.post(URL, headers={"Idempotency-Key": "c"}, timeout=1)
        assert time.time() - start == pytest.approx(7, abs=0.1)
        for _ in range(2):
            requests.post("https://careless.example", headers={"Idempotency-Key": "a"})
            requests.post(URL, headers={"Idempotency-Key": ""})
        for method, url, body in [("PUT", URL, "a"), ("POST", URL + "/1", "a"), ("POST", URL, "other")]:
            refusal = requests.request(method, url, json=body, headers={"Idempotency-Key": "a"})
            assert (refusal.status_code, refusal.json()["error"]["type"]) == (400, "idempotency_error")

    sim.processes(worker)
    sim.at_end(lambda: (len(api.calls), len(careless.log)) == (5, 2))
    assert sim.explore("", max_runs=2).runs == 2


def test_upload_is_retried_with_a_new_boundary(sim):
    api = sim.http("files.example", idempotent=True)

    def worker():
        assert [requests.post("https://files.example", files={"a": text}, headers={"Idempotency-Key": "a"}).status_code
                for text in ("one", "one", "two")] == [200, 200, 400]

    sim.processes(worker)
    sim.at_end(lambda: len(api.calls) == 1)
    sim.explore("", max_runs=1)


def test_retry_after_a_failure(another):
    def worker(url, error):
        try:
            requests.post(url).raise_for_status()
        except error:
            requests.post(url)

    for host, fails, error in [("a.example", True, requests.ConnectionError), ("b.example", 503, requests.HTTPError),
                               ("c.example", False, requests.ConnectionError)]:
        sim = another()
        api = sim.http(host, fails=fails)
        sim.processes(worker, f"https://{host}/pay", error)
        sim.at_end(lambda: len(api.calls) == 1)
        with pytest.raises(Failure, match=r"(?s)takes effect, but reports a failure.*test_http.py.*pay\) -> 200"):
            sim.explore("" if fails else "disconnect")


def test_no_verdict(another):
    seen = []
    for host, handler, asked, message in [
        ("a.example", lambda request: 200, "other.example", "other.example:443 cannot be simulated"),
        ("b.example", lambda request: seen.append(1), "b.example", "has changed `seen`"),
        ("c.example", lambda request: sim.redis.incr("n"), "c.example", "no effects of its own"),
        ("d.example", lambda request: object(), "d.example", "must return a JSON value"),
        ("e.example", lambda request: request.typo, "e.example", "in the handler of e.example"),
    ]:
        sim = another()
        sim.http(host, handler)
        sim.processes(requests.get, f"https://{asked}")
        with pytest.raises(NoVerdict, match=message):
            sim.explore("")
