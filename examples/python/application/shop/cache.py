"""Rebuilds a cached page with one expensive query. It connects at import."""
import os
from typing import Callable

from redis import Redis

redis = Redis.from_url(os.environ["REDIS_URL"])
redis.ping()


def broken(query: Callable[[], int]) -> None:
    if not redis.exists("page"):
        with redis.lock("lock:page", timeout=10, sleep=0.5):
            redis.set("page", query(), ex=3600)


def fixed(query: Callable[[], int]) -> None:
    """The previous holder may have rebuilt it."""
    if not redis.exists("page"):
        with redis.lock("lock:page", timeout=10, sleep=0.5):
            if not redis.exists("page"):
                redis.set("page", query(), ex=3600)
