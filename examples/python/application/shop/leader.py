"""Elects a leader, which sends a report each second."""
import time
from typing import Callable
from uuid import uuid4

from redis import Redis

RENEW = "return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('EXPIRE', KEYS[1], 3)"


def broken(url: str, report: Callable[[int], object]) -> None:
    redis, me = Redis.from_url(url), uuid4().hex
    while True:
        if redis.set("leader", me, nx=True, ex=3):
            term = redis.incr("term")
            while redis.expire("leader", 3):
                report(term)
                time.sleep(1)
        time.sleep(1)


def fixed(url: str, report: Callable[[int], object]) -> None:
    """A renewal checks whose key it is."""
    redis, me = Redis.from_url(url), uuid4().hex
    while True:
        if redis.set("leader", me, nx=True, ex=3):
            term = redis.incr("term")
            while redis.eval(RENEW, 1, "leader", me):
                report(term)
                time.sleep(1)
        time.sleep(1)
