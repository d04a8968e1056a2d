"""Correct code does what it does outside Lockstep. What cannot be simulated is no failure of the application."""
import asyncio
import atexit
import ctypes.util
import datetime
import functools
import gc
import itertools
import os
import select
import socket
import threading
import time
import weakref
from typing import Protocol, runtime_checkable

import pytest

from lockstep_pytest import Failure, NoVerdict


@runtime_checkable
class HasItems(Protocol):
    def items(self): ...


class Cycle:
    def __init__(self):
        self.me = self


def test_standard_library(sim):
    def worker():
        assert isinstance({}, HasItems)
        assert repr(itertools.count(3)) == "count(3)"
        assert isinstance(functools.cache(worker), type(functools.cache(len)))
        assert ctypes.util.find_library("c")
        reference = weakref.ref(Cycle())
        gc.collect()
        assert reference() is None
        assert datetime.date.today() == datetime.date.fromtimestamp(time.time())

        one, other = socket.socketpair()
        threading.Timer(3, one.sendall, [b"up"]).start()
        with select.epoll() as poll, socket.create_connection(("localhost", 6379)) as redis:
            poll.register(redis, select.EPOLLIN)
            poll.register(other, select.EPOLLIN)
            assert poll.poll(1) == []
            assert poll.poll() == [(other.fileno(), select.EPOLLIN)] and other.recv(9) == b"up"
            redis.sendall(b"*2\r\n$3\r\nGET\r\n$1\r\nn\r\n")
            assert poll.poll() == [(redis.fileno(), select.EPOLLIN)]
            redis.close()
            assert poll.poll(0) == []
        atexit.register(sim.redis.set, "done", 1)

    sim.processes(worker)
    sim.at_end(lambda: sim.redis.exists("done") == 1)
    assert sim.explore("", max_runs=3).runs == 3


def test_what_our_replacements_lack(sim):
    def connected():
        return socket.create_connection(("localhost", 6379))

    current = []
    sim.processes(lambda: current[0]())
    for act in (lambda: connected().detach(),
                lambda: os.read(connected().fileno(), 1),
                lambda: threading.Lock().locked_lock(),
                lambda: select.epoll().register(connected(), select.EPOLLET)):
        current[:] = [act]
        with pytest.raises(NoVerdict, match=rf"test_runtime.py:{act.__code__.co_firstlineno}: .*simulate"):
            sim.explore("")


def test_wait_in_native_code(sim):
    sim.processes(lambda: os.read(os.pipe()[0], 1))
    with pytest.raises(NoVerdict, match=r"test_runtime.py:\d+: worker waits in native code"):
        sim.explore("")


def test_report_of_a_timeout(sim):
    async def worker():
        for _ in range(2):
            reader, writer = await asyncio.open_connection("localhost", 6379)
            try:
                writer.write(b"*2\r\n$4\r\nINCR\r\n$1\r\nn\r\n")
                await asyncio.wait_for(reader.readuntil(b"never"), 2)
            except asyncio.TimeoutError:
                writer.close()
                await asyncio.sleep(1)
        raise ValueError("\x1b[31mred\x1b[0m\x1b]0;title\x07")

    sim.redis.set("text", "(integer) 5")
    sim.processes(lambda: (sim.redis.get("text"), worker())[1])
    with pytest.raises(Failure, match=r"its connection after TimeoutError\n.*reconnects\n.*INCR n -> 2\n") as found:
        sim.explore("")
    found.match(r'GET text -> "\(integer\) 5"')
    found.match("ValueError: red")
    assert not {"\x1b", "\x07"} & set(str(found.value))


def test_report_of_an_effect_that_outlasts_its_process(sim):
    bank = sim.recorder(takes=1)
    sim.processes(bank.record, "ada", name="worker", restart="100ms")
    sim.at_end(lambda: len(bank.log) < 2 or bank.log[1].time - bank.log[0].time > 0.5)
    with pytest.raises(Failure, match=r"calls bank\('ada'\)\n.*CRASHES\n.*restarts\n.*bank\('ada'\) takes effect"):
        sim.explore("crash")
